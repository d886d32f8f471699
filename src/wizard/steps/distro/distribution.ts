import { isAtLeast, resolveDeploymentMode } from '../../../core/index.ts'
import { readDistroId, distros, buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry, ConfigWithView } from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'
import type { Config } from '../../../core/config.ts'

/**
 * Asks for the Kubernetes distribution of the virtual cluster: k8s, k3s or k0s. All are offered, even those
 * that the selected chart lacks.
 */
export const distributionQuestion: QuestionEntry = {
  questionId: 'distribution',
  paths: distros.map(({ enabledPath }) => enabledPath),
  title: 'Distribution',
  help: 'Cannot be changed later, except from k3s to Kubernetes.',
  answers: () => distros.map(({ id }) => ({ value: id, title: id })),
  read: ({ view }) => readDistroId(view.effective),
  applyAnswer: (_, value) =>
    distros.map(({ id, settingsPath, enabledPath }) =>
      id === value ? buildSetOrUnsetEdit(enabledPath, true) : buildSetOrUnsetEdit(settingsPath, undefined),
    ),
}

/**
 * Returns the reason why the older `chart` cannot be selected, or null if it can. If the running version is
 * unknown, any older chart may be a downgrade.
 */
export function findOlderChartObstacle(chart: string, config: Config): 'downgrade' | 'no-host' | null {
  const isStandaloneOrDocker = resolveDeploymentMode(config) !== null
  if (isStandaloneOrDocker) return 'no-host'
  const { previous: runningRelease } = config.cluster
  const isDowngrade = runningRelease ? !isAtLeast(chart, runningRelease.chart) : config.release.isUpgrade
  return isDowngrade ? 'downgrade' : null
}

/**
 * Describes the distribution and Kubernetes version: `k8s 1.36`. The version is left out if the host cluster
 * decides it.
 */
export function describeDistro({ view: { effective } }: ConfigWithView): string {
  const distro = readDistroId(effective)
  const path = `controlPlane.distro.${distro}`
  const tag =
    toTextOrFallback(getDottedValue(effective, `${path}.version`), '') ||
    toTextOrFallback(getDottedValue(effective, `${path}.image.tag`), '')
  const minorVersion = /\d+\.\d+/.exec(tag)?.[0]
  return minorVersion === undefined ? distro : `${distro} ${minorVersion}`
}
