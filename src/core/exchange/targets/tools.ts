import { t } from '../../../i18n/index.ts'
import type { Installer, Release } from '../../config.ts'
import { command, type Command, isCallOf, type Word } from '../../text/shell/command.ts'
import { argoTool } from '../installers/argo-cd/operate.ts'
import { clusterApiOperations } from '../installers/cluster-api/operate.ts'
import { fluxOperations } from '../installers/flux/operate.ts'
import { platformOperations } from '../installers/platform/index.ts'
import { terraformOperations } from '../installers/terraform/operate.ts'
import { cliOperations } from '../installers/vcluster/operate.ts'
import { helmUpgrade, type InstalledChart, valuesFiles } from './commands.ts'
import { dockerTool } from './docker.ts'
import { type InstallerTool, withValuesFile } from './installer-tool.ts'
import { usesFips } from '../../cluster/topology/fips.ts'
import type { JsonObject } from '../../text/json.ts'
import { standaloneTool, upgradeStandalone } from './standalone.ts'
import { piped } from '../../text/shell/compose.ts'

const helm: InstallerTool = {
  ...withValuesFile(helmUpgrade),
  remove: ({ release: { name, namespace } }) => [
    {
      text: t`Uninstall the release with Helm, which keeps the volumes.`,
      commands: [command('helm uninstall', name, ['--namespace', namespace])],
    },
  ],
}

/** The only place that knows how to change, pause and remove a release with the tool that installed it. */
export const installerTools: Readonly<Record<Installer['tool'], InstallerTool>> = {
  helm,
  vcluster: cliOperations,
  flux: fluxOperations,
  'argo-cd': argoTool,
  terraform: terraformOperations,
  'cluster-api': clusterApiOperations,
  platform: platformOperations,
  standalone: standaloneTool,
  docker: dockerTool,
}

/** Helm would delete the objects of a wrapper chart if it got the bare one, so the dependency changes instead. */
const wrapperChart: InstallerTool = {
  ...helm,
  upgrade: undefined,
  apply: ({ installer: { chartFolder = 'CHART_FOLDER' }, release, file, laterFiles = [] }) => [
    {
      text: t`Apply the changed values.`,
      commands: [
        command('helm dependency update', chartFolder),
        command(
          'helm upgrade',
          release.name,
          chartFolder,
          ...valuesFiles(file, ...laterFiles),
          ['--reset-values'],
          ['--namespace', release.namespace],
        ),
      ],
    },
  ],
}

const withRendered = ({ chartFolder = 'KUSTOMIZATION_FOLDER' }: Installer, verb: string): Command =>
  piped(
    command('kubectl kustomize', chartFolder, ['--enable-helm']),
    command(`kubectl ${verb}`, ['--filename', '-']),
  )

/** Kustomize only renders a chart of `helmCharts`. */
const renderedChart: InstallerTool = {
  apply: ({ installer }) => [
    {
      text: t`Apply the changed values.`,
      commands: [withRendered(installer, 'apply')],
      note: t`This does not delete objects that the chart no longer renders. If Argo CD syncs this folder, commit and sync instead.`,
    },
  ],
  remove: ({ installer }) => [
    {
      text: t`Delete all objects of the kustomization. First take out those that must stay, such as the namespace with the volumes.`,
      commands: [withRendered(installer, 'delete')],
    },
  ],
}

/** How the release of an installer is changed. */
export function toolOf({
  tool,
  wrapper,
  isRendered,
}: Pick<Installer, 'tool' | 'wrapper' | 'isRendered'>): InstallerTool {
  if (tool !== 'helm') return installerTools[tool]
  return isRendered ? renderedChart : wrapper === undefined ? helm : wrapperChart
}

/** The command with which a tool upgrades a release; null if it upgrades from files of its own. */
export const upgradeCommand = (
  { tool }: Pick<Installer, 'tool'>,
  release: Release,
  chart: InstalledChart,
  file: Word = 'values.yaml',
  values: JsonObject = {},
): Command | null =>
  tool === 'standalone' && usesFips(values)
    ? upgradeStandalone(release.name, chart, file, '--fips')
    : (installerTools[tool].upgrade?.({ ...release, isUpgrade: true }, chart, file) ?? null)

/** Whether a tool undoes manual changes. */
export const isGitOps = ({ tool }: Pick<Installer, 'tool'>): boolean =>
  installerTools[tool].gitOps !== undefined

/**
 * Whether commands change what Flux or Argo CD would change back, or compete with them. Pause them before, and resume them afterwards.
 * Volume claims are not in Git, and pods are recreated anyway.
 */
export const isUndone = ({ calls }: Pick<Command, 'calls'>): boolean =>
  calls.some(
    (call) =>
      isCallOf(call, 'kubectl scale', 'helm rollback', 'helm upgrade', 'vcluster restore') ||
      (isCallOf(call, 'kubectl delete', 'kubectl patch') &&
        ['deployment', 'service', 'statefulset'].includes(call.args[1]?.split('/')[0] ?? '')),
  )

/**
 * The namespace in which Helm records a release; null if it has no record, because Argo CD and Kustomize only render. Flux uses the namespace
 * of the HelmRelease, unless it has a `storageNamespace` (fluxcd/helm-controller docs/spec/v2).
 */
export const recordNamespace = (installer: Installer, release: Pick<Release, 'namespace'>): string | null =>
  installer.tool === 'argo-cd' || installer.isRendered
    ? null
    : (installer.storageNamespace ?? (installer.tool === 'flux' ? installer : release).namespace)
