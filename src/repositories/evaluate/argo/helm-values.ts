import { t } from '../../../i18n/index.ts'
import { type ArgoSource, argoParameters, fillVariables } from '../../../core/exchange/import/argo-rules.ts'
import { parseSet } from '../../../core/exchange/import/helm-set.ts'
import { isSealedText } from '../encrypted.ts'
import type { FoundCluster, MissingValues } from '../found-cluster.ts'
import { joinPath, type Repository } from '../read-folder.ts'
import { readTracedValues } from '../read-traced.ts'
import {
  flagIn,
  isTracedMap,
  itemsIn,
  mapIn,
  mergeTraced,
  setInMap,
  stringIn,
  textIn,
  tracedMap,
  type TracedMap,
  type TracedText,
  tracedTextsIn,
  traceJson,
} from '../traced.ts'
import { NotEvaluated } from './not-evaluated.ts'
import { isPattern, matchingPaths } from './path-pattern.ts'
import { folderOf } from '../../../core/text/basics.ts'

/** A source of an Application that installs a chart. */
export interface ChartSource {
  readonly source: TracedMap
  /** The folder of the chart; null if it is in a registry. */
  readonly folder: string | null
  /** The other sources, by their `ref`. */
  readonly references: ReadonlyMap<string, TracedMap>
  readonly fields: ArgoSource<TracedText>
}

/**
 * The values that an Application passes to Helm. Source: argoproj/argo-cd, reposerver/repository.
 * @throws NotEvaluated if Argo CD rejects them
 */
export function mergeHelmValues(
  chart: ChartSource,
  repository: Repository,
): Pick<FoundCluster, 'values' | 'missing'> {
  const settings = mapIn(chart.source, ['helm']) ?? tracedMap(chart.source.at)
  const missing: MissingValues[] = []
  let values = tracedMap(settings.at)
  for (const { path, written } of valueFiles(settings, chart, repository)) {
    const text = repository.files.get(path)
    const name = `File ${path}`
    if (text === undefined) {
      missing.push({ name, sealed: null })
      repository.report({
        ...written.at,
        reason:
          repository.whyUnread(path) ?? t`${path} is not in this repository, so its settings are unknown.`,
      })
    } else if (isSealedText(text)) missing.push({ name, sealed: text })
    else for (const document of documentsIn(repository, path, written)) values = mergeTraced(values, document)
  }
  values = mergeTraced(values, ownValues(settings))
  return { values: setParameters(values, settings, chart, repository), missing }
}

function documentsIn(repository: Repository, path: string, { at }: TracedText): readonly TracedMap[] {
  const documents = repository.documents(path)
  const maps = documents.filter(isTracedMap)
  if (maps.length < documents.length) throw new NotEvaluated(t`${path} is not a map of settings.`, at)
  return maps
}

/** The text in `values` is ignored if there is a `valuesObject`. */
function ownValues(settings: TracedMap): TracedMap {
  const object = mapIn(settings, ['valuesObject'])
  if (object) return object
  const text = textIn(settings, ['values'])
  const read = text && readTracedValues(text)
  if (read && !read.ok) throw new NotEvaluated(t`The values are not valid: ${read.message}`, read.at)
  return read?.values ?? tracedMap(settings.at)
}

interface ValueFile {
  readonly path: string
  readonly written: TracedText
}

/** Values files in the order in which Helm merges them. A file that is also listed by itself is not part of a pattern. */
function valueFiles(settings: TracedMap, chart: ChartSource, repository: Repository): readonly ValueFile[] {
  const isOptional = flagIn(settings, ['ignoreMissingValueFiles'])
  const entries = tracedTextsIn(settings, ['valueFiles']).map((written) => ({
    written,
    ...locate(written, chart, repository),
  }))
  const files: ValueFile[] = []
  const matched = new Set<string>()
  const single = new Set(entries.filter(({ path }) => !isPattern(path)).map(({ path }) => path))
  // One file shows that the whole source is this repository.
  const known = new Set(
    entries
      .filter(({ path, source }) => source !== null && repository.files.has(path))
      .map(({ source }) => source),
  )
  for (const { path, written, source } of entries) {
    const found = isPattern(path)
      ? matchingFiles(repository, path).filter((file) => !single.has(file) && !matched.has(file))
      : repository.files.has(path)
        ? [path]
        : []
    repository.spend(found.length)
    for (const file of found) {
      matched.add(file)
      files.push({ path: file, written })
    }
    if (found.length > 0 || isOptional || (isPattern(path) && matchingFiles(repository, path).length > 0))
      continue
    if (source === 'here' || known.has(source))
      throw new NotEvaluated(
        repository.whyUnread(path) ?? t`The values file ${path} does not exist.`,
        written.at,
      )
    files.push({ path, written })
  }
  return files
}

/** The path of a values file, and the source that it is in: `here` for this repository, or a `ref`; null if it is elsewhere. */
function locate(
  { value, at }: TracedText,
  { folder, references, fields }: ChartSource,
  repository: Repository,
): { readonly path: string; readonly source: string | null } {
  const [, reference = '', below = ''] = /^(?:[\w+-]+:\/\/)?\$([\w-]+)\/(.*)$/s.exec(value) ?? []
  const referred = references.get(reference)
  if (referred) {
    const source = isInRepository(referred, repository) ? 'here' : `$${reference}`
    return { path: joinPath(fillVariables(below, fields)), source }
  }
  if (reference !== '' && !reference.startsWith('ARGOCD_'))
    throw new NotEvaluated(t`No source has the ref ${reference}.`, at)
  const path = fillVariables(value.replace(/^secrets(?:\+[\w-]+)?:\/\/(?:[^?]*\?)?/, ''), fields)
  if (/^[\w+-]+:\/\//.test(path)) return { path, source: null }
  if (path.startsWith('/')) return { path: joinPath(path), source: 'here' }
  return folder === null
    ? { path: `${path} of the chart`, source: null }
    : { path: joinPath(folder, path), source: 'here' }
}

/** Whether a source is this repository, as far as its path shows. */
function isInRepository(source: TracedMap, repository: Repository): boolean {
  const path = textIn(source, ['path'])?.value
  return path !== undefined && repository.entries(joinPath(path)).length > 0
}

const sortKey = (path: string): string => `${folderOf(path)}/\0${path}`

/** The files of each folder come before those in its subfolders, both sorted. */
function matchingFiles(repository: Repository, pattern: string): readonly string[] {
  return matchingPaths(repository, pattern, 'valueFiles').toSorted((a, b) =>
    sortKey(a) < sortKey(b) ? -1 : 1,
  )
}

function setParameters(
  values: TracedMap,
  settings: TracedMap,
  { folder, fields }: ChartSource,
  repository: Repository,
): TracedMap {
  let result = values
  for (const { text, kind, name, written } of argoParameters(fields)) {
    const { at } = written ?? name ?? settings
    const { assignments, problem } = parseSet(text, kind)
    if (problem) throw new NotEvaluated(t`Helm rejects the parameter ${name?.value ?? ''}: ${problem}.`, at)
    for (const { steps, value: set } of assignments) result = setInMap(result, steps, traceJson(set, at))
  }
  for (const parameter of itemsIn(settings, ['fileParameters'])) {
    const path = joinPath(folder ?? '', stringIn(parameter, ['path']))
    const content = repository.files.get(path)
    if (content === undefined)
      throw new NotEvaluated(
        repository.whyUnread(path) ?? t`The file ${path} of a parameter does not exist.`,
        parameter.at,
      )
    const { assignments } = parseSet(`${stringIn(parameter, ['name'])}=`, 'string')
    const text = traceJson(content, { file: path, line: 1 })
    for (const { steps } of assignments) result = setInMap(result, steps, text)
  }
  return result
}
