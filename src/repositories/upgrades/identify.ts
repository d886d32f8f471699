import {
  type ImportedRelease,
  type ImportFailure,
  type ImportResult,
  importFileText,
} from '../../core/exchange/import/index.ts'
import {
  jsonDefinesVcluster,
  textDefinesVcluster,
  mayConcernVcluster,
  hasVclusterWord,
} from '../evaluate/about-vcluster.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { isObject, type JsonObject } from '../../core/text/json.ts'
import type { FileEncoding } from '../../core/text/values/decode-file.ts'
import type { UnreadReason } from './unread.ts'
import {
  areCurrentVclusterValues,
  areLegacyVclusterValues,
  embeddedLegacySectionPattern,
  type FileNameHint,
  getFileNameHint,
} from './recognise-values.ts'

// Decides whether a single file is about vCluster, and imports it if so. A repository has many other YAML
// files, and values files have no `kind`, so this relies on names and typical keys.
//
// Two imported tests of a file's content matter most:
// - `mayConcernVcluster` is a quick and generous test, which only rules files out.
// - `textDefinesVcluster` is strict: the text must install the chart, or have settings that only vCluster
//   has. `jsonDefinesVcluster` is the same test for parsed YAML.

export interface NamedFile {
  /** The path as the user sees it, such as `../repo/apps/values.yaml`. */
  readonly name: string
  readonly text: string
  /** Null if the file is binary or was not read. Its text is then empty. */
  readonly encoding?: FileEncoding | null | undefined
  readonly hasByteOrderMark?: true
  /** The reason why the file was not read, if it was not. */
  readonly unreadReason?: UnreadReason | undefined
  /** For a symbolic link: the name of the file or folder that it points to. */
  readonly symlinkTarget?: string | undefined
}

const yamlFilePattern = /\.ya?ml$/
const manifestKeyPattern = /^(?:kind|apiVersion):/m
const typicalSectionPattern = /^(?:controlPlane|sync|syncer|exportKubeConfig|privateNodes):/m

/**
 * Checks, without parsing it, whether a file is YAML, is not a manifest, and has a section of vCluster's
 * values.
 */
export const looksLikeValuesFile = ({ name, text }: NamedFile): boolean =>
  yamlFilePattern.test(name) && !manifestKeyPattern.test(text) && typicalSectionPattern.test(text)

/** The facts about a file apart from its text. */
export interface FileContext {
  /** Whether the user said that this file is about vCluster. */
  readonly isNamedByUser?: boolean
  /** The path within the repository, such as `apps/values.yaml`. The default is the file's `name`. */
  readonly filePath?: string
  /** The text of the Chart.yaml in the same folder. */
  readonly chartYamlText?: string | undefined
  /** The objects in other files from which this file may take values. */
  readonly neighbourObjects?: readonly JsonObject[]
}

/** Files that often lie next to values files, but are never one: a team's rules, and Terraform variables. */
const ignoredFilePattern = /(?:^|[/\\])vcluster-wizard\.yaml$|\.tfvars$/
const valuesYamlPattern = /(?:^|[/\\])values\.yaml$/

/**
 * Imports a file if it is about vCluster, and otherwise returns null. It first rules out files that are
 * clearly about something else. It then imports the file, and judges the result.
 */
export async function importIfAboutVcluster(
  file: NamedFile,
  { isNamedByUser = false, filePath = file.name, chartYamlText, neighbourObjects = [] }: FileContext = {},
): Promise<ImportResult | null> {
  const { name, text, encoding } = file
  if (ignoredFilePattern.test(name) || !mayConcernVcluster(`${name}\n${text}`)) return null
  // The file may be part of a Helm chart. We care about a chart only if it has vCluster as a dependency.
  const isInChartWithoutDependency = chartYamlText !== undefined && !hasVclusterDependency(chartYamlText)
  const isInUnrelatedChart = isInChartWithoutDependency && !isNamedByUser
  // The values.yaml of an unrelated chart holds only defaults. That includes a copy of the vCluster chart.
  if (isInUnrelatedChart && valuesYamlPattern.test(name)) return null
  const content = parseMap(text)
  if (arePlatformValues(content) && !jsonDefinesVcluster(content)) return null

  const importResult = await importFileText(text, {
    objectsFromOtherFiles: neighbourObjects,
    encoding,
    path: name,
  })
  // In an unrelated chart, the names of the folders say nothing about the file, so only its own name counts.
  const baseName = filePath.split(/[/\\]/).at(-1) ?? ''
  const nameHint = getFileNameHint(isInUnrelatedChart ? baseName : filePath)
  const evidence = { file, content, nameHint, isNamedByUser }
  const isAboutVcluster = importResult.ok
    ? await shouldKeepRelease(importResult, evidence)
    : await shouldReportFailure(importResult, evidence)
  return isAboutVcluster ? importResult : null
}

/** The facts from which we judge whether a file is about vCluster. */
interface FileEvidence {
  readonly file: NamedFile
  /** The file as a YAML map. */
  readonly content: JsonObject
  /**
   * `usual-name` for a name such as vcluster.yaml, `in-path` if "vcluster" is elsewhere in the path, or else
   * `none`.
   */
  readonly nameHint: FileNameHint
  readonly isNamedByUser: boolean
}

/**
 * An imported release has a title that describes its source. This matches a title such as `ConfigMap team-a`.
 */
const dataObjectTitlePattern = /^(?:ConfigMap|Secret)\b/
/** Starts a multi-line text in YAML, as in `values.yaml: |`. */
const blockScalarMarker = ': |'

/**
 * Checks whether an imported release really is vCluster. The importer accepts the values of almost any chart.
 * "Legacy" values are those of the vCluster charts before 0.20.
 */
async function shouldKeepRelease(
  release: ImportedRelease,
  { file: { text }, content, nameHint, isNamedByUser }: FileEvidence,
): Promise<boolean> {
  if (isNamedByUser || addsPlugin(content, text)) return true
  if (release.kind === 'legacy-values') return areLegacyVclusterValues(content, nameHint)
  if (release.kind === 'values') return areCurrentVclusterValues(release.values, nameHint)
  // A ConfigMap or Secret can embed the values of any chart, and the importer can mistake these for legacy
  // values. So embedded legacy values count only if they have a section typical of vCluster.
  const hasEmbeddedValues = dataObjectTitlePattern.test(release.title) && text.includes(blockScalarMarker)
  const hasLegacyFormat = release.convertedFromDistro !== null
  if (hasEmbeddedValues && hasLegacyFormat) return embeddedLegacySectionPattern.test(text)
  return true
}

/** Checks whether a file that could not be imported seems to be meant for vCluster. */
async function shouldReportFailure(
  { reason }: ImportFailure,
  { file, content, nameHint, isNamedByUser }: FileEvidence,
): Promise<boolean> {
  const hasUsualName = nameHint === 'usual-name'
  switch (reason) {
    // The file has several releases of vCluster.
    case 'several':
      return true
    // The values look like legacy values, but fit the charts of several Kubernetes distributions.
    case 'ambiguous':
      return textDefinesVcluster(file.text) || isNamedByUser || areLegacyVclusterValues(content, nameHint)
    // The file cannot be parsed, so only its name and text can be judged.
    case 'unreadable':
      if (textDefinesVcluster(file.text) || hasUsualName) return true
      return nameHint === 'in-path' && looksLikeValuesFile(file)
    // The file is valid YAML in a format that the importer does not know.
    case 'unrecognised': {
      const mayBeValuesFile = hasUsualName && !('kind' in content)
      if (mayBeValuesFile && textDefinesVcluster(file.text)) return true
      return areCurrentVclusterValues(content, nameHint)
    }
  }
}

/** Searches a Chart.yaml as text, because it may not be valid YAML. */
function hasVclusterDependency(chartYamlText: string): boolean {
  const dependenciesIndex = chartYamlText.indexOf('dependencies')
  return dependenciesIndex !== -1 && textDefinesVcluster(chartYamlText.slice(dependenciesIndex))
}

/** Returns an empty map if the text is not a YAML map. */
function parseMap(text: string): JsonObject {
  const result = readValues(text)
  return result.ok ? result.values : {}
}

/**
 * Checks whether values are meant for the chart of vCluster Platform. Such files often lie next to the values
 * of virtual clusters, and have some of the same keys.
 */
const arePlatformValues = (values: JsonObject): boolean =>
  'admin' in values || 'loftHost' in values || getAtPath(values, ['config', 'loftHost']) !== undefined

/** Checks whether these are the values of a vCluster plugin, which its authors publish as a separate file. */
const addsPlugin = ({ plugin }: JsonObject, text: string): boolean =>
  isObject(plugin) &&
  Object.values(plugin).some((entry) => isObject(entry) && 'image' in entry) &&
  hasVclusterWord(text)
