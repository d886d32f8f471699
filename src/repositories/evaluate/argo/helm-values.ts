import { t } from '../../../i18n/index.ts'
import {
  type ArgoSource,
  readArgoParameters,
  fillArgoVariables,
} from '../../../core/exchange/import/argo-rules.ts'
import { parseSetOption } from '../../../core/exchange/import/helm-set.ts'
import { isEncryptedText } from '../encrypted.ts'
import type { TracedCluster, UnreadableValuesSource } from '../traced-cluster.ts'
import { toNormalizedPath, type Repository } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  isTracedTrue,
  isTracedMap,
  getTracedItems,
  getTracedMap,
  mergeTraced,
  setInTracedMap,
  getStringOrEmpty,
  getTracedString,
  createTracedMap,
  type TracedMap,
  type TracedString,
  getTracedStringList,
  traceJson,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { isPattern, listMatchingPaths } from './path-pattern.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Merges the Helm values of an Argo CD Application in Argo CD's order: `valueFiles`, then `values` or
// `valuesObject`, then the parameters. Values are "traced": the `at` of each is the file and line that set
// it.

/** A source of an Application that installs a chart. */
export interface ChartSource {
  readonly source: TracedMap
  /** The folder of the chart; null if it is in a registry. */
  readonly folder: string | null
  /** The other sources, by their `ref`. */
  readonly references: ReadonlyMap<string, TracedMap>
  /** The Application and this source, for the readers that also import single files. */
  readonly fields: ArgoSource<TracedString>
}

/**
 * Returns the values that an Application passes to Helm, and the files that we cannot read. Source:
 * argoproj/argo-cd, reposerver/repository.
 * @throws NotEvaluatedError if Argo CD rejects them
 */
export function mergeHelmValues(
  chart: ChartSource,
  repository: Repository,
): Pick<TracedCluster, 'values' | 'unreadableValues' | 'gitOpsValuesFiles'> {
  const settings = getTracedMap(chart.source, ['helm']) ?? createTracedMap(chart.source.location)
  const missing: UnreadableValuesSource[] = []
  const gitOpsValuesFiles: string[] = []
  let values = createTracedMap(settings.location)
  for (const { path, written } of listValueFiles(settings, chart, repository)) {
    const text = repository.files.get(path)
    const name = `File ${path}`
    // `sealed` is the encrypted text of a missing file, or null if we do not have the file.
    if (text === undefined) {
      missing.push({ name, encryptedText: null })
      repository.reportGap({
        ...written.location,
        reason:
          repository.explainSkippedFile(path) ??
          t`${path} is not in this repository, so its settings are unknown.`,
      })
    } else if (isEncryptedText(text)) missing.push({ name, encryptedText: text })
    else {
      gitOpsValuesFiles.push(path)
      values = readValuesDocuments(repository, path, written).reduce(mergeTraced, values)
    }
  }
  values = mergeTraced(values, readInlineValues(settings))
  return {
    values: setParameters(values, settings, chart, repository),
    unreadableValues: missing,
    gitOpsValuesFiles,
  }
}

function readValuesDocuments(
  repository: Repository,
  path: string,
  { location }: TracedString,
): readonly TracedMap[] {
  const documents = repository.readDocuments(path)
  const maps = documents.filter(isTracedMap)
  if (maps.length < documents.length)
    throw new NotEvaluatedError(t`${path} is not a map of settings.`, location)
  return maps
}

/** Returns `valuesObject` or, only if that is missing, the YAML text in `values`. */
function readInlineValues(settings: TracedMap): TracedMap {
  const object = getTracedMap(settings, ['valuesObject'])
  if (object) return object
  const text = getTracedString(settings, ['values'])
  const result = text && parseEmbeddedValues(text)
  if (result && !result.ok)
    throw new NotEvaluatedError(t`The values are not valid: ${result.message}`, result.location)
  return result?.values ?? createTracedMap(settings.location)
}

interface ValueFile {
  readonly path: string
  /** The entry of `valueFiles` that names the file. */
  readonly written: TracedString
}

/**
 * Lists the values files in the order in which Helm merges them. A file that is also listed by itself is not
 * part of a pattern.
 */
function listValueFiles(
  settings: TracedMap,
  chart: ChartSource,
  repository: Repository,
): readonly ValueFile[] {
  const isOptional = isTracedTrue(settings, ['ignoreMissingValueFiles'])
  const entries = getTracedStringList(settings, ['valueFiles']).map((written) => ({
    written,
    ...locateValueFile(written, chart, repository),
  }))
  const files: ValueFile[] = []
  const matchedFiles = new Set<string>()
  const explicitPaths = new Set(entries.filter(({ path }) => !isPattern(path)).map(({ path }) => path))
  // If we have one file of a source, that source must be this repository.
  const localSources = new Set(
    entries
      .filter(({ path, source }) => source !== null && repository.files.has(path))
      .map(({ source }) => source),
  )
  const findFiles = (path: string): readonly string[] => {
    if (isPattern(path))
      return listMatchingFiles(repository, path).filter(
        (file) => !explicitPaths.has(file) && !matchedFiles.has(file),
      )
    return repository.files.has(path) ? [path] : []
  }
  for (const { path, written, source } of entries) {
    const existingFiles = findFiles(path)
    repository.chargeWorkBudget(existingFiles.length)
    for (const file of existingFiles) {
      matchedFiles.add(file)
      files.push({ path: file, written })
    }
    if (
      existingFiles.length > 0 ||
      isOptional ||
      (isPattern(path) && listMatchingFiles(repository, path).length > 0)
    )
      continue
    if (source === 'here' || localSources.has(source))
      throw new NotEvaluatedError(
        repository.explainSkippedFile(path) ?? t`The values file ${path} does not exist.`,
        written.location,
      )
    // The file may be in another repository. The caller reports it as missing.
    files.push({ path, written })
  }
  return files
}

/**
 * Resolves an entry of `valueFiles` to a path and a source. The source is `here` for this repository, `$NAME`
 * for a `ref`, and null for any other.
 */
function locateValueFile(
  { value, location }: TracedString,
  { folder, references, fields }: ChartSource,
  repository: Repository,
): { readonly path: string; readonly source: string | null } {
  // `$values/teams/shop.yaml` has the reference `values`. A plugin's scheme, such as `secrets://`, may come
  // first.
  const [, reference = '', relativePath = ''] = /^(?:[\w+-]+:\/\/)?\$([\w-]+)\/(.*)$/s.exec(value) ?? []
  const referencedSource = references.get(reference)
  if (referencedSource) {
    const source = isInRepository(referencedSource, repository) ? 'here' : `$${reference}`
    return { path: toNormalizedPath(fillArgoVariables(relativePath, fields)), source }
  }
  if (reference !== '' && !reference.startsWith('ARGOCD_'))
    throw new NotEvaluatedError(t`No source has the ref ${reference}.`, location)
  // The plugin helm-secrets puts `secrets://` or `secrets+age-import://KEY?` before a path.
  const path = fillArgoVariables(value.replace(/^secrets(?:\+[\w-]+)?:\/\/(?:[^?]*\?)?/, ''), fields)
  const isUrl = /^[\w+-]+:\/\//.test(path)
  if (isUrl) return { path, source: null }
  if (path.startsWith('/')) return { path: toNormalizedPath(path), source: 'here' }
  // A chart from a registry has no folder here, so its files get a description instead of a path.
  return folder === null
    ? { path: `${path} of the chart`, source: null }
    : { path: toNormalizedPath(folder, path), source: 'here' }
}

/** Checks whether a source is this repository, as far as its path shows. */
function isInRepository(source: TracedMap, repository: Repository): boolean {
  const path = getTracedString(source, ['path'])?.value
  return path !== undefined && repository.listFolder(toNormalizedPath(path)).length > 0
}

/** The null character sorts before any name, which puts the files of a folder before its subfolders. */
const toSortKey = (path: string): string => `${getFolderPath(path)}/\0${path}`

/** Lists the matching files in sorted order, with the files of each folder before those in its subfolders. */
function listMatchingFiles(repository: Repository, pattern: string): readonly string[] {
  return listMatchingPaths(repository, pattern, 'valueFiles').toSorted((a, b) =>
    toSortKey(a) < toSortKey(b) ? -1 : 1,
  )
}

function setParameters(
  values: TracedMap,
  settings: TracedMap,
  { folder, fields }: ChartSource,
  repository: Repository,
): TracedMap {
  let result = values
  for (const { text, kind, name, written } of readArgoParameters(fields)) {
    const { location } = written ?? name ?? settings
    const { assignments, syntaxError } = parseSetOption(text, kind)
    if (syntaxError)
      throw new NotEvaluatedError(
        t`Helm rejects the parameter ${name?.value ?? ''}: ${syntaxError}.`,
        location,
      )
    for (const { pathSegments, value: parameterValue } of assignments)
      result = setInTracedMap(result, pathSegments, traceJson(parameterValue, location))
  }
  for (const parameter of getTracedItems(settings, ['fileParameters'])) {
    const path = toNormalizedPath(folder ?? '', getStringOrEmpty(parameter, ['path']))
    const content = repository.files.get(path)
    if (content === undefined)
      throw new NotEvaluatedError(
        repository.explainSkippedFile(path) ?? t`The file ${path} of a parameter does not exist.`,
        parameter.location,
      )
    // Only the path of the setting (`steps`) is needed, so the option is parsed without a value.
    const { assignments } = parseSetOption(`${getStringOrEmpty(parameter, ['name'])}=`, 'string')
    const text = traceJson(content, { file: path, line: 1 })
    for (const { pathSegments: steps } of assignments) result = setInTracedMap(result, steps, text)
  }
  return result
}
