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

// Summarises a config for a reviewer. It lists the answers that the user gave in the wizard, and under "Also
// set" every setting that those answers do not explain. An answer that follows from other answers or from the
// starting point is marked `isImplied`, and is not listed.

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
 * The answers of a wizard step normally follow a "step row", which has the text that the list of steps shows
 * for that step. These steps have no such row.
 */
const stepIdsWithoutStepRow: ReadonlySet<string> = new Set(['start', 'install', 'pods-and-image'])

/** The wizard steps whose rows appear under the heading "Installation". */
const installationStepIds: ReadonlySet<string> = new Set(['start', 'host', 'install', 'findings'])

/**
 * Summarises a config. Changing any value changes the summary, except for replacing one secret with another.
 */
export function summariseConfig(
  fullConfig: Config,
  { getCatalog, renderManifests }: ActionEnvironment,
): ConfigSummary {
  const charts = { getCatalog, renderManifests: memoizePerObject(renderManifests) }
  const config = withoutDraftsAndSecrets(fullConfig)
  const state = buildFormState(asNewCluster(config), charts)
  const values = state.view.minimalOverrides
  const { defaults } = state.catalog

  // Replay the answers on the starting point. What still differs afterwards is not explained by the answers.
  const { result: replayedState, rows: replayedRows } = replayAnswers(state, charts)
  const unexplainedSettings = listDifferingSettingsAndManifests(replayedState.view.minimalOverrides, values)

  const answerRows = refineAnswerRows(replayedRows, unexplainedSettings)
  // These rows describe the real release, but with the starting point that `asNewCluster` has inferred.
  const inferredStartingPoint = state.config.start
  const installationRows = buildInstallationRows({ ...config, start: inferredStartingPoint })
  const names = listReleaseNames(config)
  return {
    title: names.join(', '),
    clusterCount: names.length,
    answers: [...withStepRows(state, answerRows), ...installationRows],
    unexplainedSettings: unexplainedSettings.map((setting) => buildSettingRow(setting, defaults)),
    values,
    defaults,
  }
}

/** Groups the rows to list under their headings. Empty sections are left out. */
export function groupSummaryRows(summary: ConfigSummary): readonly SummarySection[] {
  const listedAnswers = summary.answers.filter((row) => !row.isImplied)
  const answerSections = [t`Control plane`, t`Operation`, t`Installation`].map((title) => ({
    title,
    rows: listedAnswers.filter((row) => getSectionTitle(row) === title),
  }))
  const sections = [...answerSections, { title: t`Also set`, rows: summary.unexplainedSettings }]
  return sections.filter(({ rows }) => rows.length > 0)
}

function getSectionTitle({ stepId, summaryOptions }: SummaryRow): string {
  if (installationStepIds.has(stepId)) return t`Installation`
  const isStepOptional = wizardStepOutlines.find((step) => step.id === stepId)?.isOptional
  return isStepOptional || summaryOptions?.isAlwaysListed ? t`Operation` : t`Control plane`
}

/** Redacts the secrets, and drops the text of the editor and the saved earlier answers (`aside`). */
function withoutDraftsAndSecrets(config: Config): Config {
  return redactConfig({ ...config, text: '', invalidText: null, aside: [] }).config
}

/**
 * Drops the host facts and the running release, and infers the starting point from the values, so that sender
 * and recipient of a link see the same summary.
 */
function asNewCluster(config: Config): Config {
  const newClusterConfig = {
    ...config,
    host: null,
    release: { ...config.release, isUpgrade: false },
    cluster: { ...config.cluster, previous: null },
  }
  // The replay generates the file of the starting point itself, so no text is needed here.
  const startingPoint = { ...findNearestPreset(newClusterConfig), text: '' }
  return { ...newClusterConfig, start: startingPoint }
}

/**
 * Points out the answers whose manifest the user has edited. Also lists an implied answer if its question is
 * always listed, or if another answer of its group is listed.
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

function shouldListEvenIfImplied(
  { isCode: isFormFieldRow, summaryOptions = {} }: SummaryRow,
  listedGroups: ReadonlySet<string>,
): boolean {
  // The row of a form field carries the options of its question, but those options apply only to the answer.
  if (isFormFieldRow) return false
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
 * Checks whether the user has edited a manifest that a question generates, such as the CronJob for backups,
 * so that no version of the wizard would write it like this.
 */
function hasEditedManifest(questionId: string, unexplainedSettings: readonly SettingOrManifest[]): boolean {
  // A set-up is a feature that takes several settings. For each setting that holds a list, the set-up has a
  // function that recognises its own items.
  const setUp = setUps.find(({ question }) => question?.questionId === questionId)
  // The manifest is judged on its own, without the rest of the values.
  const noOtherValues = {}
  for (const [dottedPath, belongsToSetUp] of Object.entries(setUp?.ownsItemByListPath ?? {})) {
    for (const { path, value } of unexplainedSettings) {
      if (path.join('.') !== dottedPath) continue
      if (typeof value !== 'string' || isUneditedManifest(value)) continue
      const manifests = splitSettingIntoItems(dottedPath, value)
      if (manifests.some((manifest) => belongsToSetUp(manifest, noOtherValues))) return true
    }
  }
  return false
}

/** Orders the answers by wizard step, and puts the step row in front of each step's answers. */
function withStepRows(state: FormState, answerRows: readonly SummaryRow[]): readonly SummaryRow[] {
  const rows: SummaryRow[] = []
  for (const step of wizardStepOutlines) {
    const stepAnswers = answerRows.filter((row) => row.stepId === step.id)
    const lacksRequiredHost = step.needsHostCluster && resolveDeploymentMode(state.config) !== null
    if (stepIdsWithoutStepRow.has(step.id) || lacksRequiredHost) {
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
