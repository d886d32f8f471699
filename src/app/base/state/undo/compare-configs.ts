import { type Config, isSameJson, type Json } from '../../../../core/index.ts'
import type { StepStart } from './undo-history.ts'

type ShownConfig = Pick<StepStart, 'config' | 'view'>

/** Retyping a proposed value or name changes nothing visible, but is noted as the user's decision. */
export function looksTheSame(
  first: ShownConfig,
  second: ShownConfig,
  { isTyped }: { readonly isTyped: boolean },
): boolean {
  const omitNotes = ({ config, view }: ShownConfig) => ({
    ...config,
    cluster: isTyped ? { ...config.cluster, confirmed: [] } : config.cluster,
    overrides: view.effectiveValues,
    text: '',
    aside: [],
    notes: {},
  })
  return (
    first.view.valuesYaml === second.view.valuesYaml && isSamePlainData(omitNotes(first), omitNotes(second))
  )
}

export function hasSameNotes(first: Config, second: Config): boolean {
  return isSamePlainData(listNotes(first), listNotes(second))
}

const listNotes = ({ aside, notes, cluster }: Config) => [aside, notes, cluster.confirmed ?? []]

// The casts are safe, because a config is plain JSON.
const isSamePlainData = (first: object, second: object): boolean => isSameJson(first as Json, second as Json)
