import { redactConfig } from '../../core/exchange/share/index.ts'
import {
  resolveDeploymentMode,
  isUneditedManifest,
  type JsonObject,
  memoizePerObject,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { type LoadedCharts, buildFormState } from '../actions/question-input.ts'
import type { FormState } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { splitSettingIntoItems } from '../set-ups/items.ts'
import { steps } from '../steps/index.ts'
import { findNearestStart } from '../steps/start/recognise.ts'
import { summariseStep } from '../steps/summaries.ts'
import { listReleaseNames, buildFactRows } from './facts.ts'
import { replayAnswers } from './replay.ts'
import type { SummaryRow } from './row.ts'
import { listDifferingParts, type SettingPart, buildSettingRow } from './settings.ts'
import type { Config } from '../../core/config.ts'

// Summarises a config for a reviewer. It lists the answers that the user gave in the wizard, and under "Also
// set" every setting that those answers do not explain.
//
// A row's `words` are its value as text. A row that `isImplied` follows from others, and is hidden.

/** A config described in the terms of the form, without secrets. */
export interface ConfigSummary {
  readonly title: string
  /** Number of virtual clusters. */
  readonly count: number
  readonly answers: readonly SummaryRow[]
  /**
   * The settings that the answers do not explain, including those that an answer would write but the values
   * lack.
   */
  readonly alsoSet: readonly SummaryRow[]
  /** The summarised values, and the chart defaults. */
  readonly values: JsonObject
  readonly defaults: JsonObject
}

/**
 * Orders the answers by step, and starts each step with a row that has its summary from the list of steps.
 */
const withStepRows = (input: FormState, answers: readonly SummaryRow[]): readonly SummaryRow[] =>
  steps.flatMap(({ id: step, title, needsHost }) => {
    const stepAnswers = answers.filter((row) => row.stepId === step)
    const isSkippedWithoutHost = needsHost && resolveDeploymentMode(input.config) !== null
    const hasStepRow = !['start', 'install', 'pods-and-image'].includes(step) && !isSkippedWithoutHost
    if (!hasStepRow) return stepAnswers
    const words = summariseStep(step, input.view, input.config)
    const note = stepAnswers
      .map(({ summaryOptions }) => summaryOptions?.formatStepNote?.(input) ?? '')
      .join('')
    return [
      { id: `step/${step}`, stepId: step, title: translate(title), valueText: words, secondaryText: note },
      ...stepAnswers.map((row) => (row.valueText === words ? { ...row, isImplied: true } : row)),
    ]
  })

/**
 * Checks whether the user has edited a manifest of the question `id`, so that it matches none that a release
 * of the wizard writes.
 */
function hasEditedManifest(id: string, unexplainedParts: readonly SettingPart[]): boolean {
  const { ownsItemByListPath = {} } = setUps.find(({ question }) => question?.questionId === id) ?? {}
  return Object.entries(ownsItemByListPath).some(([ownedPath, isOwned]) =>
    unexplainedParts.some(
      ({ path, value }) =>
        path.join('.') === ownedPath &&
        typeof value === 'string' &&
        !isUneditedManifest(value) &&
        splitSettingIntoItems(ownedPath, value).some((item) => isOwned(item, {})),
    ),
  )
}

/**
 * Drops the host facts and the running release, and infers the starting point, so that sender and recipient
 * of a link see the same summary.
 */
function asNewCluster(config: Config): Config {
  const newClusterConfig = {
    ...config,
    host: null,
    release: { ...config.release, isUpgrade: false },
    cluster: { ...config.cluster, previous: null },
  }
  return { ...newClusterConfig, start: { ...findNearestStart(newClusterConfig), text: '' } }
}

/**
 * Summarises a config. Changing any value changes the summary, except for replacing one secret with another.
 */
export function summariseConfig(
  fullConfig: Config,
  { getCatalog, renderManifests }: LoadedCharts,
): ConfigSummary {
  const charts = { getCatalog, renderManifests: memoizePerObject(renderManifests) }
  const { config } = redactConfig({ ...fullConfig, text: '', invalidText: null, aside: [] })
  const input = buildFormState(asNewCluster(config), charts)

  // Replay the answers. What still differs afterwards is not explained by them.
  const { result, rows } = replayAnswers(input, charts)
  const unexplainedParts = listDifferingParts(result.view.minimalOverrides, input.view.minimalOverrides)

  // Show implied answers too if they are always stated, or if another answer of their group
  // (`listedWithGroup`) is shown.
  const statedGroups = new Set(
    rows.flatMap(({ summaryOptions, isImplied }) =>
      isImplied ? [] : (summaryOptions?.listedWithGroup ?? []),
    ),
  )
  const answers = rows.map((row) => {
    if (hasEditedManifest(row.id, unexplainedParts))
      return {
        ...row,
        isImplied: false,
        valueText: t`Your own manifest, under "Also set"`,
        secondaryText: row.valueText,
      }
    const { isAlwaysListed, listedWithGroup = '' } = row.summaryOptions ?? {}
    return !row.isCode && (isAlwaysListed || statedGroups.has(listedWithGroup))
      ? { ...row, isImplied: false }
      : row
  })
  const { defaults } = input.catalog
  const names = listReleaseNames(config)
  return {
    title: names.join(', '),
    count: names.length,
    answers: [...withStepRows(input, answers), ...buildFactRows({ ...config, start: input.config.start })],
    alsoSet: unexplainedParts.map((part) => buildSettingRow(part, defaults)),
    values: input.view.minimalOverrides,
    defaults,
  }
}

function getSectionTitle({ stepId, summaryOptions }: SummaryRow): string {
  if (['start', 'host', 'install', 'findings'].includes(stepId)) return t`Installation`
  const isOptional = steps.find((other) => other.id === stepId)?.isOptional
  return isOptional || summaryOptions?.isAlwaysListed ? t`Operation` : t`Control plane`
}

/** Groups the rows to show under their headings. */
export function groupSummaryRows({
  answers,
  alsoSet,
}: ConfigSummary): readonly { readonly title: string; readonly rows: readonly SummaryRow[] }[] {
  const answerSections = [t`Control plane`, t`Operation`, t`Installation`].map((title) => ({
    title,
    rows: answers.filter((row) => !row.isImplied && getSectionTitle(row) === title),
  }))
  return [...answerSections, { title: t`Also set`, rows: alsoSet }].filter(({ rows }) => rows.length > 0)
}
