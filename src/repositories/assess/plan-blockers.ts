import {
  type ChangeEffect,
  listChangeEffects,
  summariseEffect,
  type RenderedRelease,
  describeUncheckedVersions,
  isUpgradeUnchecked,
} from '../../core/cluster/changes/index.ts'
import type { Plan, PlanStep } from '../../operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'

// Reads from the plan of an upgrade what stands in the way of that upgrade. A plan is written for people: it
// has steps, and each step has a title and blocks such as texts and lists. The blockers quote these texts, so
// they use the same words as the plan.

/**
 * A reason why changing the chart version is not enough: either the values must change too, which we can
 * often do ourselves, or a person must make a decision.
 */
export interface Blocker {
  /** A few words, for tables. */
  readonly title: string
  /** Explains what is changed, or what must be decided. */
  readonly text: string
  /** A person has to decide: the fix loses something or cannot be undone, or there is no fix. */
  readonly needsDecision: boolean
  /** Marks the blocker that a caller adds if some values cannot be read, such as those in a Secret. */
  readonly hasUnreadableValues?: true
}

/** Lists a blocker for each step in which the plan corrects the values. */
export function listCorrectionBlockers(plan: Plan): readonly Blocker[] {
  const correctionSteps = plan.steps.filter(({ edits }) => edits !== undefined)
  return correctionSteps.map(createCorrectionBlocker)
}

function createCorrectionBlocker({ title, blocks }: PlanStep): Blocker {
  // A correction step usually starts with a text that gives the reason.
  const [firstBlock] = blocks
  const reasonText = firstBlock && 'text' in firstBlock ? firstBlock.text : title
  return { title: stripFinalPeriod(reasonText), text: `${title}. ${reasonText}`, needsDecision: false }
}

/**
 * Lists a blocker for each correction of the values that an intermediate upgrade needs. Even a plan for the
 * next minor version can have such an upgrade: it may first install a patch release that updates etcd.
 */
export function listIntermediateVersionBlockers(plan: Plan): readonly Blocker[] {
  return plan.intermediateUpgrades
    .flatMap(({ valueCorrections }) => valueCorrections)
    .map(({ title }) => ({ title, text: title, needsDecision: true }))
}

/**
 * Lists a blocker for each error that the upgrade would cause, and for each error of the running cluster that
 * must be fixed first.
 */
export function listErrorBlockers(plan: Plan, runningRelease: RenderedRelease): readonly Blocker[] {
  const areNewValuesRejected = plan.to.helmRejections.length > 0
  // If Helm rejects the new values, `plan.effects` is incomplete. The effects are then computed here.
  const effects = areNewValuesRejected ? listChangeEffects(runningRelease, plan.to) : plan.effects
  const errorEffects = effects.filter(({ severity }) => severity === 'error')
  return [...errorEffects.map(createEffectBlocker), ...listRunningErrorBlockers(plan)]
}

/** An upgrade that our rules do not cover is never a safe step. */
export function listUncheckedUpgradeBlockers(from: RenderedRelease, to: RenderedRelease): readonly Blocker[] {
  if (!isUpgradeUnchecked(from, to)) return []
  return [
    { title: t`Not fully checked`, text: describeUncheckedVersions(from, to).join(' '), needsDecision: true },
  ]
}

function createEffectBlocker({ name }: ChangeEffect): Blocker {
  const text = summariseEffect(name)
  return { title: stripFinalPeriod(text), text, needsDecision: true }
}

function listRunningErrorBlockers(plan: Plan): readonly Blocker[] {
  // Such a step has a list with one item for each error of the running cluster.
  const fixRunningSteps = plan.steps.filter(({ id }) => id === 'fix-running')
  return fixRunningSteps.flatMap(({ title, blocks }) => {
    const errorTexts = blocks.filter((block) => block.kind === 'list').flatMap(({ items }) => items)
    return errorTexts.map((text) => ({ title, text, needsDecision: true }))
  })
}

function stripFinalPeriod(text: string): string {
  return text.replace(/\.$/, '')
}
