import { type Config, get, type Path, toEdit } from '../../core/index.ts'
import { isDependedOn, questions } from '../questions/index.ts'
import type { Listing } from '../questions/question.ts'
import { answersLeftSince, earlierAnswers } from './aside.ts'
import { type Charts, type Question, inputOf, withEdits } from './choice.ts'
import { choose } from './choose.ts'

/** A switch of the chart, as All settings shows it. */
export const settingChoice = (path: Path): Question => ({
  id: `setting/${path.join('.')}`,
  read: ({ view }) => String(get(view.effective, path) === true),
  write: (input, answer) => withEdits(input, [toEdit({ path, after: answer === 'true' })]),
})

type RelatedChoice = Question & Partial<Pick<Listing, 'isAsked'>>

/** What each of these writes depends on the others. All other questions are independent. */
const related: readonly RelatedChoice[] = questions
  .filter(({ dependsOn, paths }) => dependsOn ?? paths.some(isDependedOn))
  .map((question) => question.storedAs?.choice ?? question)

const relatedChoice = (id: string): RelatedChoice | undefined =>
  id.startsWith('setting/')
    ? settingChoice(id.replace('setting/', '').split('.'))
    : related.find((choice) => choice.id === id)

function canAnswer(config: Config, { choice, answer }: Given, charts: Charts): boolean {
  // After a reload, the earlier charts are not loaded.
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

/** If an answer takes the last one back: what the related choices since then had before, the latest first. */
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

/** Undefined if there is nothing to rebase, or the target cannot be reached that way. */
function rebase(config: Config, target: Given, later: readonly Given[], charts: Charts): Config | undefined {
  const give = (from: Config, { choice, answer }: Given): Config => choose(from, choice, answer, charts)
  const hasTarget = (result: Config): boolean => target.choice.read(inputOf(result, charts)) === target.answer

  // 1. Take the later answers back.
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
 * Gives a choice the answer of the user. What an earlier answer has set aside knows nothing of the answers since, so on the way back they
 * are rebased, like commits: A, B and taking A back equals B alone.
 */
export function answerChoice(config: Config, choice: Question, answer: string, charts: Charts): Config {
  const target = { choice, answer }
  const rebased = rebase(config, target, answersSince(config, target), { ...charts, isTrial: true })
  return choose(config, choice, answer, charts, rebased)
}
