import { t } from '../../../i18n/index.ts'
import type { ChangeEffect } from '../../cluster/changes/effect.ts'
import type { Installer } from '../../config.ts'
import { placed } from '../../exchange/targets/own-registry.ts'
import { installerTools, isUndone } from '../../exchange/targets/tools.ts'
import type { NamedWorkload, RunbookFacts } from './runbook-context.ts'
import { type RunbookBlock, kubectl, write } from './write.ts'

/** Input for the steps of one change. */
export interface UpgradeContext {
  /** The running installation. */
  readonly before: RunbookFacts
  /** The installation after the change. */
  readonly after: RunbookFacts
  readonly effects: readonly ChangeEffect[]
  readonly installer: Installer
  /** An earlier step has paused Flux or Argo CD. */
  readonly isPaused: boolean
  /** The values file of the new installation. */
  readonly file: string
  /** Returns to the running installation; empty if that takes a restore. */
  readonly rollback: readonly RunbookBlock[]
}

export interface Writer {
  readonly title: (journey: UpgradeContext) => string
  readonly blocks: (journey: UpgradeContext) => readonly RunbookBlock[]
}

/** What the upgrade itself needs. */
export interface UpgradeNeeds extends Pick<UpgradeContext, 'after' | 'installer' | 'isPaused'> {
  /** The values file, if it is not `values.yaml`. */
  readonly file?: string
}

/** In the order in which they become ready. */
export const workloadsToWatch = ({ etcd, controlPlane }: RunbookFacts): readonly NamedWorkload[] =>
  etcd ? [etcd, controlPlane] : [controlPlane]

/** Waits until all pods are ready. */
export const rollout = (facts: RunbookFacts): readonly string[] =>
  workloadsToWatch(facts).map(({ ref }) => kubectl(facts, 'rollout status', ref, ['--timeout', '10m']))

/** What a plan says about an upgrade with a tool, and the commands that it needs besides those of the tool. */
interface ToolUpgrade {
  readonly title: (change: Pick<UpgradeNeeds, 'isPaused'>) => string
  readonly note?: () => string
  /** Must succeed before the pods are replaced. */
  readonly wait?: (change: UpgradeNeeds) => string
}

const upgrades: Readonly<Record<Installer['tool'], ToolUpgrade>> = {
  helm: {
    title: () => t`Upgrade`,
    // `vcluster pause` and `resume` own the replicas afterwards, and Helm 4 respects that (loft-sh/vcluster pkg/lifecycle/lifecycle.go).
    note: () =>
      t`If Helm 4 reports a conflict with "vcluster", vcluster pause has changed the replicas: add --force-conflicts.`,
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
export const upgradeTitle = (change: Pick<UpgradeNeeds, 'installer' | 'isPaused'>): string =>
  upgrades[change.installer.tool].title(change)

/** Applies a change of the values with the tool that installed the release. */
export function toolCommands({
  installer,
  isPaused,
  after,
  file = 'values.yaml',
}: UpgradeNeeds): readonly RunbookBlock[] {
  const steps = installerTools[installer.tool].apply({
    installer,
    release: after.config.release,
    chart: placed(after.config, after.catalog),
    file,
    isPaused,
    purpose: 'upgrade',
  })
  return steps.map((step) => write.command(step.commands, step.note ?? upgrades[installer.tool].note?.()))
}

/** The same, and waits for the pods. */
export function applyChange(change: UpgradeNeeds): readonly RunbookBlock[] {
  const { wait } = upgrades[change.installer.tool]
  return [
    ...toolCommands(change),
    // After a rejected upgrade, the old pods are ready as well.
    write.command(
      [...(wait ? [wait(change)] : []), ...rollout(change.after)],
      t`After each upgrade, continue only if it had no error and all pods are ready.`,
    ),
  ]
}

const isUndoneBlock = (block: RunbookBlock): boolean => block.kind === 'command' && isUndone(block.text)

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
    write.text(`${pause.text}:`),
    write.command(pause.commands, pause.note),
    ...blocks.slice(first, end),
    ...(changed ?? [write.text(resume.text), write.command(resume.commands, resume.note)]),
    ...blocks.slice(end),
  ]
}
