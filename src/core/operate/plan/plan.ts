import { t } from '../../../i18n/index.ts'
import { applyEdit } from '../../apply.ts'
import { type HostCheck, listHostChecks, lacksClusterRole, newChecks } from '../../checks/host-checks.ts'
import type { Finding } from '../../checks/rules/rule.ts'
import { isTestedWith } from '../../chart/facts/support.ts'
import { type ChangeEffect, effect as effectOf, effectSummary } from '../../cluster/changes/effect.ts'
import { isSame } from '../../cluster/changes/effects.ts'
import { upgradeOf } from '../../cluster/changes/upgrade.ts'
import { keepRunningValues } from '../../cluster/changes/corrections.ts'
import {
  isKubernetesAsked,
  kubernetesUpgradePath,
  untestedKubernetes,
} from '../../cluster/changes/kubernetes-upgrade-path.ts'
import type { State } from '../../cluster/changes/state.ts'
import { carry, type IntermediateUpgrade, intermediateUpgrades } from '../../cluster/changes/intermediate.ts'
import { dependsOnHost } from '../../cluster/changes/versions.ts'
import type { JsonObject } from '../../text/json.ts'
import { waysBack } from './way-back.ts'
import { findingsAdded, type Repair, repairsOf } from './findings.ts'
import { editText, filesOf, kubernetesHops, usualFileName, versionHops } from './upgrades.ts'
import {
  askedSteps,
  type PlanFile,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  renderState,
  shownRelease,
  shownState,
  withValues,
} from './input.ts'
import { checkStep, withBackupNames } from './safety.ts'
import { hopSteps } from './upgrade-steps.ts'
import { checkBlocks, type RunbookBlock, write } from '../runbook/write.ts'

export { usualFileName, type PlanFile, type PlanInput, type PlanStep }

/** The steps from the running to the new configuration. */
export interface Plan {
  readonly steps: readonly PlanStep[]
  /** Intermediate versions, if any. */
  readonly stops: readonly IntermediateUpgrade[]
  /** The upgrades that the steps make, in order; none if there is no plan. */
  readonly hops: readonly PlannedUpgrade[]
  /** The file for each version, if there are intermediate ones. */
  readonly files: readonly PlanFile[]
  /** The new side after all corrections. */
  readonly to: State
  /** The effects of the last upgrade after all corrections, or those that make the change impossible. */
  readonly effects: readonly ChangeEffect[]
  /** What the new configuration needs on the host cluster and the running one does not. */
  readonly conditions: readonly HostCheck[]
  /** On part of the upgrade, the virtual cluster uses the Kubernetes version of the host, which is unknown, so it may be downgraded. */
  readonly hangsOnHost: boolean
}

/**
 * A plan is a list of states, and each upgrade between two of them is judged like any other change. Its steps are the corrections of the
 * values, the checks, those of each upgrade, the way back, then optional ones. If a state has an error that no value removes, the plan has no
 * commands.
 */
export function planOf(input: PlanInput): Plan {
  const { from, to } = input
  const stops = [...(input.isOld ? [conversion(from)] : []), ...intermediateStates(input)]
  const start = stops.at(-1)?.to ?? from
  const hangsOnHost = [...stops, { from: start, to }].some((hop) => dependsOnHost(hop.from, hop.to))
  const none = { steps: [], stops, hops: [], files: [], to, effects: [], conditions: [], hangsOnHost }
  if (to.rejections.length > 0) return { ...none, steps: [fixValues(to)] }
  const dead = stops.find((stop) => stop.open.length > 0 || errorsOf(input, stop.to).length > 0)
  if (dead)
    return { ...none, effects: dead.open, steps: deadEnd(dead.to, dead.open, errorsOf(input, dead.to)) }
  const { corrections, settled, errors } = correct(input, start)
  const { effects, open } = settled
  const found = { ...none, to: settled.to, effects }
  if (open.length + errors.length > 0)
    return { ...found, steps: [...corrections, ...deadEnd(settled.to, open, errors)] }
  const isKept = settled.corrections.some(({ effect }) => effect.effect === 'kubernetes-skips')
  const isUnchanged = isSame(start, settled.to)
  const files = filesOf(input, stops, settled.to)
  const required = versionHops(input, stops, isUnchanged ? null : upgradeOf(start, settled.to), files)
  const stages = isKept
    ? kubernetesUpgradePath(settled.to, to)
    : from.catalog.minor === to.catalog.minor
      ? []
      : untestedKubernetes(settled.to, (overrides) => withValues(input, to, overrides), isTestedWith)
  const isAsked = isKept && (isUnchanged || isKubernetesAsked(from, to))
  const later = kubernetesHops(input, settled.to, stages, required.at(-1)?.file)
  const hops = withBackupNames([
    ...required,
    ...later.map((hop) => (isAsked ? hop : { ...hop, isOptional: true as const })),
  ])
  if (hops.length === 0) return { ...found, steps: corrections }
  const conditions = from.deploymentMode ? [] : conditionsOf(input, settled.to)
  const saving = files.length > 0 ? (input.saveFiles?.(files) ?? []) : []
  const steps = [
    // The files are made from the user's own, so they come before any change to it.
    ...(saving.length > 0
      ? [{ id: 'save-files', title: t`Save the file for each version`, blocks: saving }]
      : []),
    // Without another change, the first upgrade of Kubernetes replaces the correction that keeps the running version.
    ...(isUnchanged ? [] : corrections),
    ...preparations(input, hops, conditions),
    ...upgradeSteps(input, hops),
  ]
  return { ...found, hops, files, conditions, steps }
}

/** The upgrade of a release before 0.20 to its converted values. The old chart is not known, so only the restart is certain. */
const conversion = (side: State): IntermediateUpgrade => ({
  from: side,
  to: side,
  effects: [effectOf('api-away')],
  corrections: [],
  open: [],
})

const intermediateStates = (input: PlanInput): readonly IntermediateUpgrade[] =>
  intermediateUpgrades(input.from, input.to, {
    chart: input.chart,
    render: (chart, overrides) => renderState(input, chart, overrides),
    repair: (side) => repairsOf(input, side),
  })

const isError = ({ severity }: Finding): boolean => severity === 'error'

const errorsOf = (input: PlanInput, side: State): readonly Finding[] =>
  findingsAdded(input, side, input.from).filter(isError)

/** Corrects the new values: the errors that the new version finds in the running ones, then all effects that a value removes. */
function correct(input: PlanInput, start: State) {
  const { from, to } = input
  const render = (overrides: JsonObject): State => withValues(input, to, overrides)
  const ofVersion =
    from.catalog.minor === to.catalog.minor
      ? []
      : errorsOf(input, render(carry(from.overrides, to.catalog).values))
  const isOfVersion = (finding: Finding): boolean =>
    isError(finding) && ofVersion.some(({ rule }) => rule === finding.rule)
  const repairs = ofVersion.length > 0 ? repairsOf(input, to, isOfVersion) : []
  const edits = repairs.flatMap((repair) => repair.edits)
  const settled = keepRunningValues(
    start,
    edits.length > 0 ? render(edits.reduce(applyEdit, to.overrides)) : to,
    render,
  )
  const kept = settled.corrections.map((one) => ({ ...one, reason: effectSummary(one.effect.effect) }))
  return {
    corrections: [...repairs, ...kept].map(correctionStep),
    settled,
    errors: ofVersion.length > 0 ? errorsOf(input, settled.to).filter(isOfVersion) : [],
  }
}

/** The steps before the first change, which only read. */
function preparations(
  input: PlanInput,
  hops: readonly PlannedUpgrade[],
  conditions: readonly HostCheck[],
): readonly PlanStep[] {
  const { catalog } = input.from
  const window = {
    id: 'choose-the-time',
    title: t`Choose a maintenance window`,
    blocks: [write.text(t`The API is unavailable during each upgrade. Workloads keep running.`)],
  }
  return [
    checkStep(input, input.isOld ? t`0.19 or earlier` : (catalog.own?.version ?? catalog.chartVersion)),
    ...(conditions.length > 0 ? [checkHost(conditions)] : []),
    ...(hops.some((hop) => !hop.isOptional && askedSteps(hop).has('choose-the-time')) ? [window] : []),
  ]
}

/** The way back comes right after the last required upgrade, because later steps may delete what it needs. */
function upgradeSteps(input: PlanInput, hops: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const said = new Set<string>()
  const isNew = (text: string): boolean => !said.has(text) && said.add(text).size > 0
  const steps = hops
    .flatMap((hop, index) => hopSteps(input, hop, hops.slice(0, index)))
    .map((step) => ({ ...step, blocks: step.blocks.flatMap((block) => withoutRepeats(block, isNew)) }))
  // The reader follows only one branch of the way back, so each keeps all that the upgrades have not said.
  const back = waysBack(input, hops).map((step) => ({
    ...step,
    blocks: step.blocks.flatMap((block) => withoutNote(block, (note) => !said.has(note))),
  }))
  const last = hops.findLast(({ isOptional }) => !isOptional)?.id
  const end = steps.findLastIndex(({ id }) => id === last || id === 'finish-or-roll-back')
  return steps.toSpliced(end + 1, 0, ...back).filter(({ blocks }) => blocks.length > 0)
}

const withoutNote = (block: RunbookBlock, isKept: (note: string) => boolean): readonly RunbookBlock[] =>
  block.kind !== 'command' || block.note === undefined || isKept(block.note)
    ? [block]
    : [write.command(block.text)]

/** Says each thing once. Commands are repeated, except the change to a CLI that is already there. */
function withoutRepeats(block: RunbookBlock, isNew: (text: string) => boolean): readonly RunbookBlock[] {
  // A text with a colon introduces what follows it.
  if (block.kind === 'text' || block.kind === 'warning')
    return block.text.endsWith(':') || isNew(block.text) ? [block] : []
  if (block.kind === 'command' && block.text.startsWith('vcluster upgrade') && !isNew(block.text)) return []
  return withoutNote(block, isNew)
}

/** A condition is met if the running configuration has it as well, or facts about the host cluster say so. */
function conditionsOf(input: PlanInput, to: State): readonly HostCheck[] {
  const known = { ...input.config, release: { ...shownRelease(input), isUpgrade: true } }
  const [before = [], after = []] = [input.from, to].map((state) => {
    const objectsWith = (overrides: JsonObject): readonly JsonObject[] =>
      withValues(input, state, overrides).manifests.flatMap(({ object }) => (object ? [object] : []))
    return listHostChecks(known, {
      ...shownState(input, state),
      lacksClusterRole: lacksClusterRole(state, objectsWith),
    })
  })
  return newChecks(
    after.filter(({ isMet }) => isMet !== true),
    before,
  )
}

const checkHost = (conditions: readonly HostCheck[]): PlanStep => ({
  id: 'check-host',
  title: t`Check the host cluster`,
  blocks: [
    write.text(
      t`The new values need the following. If something is missing, the feature that needs it will not work, and the upgrade may fail.`,
    ),
    ...checkBlocks(conditions),
  ],
})

const fixValues = ({ rejections }: State): PlanStep => ({
  id: 'fix-values',
  title: t`Fix the values that Helm rejects`,
  blocks: write.list(rejections.map(({ message }) => message)),
})

const correctionStep = ({ title, edits, reason }: Repair, index: number): PlanStep => ({
  id: `correct-${index + 1}`,
  title,
  edits,
  blocks: [write.text(reason), ...write.list(edits.map(editText))],
})

/** No value removes this effect. */
const impossible = ({ effect }: ChangeEffect): PlanStep => ({
  id: effect,
  title: t`Do not make this change`,
  blocks: [
    write.text(effectSummary(effect)),
    write.text(
      t`No setting makes this change possible. Create a second virtual cluster, migrate the workloads, then delete this one.`,
    ),
  ],
})

/** Why there is no way to a state. */
function deadEnd(
  side: State,
  open: readonly ChangeEffect[],
  errors: readonly Finding[],
): readonly PlanStep[] {
  const fatal = open.filter(({ effect }) => effect !== 'chart-refuses')
  if (fatal.length > 0) return fatal.map(impossible)
  const reasons = (side.rejections.length > 0 ? side.rejections : errors).map(({ message }) => message)
  return [
    {
      id: 'fix-running',
      title: t`Do not upgrade to ${side.catalog.minor} yet`,
      blocks: [
        write.text(
          t`That version has errors with the running values. Change these settings first, then plan the upgrade again.`,
        ),
        ...write.list(reasons),
      ],
    },
  ]
}
