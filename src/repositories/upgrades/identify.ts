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
  hasVclusterInName,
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

/** A file with its path, as the user sees it. */
export interface NamedFile {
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

/** Files that often lie next to values files, but are never one: a team's rules, and Terraform variables. */
const ignoredFilePattern = /(?:^|[/\\])vcluster-wizard\.yaml$|\.tfvars$/

const chartDefaultsFilePattern = /(?:^|[/\\])values\.yaml$/
const yamlFilePattern = /\.ya?ml$/
const manifestKeyPattern = /^(?:kind|apiVersion):/m
const typicalSectionPattern = /^(?:controlPlane|sync|syncer|exportKubeConfig|privateNodes):/m

/** Matches the title of an imported release whose values come from a ConfigMap or Secret. */
const dataObjectTitlePattern = /^(?:ConfigMap|Secret)\b/

/** Starts a multi-line text in YAML, as in `values.yaml: |`. */
const blockScalarMarker = ': |'

/**
 * Checks, without parsing it, whether a file is YAML, is not a manifest, and has a section of vCluster's
 * values.
 */
export const looksLikeValuesFile = ({ name, text }: NamedFile): boolean =>
  yamlFilePattern.test(name) && !manifestKeyPattern.test(text) && typicalSectionPattern.test(text)

/** The facts about a file apart from its text. */
export interface FileContext {
  /** The user named it as a file about vCluster. */
  readonly isNamedByUser?: boolean
  /** Its path within the repository. The file's `name` may also include folders above the repository. */
  readonly filePath?: string
  /** The text of the Chart.yaml in the same folder. */
  readonly chartYamlText?: string | undefined
  /** Objects of other files, from which it may take values. */
  readonly neighbourObjects?: readonly JsonObject[]
}

/**
 * Imports a file if it is about vCluster, and otherwise returns null. Folders, the Git hook and editors all
 * use this one decision.
 */
export async function importIfAboutVcluster(
  file: NamedFile,
  { isNamedByUser = false, filePath = file.name, chartYamlText, neighbourObjects = [] }: FileContext = {},
): Promise<ImportResult | null> {
  const { name, text, encoding } = file
  if (ignoredFilePattern.test(name) || !mayConcernVcluster(`${name}\n${text}`)) return null
  // A wrapper chart has vCluster as a dependency, so its values.yaml does describe a virtual cluster.
  const isInNonWrapperChart =
    !isNamedByUser && chartYamlText !== undefined && !hasVclusterDependency(chartYamlText)
  // The values.yaml of any other chart, even of a copy of vCluster's, holds only defaults.
  if (isInNonWrapperChart && chartDefaultsFilePattern.test(name)) return null
  const content = parseMap(text)
  if (arePlatformValues(content) && !jsonDefinesVcluster(content)) return null

  const importResult = await importFileText(text, {
    objectsFromOtherFiles: neighbourObjects,
    encoding,
    path: name,
  })
  // Inside a chart that is not a wrapper, the names of the folders say nothing about the file.
  const baseName = filePath.split(/[/\\]/).at(-1) ?? ''
  const nameHint = getFileNameHint(isInNonWrapperChart ? baseName : filePath)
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
  /** How strongly the file's name or path suggests vCluster. */
  readonly nameHint: FileNameHint
  readonly isNamedByUser: boolean
}

/** The importer accepts almost any values, so this checks whether those that it has read are vCluster's. */
async function shouldKeepRelease(
  release: ImportedRelease,
  { file: { text }, content, nameHint, isNamedByUser }: FileEvidence,
): Promise<boolean> {
  if (isNamedByUser || addsPlugin(content, text)) return true
  if (release.kind === 'legacy-values') return areLegacyVclusterValues(content, nameHint)
  if (release.kind === 'values') return areCurrentVclusterValues(release.values, nameHint)
  // A ConfigMap or Secret can embed the values of any chart, as in `values.yaml: |`. If the importer took
  // them for values before 0.20, they may be another chart's, so they must have a section typical of
  // vCluster.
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
    // The values look like those before 0.20, but fit the charts of several distributions.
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
 * Checks whether these are values for the chart of vCluster Platform. They are often next to the values of
 * virtual clusters, and share some keys with them.
 */
const arePlatformValues = (values: JsonObject): boolean =>
  'admin' in values || 'loftHost' in values || getAtPath(values, ['config', 'loftHost']) !== undefined

/** Checks whether these are the values of a vCluster plugin, which its authors publish as a separate file. */
const addsPlugin = ({ plugin }: JsonObject, text: string): boolean =>
  isObject(plugin) &&
  Object.values(plugin).some((entry) => isObject(entry) && 'image' in entry) &&
  hasVclusterInName(text)
