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

/** How many earlier answers step 3 of `choose` recomputes, at the cost of two writes each. Older ones keep their saved values. */
const recentLimit = 4

/**
 * Changes the answer to a question without losing the user's settings. This is the only way in which a control rewrites settings.
 *
 * Example: the user has deployed etcd with `extraArgs: [--log-level=debug]`, and chooses SQLite. Step 1 writes SQLite, which removes etcd.
 * Step 2 simulates switching back, finds that etcd would lack the flag, and saves the flag. When deployed etcd is chosen again, step 1
 * writes it and restores the flag.
 * @param rebased the result of a rebase (see `rebase.ts`), which replaces step 1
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

  // 2. Save the values that would be missing after switching back to the old answer.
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

  // 4. Remove this set-up's settings from the values saved by other questions.
  // Example: restoring "Quota: on" must not undo a later "Default limits: on".
  const { settings = [] } = setUps.find(({ question }) => question?.choice === choice.id) ?? {}
  const cleaned = rewriteAside(newConfig, (values) => withoutOwned(values, { settings }))
  return withEarlierAnswers(cleaned, choice.id, [...latest, ...others])
}

/** Writes an answer and updates the set-ups, without restoring saved values. */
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
  // Discard the restored values if they would make the question read as a different answer.
  const hasAnswer = (result: Config): boolean => choice.read(inputOf(result, charts)) === answer
  return restored === written || hasAnswer(restored) || !hasAnswer(written) ? restored : written
}

/**
 * The values that `answer`, chosen for the first time, inherits from the earlier answer `source`. For example, after "Ingress" with an
 * address and then "Internal only", "Gateway" gets that address, as it would have directly after "Ingress".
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

/** The difference between what an answer writes (`written`, saved as `plain`) and what the user had (`expected`, saved as `wanted`). */
function lossOf(written: Config, expected: Config, charts: Charts): Loss {
  const changes = diff(written.overrides, expected.overrides)
  return {
    plain: treeOf(changes, 'before'),
    wanted: treeOf(changes, 'after'),
    ...(!equals(factsOf(written), factsOf(expected)) && { facts: factsOf(expected) }),
    ...(changes.length > 0 && followNeeds(written, expected, charts) !== expected && { isVerbatim: true }),
  }
}

/** Merges `saved` into `written`, the config after an answer was written. Settings that the user has changed since are kept. */
function restore(written: Config, saved: Loss, oldConfig: Config, charts: Charts): Config {
  // A saved value may replace a value that the answer has just written. Comparing with `saved.plain` would not identify those values,
  // because an earlier release of the wizard may have saved different ones.
  const isJustWritten = ({ path, after }: PathChange, key?: string): boolean => {
    if (key === undefined) return after !== undefined && get(oldConfig.overrides, path) === undefined
    const [old, now] = [oldConfig, written].map(
      ({ overrides }) =>
        itemsOf(path.join('.'), get(overrides, path)).find((item) => item.key === key)?.entries[0],
    )
    if (now === undefined) return get(oldConfig.overrides, path) === undefined
    return old === undefined || (typeof now === 'string' && now !== old && isUneditedManifest(now))
  }
  // The values may have been saved with a newer chart, so drop the settings that this chart does not have yet.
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
