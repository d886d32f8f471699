import type { Severity } from '../topology/severity.ts'
import type { Path } from '../../text/json.ts'
import { effectKinds, type EffectId, type EffectGroup } from './effect-kinds.ts'
import type { RemedyStepId } from './remedy-steps.ts'

// Describes what a change of the values or the chart version does to a running virtual cluster. The table
// `effectKinds` has the severity, steps and text of each kind of effect.

/** One effect of a change on the running virtual cluster. */
export interface ChangeEffect {
  readonly name: EffectId
  readonly severity: Severity
  readonly remedySteps: readonly RemedyStepId[]
  /**
   * The settings that cause it, the most specific first. Reverting them removes the effect. Empty if the
   * version causes it.
   */
  readonly paths: readonly Path[]
  /** If none of the settings in `paths` has changed, the user has to revert this whole section instead. */
  readonly fallbackSectionPath?: Path
  /** Missing if the effect concerns the control plane. */
  readonly affectedComponent?: 'etcd'
  /** Replaces the summary of the kind, if that promises too much for this change. */
  readonly summary?: string
  /** Says what the summary of the kind cannot: the names and amounts. */
  readonly detail?: string
  /** For `placement-changed`: the API needs one of the pods, so every promise about it has a condition. */
  readonly mayStopApi?: boolean
  /** Only the team's rules forbid the value, so deploying it would work. */
  readonly isTeamRule?: true
}

/** The worst effect of the whole change: as a sentence, and in a few words for lists. */
export interface WorstEffectTexts {
  readonly title: string
  readonly shortTitle: string
  /** The explanation of the worst effect; empty if there is only a restart. */
  readonly detail: string
}

/**
 * Creates an effect with the default severity and steps of its kind. `details` overrides them, and adds
 * optional fields.
 */
export const createEffect = (
  name: EffectId,
  paths: readonly Path[] = [],
  details: Partial<
    Pick<ChangeEffect, 'severity' | 'remedySteps' | 'affectedComponent' | 'fallbackSectionPath' | 'detail'>
  > = {},
): ChangeEffect => {
  const { severity, steps } = effectKinds[name]
  return { name, severity, remedySteps: steps, paths, ...details }
}

/**
 * The only effect of changing the release name or namespace: Helm installs a new release, and upgrades
 * nothing.
 */
export const releaseReplacedEffect: ChangeEffect = /* @__PURE__ */ createEffect('release-replaced')

export const isRenderFailure = (effect: ChangeEffect | undefined): boolean =>
  effect?.name === 'chart-refuses' || effect?.name === 'chart-not-rendered'

/** `effectKinds` lists the worst effects first. */
const effectNames = Object.keys(effectKinds)

/** The sort key of an effect: lower is worse. */
export const getEffectRank = (name: EffectId): number => effectNames.indexOf(name)

export const getEffectGroup = (name: EffectId): EffectGroup => effectKinds[name].group

/** Returns one short sentence that says what happens. */
export const summariseEffect = (name: EffectId): string => effectKinds[name].summary()

export const explainEffect = ({ name, detail, summary = summariseEffect(name) }: ChangeEffect): string =>
  detail === undefined ? summary : `${summary} ${detail}`

/** These effects compare a release with the facts of today, so they say nothing about a later change. */
export const isRejectedByHost = ({ name }: ChangeEffect): boolean =>
  name === 'host-rejects-pods' || name === 'host-rejects-addition'

/** The effects of a change that at most restarts pods. */
export const restartEffectIds: ReadonlySet<EffectId> = /* @__PURE__ */ new Set([
  'api-away',
  'rolling',
  'two-syncers',
  'etcd-away',
  'etcd-rolling',
  'etcd-perhaps-away',
  'etcd-perhaps-rolling',
  'dns-restarts',
  'new-pods-only',
  'quota-may-block-restart',
  'no-restart',
])
