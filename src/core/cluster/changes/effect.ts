import type { Severity } from '../topology/severity.ts'
import type { Path } from '../../text/json.ts'
import { effectKinds, type EffectName, type EffectGroup } from './effect-kinds.ts'
import type { StepName } from './steps.ts'

/** One effect of a change on the running virtual cluster. */
export interface ChangeEffect {
  readonly effect: EffectName
  readonly severity: Severity
  readonly steps: readonly StepName[]
  /** The settings that cause it, the most specific first. Reverting them removes the effect. Empty if the version causes it. */
  readonly paths: readonly Path[]
  /** The section to revert if none of `paths` differs. */
  readonly within?: Path
  /** The affected workload, if not the control plane. */
  readonly part?: 'etcd'
}

/** The worst effect of the whole change: as a sentence, and in a few words for lists. */
export interface Headline {
  readonly title: string
  readonly short: string
  /** The worst effect; empty if there is only a restart. */
  readonly detail: string
}

/** An effect with the defaults of its kind, unless overridden. */
export const effect = (
  name: EffectName,
  paths: readonly Path[] = [],
  known: Partial<Pick<ChangeEffect, 'severity' | 'steps' | 'part' | 'within'>> = {},
): ChangeEffect => {
  const { severity, steps } = effectKinds[name]
  return { effect: name, severity, steps, paths, ...known }
}

/** The only effect of another release name or namespace: nothing is upgraded. */
export const replacedEffect: ChangeEffect = /* @__PURE__ */ effect('release-replaced')

const names = Object.keys(effectKinds)

/** Sorts several effects of one setting, the worst first. */
export const rankOf = (name: EffectName): number => names.indexOf(name)

export const effectGroupOf = (name: EffectName): EffectGroup => effectKinds[name].group

/** What happens, in one short sentence. */
export const effectSummary = (name: EffectName): string => effectKinds[name].summary()

/** No setting causes this effect: only the files around the release show it. */
export const namespacePruned = effect('namespace-pruned')
