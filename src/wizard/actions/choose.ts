import {
  apply,
  applyEdit,
  cameAfter,
  type Config,
  diff,
  equals,
  get,
  isUneditedManifest,
  type JsonObject,
  type PathChange,
  type SetAside,
  toEdit,
} from '../../core/index.ts'
import { setUps } from '../set-ups/index.ts'
import { itemsOf, withoutOwned } from '../set-ups/items.ts'
import { mergeChanges, withItemsInOrder } from '../set-ups/merge.ts'
import { earlierAnswers, hasValuesAside, rewriteAside, withEarlierAnswers } from './aside.ts'
import { type Charts, type Question, inputOf } from './choice.ts'
import { followNeeds } from './consequences.ts'

/** How many earlier answers a click keeps up to date, at two writes each. Values of older ones stay as they were saved. */
const recentLimit = 4

/**
 * Gives a choice another answer, without losing what the user entered. This is the only way in which a control rewrites settings.
 *
 * Example: the user has deployed etcd with `extraArgs: [--log-level=debug]`, and chooses SQLite. Step 1 writes SQLite, which removes etcd.
 * Step 2 tries the way back, finds that etcd would lack the flag, and saves the flag. When deployed etcd is chosen again, step 1 writes
 * it and restores the flag.
 * @param rebased replaces the result of step 1
 */
export function choose(
  oldConfig: Config,
  choice: Question,
  newAnswer: string,
  charts: Charts,
  rebased?: Config,
): Config {
  const oldAnswer = choice.read(inputOf(oldConfig, charts))
  if (oldAnswer === newAnswer) return oldConfig
  const earlier = earlierAnswers(oldConfig, choice.id).filter(({ answer }) => answer !== oldAnswer)
  const trial = { ...charts, isTrial: true }

  // 1. Write the new answer, with the values that were saved for it.
  const newConfig = rebased ?? writeWithSaved(oldConfig, choice, newAnswer, earlier, charts)

  // 2. Save what the way back to the old answer would lose.
  const save = (answer: string, expected: Config): SetAside => ({
    choice: choice.id,
    answer,
    ...lossOf(writeAnswer(newConfig, choice, answer, trial), expected, charts),
  })
  const latest = oldAnswer === null ? [] : [save(oldAnswer, oldConfig)]

  // 3. Save the other recent answers again, so that each still gives what it would have given before this click.
  const others = earlier.flatMap((saved, index) => {
    if (saved.answer === newAnswer) return []
    if (index >= recentLimit) return hasValuesAside(saved) ? saved : []
    if (charts.isTrial) return saved
    return save(
      saved.answer,
      restore(writeAnswer(oldConfig, choice, saved.answer, trial), saved, oldConfig, charts),
    )
  })

  // 4. Forget what other choices have saved of this set-up: "Quota: on" must not undo a later "Default limits: on".
  const { settings = [] } = setUps.find(({ question }) => question?.choice === choice.id) ?? {}
  const cleaned = rewriteAside(newConfig, (values) => withoutOwned(values, { settings }))
  return withEarlierAnswers(cleaned, choice.id, [...latest, ...others])
}

/** Writes an answer and what the set-ups then need, but no saved values. */
export function writeAnswer(config: Config, choice: Question, answer: string, charts: Charts): Config {
  const input = inputOf(config, charts)
  if (choice.read(input) === answer) return config
  const written = choice.write(input, answer, charts)
  const overrides = withItemsInOrder(config.overrides, written.overrides)
  return followNeeds(config, apply(written, { overrides }), charts)
}

function writeWithSaved(
  config: Config,
  choice: Question,
  answer: string,
  earlier: readonly SetAside[],
  charts: Charts,
): Config {
  const written = writeAnswer(config, choice, answer, charts)
  const saved = earlier.find((entry) => entry.answer === answer)
  const restored = saved
    ? restore(written, saved, config, charts)
    : earlier
        .filter(hasValuesAside)
        .slice(0, recentLimit)
        .map((source) => inheritedFrom(source, config, choice, answer, charts))
        .reduce((result, loss) => restore(result, loss, result, charts), written)
  // Saved values must not turn the answer into another one.
  const hasAnswer = (result: Config): boolean => choice.read(inputOf(result, charts)) === answer
  return restored === written || hasAnswer(restored) || !hasAnswer(written) ? restored : written
}

/**
 * What an answer that is given for the first time takes over from an earlier one. After Ingress with an address and then internal access,
 * Gateway gets that address, as it would have straight after Ingress.
 */
function inheritedFrom(
  source: SetAside,
  config: Config,
  choice: Question,
  answer: string,
  charts: Charts,
): Loss {
  const trial = { ...charts, isTrial: true }
  const withoutSaved = writeAnswer(config, choice, source.answer, trial)
  const withSaved = restore(withoutSaved, source, config, charts)
  return lossOf(
    writeAnswer(withoutSaved, choice, answer, trial),
    writeAnswer(withSaved, choice, answer, trial),
    charts,
  )
}

type Loss = Omit<SetAside, 'choice' | 'answer'>

const treeOf = (changes: readonly PathChange[], side: 'before' | 'after'): JsonObject =>
  changes.map((change) => toEdit({ path: change.path, after: change[side] })).reduce(applyEdit, {})

const factsOf = ({ cluster: { nodes, zones, tool } }: Config) => ({ nodes, zones, ...(tool && { tool }) })

/** Where a written config differs from the one that the user expects. Drafts store both sides, as `plain` and `wanted`. */
function lossOf(written: Config, expected: Config, charts: Charts): Loss {
  const changes = diff(written.overrides, expected.overrides)
  return {
    plain: treeOf(changes, 'before'),
    wanted: treeOf(changes, 'after'),
    ...(!equals(factsOf(written), factsOf(expected)) && { facts: factsOf(expected) }),
    ...(changes.length > 0 && followNeeds(written, expected, charts) !== expected && { isVerbatim: true }),
  }
}

/** Brings saved values back into a written config, except where the user has set something else since. */
function restore(written: Config, saved: Loss, oldConfig: Config, charts: Charts): Config {
  // What the answer has just written is ours. Comparing it with `saved.plain` cannot tell that: an earlier release may have written that.
  const isJustWritten = ({ path, after }: PathChange, key?: string): boolean => {
    if (key === undefined) return after !== undefined && get(oldConfig.overrides, path) === undefined
    const [old, now] = [oldConfig, written].map(
      ({ overrides }) =>
        itemsOf(path.join('.'), get(overrides, path)).find((item) => item.key === key)?.entries[0],
    )
    if (now === undefined) return get(oldConfig.overrides, path) === undefined
    return old === undefined || (typeof now === 'string' && now !== old && isUneditedManifest(now))
  }
  // They may have been saved under a later chart.
  const supported = diff(saved.wanted, {})
    .filter(({ path }) => written.chart === oldConfig.chart && cameAfter(written.chart, path))
    .map(toEdit)
    .reduce(applyEdit, saved.wanted)
  const restored = apply(written, {
    overrides: mergeChanges(written.overrides, saved.plain, supported, isJustWritten),
    ...(saved.facts && { cluster: saved.facts }),
  })
  return saved.isVerbatim ? restored : followNeeds(written, restored, charts)
}
