import { type Config, get, type Path, toEdit } from '../../core/index.ts'
import { isDependedOn, questions } from '../questions/index.ts'
import type { Listing } from '../questions/question.ts'
import { answersLeftSince, earlierAnswers } from './aside.ts'
import { type Charts, type Question, inputOf, withEdits } from './choice.ts'
import { choose } from './choose.ts'

/** Wraps the boolean setting at `path` as a question with the answers `true` and `false`. */
export const settingChoice = (path: Path): Question => ({
  id: `setting/${path.join('.')}`,
  read: ({ view }) => String(get(view.effective, path) === true),
  write: (input, answer) => withEdits(input, [toEdit({ path, after: answer === 'true' })]),
})

type RelatedChoice = Question & Partial<Pick<Listing, 'isAsked'>>

/** The questions that depend on other settings, or write settings that others depend on. Only these are rebased. */
const related: readonly RelatedChoice[] = questions
  .filter(({ dependsOn, paths }) => dependsOn ?? paths.some(isDependedOn))
  .map((question) => question.storedAs?.choice ?? question)

const relatedChoice = (id: string): RelatedChoice | undefined =>
  id.startsWith('setting/')
    ? settingChoice(id.replace('setting/', '').split('.'))
    : related.find((choice) => choice.id === id)

function canAnswer(config: Config, { choice, answer }: Given, charts: Charts): boolean {
  // After a page reload, the charts of earlier answers are not loaded. `catalogOf` then returns the current chart.
  const isLoaded = (chart: string): boolean => charts.catalogOf(chart).minor === chart
  const needed = choice.chartsFor?.(config, answer) ?? []
  return needed.every(isLoaded) && choice.isAsked?.(inputOf(config, charts)) !== false
}

interface Given {
  readonly choice: RelatedChoice
  readonly answer: string
}

/** How many later answers are rebased, so that a long history makes no click slower. Older ones are merged like typed values. */
const rebaseLimit = 8

/**
 * If `target` switches a question back to its previous answer, lists the related questions that were answered in between, each with its own
 * previous answer, latest first. Otherwise, the list is empty.
 */
function answersSince(config: Config, target: Given): readonly Given[] {
  const { id } = target.choice
  const [previous] = earlierAnswers(config, id)
  if (previous?.answer !== target.answer || !relatedChoice(id)) return []
  return answersLeftSince(config, id)
    .flatMap((saved) => {
      const choice = relatedChoice(saved.choice)
      return choice ? { choice, answer: saved.answer } : []
    })
    .slice(0, rebaseLimit)
}

/** Undoes the `later` answers, gives `target`, and reapplies them. Undefined if there is nothing to undo or `target` has no effect. */
function rebase(config: Config, target: Given, later: readonly Given[], charts: Charts): Config | undefined {
  const give = (from: Config, { choice, answer }: Given): Config => choose(from, choice, answer, charts)
  const hasTarget = (result: Config): boolean => target.choice.read(inputOf(result, charts)) === target.answer

  // 1. Undo the later answers.
  const undone: Given[] = []
  let current = config
  for (const previous of later) {
    const answer = canAnswer(current, previous, charts)
      ? previous.choice.read(inputOf(current, charts))
      : null
    if (answer === null || answer === previous.answer) continue
    undone.unshift({ ...previous, answer })
    current = give(current, previous)
  }
  if (undone.length === 0) return undefined

  // 2. Give the target answer.
  current = give(current, target)
  if (!hasTarget(current)) return undefined

  // 3. Give the later answers again. If one conflicts with the target, start over without it.
  for (const given of undone) {
    const next = canAnswer(current, given, charts) && give(current, given)
    const others = later.filter(({ choice }) => choice !== given.choice)
    if (!next || !hasTarget(next)) return rebase(config, target, others, charts)
    current = next
  }
  return current
}

/**
 * Applies the user's answer to a question. Saved values do not reflect answers given since, so switching back rebases those answers, like
 * Git commits: answering A, answering B and reverting A gives the same result as B alone.
 */
export function answerChoice(config: Config, choice: Question, answer: string, charts: Charts): Config {
  const target = { choice, answer }
  const rebased = rebase(config, target, answersSince(config, target), { ...charts, isTrial: true })
  return choose(config, choice, answer, charts, rebased)
}
