import { t } from '../../../i18n/index.ts'
import { readArgoParameters } from '../../../import/objects/argo-helm-call.ts'
import { parseSetOption } from '../../../import/helm-set.ts'
import { isEncryptedText } from '../encrypted.ts'
import type { TracedCluster, UnreadableValuesSource } from '../traced-cluster.ts'
import { toNormalizedPath, type Repository } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  isTracedMap,
  getTracedItems,
  getTracedMap,
  mergeTraced,
  setInTracedMap,
  getStringOrEmpty,
  getTracedString,
  createTracedMap,
  type TracedMap,
  traceJson,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { type ArgoChartSource, type ArgoValuesFile, listArgoValuesFiles } from './values-files.ts'

// Merges the Helm values of an Argo CD Application in Argo CD's order: `valueFiles`, then `values` or
// `valuesObject`, then `parameters` and `fileParameters`. The values are "traced": each knows the file and
// line that set it.

type MergedValues = Pick<TracedCluster, 'values' | 'unreadableValues' | 'gitOpsValuesFiles'>

/**
 * Returns the values that an Application passes to Helm, and which of its values files we could and could not
 * read. Source: argoproj/argo-cd, reposerver/repository.
 * @throws NotEvaluatedError if Argo CD rejects the values
 */
export function mergeArgoHelmValues(chart: ArgoChartSource, repository: Repository): MergedValues {
  const helmSection = getTracedMap(chart.source, ['helm']) ?? createTracedMap(chart.source.location)
  const mergedFiles = mergeValuesFiles(helmSection, chart, repository)
  let values = mergeTraced(mergedFiles.values, readInlineValues(helmSection))
  values = applyParameters(values, helmSection, chart)
  values = applyFileParameters(values, helmSection, chart, repository)
  return { ...mergedFiles, values }
}

function mergeValuesFiles(
  helmSection: TracedMap,
  chart: ArgoChartSource,
  repository: Repository,
): MergedValues {
  const unreadableValues: UnreadableValuesSource[] = []
  const mergedFilePaths: string[] = []
  let values = createTracedMap(helmSection.location)
  for (const file of listArgoValuesFiles(helmSection, chart, repository)) {
    const text = repository.files.get(file.filePath)
    const name = `File ${file.filePath}`
    if (text === undefined) {
      unreadableValues.push({ name, encryptedText: null })
      reportAbsentFile(file, repository)
    } else if (isEncryptedText(text)) {
      unreadableValues.push({ name, encryptedText: text })
    } else {
      mergedFilePaths.push(file.filePath)
      values = readValuesDocuments(file, repository).reduce(mergeTraced, values)
    }
  }
  return { values, unreadableValues, gitOpsValuesFiles: mergedFilePaths }
}

function reportAbsentFile({ filePath, entryLocation }: ArgoValuesFile, repository: Repository): void {
  const reason =
    repository.explainSkippedFile(filePath) ??
    t`${filePath} is not in this repository, so its settings are unknown.`
  repository.reportGap({ ...entryLocation, reason })
}

function readValuesDocuments(
  { filePath, entryLocation }: ArgoValuesFile,
  repository: Repository,
): readonly TracedMap[] {
  const documents = repository.readDocuments(filePath)
  if (documents.every(isTracedMap)) return documents
  throw new NotEvaluatedError(t`${filePath} is not a map of settings.`, entryLocation)
}

/** Returns `valuesObject` or, only if that is missing, the YAML text in `values`. */
function readInlineValues(helmSection: TracedMap): TracedMap {
  const valuesObject = getTracedMap(helmSection, ['valuesObject'])
  if (valuesObject) return valuesObject
  const valuesText = getTracedString(helmSection, ['values'])
  if (!valuesText) return createTracedMap(helmSection.location)
  const result = parseEmbeddedValues(valuesText)
  if (!result.ok) throw new NotEvaluatedError(t`The values are not valid: ${result.message}`, result.location)
  return result.values
}

/** Applies `helm.parameters`, which Argo CD passes to Helm as options such as `--set name=value`. */
function applyParameters(baseValues: TracedMap, helmSection: TracedMap, chart: ArgoChartSource): TracedMap {
  let values = baseValues
  // `fieldReaders` gives access to the fields of the Application, with their locations.
  for (const parameter of readArgoParameters(chart.fieldReaders)) {
    const valueLocation = parameter.valueField?.location
    const location = valueLocation ?? parameter.nameField?.location ?? helmSection.location
    const { assignments, syntaxError } = parseSetOption(parameter.text, parameter.kind)
    if (syntaxError) {
      throw new NotEvaluatedError(
        t`Helm rejects the parameter ${parameter.nameField?.value ?? ''}: ${syntaxError}.`,
        location,
      )
    }
    for (const { pathSegments, value } of assignments) {
      values = setInTracedMap(values, pathSegments, traceJson(value, location))
    }
  }
  return values
}

/** Applies `helm.fileParameters`, each of which sets a value to the content of a file. */
function applyFileParameters(
  baseValues: TracedMap,
  helmSection: TracedMap,
  chart: ArgoChartSource,
  repository: Repository,
): TracedMap {
  let values = baseValues
  for (const parameter of getTracedItems(helmSection, ['fileParameters'])) {
    // The path is relative to the folder of the chart. A chart from a registry has no folder.
    const filePath = toNormalizedPath(chart.folder ?? '', getStringOrEmpty(parameter, ['path']))
    const content = repository.files.get(filePath)
    if (content === undefined) {
      const reason =
        repository.explainSkippedFile(filePath) ?? t`The file ${filePath} of a parameter does not exist.`
      throw new NotEvaluatedError(reason, parameter.location)
    }
    // Only the path of the setting is needed, so the option is parsed without a value.
    const { assignments } = parseSetOption(`${getStringOrEmpty(parameter, ['name'])}=`, 'string')
    const tracedContent = traceJson(content, { file: filePath, line: 1 })
    for (const { pathSegments } of assignments) {
      values = setInTracedMap(values, pathSegments, tracedContent)
    }
  }
  return values
}
