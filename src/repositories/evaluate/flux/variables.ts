import { t } from '../../../i18n/index.ts'
import { sealedScalar } from '../encrypted.ts'
import { namespacePath, type Repository, objectTitle } from '../read-folder.ts'
import { flagIn, itemsIn, mapIn, stringIn, textIn, type TracedMap } from '../traced.ts'
import type { FluxVariable, FluxVariables } from './expand-variables.ts'
import {
  tracedContentOf,
  hasKeys,
  isExternal,
  keyName,
  type ObjectName,
  type ObjectStore,
} from './object-store.ts'

interface VariableSource extends ObjectName {
  readonly isOptional: boolean
  readonly holder: TracedMap | undefined
}

/** The ConfigMaps and Secrets in `substituteFrom`. */
export const variableSources = (kustomization: TracedMap, store: ObjectStore): readonly VariableSource[] =>
  itemsIn(kustomization, ['spec', 'postBuild', 'substituteFrom']).map((item) => {
    const name = {
      kind: stringIn(item, ['kind']),
      name: stringIn(item, ['name']),
      namespace: stringIn(kustomization, namespacePath),
    }
    return { ...name, isOptional: flagIn(item, ['optional']), holder: store.find(name, kustomization) }
  })

/** The variables of a Kustomization. Null if it has none, and Flux therefore leaves the text as it is. */
export function variablesOf(
  kustomization: TracedMap,
  store: ObjectStore,
  { report }: Repository,
): FluxVariables | null {
  const postBuild = mapIn(kustomization, ['spec', 'postBuild']) ?? undefined
  const sources = variableSources(kustomization, store)
  const absent = sources.filter(({ holder, isOptional }) => (holder ? isExternal(holder) : !isOptional))
  for (const { kind, name } of absent)
    report({
      ...kustomization.at,
      reason: t`${objectTitle(kustomization)} takes variables from ${kind} ${name}, which is not in this folder.`,
      mayBeCorrect: true,
    })
  const holders = sources.flatMap(({ holder }) => holder ?? []).toReversed()
  const own = mapIn(postBuild, ['substitute'])?.entries
  const isAlways = textIn(postBuild, ['substituteStrategy'])?.value === 'Always'
  const [first] = absent
  if (!own?.size && !holders.some(hasKeys) && !first && !isAlways) return null
  const get = (name: string): FluxVariable | undefined => {
    const given = own?.get(name)
    const found =
      given?.kind === 'scalar'
        ? given
        : holders.map((holder) => tracedContentOf(holder, name)).find((content) => content !== null)
    return found && { ...found, value: String(found.value ?? '').replaceAll('\n', '') }
  }
  return { get, unknown: first && ((name) => sealedScalar(keyName(first, name), '', kustomization.at)) }
}
