import { t } from '../../../i18n/index.ts'
import { installerOf } from '../../cluster/assumptions/assume.ts'
import { fleetNamespace, fleetOf } from '../../cluster/assumptions/fleet.ts'
import type { Config, Installer } from '../../config.ts'
import { connectCommand } from '../../exchange/targets/commands.ts'
import { placed } from '../../exchange/targets/own-registry.ts'
import { installerTools, isUndone, toolOf } from '../../exchange/targets/tools.ts'
import type { JsonObject } from '../../text/json.ts'
import { type Command, inner, type Word } from '../../text/shell/command.ts'
import type { NamedWorkload, RunbookFacts } from './runbook-context.ts'
import { waitForRollout } from './stores/procedure.ts'
import { kubectl, type RunbookBlock, toolBlocks, write } from './write.ts'

/** The installer of a runbook. With Argo CD, several virtual clusters come from the ApplicationSet that the wizard writes. */
export function ownedInstallerOf(config: Config): Installer {
  const [installer, fleet] = [installerOf(config), fleetOf(config.cluster)]
  if (!fleet || installer.tool !== 'argo-cd') return installer
  const name = fleet.kind === 'several' ? 'vclusters' : 'vcluster-pull-requests'
  return {
    ...installer,
    name: fleetNamespace(config.release.name),
    owners: [{ kind: 'ApplicationSet', name, namespace: installer.namespace }],
    fileName: 'vclusters/applicationset.yaml',
  }
}

/** A change of the chart or the values, as the tool that installed the release applies it. */
export interface AppliedChange {
  /** The installation after the change. */
  readonly after: RunbookFacts
  readonly installer: Installer
  /** An earlier step has paused Flux or Argo CD. */
  readonly isPaused: boolean
  /** The values file, or the tool's own file; by default, the usual one. */
  readonly file?: Word | undefined
  /** The chart version, if a variable has it. */
  readonly version?: Word | undefined
  /** The objects that are no longer rendered. */
  readonly obsolete?: readonly JsonObject[] | undefined
}

/** In the order in which they become ready. */
export const workloadsToWatch = ({ etcd, controlPlane }: RunbookFacts): readonly NamedWorkload[] =>
  etcd ? [etcd, controlPlane] : [controlPlane]

/** Waits until all pods are ready. */
export const rollout = (facts: RunbookFacts): readonly Command[] =>
  workloadsToWatch(facts).map((workload) => waitForRollout(facts, workload))

/** What a plan says about an upgrade with a tool, and the commands that it needs besides those of the tool. */
interface ToolUpgrade {
  readonly title: (change: Pick<AppliedChange, 'isPaused'>) => string
  readonly note?: () => string
  /** Must succeed before the pods are replaced. */
  readonly wait?: (change: AppliedChange) => Command
}

const upgrades: Readonly<Record<Installer['tool'], ToolUpgrade>> = {
  helm: {
    title: () => t`Upgrade`,
    // Whatever scales a workload owns its replicas afterwards, and Helm 4 respects that (loft-sh/vcluster pkg/lifecycle/lifecycle.go).
    note: () =>
      t`If Helm 4 reports a conflict over .spec.replicas, the workload was scaled manually, paused or restored: add --force-conflicts.`,
  },
  vcluster: { title: () => t`Upgrade` },
  standalone: { title: () => t`Upgrade` },
  docker: { title: () => t`Upgrade` },
  flux: {
    title: ({ isPaused }) =>
      isPaused ? t`Commit the new HelmRelease, then resume Flux` : t`Commit the new HelmRelease`,
  },
  'argo-cd': { title: () => t`Commit the new Application, then sync it` },
  terraform: { title: () => t`Apply the new configuration` },
  // The provider upgrades the release when the VCluster changes (loft-sh/cluster-api-provider-vcluster controllers/vcluster_controller.go).
  'cluster-api': {
    title: () => t`Apply the new VCluster`,
    note: () => t`Do not use helm upgrade: the next change of the VCluster would undo it.`,
    wait: ({ after, installer }) =>
      kubectl(
        after,
        'wait',
        `vcluster.infrastructure.cluster.x-k8s.io/${installer.name}`,
        ['--for', 'condition=HelmChartDeployed'],
        ['--timeout', '10m'],
      ),
  },
  platform: {
    title: () => t`Upgrade`,
    note: () => t`Do not use helm upgrade: the next change in vCluster Platform would undo it.`,
  },
}

/** The title of an upgrade with a tool. */
export const upgradeTitle = (change: Pick<AppliedChange, 'installer' | 'isPaused'>): string =>
  upgrades[change.installer.tool].title(change)

/** Applies a change of the values with the tool that installed the release. */
export function toolCommands({
  installer,
  isPaused,
  after,
  file,
  version,
  obsolete = [],
}: AppliedChange): readonly RunbookBlock[] {
  const chart = placed(after.config, after.catalog)
  const steps = toolOf(installer).apply({
    installer,
    release: after.config.release,
    chart: { ...chart, chartVersion: version ?? chart.chartVersion },
    file: file ?? 'values.yaml',
    objectFile: file,
    isPaused,
    purpose: 'upgrade',
  })
  return [
    ...steps.map((step) => write.command(step.commands, step.note ?? upgrades[installer.tool].note?.())),
    ...toolBlocks(toolOf(installer).prune?.(installer, obsolete) ?? []),
  ]
}

/** The same, then waits for the pods, and asks the API for something that it reads from the store. */
export function applyChange(change: AppliedChange): readonly RunbookBlock[] {
  const { wait } = upgrades[change.installer.tool]
  const ask = connectCommand(change.after.config, inner('kubectl', 'get', 'namespaces'))
  return [
    ...toolCommands(change),
    // After a rejected upgrade, the old pods are ready as well.
    write.command(
      [...(wait ? [wait(change)] : []), ...rollout(change.after), ask],
      t`Continue only if the upgrade had no error, and the API lists its namespaces.`,
    ),
  ]
}

const isUndoneBlock = (block: RunbookBlock): boolean => block.kind === 'command' && isUndone(block)

/**
 * Pauses the tool around the blocks with commands that it would undo. `changed` applies changed values afterwards, which also resumes the
 * tool.
 */
export function withPause(
  blocks: readonly RunbookBlock[],
  installer: Installer,
  changed?: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  const { gitOps } = installerTools[installer.tool]
  const first = blocks.findIndex(isUndoneBlock)
  if (first < 0 || !gitOps) return [...blocks, ...(changed ?? [])]
  const end = changed ? blocks.length : blocks.findLastIndex(isUndoneBlock) + 1
  const [pause, resume] = [gitOps.pause(installer), gitOps.resume(installer)]
  return [
    ...blocks.slice(0, first),
    ...toolBlocks([{ ...pause, text: `${pause.text}:` }]),
    ...blocks.slice(first, end),
    ...(changed ?? toolBlocks([{ ...resume, text: `${t`If there was no error:`} ${resume.text}` }])),
    ...blocks.slice(end),
  ]
}
