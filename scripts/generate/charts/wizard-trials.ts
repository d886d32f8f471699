import { deriveManifests, type LoadedChart } from '../../../src/core/derive.ts'
import { type Config, defaultConfig, diffValues } from '../../../src/core/index.ts'
import type { AnswerAction } from '../../../src/wizard/actions/action.ts'
import { listRequiredCharts, performAction } from '../../../src/wizard/actions/perform.ts'
import { type ActionEnvironment, buildFormState } from '../../../src/wizard/actions/question-input.ts'
import { questions } from '../../../src/wizard/questions/index.ts'
import { wizardStepOutlines } from '../../../src/wizard/steps/index.ts'
import { allPresets } from '../../../src/wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../../../src/wizard/steps/start/write.ts'
import { isMinorAtLeast } from '../../../src/core/text/formats/minor.ts'

// Clicks through the wizard with a built-in chart. With a new release, the wizard leaves out the settings and
// answers that the release lacks, so that would not show what is missing.

export interface Trial {
  readonly presetId: string
  readonly clicks: readonly Click[]
  /** The result with the built-in chart. */
  readonly config: Config
}

type Click = AnswerAction & { readonly question: string }

const mainStepQuestions = questions.filter(({ step }) =>
  wizardStepOutlines.some(({ id, isOptional }) => id === step && !isOptional),
)

/**
 * Yields every starting point, and then each answer to it that writes a value that no earlier trial had. An
 * answer that reveals other answers is followed further.
 */
export function* generateTrials(builtIn: LoadedChart): Generator<Trial> {
  const environment = buildEnvironment(builtIn)
  const seen = new Set<string>()
  function addUnseen(items: readonly unknown[]): boolean {
    const countBefore = seen.size
    for (const item of items) seen.add(JSON.stringify(item))
    return seen.size > countBefore
  }
  const addClicks = (config: Config): boolean => addUnseen(listClicks(config, environment))

  const queue = allPresets
    .filter(({ minChartMinor }) => !minChartMinor || isMinorAtLeast(builtIn.catalog.minor, minChartMinor))
    .map(({ id }): Trial => ({ presetId: id, clicks: [], config: buildStartingConfig(id, builtIn) }))
  for (const trial of queue) {
    addUnseen([trial.config.overrides, ...diffValues({}, trial.config.overrides)])
    addClicks(trial.config)
    yield trial
  }
  for (const { presetId, clicks, config: before } of queue)
    for (const click of listClicks(before, environment)) {
      const config = performAction(before, click, environment)
      const trial = { presetId, clicks: [...clicks, click], config }
      // Each answer counts once by itself, because it may only remove values.
      const isNew = addUnseen([`${click.question}: ${click.answer}`, ...diffValues({}, config.overrides)])
      const isWorthTrying = isNew && addUnseen([config.overrides])
      const revealsAnswers = addClicks(config)
      if (isWorthTrying) yield trial
      if (revealsAnswers) queue.push(trial)
    }
}

export function repeatTrial({ presetId, clicks }: Trial, chart: LoadedChart): Config {
  let config = buildStartingConfig(presetId, chart)
  for (const click of clicks) config = performAction(config, click, buildEnvironment(chart))
  return config
}

export const describeTrial = ({ presetId, clicks }: Trial): string =>
  [`starting point ${presetId}`, ...clicks.map(({ question, answer }) => `${question}=${answer}`)].join(', ')

function buildStartingConfig(presetId: string, { catalog }: LoadedChart): Config {
  const config = { ...defaultConfig, chart: catalog.minor }
  const start = { presetId, presetOptions: [], isGiven: true }
  const { text, values } = generateStartingPointFile(start, config)
  return { ...config, overrides: values, text, start: { ...start, text } }
}

const buildEnvironment = (chart: LoadedChart): ActionEnvironment => ({
  getCatalog: () => chart.catalog,
  renderManifests: (config) => deriveManifests(config, chart),
})

/** The offered answers, except those that lead to another chart. */
function listClicks(config: Config, environment: ActionEnvironment): readonly Click[] {
  const state = buildFormState(config, environment)
  return mainStepQuestions
    .filter((question) => question.isAsked(state))
    .flatMap(({ id, answers }) =>
      answers(state).map(({ value }): Click => ({ type: 'answer', question: id, answer: value })),
    )
    .filter((click) => listRequiredCharts(config, click).every((chart) => chart === config.chart))
}
