import {
  apply,
  type Catalog,
  type Config,
  type Edit,
  equals,
  get,
  type Manifest,
  partialView,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { ChoiceAnswer, QuestionEntry, ChoiceInput } from '../form/step.ts'
import { earlierAnswers, hasValuesAside } from './aside.ts'

/** What an action needs to know about charts. */
export interface Charts {
  readonly catalogOf: (chart: string) => Catalog
  /** Empty if the values cannot be rendered, or the templates are not loaded yet. */
  readonly manifestsOf: (config: Config) => readonly Manifest[]
  /** The answer is given only in passing, so `choose` skips its step 3. Choices that call each other would multiply that work. */
  readonly isTrial?: boolean
}

/** The input of a choice. A click cannot wait for the rules, so its view has only the values, and the manifests if they are read. */
export function inputOf(config: Config, { catalogOf, manifestsOf }: Charts): ChoiceInput {
  const catalog = catalogOf(config.chart)
  const view = Object.defineProperty(partialView(config, catalog), 'manifests', {
    get: () => manifestsOf(config),
  })
  return { config, catalog, view }
}

/** A control whose answers rewrite the config. Writing an answer needs no care for the way back: `choose` sets aside what that would lose. */
export interface Question {
  /** Drafts store it with the answers, so both keep their names. */
  readonly id: string
  /** Null if no answer leads back to these values. */
  readonly read: (input: ChoiceInput) => string | null
  readonly write: (input: ChoiceInput, answer: string, charts: Charts) => Config
  /** The charts that must be loaded for an answer, if the present one is not enough. */
  readonly chartsFor?: (config: Config, answer: string) => readonly string[]
  /** The question that remembers its answers, if they have other names there: the distribution `k3s` is the version `k3s@0.32`. */
  readonly storedAs?: {
    readonly choice: Question
    readonly answerFor: (config: Config, answer: string) => string
  }
  /** Replaces the usual click, if that answers several questions: a platform also ends Standalone. */
  readonly click?: (config: Config, answer: string, charts: Charts) => Config
}

/** Applies edits. A value that equals its default has no effect, so it is removed. */
export const withEdits = ({ config, catalog }: ChoiceInput, edits: readonly Edit[]): Config =>
  apply(config, {
    edits: edits.map((edit) =>
      edit.op === 'set' && equals(edit.value, get(catalog.defaults, edit.path))
        ? { op: 'unset', path: edit.path }
        : edit,
    ),
  })

/** Stands for values that match no answer of a question. */
const customAnswer = 'custom'

/** A question of a step. */
export const entryChoice = (entry: QuestionEntry): Question => ({
  id: entry.choice,
  read: (input) => entry.read(input) ?? customAnswer,
  write: (input, answer) => withEdits(input, answer === customAnswer ? [] : entry.write(input, answer)),
})

/** The answers to offer. One that stands for values of the user is offered while it applies, or has them set aside. */
export function answersOf(entry: QuestionEntry, input: ChoiceInput): readonly ChoiceAnswer[] {
  const chosen = entryChoice(entry).read(input)
  const isInUse = (answer: string): boolean =>
    answer === chosen ||
    earlierAnswers(input.config, entry.choice).some(
      (saved) => saved.answer === answer && hasValuesAside(saved),
    )
  const custom: ChoiceAnswer = { value: customAnswer, title: t`Custom`, isOwn: true }
  return [...entry.answers(input), custom].filter(({ value, isOwn }) => !isOwn || isInUse(value))
}
