import { redactConfig } from '../../core/exchange/share/index.ts'
import {
  resolveDeploymentMode,
  isUneditedManifest,
  type JsonObject,
  memoizePerObject,
  type Config,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { type ActionEnvironment, buildFormState } from '../actions/question-input.ts'
import type { FormState } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { splitSettingIntoItems } from '../set-ups/items.ts'
import { wizardStepOutlines } from '../steps/index.ts'
import { findNearestPreset } from '../steps/start/detect-preset.ts'
import { summariseStep } from '../steps/summaries.ts'
import { listReleaseNames, buildInstallationRows } from './installation-rows.ts'
import { replayAnswers } from './replay.ts'
import type { SummaryRow } from './row.ts'
import { listDifferingSettingsAndManifests, type SettingOrManifest, buildSettingRow } from './settings.ts'

// Summarises a config for a reviewer, in rows:
// 1. The user's answers to the wizard's questions are read from the values. Each answer gets a row. An answer
//    that follows from other answers or from the starting point is marked `isImplied`, and is not listed.
//    A form field below a question can get a row too, which shows its value as YAML.
// 2. The answers are "replayed": applied again to the starting point. Each setting in which the result
//    differs from the real values is "unexplained", and gets a row under "Also set".
// 3. Most steps of the wizard get a "step row" above their answers, which describes the step in a few words.

/** A config described in the terms of the form, without secrets. */
export interface ConfigSummary {
  readonly title: string
  readonly clusterCount: number
  readonly answers: readonly SummaryRow[]
  /**
   * The settings that the answers do not explain, including those that an answer would write but the values
   * lack.
   */
  readonly unexplainedSettings: readonly SummaryRow[]
  /** The summarised values, and the chart defaults. */
  readonly values: JsonObject
  readonly defaults: JsonObject
}

interface SummarySection {
  readonly title: string
  readonly rows: readonly SummaryRow[]
}

/**
 * Summarises a config. Changing any value changes the summary, except for replacing one secret with another.
 */
export function summariseConfig(
  configWithSecrets: Config,
  { getCatalog, renderManifests }: ActionEnvironment,
): ConfigSummary {
  const environment = { getCatalog, renderManifests: memoizePerObject(renderManifests) }
  const realConfig = withoutSecretsAndUnusedInput(configWithSecrets)

  // The answers are read from a neutral config, so that the sender and the recipient of a link see the same
  // summary.
  const neutralState = buildFormState(toNeutralConfig(realConfig), environment)
  const values = neutralState.view.minimalOverrides
  const { defaults } = neutralState.catalog
  const replay = replayAnswers(neutralState, environment)
  const replayedValues = replay.result.view.minimalOverrides
  const unexplainedSettings = listDifferingSettingsAndManifests(replayedValues, values)
  const answerRows = refineAnswerRows(replay.rows, unexplainedSettings)

  // The rows about the installation describe the real release. But they must name the starting point on which
  // the answers are based, which is that of the neutral config.
  const nearestStartingPoint = neutralState.config.start
  const installationRows = buildInstallationRows({ ...realConfig, start: nearestStartingPoint })
  const names = listReleaseNames(realConfig)
  return {
    title: names.join(', '),
    clusterCount: names.length,
    answers: [...withStepRows(neutralState, answerRows), ...installationRows],
    unexplainedSettings: unexplainedSettings.map((setting) => buildSettingRow(setting, defaults)),
    values,
    defaults,
  }
}

/**
 * Redacts the secrets. Also drops what the summary does not need: the text of the editor, and the user's
 * earlier answers, which `aside` keeps for going back.
 */
function withoutSecretsAndUnusedInput(config: Config): Config {
  return redactConfig({ ...config, text: '', invalidText: null, aside: [] }).config
}

/**
 * Returns the config without host facts and without a running release, and with the starting point that is
 * nearest to the values.
 */
function toNeutralConfig(config: Config): Config {
  const newClusterConfig = {
    ...config,
    host: null,
    release: { ...config.release, isUpgrade: false },
    cluster: { ...config.cluster, previous: null },
  }
  // `text` would be the values file of the starting point. The summary needs only the choice of the starting
  // point.
  const startingPoint = { ...findNearestPreset(newClusterConfig), text: '' }
  return { ...newClusterConfig, start: startingPoint }
}

/** Groups the listed rows under their headings. Empty sections are left out. */
export function groupSummaryRows(summary: ConfigSummary): readonly SummarySection[] {
  const listedAnswers = summary.answers.filter((row) => !row.isImplied)
  const answerSections = [t`Control plane`, t`Operation`, t`Installation`].map((title) => ({
    title,
    rows: listedAnswers.filter((row) => getSectionTitle(row) === title),
  }))
  const sections = [...answerSections, { title: t`Also set`, rows: summary.unexplainedSettings }]
  return sections.filter(({ rows }) => rows.length > 0)
}

/** The wizard steps whose rows appear under the heading "Installation". */
const installationStepIds: ReadonlySet<string> = new Set(['start', 'host', 'install', 'findings'])

function getSectionTitle({ stepId, summaryOptions }: SummaryRow): string {
  if (installationStepIds.has(stepId)) return t`Installation`
  // "Operation" has the optional steps, and the answers that reviewers always look for, such as the backups.
  const isStepOptional = wizardStepOutlines.find((step) => step.id === stepId)?.isOptional
  return isStepOptional || summaryOptions?.isAlwaysListed ? t`Operation` : t`Control plane`
}

/**
 * Adjusts the rows of the answers in two ways:
 * - If the user has edited the manifest that an answer generates, the row says so.
 * - An implied answer is listed anyway if its question asks for that with `isAlwaysListed`, or if another
 *   answer of the same group of questions is listed.
 */
function refineAnswerRows(
  rows: readonly SummaryRow[],
  unexplainedSettings: readonly SettingOrManifest[],
): readonly SummaryRow[] {
  const listedGroups = collectListedGroups(rows)
  return rows.map((row) => {
    if (hasEditedManifest(row.id, unexplainedSettings)) return toEditedManifestRow(row)
    return shouldListEvenIfImplied(row, listedGroups) ? { ...row, isImplied: false } : row
  })
}

function collectListedGroups(rows: readonly SummaryRow[]): ReadonlySet<string> {
  const groups = new Set<string>()
  for (const { summaryOptions, isImplied } of rows) {
    const group = summaryOptions?.listedWithGroup
    if (group !== undefined && !isImplied) groups.add(group)
  }
  return groups
}

function shouldListEvenIfImplied(row: SummaryRow, listedGroups: ReadonlySet<string>): boolean {
  // The options below apply only to the row of an answer. The row of a form field, which shows code, is never
  // listed because of them.
  const isRowOfField = row.isCode
  if (isRowOfField) return false
  const { summaryOptions = {} } = row
  const { isAlwaysListed, listedWithGroup: group } = summaryOptions
  if (isAlwaysListed) return true
  return group !== undefined && listedGroups.has(group)
}

function toEditedManifestRow(row: SummaryRow): SummaryRow {
  return {
    ...row,
    isImplied: false,
    valueText: t`Your own manifest, under "Also set"`,
    secondaryText: row.valueText,
  }
}

/**
 * Checks whether the user has edited a manifest that a question generates, such as the CronJob for backups.
 */
function hasEditedManifest(questionId: string, unexplainedSettings: readonly SettingOrManifest[]): boolean {
  const setUp = setUps.find(({ question }) => question?.questionId === questionId)
  // The list of manifests contains both the user's manifests and those of the question's set-up. The set-up
  // has a function that recognises its own items in such a list.
  for (const [listPath, isItemOfSetUp] of Object.entries(setUp?.ownsItemByListPath ?? {})) {
    for (const manifest of listEditedManifests(unexplainedSettings, listPath)) {
      // The function gets empty Helm values, so that it judges by the manifest alone.
      if (isItemOfSetUp(manifest, {})) return true
    }
  }
  return false
}

/** Lists the manifests at a path that differ from every manifest that the wizard would write. */
function listEditedManifests(settings: readonly SettingOrManifest[], dottedPath: string) {
  return settings.flatMap(({ path, value }) => {
    const isEdited = path.join('.') === dottedPath && typeof value === 'string' && !isUneditedManifest(value)
    return isEdited ? splitSettingIntoItems(dottedPath, value) : []
  })
}

const stepIdsWithoutStepRow: ReadonlySet<string> = new Set(['start', 'install', 'pods-and-image'])

/** Orders the answers by wizard step, and puts the step row in front of each step's answers. */
function withStepRows(state: FormState, answerRows: readonly SummaryRow[]): readonly SummaryRow[] {
  const rows: SummaryRow[] = []
  for (const step of wizardStepOutlines) {
    const stepAnswers = answerRows.filter((row) => row.stepId === step.id)
    // Standalone and Docker have no host cluster, so a step about it gets no step row.
    const isStepIrrelevant = step.needsHostCluster && resolveDeploymentMode(state.config) !== null
    if (stepIdsWithoutStepRow.has(step.id) || isStepIrrelevant) {
      rows.push(...stepAnswers)
      continue
    }
    const stepRow = buildStepRow(step, stepAnswers, state)
    rows.push(stepRow)
    for (const row of stepAnswers) {
      const isRepeatOfStepRow = row.valueText === stepRow.valueText
      rows.push(isRepeatOfStepRow ? { ...row, isImplied: true } : row)
    }
  }
  return rows
}

function buildStepRow(
  { id, title }: (typeof wizardStepOutlines)[number],
  stepAnswers: readonly SummaryRow[],
  state: FormState,
): SummaryRow {
  const valueText = summariseStep(id, state.view, state.config)
  // A question may supply a note for the row of its step, such as `Control plane × 3, etcd × 3`.
  const stepNotes = stepAnswers.map(({ summaryOptions }) => summaryOptions?.formatStepNote?.(state) ?? '')
  return {
    id: `step/${id}`,
    stepId: id,
    title: translate(title),
    valueText,
    secondaryText: stepNotes.join(''),
  }
}
