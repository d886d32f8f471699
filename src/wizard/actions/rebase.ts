import { type Config, get, type Path, toEdit } from '../../core/index.ts'
import { isDependedOn, questions } from '../questions/index.ts'
import type { ChoiceInput } from '../form/step.ts'
import { type Charts, type FormChoice, inputOf, withEdits } from './choice.ts'
import { choose } from './choose.ts'

/** A switch of the chart, as All settings shows it. */
export const settingChoice = (path: Path): FormChoice => ({
  id: `setting/${path.join('.')}`,
  read: ({ view }) => String(get(view.effective, path) === true),
  write: (input, answer) => withEdits(input, [toEdit({ path, after: answer === 'true' })]),
})

interface RelatedChoice extends FormChoice {
  readonly isAsked?: (input: ChoiceInput) => boolean
}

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

/** If an answer takes the last one back: what the choices since then had before, the latest first. `config.aside` has that order. */
function answersSince({ aside }: Config, { choice: { id }, answer }: Given): readonly Given[] {
  const at = aside.findIndex((one) => one.choice === id)
  if (aside[at]?.answer !== answer || !relatedChoice(id)) return []
  return aside.slice(0, at).flatMap((one, index) => {
    const choice = aside[index - 1]?.choice === one.choice ? undefined : relatedChoice(one.choice)
    return choice ? { choice, answer: one.answer } : []
  })
}

/** Takes the later answers back, gives the wanted one, and gives them again. One that does not go with it is left out of this. */
function rebased(config: Config, wanted: Given, later: readonly Given[], charts: Charts): Config | undefined {
  const read = ({ choice }: Given, at: Config): string | null => choice.read(inputOf(at, charts))
  const again: Given[] = []
  let at = config
  for (const one of later) {
    const answer = canAnswer(at, one, charts) ? read(one, at) : null
    if (answer === null || answer === one.answer) continue
    again.unshift({ ...one, answer })
    at = choose(at, one.choice, one.answer, charts)
  }
  if (again.length === 0) return undefined
  at = choose(at, wanted.choice, wanted.answer, charts)
  if (read(wanted, at) !== wanted.answer) return undefined
  for (const one of again) {
    const next = canAnswer(at, one, charts) ? choose(at, one.choice, one.answer, charts) : null
    if (!next || read(wanted, next) !== wanted.answer)
      return rebased(
        config,
        wanted,
        later.filter(({ choice }) => choice !== one.choice),
        charts,
      )
    at = next
  }
  return at
}

/**
 * Gives a choice the answer of the user. What an earlier answer has set aside knows nothing of the answers since, so on the way back they
 * are rebased, like commits: A, B and taking A back equals B alone.
 */
export function answerChoice(config: Config, choice: FormChoice, answer: string, charts: Charts): Config {
  const wanted = { choice, answer }
  return choose(config, choice, answer, charts, rebased(config, wanted, answersSince(config, wanted), charts))
}
