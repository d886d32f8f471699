import { isMinorAtLeast, type JsonObject, resolveDeploymentMode, type Config } from '../../../core/index.ts'
import { readDistroId, distros, buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry, ConfigWithView } from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'

// The question for the Kubernetes distribution ("distro" in the chart) of the virtual cluster. Only older
// charts have k3s and k0s, so this file also checks whether the user may go back to such a chart.

/**
 * Why an older chart is ruled out: `downgrade` if the running release is or may be newer, and `no-host` if
 * the virtual cluster runs as Standalone or in Docker, without a host cluster.
 */
type OlderChartObstacleId = 'downgrade' | 'no-host'

/** Matches `1.36` in `v1.36.0`. */
const kubeMinorPattern = /\d+\.\d+/

/** Offers k8s, k3s and k0s, even if the selected chart lacks some of them. */
export const distributionQuestion: QuestionEntry = {
  questionId: 'distribution',
  paths: distros.map(({ enabledPath }) => enabledPath),
  title: 'Distribution',
  help: 'Cannot be changed later, except from k3s to Kubernetes.',
  answers: () => distros.map(({ id }) => ({ value: id, title: id })),
  read: ({ view }) => readDistroId(view.effectiveValues),
  // An answer turns on the chosen distro, and removes all settings of the other ones.
  applyAnswer: (_, chosenId) =>
    distros.map(({ id, settingsPath, enabledPath }) =>
      id === chosenId ? buildSetOrUnsetEdit(enabledPath, true) : buildSetOrUnsetEdit(settingsPath, undefined),
    ),
}

/** Returns the reason why an older chart cannot be selected, or null if it can. */
export function findOlderChartObstacleId(chartMinor: string, config: Config): OlderChartObstacleId | null {
  const isStandaloneOrDocker = resolveDeploymentMode(config) !== null
  if (isStandaloneOrDocker) return 'no-host'
  const runningRelease = config.cluster.previous
  if (runningRelease) return isMinorAtLeast(chartMinor, runningRelease.chart) ? null : 'downgrade'
  // In an upgrade from an unknown version, any older chart may be a downgrade.
  return config.release.isUpgrade ? 'downgrade' : null
}

/**
 * Returns a text such as `k8s 1.36`. Without an image tag, the host cluster decides the version, and the text
 * is only `k8s`.
 */
export function describeDistroAndVersion({ view }: ConfigWithView): string {
  const distro = readDistroId(view.effectiveValues)
  const kubeMinor = kubeMinorPattern.exec(readDistroImageTag(view.effectiveValues, distro))?.[0]
  return kubeMinor === undefined ? distro : `${distro} ${kubeMinor}`
}

/**
 * Returns the Kubernetes image tag of a distro, or an empty text. The setting `version` overrides
 * `image.tag`.
 */
export function readDistroImageTag(values: JsonObject, distro: string): string {
  const distroPath = `controlPlane.distro.${distro}`
  const imageTag = toNonEmptyTextOr(getDottedValue(values, `${distroPath}.image.tag`), '')
  return toNonEmptyTextOr(getDottedValue(values, `${distroPath}.version`), imageTag)
}
