import { t } from '../../../i18n/index.ts'
import type { State } from '../../cluster/changes/state.ts'
import type { Release } from '../../config.ts'
import { argoCommand } from '../../exchange/targets/commands.ts'
import { objectFile } from '../../exchange/targets/tool-targets.ts'
import { installerTools } from '../../exchange/targets/tools.ts'
import { command } from '../../text/shell/command.ts'
import { backUp, backUpData } from '../runbook/back-up.ts'
import { workloadsToWatch } from '../runbook/installers.ts'
import { checkWithoutHost, snapshotWithoutHost } from './without-host.ts'
import {
  askedSteps,
  planFacts,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  shownInstaller,
} from './input.ts'
import type { RunbookFacts } from '../runbook/runbook-context.ts'
import { helmForRelease, isRecorded, kubectl, type RunbookBlock, write } from '../runbook/write.ts'

function placeholderBlocks({ unknown = [], from }: PlanInput): readonly RunbookBlock[] {
  const words = unknown
    .filter((part) => part === 'name' || !from.deploymentMode)
    .map((part) => part.toUpperCase())
  return words.length === 0
    ? []
    : [write.text(t`In all commands, replace ${words.join(', ')} with the values of your virtual cluster.`)]
}

/** Introduces the file that `kubectl apply` gets, if the user's own name for it is not known. */
function objectFileBlocks(input: PlanInput): readonly RunbookBlock[] {
  const installer = shownInstaller(input)
  const isApplied = installer.tool === 'argo-cd' || installer.tool === 'cluster-api'
  return isApplied && !installer.fileName
    ? [
        write.text(
          t`Save your file as ${objectFile(installer)} in the current directory, or use its name in the commands.`,
        ),
      ]
    : []
}

/** Unlike `helm list`, `helm history` fails if the release is missing. */
function releaseBlocks(input: PlanInput, running: RunbookFacts, version: string): readonly RunbookBlock[] {
  const otherwise = t`If it is missing or has another version, stop: this plan is not for it.`
  return [
    write.command(command('kubectl config current-context'), t`The context of the host cluster.`),
    isRecorded(running)
      ? write.command(
          helmForRelease(running, 'history', ['--max', '1']),
          `${t`The release has the STATUS "deployed" and chart version ${version}. Note its REVISION.`} ${otherwise}`,
        )
      : write.command(
          argoCommand(shownInstaller(input), 'get'),
          `${t`The Application is synced and has chart version ${version}.`} ${otherwise}`,
        ),
    write.command(
      kubectl(running, 'get', ...workloadsToWatch(running).map(({ ref }) => ref)),
      t`All replicas are ready.`,
    ),
  ]
}

/** The first step in the cluster, which only reads. `version` describes the running chart. */
export function checkStep(input: PlanInput, version: string): PlanStep {
  const running = planFacts(input, input.from)
  return {
    id: 'check',
    title: t`Check what runs`,
    blocks: [
      ...placeholderBlocks(input),
      ...objectFileBlocks(input),
      ...(running ? releaseBlocks(input, running, version) : checkWithoutHost(input, version)),
    ],
  }
}

/** Whether any command is one for which the version of the vCluster CLI matters. */
export const usesCli = (blocks: readonly RunbookBlock[]): boolean =>
  blocks.some(
    (block) => block.kind === 'command' && /^vcluster (?:create|snapshot|restore)\b/m.test(block.text),
  )

/**
 * The CLI parses values with its own schema, whatever chart it installs, and it finds a release only by its exact tag. Sources:
 * loft-sh/vcluster pkg/cli/create_helm.go, pkg/upgrade/upgrade.go at v0.20.0 and v0.36.0.
 */
export const matchingCli = ({ catalog, deploymentMode }: State): readonly RunbookBlock[] =>
  deploymentMode === 'standalone'
    ? []
    : [
        write.command(
          command('vcluster upgrade', ['--version', `v${catalog.chartVersion}`]),
          t`This replaces the vCluster CLI on this machine, because each version has its own settings and commands. If a package manager installed it, download that release instead.`,
        ),
      ]

/** Switches to the CLI of a state, if the commands use it. */
export const withMatchingCli = (side: State, blocks: readonly RunbookBlock[]): readonly RunbookBlock[] =>
  usesCli(blocks) ? [...matchingCli(side), ...blocks] : blocks

/** Whether a backup is taken right before an upgrade: the first one, at a point of no return, and where an effect asks for it. */
export const hasBackup = (hop: PlannedUpgrade, isFirst: boolean): boolean =>
  isFirst ||
  hop.back.kind !== 'roll-back' ||
  (['snapshot', 'snapshot-etcd', 'try-on-a-copy'] as const).some((name) => askedSteps(hop).has(name))

/** Names the backups if there are several, so that none overwrites another. */
export function withBackupNames(hops: readonly PlannedUpgrade[]): readonly PlannedUpgrade[] {
  if (!hops.slice(1).some((hop) => hasBackup(hop, false))) return hops
  return hops.map((hop) => ({
    ...hop,
    backupName: `before-${hop.name.replace(' ', '-').toLowerCase() || hop.id}`,
  }))
}

/** The facts for the backup before an upgrade, and for its restore. */
export function backupFacts(
  input: PlanInput,
  { from, backupName }: PlannedUpgrade,
  release?: Release,
): RunbookFacts | null {
  const facts = planFacts(input, from, release)
  return facts && { ...facts, backupName }
}

/** Saves the data before an upgrade, and before the first one the values as well. */
export function backUpStep(input: PlanInput, hop: PlannedUpgrade, isFirst: boolean): PlanStep {
  const facts = backupFacts(input, hop)
  const data = facts
    ? ((isFirst ? backUp(facts)?.blocks : backUpData(facts)) ?? [])
    : snapshotWithoutHost(input, hop.from)
  const blocks = withMatchingCli(hop.from, data)
  const again = write.text(
    facts
      ? t`Expect the same results as for the first backup, and keep this one in the same way.`
      : t`Keep the previous snapshot under another name first.`,
  )
  if (!isFirst)
    return {
      id: 'snapshot',
      title: t`Take a fresh backup before ${hop.name || t`this upgrade`}`,
      blocks: [again, ...blocks],
    }
  const keep = installerTools[input.installer.tool].upgrade
    ? t`Save the running values as values.backup.yaml.`
    : t`Keep a copy of your current files, and change them only after this step.`
  const isSaved = facts !== null && installerTools[input.installer.tool].upgrade !== undefined
  return {
    id: facts ? 'back-up' : 'snapshot',
    title: t`Back up the data and the values`,
    blocks: [...(isSaved ? [] : [write.text(keep)]), ...blocks],
  }
}
