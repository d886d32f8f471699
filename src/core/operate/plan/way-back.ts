import { t } from '../../../i18n/index.ts'
import { effectSummary } from '../../cluster/changes/effect.ts'
import { helmCommand } from '../../exchange/targets/commands.ts'
import { placed } from '../../exchange/targets/own-registry.ts'
import { installerTools, isGitOps } from '../../exchange/targets/tools.ts'
import { expanded, shellQuote } from '../../text/shell/command.ts'
import { toolCommands, rollout } from '../runbook/installers.ts'
import { recreated } from './effect-steps.ts'
import { editText } from './upgrades.ts'
import {
  askedSteps,
  planFacts,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  shownInstaller,
  shownRelease,
} from './input.ts'
import { backupFacts, hasBackup, matchingCli, usesCli, withMatchingCli } from './safety.ts'
import { applyWithoutHost, restoreWithoutHost } from './without-host.ts'
import { restoreData } from '../runbook/restore.ts'
import { helmForRelease, type RunbookBlock, write } from '../runbook/write.ts'

const summaries = (hops: readonly PlannedUpgrade[]): string =>
  [...new Set(hops.flatMap(({ back }) => back.effects.map(({ effect }) => effectSummary(effect))))].join(' ')

/** Marks an upgrade that a rollback cannot undo. */
export const pointOfNoReturn = ({ back, name }: PlannedUpgrade): readonly RunbookBlock[] =>
  back.kind === 'roll-back'
    ? []
    : [
        write.warning(
          name
            ? t`Point of no return: after ${name}, only the backup leads back.`
            : t`Point of no return: afterwards, only the backup leads back.`,
        ),
      ]

const namesOf = (hops: readonly PlannedUpgrade[]): string =>
  hops.map(({ name }) => name || t`the new values`).join(', ')

/** The blocks of each upgrade, but equal ones only once. `heading` names the upgrades if there are different ones. */
function onceForEach(
  hops: readonly PlannedUpgrade[],
  blocksOf: (hop: PlannedUpgrade) => readonly RunbookBlock[],
  heading: (names: string) => string,
): readonly RunbookBlock[] {
  const groups = new Map<
    string,
    { readonly blocks: readonly RunbookBlock[]; readonly own: PlannedUpgrade[] }
  >()
  for (const hop of hops) {
    const blocks = blocksOf(hop)
    const key = JSON.stringify(blocks)
    groups.set(key, { blocks, own: [...(groups.get(key)?.own ?? []), hop] })
  }
  return [...groups.values()].flatMap(({ blocks, own }) =>
    groups.size > 1 ? [write.text(heading(namesOf(own))), ...blocks] : blocks,
  )
}

/** Applies the state before an upgrade in the same way as the upgrade itself. */
function applyPrevious(
  input: PlanInput,
  { from, to, previous, id }: PlannedUpgrade,
  howTo: string,
): readonly RunbookBlock[] {
  const shown = shownInstaller(input)
  const installer = {
    ...shown,
    fileName:
      (id === 'upgrade' && from.catalog === input.from.catalog && input.runningFile) || shown.fileName,
  }
  const after = planFacts(input, from)
  const commands = after
    ? toolCommands({ after, installer, isPaused: false, file: previous.file })
    : applyWithoutHost(input, to, from, previous.file)
  const edit = previous.edit ? [write.text(t`In ${previous.file}, set ${editText(previous.edit)}`)] : []
  return [
    ...(installerTools[installer.tool].upgrade ? edit : [write.text(howTo)]),
    ...withMatchingCli(from, commands),
  ]
}

/**
 * Without a revision, Helm returns to the previous attempt, which may have failed as well. If the upgrade removed an object, the first
 * rollback fails, but leaves a revision from which the second one works. Measured with Helm 4.1.4.
 */
function revert(input: PlanInput, hop: PlannedUpgrade): readonly RunbookBlock[] {
  const before = planFacts(input, hop.from)
  const howTo = isGitOps(input.installer)
    ? t`Revert the commit of the upgrade, in Git and in your copy. A manual rollback would be undone.`
    : t`Undo the last change of your file, which brings back the previous chart and values.`
  if (!before) return applyPrevious(input, hop, howTo)
  const { tool } = input.installer
  const helm = [
    // Helm calls the new revision "deployed" as well, because it does not wait for the pods.
    write.command(
      helmForRelease(before, 'history'),
      t`Note the REVISION right before the upgrade that failed, and no earlier one.`,
    ),
    write.command(
      ["REVISION='NUMBER'", helmForRelease(before, 'rollback', expanded('$REVISION'))],
      t`If Helm reports "original object … not found", run the same rollback again.`,
    ),
  ]
  return [
    ...(tool === 'helm' || tool === 'vcluster' ? helm : applyPrevious(input, hop, howTo)),
    write.command(rollout(before), t`All replicas are ready.`),
  ]
}

/** Undoes one of these upgrades, whose reverse is harmless. */
export function rollbackBlocks(input: PlanInput, hops: readonly PlannedUpgrade[]): readonly RunbookBlock[] {
  const losses = summaries(hops)
  const isDowngrade =
    input.isOld === true || hops.some(({ from, to }) => from.catalog.minor !== to.catalog.minor)
  return [
    ...(losses === '' ? [] : [write.warning(t`A rollback is a change as well. ${losses}`)]),
    ...(isDowngrade
      ? [
          write.text(
            t`We know of no damage from this downgrade, but vCluster does not support any. Use it only if the new version does not run.`,
          ),
        ]
      : []),
    ...onceForEach(
      hops,
      (hop) => revert(input, hop),
      (names) => t`If the upgrade to ${names} failed:`,
    ),
  ]
}

function restoreOf(input: PlanInput, hop: PlannedUpgrade): readonly RunbookBlock[] {
  const facts = backupFacts(input, hop)
  const blocks = facts ? restoreData(facts) : restoreWithoutHost(input, hop.from)
  return blocks.length > 0 || hop.back.kind === 'roll-back'
    ? blocks
    : [
        write.warning(
          t`This virtual cluster has no backup that can be restored. Install it again, and apply your manifests.`,
        ),
      ]
}

const backupVariable = (
  { backupName }: PlannedUpgrade,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] =>
  backupName && blocks.some((block) => block.kind === 'command' && block.text.includes('$BACKUP'))
    ? [write.command(`BACKUP=${shellQuote(backupName)}`)]
    : []

const ifTakenBefore = (names: string): string => t`If the last backup was taken before ${names}:`

/** The older chart comes first: the restore runs with its image, and the newer one would start on the restored data again. */
function restoreBlocks(input: PlanInput, hops: readonly PlannedUpgrade[]): readonly RunbookBlock[] {
  const back = (hop: PlannedUpgrade): readonly RunbookBlock[] => {
    const { chartVersion } = hop.from.catalog
    const howTo = isGitOps(input.installer)
      ? t`Revert the commits since that backup, in Git and in your copy, so that the chart is ${chartVersion} again.`
      : t`Undo the changes of your file since that backup, so that the chart is ${chartVersion} again.`
    const [own, restore] = [applyPrevious(input, hop, howTo), restoreOf(input, hop)]
    return [
      ...(hop.backupName ? [write.text(ifTakenBefore(namesOf([hop])))] : []),
      ...own,
      // The CLI differs with the version, while the restore is usually the same for all.
      ...(usesCli(restore) && !usesCli(own) ? matchingCli(hop.from) : []),
      ...backupVariable(hop, restore),
    ]
  }
  const final = hops.filter((hop) => hop.back.kind === 'restore')
  return [
    ...(final.length > 0
      ? [write.warning(t`A rollback alone cannot undo the upgrade to ${namesOf(final)}. ${summaries(final)}`)]
      : []),
    write.text(
      t`First return to the chart and values of the last backup. Continue even if the pods do not become ready.`,
    ),
    ...recreated({ effects: hops.flatMap(({ effects }) => effects) }),
    ...hops.flatMap(back),
    write.warning(t`Then restore that backup at once. This replaces all data of the virtual cluster.`),
    ...onceForEach(hops, (hop) => restoreOf(input, hop), ifTakenBefore),
  ]
}

/** The backup goes into a second release, which leaves the first one and its workloads as they are. */
function reinstallBlocks(input: PlanInput, hop: PlannedUpgrade): readonly RunbookBlock[] {
  const { from } = hop
  const release = { ...shownRelease(input), namespace: 'NEW-NAMESPACE', isUpgrade: false }
  const byHelm = { ...input, installer: { tool: 'helm', ...release } } as const
  const facts = backupFacts(byHelm, hop, release)
  const warning = write.warning(
    t`After the upgrade to ${namesOf([hop])}, this virtual cluster cannot run its previous store or distribution. Restore the backup in a second one, and move the volumes of the workloads there.`,
  )
  const isOwnStore =
    facts?.topology.store !== 'external-database' && facts?.topology.store !== 'external-etcd'
  const restore = facts && isOwnStore ? restoreData(facts) : []
  if (!facts || restore.length === 0) return [warning]
  const file =
    hop.previous.file.startsWith('values') && input.installer.tool !== 'argo-cd' ? hop.previous.file : null
  return [
    warning,
    ...(file ? [] : [write.text(t`Save the previous values as values.backup.yaml.`)]),
    write.command(
      [helmCommand(release, placed(from, from.catalog), file ?? 'values.backup.yaml'), ...rollout(facts)],
      t`Replace NEW-NAMESPACE, here and below.`,
    ),
    ...backupVariable(hop, restore),
    ...withMatchingCli(from, restore),
  ]
}

/** The way back from each upgrade. The restore is left out if only values change, and a rollback undoes that. */
export function waysBack(input: PlanInput, hops: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const reversible = hops.filter(({ back }) => back.kind === 'roll-back')
  // The others have a step of their own for a failure.
  const harmless = reversible.filter((hop) => !askedSteps(hop).has('finish-or-roll-back'))
  const only =
    harmless.length < hops.length
      ? [write.warning(t`This is only for the upgrade to ${namesOf(harmless)}.`)]
      : []
  const rollback = {
    id: 'roll-back',
    title: t`Only if an upgrade fails: roll back`,
    blocks: [...only, ...rollbackBlocks(input, harmless)],
  }
  const isFinal = reversible.length < hops.length
  const saved =
    isFinal || hops.some(({ name }) => name !== '')
      ? // The chart before 0.20 is not known, so no command can return to it.
        hops.filter((hop, index) => hasBackup(hop, index === 0) && !(input.isOld && index === 0))
      : []
  const restored = saved.filter(
    (hop) =>
      hop.back.kind === 'restore' || (hop.back.kind === 'roll-back' && restoreOf(input, hop).length > 0),
  )
  const reinstalled = saved.filter(({ back }) => back.kind === 'reinstall')
  const restore = {
    id: 'restore',
    title: isFinal
      ? t`Only if an upgrade fails and cannot be rolled back: restore the backup`
      : t`Only if the rollback does not help: restore the backup`,
    blocks: [
      ...reinstalled.flatMap((hop) => [
        ...(hop.backupName ? [write.text(ifTakenBefore(namesOf([hop])))] : []),
        ...reinstallBlocks(input, hop),
      ]),
      ...(reinstalled.length > 0 && restored.length > 0
        ? [write.warning(t`The rest of this step is only for the other backups.`)]
        : []),
      ...(restored.length > 0 ? restoreBlocks(input, restored) : []),
    ],
  }
  return [...(harmless.length > 0 ? [rollback] : []), ...(restore.blocks.length > 0 ? [restore] : [])]
}
