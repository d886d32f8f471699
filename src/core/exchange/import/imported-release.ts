import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import type { PasteProblem } from '../../text/paste/paste-repair.ts'
import { patchValuesText } from '../../text/values/patch-text.ts'
import { findPlaceholderPaths } from '../../text/values/placeholders.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import {
  type ChartVersionInText,
  listNewerPatchNotes,
  listUnsupportedVersionNotes,
  parseExactChartVersion,
} from './chart-version-in-text.ts'
import type { ImportedOverrides } from './reduce-to-overrides.ts'
import type { FoundRelease } from './found-release.ts'
import { repairYamlForSaving } from './helm-yaml-repair.ts'
import { createImportedValuesLocator, createSpellingLookup } from './locate-values.ts'
import { listCompatibleMinors } from './minors.ts'
import { listDuplicateKeyNotes, listSourceNotes } from './source-notes.ts'
import { listUncertainStoreNotes } from './backing-store-note.ts'
import { type ImportedRelease, type ImportNote, type ImportOptions, createCautionNote } from './result.ts'
import { listUnevaluatedTagNotes } from './template-notes.ts'
import { listUnknownKeyNotes } from './unknown-key-notes.ts'
import type { SubchartValues } from './subchart-values.ts'

// The last step of importing a text. It assembles the result from what the earlier steps found, and collects
// the notes for the user.

/** A pasted text after the traces of copy and paste, such as line numbers, were removed. */
export interface RepairedInput {
  /**
   * The text in which the release was found. A removed line is left blank, so that line numbers stay valid.
   */
  readonly text: string
  /** The same text without those blank lines. It still has the `helmYamlProblems`. */
  readonly textToSave: string
  /** The traces of copy and paste that were removed. */
  readonly pasteProblems: readonly PasteProblem[]
  /** Valid YAML that Helm would reject or misread, such as some tabs. */
  readonly helmYamlProblems: readonly PasteProblem[]
}

/**
 * The release that a text installs. Its chart may be a "wrapper chart", which has vCluster as a dependency.
 */
export interface VclusterInText {
  /** The release as it is in the text, with all values of a wrapper chart. */
  readonly outerRelease: FoundRelease
  /** vCluster's part of the values of a wrapper chart; null if there is no wrapper. */
  readonly subchart: SubchartValues | null
  /** The same release with only vCluster's values. Without a wrapper, it is `outerRelease`. */
  readonly release: FoundRelease
  readonly chartVersion: ChartVersionInText
}

interface ImportContext {
  readonly input: RepairedInput
  readonly vcluster: VclusterInText
  /** vCluster's values without the chart defaults. Values for a chart before 0.20 were converted. */
  readonly overrides: ImportedOverrides
  readonly knownSettings: KnownSettingsTree
  readonly options: ImportOptions
}

export async function buildImportedRelease(context: ImportContext): Promise<ImportedRelease> {
  return {
    ok: true,
    ...buildKindAndTitle(context),
    values: context.overrides.values,
    valuesFileText: buildValuesFileText(context),
    ...buildChartAndNameFields(context),
    ...buildInstallerFields(context),
    ...buildPositionFields(context),
    convertedFromDistro: context.overrides.convertedFromDistro,
    ...buildValuesFileFields(context),
    notes: await collectNotes(context),
    ...buildReferencedObjectFields(context),
  }
}

function buildKindAndTitle({ vcluster, overrides }: ImportContext): Pick<ImportedRelease, 'kind' | 'title'> {
  const { kind, title } = vcluster.release
  const legacyDistro = overrides.convertedFromDistro
  if (legacyDistro === null) return { kind, title }
  if (kind === 'values')
    return { kind: 'legacy-values', title: t`Values file of the ${legacyDistro} chart before 0.20` }
  return { kind, title: t`${title}, with values of the ${legacyDistro} chart before 0.20` }
}

/**
 * Returns the user's YAML with its comments, edited so that it yields the imported values. Returns null if
 * that is not possible.
 */
function buildValuesFileText({ input, vcluster, overrides }: ImportContext): string | null {
  const { release } = vcluster
  const isWholeInput = release.valuesText === input.text
  const originalYaml = isWholeInput ? prepareInputForSaving(input) : release.valuesText
  if (originalYaml === null) return null
  // Helm prints `null` for a release without values, which is no basis for a file.
  if (originalYaml.trim() === 'null') return null
  // The YAML no longer fits if the import has converted the values or removed chart defaults from them. In
  // both cases, `overrides.values` is a new object.
  const wereValuesRewritten = release.includesChartDefaults || release.values !== overrides.values
  if (wereValuesRewritten) return null

  const patchedYaml = patchValuesText(originalYaml, overrides.values)
  const parsedYaml = readValues(patchedYaml)
  return parsedYaml.ok && isSameJson(parsedYaml.values, overrides.values) ? patchedYaml : null
}

function prepareInputForSaving(input: RepairedInput): string | null {
  return input.helmYamlProblems.length > 0 ? repairYamlForSaving(input.textToSave) : input.textToSave
}

function buildChartAndNameFields(
  context: ImportContext,
): Pick<
  ImportedRelease,
  'declaredChart' | 'targetMinor' | 'compatibleMinors' | 'release' | 'exactChartVersion' | 'unsupportedMinor'
> {
  const { vcluster, overrides, knownSettings } = context
  const { supportedMinor, unsupportedRangeMinor } = vcluster.chartVersion
  const { chart, release: nameAndNamespace } = vcluster.release
  return {
    declaredChart:
      supportedMinor === null ? null : { minor: supportedMinor, versionSource: chart.versionSource },
    targetMinor: overrides.targetMinor,
    compatibleMinors: listCompatibleMinors(overrides.values, knownSettings),
    release: nameAndNamespace,
    // For a wrapper chart, this is the version of the wrapper.
    exactChartVersion: parseExactChartVersion(chart.version),
    ...(unsupportedRangeMinor !== null && { unsupportedMinor: unsupportedRangeMinor }),
  }
}

/**
 * A tool installs directly from these kinds of input. Their text is kept, so that it can be updated later.
 */
const installerFileKinds: ReadonlySet<FoundRelease['kind']> = new Set(['flux', 'argo-cd', 'terraform'])

function buildInstallerFields(
  context: ImportContext,
): Pick<ImportedRelease, 'installer' | 'hasUnknownInputs' | 'definition' | 'wrapperKey' | 'file'> {
  const { release, subchart } = context.vcluster
  const installerFileText = installerFileKinds.has(release.kind) ? context.input.text : null
  return {
    installer: release.installer ?? null,
    ...(canOtherProgramChangeValues(release) && { hasUnknownInputs: true }),
    definition: release.definition,
    ...(subchart && { wrapperKey: subchart.path[0] }),
    file: installerFileText,
  }
}

/** Checks whether an unknown program may pass more to Helm than the imported values. */
function canOtherProgramChangeValues(release: FoundRelease): boolean {
  if (release.installer) return false
  const isFromHelmfileOrSimilarTool = release.kind === 'helm-chart'
  const isCommandWithExtraOptions = release.hasOtherOptions === true
  if (isFromHelmfileOrSimilarTool || isCommandWithExtraOptions) return true
  // Another tool must fill in the placeholders of a values file.
  return release.kind === 'values' && findPlaceholderPaths(release.values).length > 0
}

function buildPositionFields(
  context: ImportContext,
): Pick<ImportedRelease, 'valuesOrigin' | 'locateValue' | 'findSpelling'> {
  const { release } = context.vcluster
  // Values for a chart before 0.20 were converted, so the text does not contain them as they are now. Only
  // the locator can deal with that, because it looks for settings by their old names.
  const usesLegacyNames = context.overrides.convertedFromDistro !== null
  const originOfImportedValues = usesLegacyNames ? null : release.valuesOrigin
  return {
    valuesOrigin: originOfImportedValues,
    locateValue: createImportedValuesLocator(release.valuesOrigin, {
      usesLegacyNames,
      nonYamlLocator: release.locateNonYamlValue,
    }),
    findSpelling: createSpellingLookup(originOfImportedValues),
  }
}

function buildValuesFileFields({
  input,
  vcluster,
}: ImportContext): Pick<ImportedRelease, 'isValuesFile' | 'syntaxDefects'> {
  if (!vcluster.release.isValuesFile) return { isValuesFile: false, syntaxDefects: [] }
  // The values file of a wrapper chart cannot be passed to the vCluster chart, so it does not count as a
  // values file in the result. Its syntax defects are still reported.
  const isForWrapperChart = vcluster.subchart !== null
  return {
    isValuesFile: !isForWrapperChart,
    syntaxDefects: [...input.pasteProblems, ...input.helmYamlProblems],
  }
}

async function collectNotes(context: ImportContext): Promise<readonly ImportNote[]> {
  const { input, vcluster, overrides, knownSettings } = context
  const { outerRelease, subchart, chartVersion } = vcluster
  const { values, targetMinor } = overrides
  const wereValuesConverted = overrides.convertedFromDistro !== null
  const convertedToMinor = wereValuesConverted ? targetMinor : null
  const templateNotes = outerRelease.isValuesFile ? [] : listUnevaluatedTagNotes(outerRelease.valuesOrigin)
  return [
    ...listRepairNotes(input),
    ...listSourceNotes(outerRelease, subchart),
    ...listUnsupportedVersionNotes(chartVersion, convertedToMinor),
    ...listDuplicateKeyNotes(outerRelease),
    ...templateNotes,
    ...listUncertainStoreNotes([...outerRelease.notes, ...templateNotes], values),
    ...(await listNewerPatchNotes(chartVersion)),
    ...overrides.notes,
    ...listUnknownKeyNotes(values, knownSettings, targetMinor),
  ]
}

function listRepairNotes({ pasteProblems, helmYamlProblems }: RepairedInput): readonly ImportNote[] {
  const messages = [...pasteProblems, ...helmYamlProblems].map(({ message }) => message)
  if (pasteProblems.length > 0) messages.push(t`This was repaired before the text was read.`)
  return messages.map((message) => createCautionNote(message))
}

/**
 * Reports the objects from which values were taken, such as ConfigMaps. Only those from other files are
 * listed.
 */
function buildReferencedObjectFields(
  context: ImportContext,
): Pick<ImportedRelease, 'usedObjects' | 'hasValuesFromSecret'> {
  const sourceObjects = context.vcluster.release.valuesSourceObjects ?? []
  const objectsFromOtherFiles = context.options.objectsFromOtherFiles ?? []
  return {
    usedObjects: sourceObjects.filter((object) => objectsFromOtherFiles.includes(object)),
    hasValuesFromSecret: sourceObjects.some(({ kind }) => kind === 'Secret'),
  }
}
