import type { Installer, Release } from '../../config.ts'
import { type Command, isCallOf, type Word } from '../../text/shell/command.ts'
import { argoTool } from '../installers/argo-cd/operate.ts'
import { clusterApiOperations } from '../installers/cluster-api/operate.ts'
import { dockerTool } from '../installers/docker/commands.ts'
import { fluxOperations } from '../installers/flux/operate.ts'
import { helmOperations, renderedChart, wrapperChart } from '../installers/helm/operate.ts'
import { platformOperations } from '../installers/platform/index.ts'
import { standaloneTool, upgradeStandalone } from '../installers/standalone/commands.ts'
import { terraformOperations } from '../installers/terraform/operate.ts'
import { cliOperations } from '../installers/vcluster/operate.ts'
import type { InstalledChart } from './commands.ts'
import type { InstallerTool } from './installer-tool.ts'
import { usesFips } from '../../cluster/topology/fips.ts'
import type { JsonObject } from '../../text/json.ts'

/** The only place that knows how to change, pause and remove a release with the tool that installed it. */
export const installerTools: Readonly<Record<Installer['tool'], InstallerTool>> = {
  helm: helmOperations,
  vcluster: cliOperations,
  flux: fluxOperations,
  'argo-cd': argoTool,
  terraform: terraformOperations,
  'cluster-api': clusterApiOperations,
  platform: platformOperations,
  standalone: standaloneTool,
  docker: dockerTool,
}

/** How the release of an installer is changed. */
export function toolOf({
  tool,
  wrapper,
  isRendered,
}: Pick<Installer, 'tool' | 'wrapper' | 'isRendered'>): InstallerTool {
  if (tool !== 'helm') return installerTools[tool]
  return isRendered ? renderedChart : wrapper === undefined ? helmOperations : wrapperChart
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
