import { t } from '../../../i18n/index.ts'
import { createEncryptedPlaceholder } from '../encrypted.ts'
import { metadataNamespacePath, type Repository, formatObjectTitle } from '../repository.ts'
import {
  isTracedTrue,
  getTracedItems,
  getTracedMap,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
} from '../traced.ts'
import type { FluxVariable, FluxVariables } from './expand-variables.ts'
import {
  readTracedDataKey,
  hasDataKeys,
  isExternalSecret,
  formatKeyReference,
  type ObjectName,
  type ObjectStore,
} from './object-store.ts'

// Collects the variables that a Flux Kustomization substitutes: those in `postBuild.substitute`, and those in
// the ConfigMaps and Secrets of `postBuild.substituteFrom`.

interface VariableSource extends ObjectName {
  readonly isOptional: boolean
  /** The ConfigMap or Secret, if the host cluster has it. */
  readonly holder: TracedMap | undefined
}

/** Lists the ConfigMaps and Secrets in `substituteFrom`. */
export const listVariableSources = (
  kustomization: TracedMap,
  store: ObjectStore,
): readonly VariableSource[] =>
  getTracedItems(kustomization, ['spec', 'postBuild', 'substituteFrom']).map((item) => {
    const name = {
      kind: getStringOrEmpty(item, ['kind']),
      name: getStringOrEmpty(item, ['name']),
      namespace: getStringOrEmpty(kustomization, metadataNamespacePath),
    }
    return { ...name, isOptional: isTracedTrue(item, ['optional']), holder: store.find(name, kustomization) }
  })

/**
 * Returns the variables of a Kustomization. Returns null if it has none, because Flux then leaves the text as
 * it is.
 */
export function collectFluxVariables(
  kustomization: TracedMap,
  store: ObjectStore,
  { reportGap }: Repository,
): FluxVariables | null {
  const postBuild = getTracedMap(kustomization, ['spec', 'postBuild']) ?? undefined
  const sources = listVariableSources(kustomization, store)
  // The content of an ExternalSecret is not in the repository, so it counts as missing.
  const missingSources = sources.filter(({ holder, isOptional }) =>
    holder ? isExternalSecret(holder) : !isOptional,
  )
  for (const { kind, name } of missingSources)
    reportGap({
      ...kustomization.location,
      reason: t`${formatObjectTitle(kustomization)} takes variables from ${kind} ${name}, which is not in this folder.`,
      isOurLimitation: true,
    })
  const sourceObjects = sources.flatMap(({ holder }) => holder ?? []).toReversed()
  const inlineVariables = getTracedMap(postBuild, ['substitute'])?.entries
  const alwaysSubstitutes = getTracedString(postBuild, ['substituteStrategy'])?.value === 'Always'
  const [firstMissingSource] = missingSources
  const mayHaveVariables =
    Boolean(inlineVariables?.size) || sourceObjects.some(hasDataKeys) || firstMissingSource !== undefined
  if (!mayHaveVariables && !alwaysSubstitutes) return null
  // Inline variables override the sources, and later sources override earlier ones.
  const findVariable = (name: string): FluxVariable | undefined => {
    const inlineValue = inlineVariables?.get(name)
    const variable =
      inlineValue?.kind === 'scalar'
        ? inlineValue
        : sourceObjects.map((object) => readTracedDataKey(object, name)).find((content) => content !== null)
    return variable && { ...variable, value: String(variable.value ?? '').replaceAll('\n', '') }
  }
  return {
    get: findVariable,
    // A variable that we cannot find may be in a missing source, so it becomes a placeholder, without an
    // encrypted text.
    unknown:
      firstMissingSource &&
      ((name) =>
        createEncryptedPlaceholder(formatKeyReference(firstMissingSource, name), '', kustomization.location)),
  }
}
