import { t } from '../../../i18n/index.ts'
import { parseSetOption } from '../../../core/exchange/import/index.ts'
import {
  buildTargetPathOption,
  orderFluxValuesReferences,
  type ValuesReference,
} from '../../../core/exchange/import/flux-rules.ts'
import { hasEncryptedPlaceholder, createEncryptedPlaceholder, replaceEncryptedValues } from '../encrypted.ts'
import type { TracedCluster, UnreadableValuesSource } from '../traced-cluster.ts'
import { metadataNamespacePath, type Repository } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedValue,
  getTracedMap,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getStringOrEmpty,
  createTracedMap,
  type TracedMap,
  type TracedString,
  traceJson,
} from '../traced.ts'
import { toObjectFields } from '../traced-fields.ts'
import { readTracedDataKey, isExternalSecret, formatKeyReference, type ObjectStore } from './object-store.ts'

// Values are "traced": the `at` of each is its file and line. A text that we cannot read is a placeholder
// such as `${Secret db, key values.yaml}`. Its `sealed` has the encrypted text, or is empty if the repository
// lacks it. Readable texts have no `sealed`.

/**
 * Merges the `values` of a Flux HelmRelease with the ConfigMaps and Secrets in its `valuesFrom`. Those that
 * we cannot read are listed in `missing`.
 */
export function mergeHelmReleaseValues(
  release: TracedMap,
  store: ObjectStore,
  { reportGap, files }: Repository,
): Pick<TracedCluster, 'values' | 'unreadableValues' | 'hasValuesFromSecret' | 'gitOpsValuesFiles'> {
  const missing: UnreadableValuesSource[] = []
  const gitOpsValuesFiles: string[] = []
  let hasValuesFromSecret = false
  const mergeReference = (values: TracedMap, reference: ValuesReference): TracedMap => {
    const { kind, key, target, isLiteral } = reference
    const content = readReferencedText(reference, release, store)
    if (kind === 'Secret' && content?.encryptedText === undefined) hasValuesFromSecret = true
    if (!content) return values
    if (target !== null) return setTargetPath(values, target, content, isLiteral)
    // A ConfigMap that Kustomize generates has a whole file as its text.
    if (kind === 'ConfigMap' && files.get(content.location.file) === content.value)
      gitOpsValuesFiles.push(content.location.file)
    const result = isEntirelyUnknown(content) ? null : parseEmbeddedValues(content)
    if (result?.ok) return mergeTraced(values, replaceEncryptedValues(result.values, content.encryptedText))
    missing.push({ name: formatKeyReference(reference, key), encryptedText: content.encryptedText || null })
    if (result) reportGap({ ...result.location, reason: t`The values are not valid: ${result.message}` })
    return values
  }
  const inlineValues = getTracedMap(release, ['spec', 'values']) ?? createTracedMap(release.location)
  // Some references are merged `before` the inline values, and others `after` them.
  const { before, after } = orderFluxValuesReferences(toObjectFields(release), toPlainJson(inlineValues))
  const baseValues = before.reduce(mergeReference, createTracedMap(release.location))
  return {
    values: after.reduce(mergeReference, mergeTraced(baseValues, replaceEncryptedValues(inlineValues))),
    unreadableValues: missing,
    hasValuesFromSecret,
    gitOpsValuesFiles,
  }
}

/**
 * Checks whether a text is only a placeholder for encrypted or absent content, as opposed to containing some.
 */
const isEntirelyUnknown = ({ encryptedText, value }: TracedString): boolean =>
  encryptedText !== undefined && /^\$\{[^}]*\}$/.test(value)

/**
 * Returns the text that an entry of `valuesFrom` refers to. If we do not have it, returns a placeholder, or
 * null if the entry is optional.
 */
function readReferencedText(
  reference: ValuesReference,
  release: TracedMap,
  store: ObjectStore,
): TracedString | null {
  const { index, key, isOptional } = reference
  const { location } = getTracedValue(release, ['spec', 'valuesFrom', String(index)]) ?? release
  const object = store.find(
    { ...reference, namespace: getStringOrEmpty(release, metadataNamespacePath) },
    release,
  )
  const content = object && readTracedDataKey(object, key)
  // An encrypted value can only be changed where it is used.
  if (content) return isEntirelyUnknown(content) ? { ...content, location } : content
  return isOptional && !(object && isExternalSecret(object))
    ? null
    : createEncryptedPlaceholder(formatKeyReference(reference, key), '', location)
}

/** Sets the value at a `targetPath`, which Flux reads like Helm's `--set`. */
function setTargetPath(
  values: TracedMap,
  target: string,
  content: TracedString,
  isLiteral: boolean,
): TracedMap {
  const isSingleValue =
    isLiteral || content.encryptedText !== undefined || hasEncryptedPlaceholder(content.value)
  const { text, kind } = buildTargetPathOption(target, content.value, isSingleValue)
  return parseSetOption(text, kind).assignments.reduce(
    (result, { pathSegments, value }) =>
      setInTracedMap(
        result,
        pathSegments,
        isSingleValue ? { ...content, locateLine: undefined } : traceJson(value, content.location),
      ),
    values,
  )
}
