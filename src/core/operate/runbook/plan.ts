import { t } from '../../../i18n/index.ts'
import { type ChangeEffect, effectSummary } from '../../cluster/changes/effect.ts'
import { type StepName, stepNames } from '../../cluster/changes/steps.ts'
import { isSame } from '../../cluster/changes/effects.ts'
import { isCorrected, type Correction, keepRunningValues } from '../../cluster/changes/keep.ts'
import {
  isKubernetesAsked,
  kubernetesUpgradePath,
  untestedKubernetes,
} from '../../cluster/changes/kubernetes-upgrade-path.ts'
import { minorNumberOf, type Side } from '../../cluster/changes/side.ts'
import { type Stop, stopsOf } from '../../cluster/changes/stops.ts'
import { createdOf } from '../../cluster/changes/stores.ts'
import { dependsOnHost } from '../../cluster/changes/versions.ts'
import { type HostCheck, checksOf, lacksClusterRole, newChecks } from '../../checks/host-checks.ts'
import { isTestedWith } from '../../chart/facts/support.ts'
import type { JsonObject } from '../../text/json.ts'
import { proFeaturesInUse } from '../../cluster/topology/pro-features.ts'
import { platformConnection } from '../../exchange/targets/connect-platform.ts'
import { installerTools } from '../../exchange/targets/tools.ts'
import { platformBlocks } from './install.ts'
import type { Journey } from './installers.ts'
import { withPlaceholders } from './placeholders.ts'
import { asOptional, editText, hopStep, kubernetesUpgradeStep, valuesFileName } from './plan-hops.ts'
import type { PlanInput, PlanStep } from './plan-input.ts'
import { backUpStep, checkStep, planFacts } from './plan-safety.ts'
import { planSteps } from './plan-steps.ts'
import { upgradeWithoutHost, rollbackWithoutHost } from './plan-without-host.ts'
import { checkBlocks, write } from './write.ts'

export { valuesFileName, type PlanInput, type PlanStep }

/** The steps from the running to the new configuration. */
export interface Plan {
  readonly steps: readonly PlanStep[]
  /** Intermediate versions, if any. */
  readonly stops: readonly Stop[]
  /** The effects of the change after all corrections. */
  readonly effects: readonly ChangeEffect[]
  /** What the new configuration needs on the host cluster and the running one does not. */
  readonly conditions: readonly HostCheck[]
  /** On part of the upgrade, the virtual cluster uses the Kubernetes version of the host, which is unknown, so it may be downgraded. */
  readonly hangsOnHost: boolean
  /** The parts of the release for which the commands have placeholders. */
  readonly unknown: NonNullable<PlanInput['unknown']>
}

/** Steps after which the cluster differs from Git. */
const unlikeGit: ReadonlySet<StepName> = new Set([
  'move-data-first',
  'retain-claims',
  'expand-claims',
  'orphan-statefulset',
  'orphan-service',
])

/**
 * All steps in order: corrections of the values, checks, the backup, one upgrade for each version, the rollback, then optional steps. If
 * the chart rejects the values or no value makes the change possible, the plan has no commands.
 */
export function planOf(given: PlanInput): Plan {
  const input = withPlaceholders(given)
  const { from, to, between, render, unknown = [] } = input
  const sides = [from, ...between, to]
  const isHostAsked = sides.some((side, index) => index > 0 && dependsOnHost(sides[index - 1] ?? side, side))
  const empty = { steps: [], stops: [], effects: [], conditions: [], hangsOnHost: isHostAsked, unknown }
  if (to.rejections.length > 0) return { ...empty, steps: [fixValues(to)] }
  const stops = stopsOf(from, between, to, input.renderStop)
  const dead = stops.find((stop) => stop.open.length > 0)
  if (dead) return { ...empty, steps: dead.open.map(impossible), effects: dead.open }
  // The new version follows the last stop. If the chart of that stop rejects the values, its state is unknown.
  const last = stops.at(-1)?.end
  const start = last && last.rejections.length === 0 ? { ...last, created: createdOf(from) } : from
  const settled = keepRunningValues(start, to, render)
  const { effects, open } = settled
  const corrections = settled.corrections.map(correctionStep)
  if (open.length > 0) return { ...empty, stops, effects, steps: [...corrections, ...open.map(impossible)] }
  const conditions = from.deploymentMode ? [] : conditionsOf(input, settled.to)
  const isKept = settled.corrections.some(({ effect }) => effect.effect === 'kubernetes-skips')
  const isUnchanged = isSame(from, settled.to)
  const stages = (
    isKept
      ? kubernetesUpgradePath(settled.to, to)
      : from.catalog.minor === to.catalog.minor
        ? []
        : untestedKubernetes(settled.to, render, isTestedWith)
  ).map((stage) => kubernetesUpgradeStep(input, settled.to, stage))
  if (isUnchanged && stages.length === 0) return { ...empty, effects, steps: corrections }
  const isAsked = isKept && (isUnchanged || isKubernetesAsked(from, to))
  const changes = [
    ...stops.flatMap((stop) => stopSteps(input, stop)),
    ...(isUnchanged ? [] : journeySteps(input, start, settled.to, effects, ['upgrade'])),
    ...(isAsked ? stages : []),
  ]
  return {
    ...empty,
    stops,
    effects,
    conditions,
    steps: [
      // Without another change, the first stage replaces the correction that keeps the running version.
      ...(isUnchanged ? [] : corrections),
      checkStep(input, from.catalog.own?.version ?? from.catalog.chartVersion),
      ...licenceStep(input, settled.to),
      ...(conditions.length > 0 ? [checkHost(conditions)] : []),
      ...withBackUp(input, withRollback(input, settled.to, changes)),
      ...(isAsked ? [] : asOptional(stages)),
    ],
  }
}

const isUpgrade = ({ id }: PlanStep): boolean => /^(?:upgrade$|to-|kubernetes-)/.test(id)

/** These apply to all upgrades, and to a backup that stops the control plane. */
const isPreparation = ({ id }: PlanStep): boolean => id === 'check-host' || id === 'choose-the-time'

/** Puts the backup before the first change. If the first upgrade needs a snapshot, the backup takes its place and its ID. */
function withBackUp(input: PlanInput, steps: readonly PlanStep[]): readonly PlanStep[] {
  const asked = steps.slice(0, steps.findIndex(isUpgrade)).find(({ id }) => id.startsWith('snapshot'))
  return [
    ...steps.filter(isPreparation),
    { ...backUpStep(input), ...(asked && { id: asked.id }) },
    ...steps.filter((step) => step !== asked && !isPreparation(step)),
  ]
}

/** Adds the rollback right after the last upgrade, because later steps may delete what it needs. */
function withRollback(input: PlanInput, to: Side, steps: readonly PlanStep[]): readonly PlanStep[] {
  if (steps.some(({ id }) => id.endsWith('roll-back'))) return steps
  const back = input.from.deploymentMode
    ? [rollbackWithoutHost()]
    : journeySteps(input, input.from, to, [], ['roll-back'])
  return steps.toSpliced(steps.findLastIndex(isUpgrade) + 1, 0, ...back)
}

/** A condition is met if the running configuration has it as well, or facts about the host cluster say so. */
function conditionsOf({ config, from, render }: PlanInput, to: Side): readonly HostCheck[] {
  const known = { ...config, release: { ...config.release, isUpgrade: true } }
  const objectsWith = (overrides: JsonObject): readonly JsonObject[] =>
    render(overrides).manifests.flatMap(({ object }) => (object ? [object] : []))
  return newChecks(
    checksOf(known, { ...to, lacksClusterRole: lacksClusterRole(to, objectsWith) }).filter(
      ({ isMet }) => isMet !== true,
    ),
    checksOf(known, { ...from, lacksClusterRole: lacksClusterRole(from, objectsWith) }),
  )
}

/** Provides the licence if the change needs one for features that do not run yet. */
function licenceStep({ config: { release }, from, installer }: PlanInput, to: Side): readonly PlanStep[] {
  const [before = [], after = []] = [from, to].map((side) =>
    proFeaturesInUse({ values: side.effective, minor: minorNumberOf(side) }),
  )
  if (after.every(({ name }) => before.some((one) => one.name === name))) return []
  const platform = platformConnection(installer.tool, {
    values: to.effective,
    minor: minorNumberOf(to),
    release,
  })
  if (!platform) return []
  const blocks =
    before.length > 0
      ? [write.text(`${platform.reason}. ${t`Confirm that your licence includes all of these.`}`)]
      : platformBlocks(platform)
  return [{ id: 'licence', title: platform.title, blocks }]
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

const fixValues = ({ rejections }: Side): PlanStep => ({
  id: 'fix-values',
  title: t`Fix the values that Helm rejects`,
  blocks: write.list(rejections.map(({ message }) => message)),
})

const correctionStep = ({ title, edits, effect }: Correction, index: number): PlanStep => ({
  id: `correct-${index + 1}`,
  title,
  edits,
  blocks: [write.text(effectSummary(effect.effect)), ...write.list(edits.map(editText))],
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

/** The upgrade to an intermediate version, with what its effects require. A snapshot is taken right before it. */
function stopSteps(input: PlanInput, stop: Stop): readonly PlanStep[] {
  const { side, effects } = stop
  const extra = journeySteps(input, side, side, effects, []).filter(({ id }) => id !== 'upgrade')
  const named = (step: PlanStep): PlanStep => ({ ...step, id: `${step.id}-${side.catalog.minor}` })
  return [
    ...extra.filter(({ id }) => id === 'snapshot').map(named),
    hopStep(input, stop),
    ...extra.filter(({ id }) => id !== 'snapshot').map(named),
  ]
}

/** The values of an intermediate version, including secrets. */
export const valuesAt = ({ end }: Pick<Stop, 'end'>): JsonObject => end.overrides

/** The steps that the effects require, and those in `always`. */
function journeySteps(
  input: PlanInput,
  from: Side,
  to: Side,
  effects: readonly ChangeEffect[],
  always: readonly StepName[],
): readonly PlanStep[] {
  const { installer } = input
  if (from.deploymentMode) return always.includes('upgrade') ? [upgradeWithoutHost(input, from, to)] : []
  const [before, after] = [from, to].map((side) => planFacts(input, side))
  if (!before || !after) return []
  const asked = new Set(effects.filter((effect) => !isCorrected(effect)).flatMap((effect) => effect.steps))
  const names = stepNames.filter((name) => asked.has(name) || always.includes(name))
  const pause = installerTools[installer.tool].gitOps?.pause(installer)
  const firstByHand = pause && names.find((name) => unlikeGit.has(name))
  const journey: Journey = { before, after, effects, installer, isPaused: firstByHand !== undefined }
  return names.flatMap((name) => {
    const writer = planSteps[name]
    if (!writer) return []
    const step = { id: name, title: writer.title(journey), blocks: writer.blocks(journey) }
    return pause && name === firstByHand
      ? [{ id: 'pause', title: pause.text, blocks: [write.command(pause.commands, pause.note)] }, step]
      : [step]
  })
}

/**
 * Puts the upgrade of a release before 0.20 in front of a plan that starts at 0.20.
 * @param first the release at 0.20, with converted values
 */
export function fromOldRelease(
  plan: Plan,
  first: Side,
  given: Pick<PlanInput, 'config' | 'installer'>,
): Plan {
  const sides = { from: first, to: first, between: [], render: () => first, renderStop: () => first }
  const input = withPlaceholders({ ...given, ...sides, unknown: plan.unknown })
  const stop = { side: input.from, effects: [], removed: [], keeps: [], open: [], end: input.from }
  const stops = [stop, ...plan.stops]
  const check = plan.steps.findIndex(({ id }) => id === 'check')
  if (check < 0 && plan.steps.length > 0) return { ...plan, stops }
  const hop = hopStep(input, stop)
  const why = write.text(
    t`The running release has the values format before 0.20. Upgrade to ${first.catalog.chartVersion} with the converted values in ${valuesFileName(stop)}, and wait until the virtual cluster is healthy.`,
  )
  const later = plan.steps.slice(check + 1).filter(({ id }) => id !== 'back-up')
  return {
    ...plan,
    stops,
    steps: [
      ...plan.steps.slice(0, check),
      checkStep(input, t`0.19 or earlier`),
      ...withBackUp(
        input,
        withRollback(input, input.from, [{ ...hop, blocks: [why, ...hop.blocks] }, ...later]),
      ),
    ],
  }
}
