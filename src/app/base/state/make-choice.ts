import { apply, type Catalog, type Config, type JsonObject, type Patch } from '../../../core/index.ts'
import type { Charts, FormChoice } from '../../../wizard/actions/choice.ts'
import { choose } from '../../../wizard/actions/choose.ts'
import { patchTo } from '../../../wizard/actions/choices.ts'
import { rememberChoice } from './last-choice.ts'
import { applyPatch, current, manifestsAt, targetConfig } from './store.ts'

/** The charts of earlier and coming answers. */
export const knownCatalogs = new Map<string, Catalog>()

const charts: Charts = {
  catalogOf: (chart) => {
    const { catalog } = current()
    return chart === catalog.minor ? catalog : (knownCatalogs.get(chart) ?? catalog)
  },
  manifestsOf: manifestsAt,
}

/** Answers to give together, in this order. */
export type Answers = readonly (readonly [choice: FormChoice, answer: string])[]

/**
 * Gives answers as one undo step.
 * @param control where the page says what else has changed
 * @param also is part of that step
 */
export function makeChoices(
  control: string,
  answers: Answers,
  also: Pick<Patch, 'cluster' | 'edits'> = {},
): void {
  const before = current()
  const from = targetConfig(before)
  const next = answers.reduce<Config>(
    (config, [choice, answer]) => choose(config, choice, answer, charts),
    apply(from, also),
  )
  // While a chart is loading, only a patch that names none applies to the present one, too.
  const { chart: _, ...patch } = patchTo(next)
  applyPatch(next.chart === from.chart ? patch : patchTo(next))
  rememberChoice({ control, before, after: targetConfig(current()) })
}

export const makeChoice = (choice: FormChoice, answer: string): void =>
  makeChoices(choice.id, [[choice, answer]])

/** The overrides that an answer would give. Nothing is rendered, so the size of a quota may differ. */
export const previewChoice = (config: Config, choice: FormChoice, answer: string): JsonObject =>
  choose(config, choice, answer, { ...charts, manifestsOf: () => [] }).overrides
