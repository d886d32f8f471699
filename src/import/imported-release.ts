import { t } from '../i18n/index.ts'
import type { KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import type { PasteProblem } from '../core/text/paste/paste-repair.ts'
import { patchValuesText } from '../core/text/values/patch/patch-text.ts'
import { findPlaceholderPaths } from '../core/text/values/placeholders.ts'
import { isSameJson } from '../core/text/values/tree.ts'
import { readValues } from '../core/text/values/yaml.ts'
import {
  type ChartVersionInText,
  listNewerPatchNotes,
  listUnsupportedVersionNotes,
  parseExactChartVersion,
  findMissingChartVersion,
} from './versions/chart-version-in-text.ts'
import type { ImportedOverrides } from './reduce-to-overrides.ts'
import type { FoundRelease } from './found-release.ts'
import { repairYamlForSaving } from '../core/text/paste/helm-yaml-repair.ts'
import { createImportedValuesLocator, createSpellingLookup } from './locate-values.ts'
import { isLegacyChart } from './legacy/legacy-format.ts'
import { listCompatibleMinors, parseChartMinor } from './versions/minors.ts'
import { readSecretContents } from './objects/references.ts'
import { listDuplicateKeyNotes, listSourceNotes } from './notes/source-notes.ts'
import { listUncertainStoreNotes } from './notes/backing-store-note.ts'
import { type ImportedRelease, type ImportNote, type ImportOptions, createCautionNote } from './result.ts'
import { listUnevaluatedTagNotes } from './notes/template-notes.ts'
import { listUnknownKeyNotes } from './notes/unknown-key-notes.ts'
import type { SubchartValues } from './subchart-values.ts'

// The last step of importing a text. It assembles the result from what the earlier steps found, and collects
// the notes for the user.

/** A pasted text after the traces of copy and paste, such as line numbers or prompts, were removed. */
export interface RepairedInput {
  /** The text for parsing. A removed line is left blank, so that errors name the lines that the user sees. */
  readonly text: string
  /** The text for a values file. Here, a removed line is really gone. */
  readonly textToSave: string
  /** The traces of copy and paste that were removed. */
  readonly pasteProblems: readonly PasteProblem[]
  /**
   * The places that our YAML parser accepts but Helm's does not, such as some tabs. Both texts still have
   * these problems.
   */
  readonly helmYamlProblems: readonly PasteProblem[]
}

/**
 * The virtual cluster that a text installs. The text may install a "wrapper chart", which has vCluster as a
 * dependency. vCluster's values are then below one key of the wrapper's values, such as `vcluster`.
 */
export interface VclusterInText {
  /** vCluster's part of the values of a wrapper chart; null if there is no wrapper. */
  readonly subchart: SubchartValues | null
  /** The release that the text installs, but with only vCluster's values. The result is built from it. */
  readonly innerRelease: FoundRelease
  /** The same release with all values of the wrapper chart. Only the notes for the user need it. */
  readonly outerRelease: FoundRelease
  /** The version of the vCluster chart that the text names. */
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
  const missingChartVersion = findMissingChartVersion(context.vcluster.chartVersion)
  const { gitChart } = context.vcluster.innerRelease.chart
  const { versionOfDefaults } = context.overrides
  return {
    ok: true,
    ...(gitChart && { gitChart }),
    ...(versionOfDefaults && { versionOfDefaults }),
    ...buildKindAndTitle(context),
    values: context.overrides.values,
    valuesFileText: buildValuesFileText(context),
    ...buildChartAndNameFields(context),
    ...(missingChartVersion !== null && { missingChartVersion }),
    ...buildInstallerFields(context),
    ...buildPositionFields(context),
    convertedFromDistro: context.overrides.convertedFromDistro,
    ...buildValuesFileFields(context),
    notes: await collectNotes(context),
    ...buildReferencedObjectFields(context),
  }
}

function buildKindAndTitle({ vcluster, overrides }: ImportContext): Pick<ImportedRelease, 'kind' | 'title'> {
  const { kind, title } = vcluster.innerRelease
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
function buildValuesFileText(context: ImportContext): string | null {
  const { values, convertedFromDistro } = context.overrides
  const userYaml = findUserYaml(context)
  if (userYaml === null) return null
  // Helm prints `null` for a release without values, which is no basis for a file.
  if (userYaml.trim() === 'null') return null
  // If the import has removed chart defaults or converted the values, too little of the YAML is left to keep.
  const wereDefaultsRemoved = context.vcluster.innerRelease.includesChartDefaults === true
  const wereValuesConverted = convertedFromDistro !== null
  if (wereDefaultsRemoved || wereValuesConverted) return null

  // The YAML can still lack values from other sources, such as `--set` options. Patching adds them.
  const patchedYaml = patchValuesText(userYaml, values)
  const parsedYaml = readValues(patchedYaml)
  return parsedYaml.ok && isSameJson(parsedYaml.values, values) ? patchedYaml : null
}

/** Returns the YAML in which the user has written the values, or null if there is none that we can use. */
function findUserYaml({ input, vcluster }: ImportContext): string | null {
  // `valuesText` is the YAML from which the values were read, such as one block in a HelmRelease.
  const { valuesText } = vcluster.innerRelease
  const doValuesFillWholeInput = valuesText === input.text
  if (!doValuesFillWholeInput) return valuesText
  return input.helmYamlProblems.length > 0 ? repairYamlForSaving(input.textToSave) : input.textToSave
}

function buildChartAndNameFields(
  context: ImportContext,
): Pick<
  ImportedRelease,
  | 'declaredChart'
  | 'targetMinor'
  | 'compatibleMinors'
  | 'release'
  | 'exactChartVersion'
  | 'unsupportedMinor'
  | 'openChartVersion'
  | 'installsNewestChart'
  | 'releasePatches'
  | 'hasLegacyChart'
> {
  const { vcluster, overrides, knownSettings } = context
  const { chart, release: nameAndNamespace, releasePatches } = vcluster.innerRelease
  // For example, the text may name the version `0.36.1`, whose minor `0.36` we support. Or it may name the
  // range `0.19.x`, whose minor `0.19` we do not support. At most one of these two variables is set.
  const { versionText, supportedMinor, unsupportedRangeMinor } = vcluster.chartVersion
  const isOpen = versionText !== null && parseChartMinor(versionText) === null
  return {
    declaredChart:
      supportedMinor === null ? null : { minor: supportedMinor, versionSource: chart.versionSource },
    // The minor for which the values were imported. The caller can ask for another one than the text names.
    targetMinor: overrides.targetMinor,
    compatibleMinors: listCompatibleMinors(overrides.values, knownSettings),
    release: nameAndNamespace,
    // This is the version of the chart that the text installs, even if that chart is a wrapper.
    exactChartVersion: parseExactChartVersion(chart.version),
    ...(isLegacyChart({ name: chart.name, version: versionText }) && { hasLegacyChart: true }),
    ...(isOpen && { openChartVersion: versionText }),
    ...(installsNewestChart(vcluster.innerRelease) && { installsNewestChart: true }),
    ...(releasePatches && { releasePatches }),
    ...(unsupportedRangeMinor !== null && { unsupportedMinor: unsupportedRangeMinor }),
  }
}

/** Matches `vcluster`, `loft/vcluster` and an OCI address, but not a path or an archive. */
const repositoryChartPattern = /^(?:(?:loft[\w-]*|vcluster|oci:\/\/\S+)\/)?vcluster$/

/** The vCluster CLI takes the chart of its own version, and unread arguments may name any. */
function installsNewestChart({ kind, unmergedInputs, chart, notes }: FoundRelease): boolean {
  const usesHelm =
    kind === 'flux' || kind === 'terraform' || (kind === 'command' && unmergedInputs?.tool === 'helm')
  const isLocal = Boolean(chart.gitChart) || /^[./]/.test(chart.repository ?? '')
  const isFromRepository = !isLocal && repositoryChartPattern.test(chart.name ?? '')
  return (
    usesHelm && isFromRepository && chart.version === null && !notes.some((note) => note.mayHideAnySetting)
  )
}

/**
 * A tool installs directly from these kinds of input. Their text is kept, so that it can be updated later.
 */
const installerFileKinds: ReadonlySet<FoundRelease['kind']> = new Set(['flux', 'argo-cd', 'terraform'])

function buildInstallerFields(
  context: ImportContext,
): Pick<ImportedRelease, 'installer' | 'hasUnknownInputs' | 'definition' | 'wrapperKey' | 'file'> {
  const { subchart, innerRelease } = context.vcluster
  const installerFileText = installerFileKinds.has(innerRelease.kind) ? context.input.text : null
  return {
    installer: innerRelease.installer ?? null,
    ...(canOtherProgramChangeValues(innerRelease) && { hasUnknownInputs: true }),
    definition: innerRelease.definition,
    ...(subchart && { wrapperKey: subchart.path[0] }),
    // Despite its name, this field holds the text of the file.
    file: installerFileText,
  }
}

/** Checks whether an unknown program may pass more to Helm than the imported values. */
function canOtherProgramChangeValues(release: FoundRelease): boolean {
  if (release.installer) return false
  // The kind `helm-chart` stands for the installers that we do not know in detail, such as Helmfile.
  const isFromHelmfileOrSimilarTool = release.kind === 'helm-chart'
  const isCommandWithExtraOptions = release.hasUnreproducibleOptions === true
  if (isFromHelmfileOrSimilarTool || isCommandWithExtraOptions) return true
  // Another tool must fill in the placeholders of a values file.
  return release.kind === 'values' && findPlaceholderPaths(release.values).length > 0
}

function buildPositionFields(
  context: ImportContext,
): Pick<ImportedRelease, 'valuesOrigin' | 'locateValue' | 'findSpelling'> {
  const { valuesOrigin, locateNonYamlValue } = context.vcluster.innerRelease
  // `valuesOrigin` is the position of the values in the text. It does not apply to converted values, because
  // they have other paths than the text.
  const wereValuesConverted = context.overrides.convertedFromDistro !== null
  const originOfImportedValues = wereValuesConverted ? null : valuesOrigin
  return {
    valuesOrigin: originOfImportedValues,
    // The locator also finds a converted setting, because it can look for the setting by its old name.
    locateValue: createImportedValuesLocator(valuesOrigin, {
      usesLegacyNames: wereValuesConverted,
      nonYamlLocator: locateNonYamlValue,
    }),
    findSpelling: createSpellingLookup(originOfImportedValues),
  }
}

function buildValuesFileFields({
  input,
  vcluster,
}: ImportContext): Pick<ImportedRelease, 'isValuesFile' | 'syntaxDefects'> {
  // The input may be a values file, or something else, such as a script or a HelmRelease.
  if (!vcluster.innerRelease.isValuesFile) return { isValuesFile: false, syntaxDefects: [] }
  const syntaxDefects = [...input.pasteProblems, ...input.helmYamlProblems]
  const isForWrapperChart = vcluster.subchart !== null
  return { isValuesFile: !isForWrapperChart, syntaxDefects }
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
    ...(findMissingChartVersion(chartVersion)
      ? []
      : await listUnknownKeyNotes(values, knownSettings, targetMinor)),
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
): Pick<ImportedRelease, 'usedObjects' | 'hasValuesFromSecret' | 'valuesFromSecrets'> {
  const sourceObjects = context.vcluster.innerRelease.valuesSourceObjects ?? []
  const objectsFromOtherFiles = context.options.objectsFromOtherFiles ?? []
  const secrets = [...new Set(sourceObjects)].filter(({ kind }) => kind === 'Secret')
  return {
    usedObjects: sourceObjects.filter((object) => objectsFromOtherFiles.includes(object)),
    hasValuesFromSecret: secrets.length > 0,
    ...(secrets.length > 0 && { valuesFromSecrets: secrets.flatMap(readSecretContents) }),
  }
}
