import { t } from '../../../i18n/index.ts'
import { createUnreadableTextPlaceholder } from '../encrypted.ts'
import { metadataNamespacePath, type Repository, formatObjectTitle } from '../repository.ts'
import {
  isTracedTrue,
  getTracedItems,
  getTracedMap,
  getStringOrEmpty,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import type { FluxVariable, FluxVariables } from './expand-variables.ts'
import { readTracedDataKey, hasDataKeys, isExternalSecret, formatKeyReference } from './object-data.ts'
import type { HostObjectReference, ObjectStore } from './object-store.ts'

// Collects the variables that a Flux Kustomization substitutes: those in `postBuild.substitute`, and those in
// the ConfigMaps and Secrets of `postBuild.substituteFrom`.

/** An entry of `substituteFrom`. */
interface VariableSource extends HostObjectReference {
  readonly isOptional: boolean
  /** The ConfigMap or Secret, if we have found it. */
  readonly sourceObject: TracedMap | undefined
}

/**
 * Returns the variables of a Kustomization, and reports the sources that we cannot read. Returns null if it
 * has no variables, because Flux then leaves the text as it is.
 */
export function collectFluxVariables(
  kustomization: TracedMap,
  store: ObjectStore,
  repository: Repository,
): FluxVariables | null {
  const sources = listVariableSources(kustomization, store)
  const missingSources = sources.filter(isContentMissing)
  for (const source of missingSources) reportMissingSource(source, kustomization, repository)

  const sourceObjects = sources
    .map(({ sourceObject }) => sourceObject)
    .filter((object) => object !== undefined)
  const inlineVariables = getTracedMap(kustomization, ['spec', 'postBuild', 'substitute'])
  const hasInlineVariables = inlineVariables !== null && inlineVariables.entries.size > 0
  const mayHaveVariables = hasInlineVariables || sourceObjects.some(hasDataKeys) || missingSources.length > 0
  const alwaysSubstitutes =
    getStringOrEmpty(kustomization, ['spec', 'postBuild', 'substituteStrategy']) === 'Always'
  if (!mayHaveVariables && !alwaysSubstitutes) return null

  const [firstMissingSource] = missingSources
  return {
    get: (name) => findVariable(name, inlineVariables, sourceObjects, store),
    createPlaceholder: firstMissingSource
      ? (name) => createMissingVariable(name, firstMissingSource, kustomization)
      : undefined,
  }
}

/** Lists the ConfigMaps and Secrets in `substituteFrom`. */
export function listVariableSources(kustomization: TracedMap, store: ObjectStore): readonly VariableSource[] {
  return getTracedItems(kustomization, ['spec', 'postBuild', 'substituteFrom']).map((entry) => {
    const reference = {
      kind: getStringOrEmpty(entry, ['kind']),
      name: getStringOrEmpty(entry, ['name']),
      namespace: getStringOrEmpty(kustomization, metadataNamespacePath),
    }
    const sourceObject = store.findReferencedObject(reference, { referrer: kustomization })
    return { ...reference, isOptional: isTracedTrue(entry, ['optional']), sourceObject }
  })
}

function isContentMissing({ sourceObject, isOptional }: VariableSource): boolean {
  if (!sourceObject) return !isOptional
  // The content of an ExternalSecret is never in the repository.
  return isExternalSecret(sourceObject)
}

function reportMissingSource(
  { kind, name }: VariableSource,
  kustomization: TracedMap,
  repository: Repository,
): void {
  repository.reportGap({
    ...kustomization.location,
    reason: t`${formatObjectTitle(kustomization)} takes variables from ${kind} ${name}, which is not in this folder.`,
    isOurLimitation: true,
  })
}

/** Inline variables override the sources, and later sources override earlier ones. */
function findVariable(
  name: string,
  inlineVariables: TracedMap | null,
  sourceObjects: readonly TracedMap[],
  store: ObjectStore,
): FluxVariable | undefined {
  const inlineValue = inlineVariables?.entries.get(name)
  if (inlineValue?.kind === 'scalar') return toVariable(inlineValue)
  for (const sourceObject of sourceObjects.toReversed()) {
    const content = readTracedDataKey(sourceObject, name)
    if (!content) continue
    const variable = toVariable(content)
    if (getStringOrEmpty(sourceObject, ['kind']) === 'Secret')
      store.substitutedSecretTexts.add(variable.value)
    return variable
  }
  return undefined
}

/** Flux removes all line breaks from the value of a variable. */
function toVariable(scalar: TracedScalar): FluxVariable {
  return { ...scalar, value: String(scalar.value ?? '').replaceAll('\n', '') }
}

/**
 * A variable that we cannot find may be in a missing source, so its value becomes a placeholder such as
 * `${Secret db, key password}`.
 */
function createMissingVariable(name: string, source: VariableSource, kustomization: TracedMap): FluxVariable {
  const placeholderName = formatKeyReference(source, name)
  // The placeholder for an encrypted value keeps its encrypted text. A missing source has no such text.
  const encryptedText = ''
  return createUnreadableTextPlaceholder(placeholderName, encryptedText, kustomization.location)
}
