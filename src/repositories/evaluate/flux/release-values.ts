import { t } from '../../../i18n/index.ts'
import { parseSet } from '../../../core/exchange/import/index.ts'
import { targetOption, valuesOrder, type ValuesReference } from '../../../core/exchange/import/flux-rules.ts'
import { hasPlaceholder, sealedScalar, withSeals } from '../encrypted.ts'
import type { FoundCluster, MissingValues } from '../found-cluster.ts'
import { namespacePath, type Repository } from '../read-folder.ts'
import { readTracedValues } from '../read-traced.ts'
import {
  getTraced,
  mapIn,
  mergeTraced,
  plainJson,
  setInMap,
  stringIn,
  tracedMap,
  type TracedMap,
  type TracedText,
  traceJson,
} from '../traced.ts'
import { tracedFields } from '../traced-fields.ts'
import { tracedContentOf, isExternal, keyName, type ObjectStore } from './object-store.ts'

/** The values of a HelmRelease, merged with those that it refers to. */
export function fluxValues(
  release: TracedMap,
  store: ObjectStore,
  { report }: Repository,
): Pick<FoundCluster, 'values' | 'missing' | 'hasSecret'> {
  const missing: MissingValues[] = []
  let hasSecret = false
  const apply = (values: TracedMap, reference: ValuesReference): TracedMap => {
    const { kind, key, target, isLiteral } = reference
    const content = contentFor(reference, release, store)
    if (kind === 'Secret' && content?.sealed === undefined) hasSecret = true
    if (!content) return values
    if (target !== null) return setValue(values, target, content, isLiteral)
    const read = isSealed(content) ? null : readTracedValues(content)
    if (read?.ok) return mergeTraced(values, withSeals(read.values, content.sealed))
    missing.push({ name: keyName(reference, key), sealed: content.sealed || null })
    if (read) report({ ...read.at, reason: t`The values are not valid: ${read.message}` })
    return values
  }
  const own = mapIn(release, ['spec', 'values']) ?? tracedMap(release.at)
  const { before, after } = valuesOrder(tracedFields(release), plainJson(own))
  const below = before.reduce(apply, tracedMap(release.at))
  return { values: after.reduce(apply, mergeTraced(below, withSeals(own))), missing, hasSecret }
}

/** Whether a text is unknown as a whole, and not only some variables in it. */
const isSealed = ({ sealed, value }: TracedText): boolean =>
  sealed !== undefined && /^\$\{[^}]*\}$/.test(value)

/** Null if it may be absent, and is. */
function contentFor(reference: ValuesReference, release: TracedMap, store: ObjectStore): TracedText | null {
  const { index, key, isOptional } = reference
  const { at } = getTraced(release, ['spec', 'valuesFrom', String(index)]) ?? release
  const object = store.find({ ...reference, namespace: stringIn(release, namespacePath) }, release)
  const found = object && tracedContentOf(object, key)
  // An encrypted value can only be changed where it is used.
  if (found) return isSealed(found) ? { ...found, at } : found
  return isOptional && !(object && isExternal(object)) ? null : sealedScalar(keyName(reference, key), '', at)
}

function setValue(values: TracedMap, target: string, content: TracedText, isLiteral: boolean): TracedMap {
  const isWhole = isLiteral || content.sealed !== undefined || hasPlaceholder(content.value)
  const { text, kind } = targetOption(target, content.value, isWhole)
  return parseSet(text, kind).assignments.reduce(
    (result, { steps, value }) =>
      setInMap(result, steps, isWhole ? { ...content, lines: undefined } : traceJson(value, content.at)),
    values,
  )
}
