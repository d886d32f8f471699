import { formatGoValue } from '../../../core/text/go/template/value.ts'
import type { Repository } from '../repository.ts'
import { listTracedChildren, type TracedMap, type TracedValue } from '../traced.ts'
import type { ParameterRenderer } from './parameter-templates.ts'

// The context and helpers that all generators of an Argo CD ApplicationSet share. A generator produces sets
// of parameters. With `goTemplate: true`, such a set is a tree; without it, the set is a flat map of strings.

export interface ArgoGeneratorContext {
  readonly repository: Repository
  /** Fills parameters into templates, and knows whether the ApplicationSet has `goTemplate: true`. */
  readonly renderer: ParameterRenderer
  /** For the second generator of a matrix, the current parameters of the first. */
  readonly matrixParameters?: TracedMap
}

/** Converts a tree to a flat map from dotted paths to strings: `{ a: { b: 1 } }` gives `{ 'a.b': '1' }`. */
export function flattenParameterSet(parameters: TracedMap): TracedMap {
  const flatEntries = new Map<string, TracedValue>()
  const addLeaves = (value: TracedValue, dottedPath: string): void => {
    for (const [key, child] of listTracedChildren(value)) {
      addLeaves(child, dottedPath ? `${dottedPath}.${key}` : key)
    }
    if (value.kind === 'scalar') flatEntries.set(dottedPath, { ...value, value: formatGoValue(value.value) })
  }
  addLeaves(parameters, '')
  return { ...parameters, entries: flatEntries }
}

/** Flattens a set of parameters, unless the ApplicationSet uses Go templates. */
export function flattenUnlessGoTemplate(
  parameters: TracedMap,
  { renderer }: ArgoGeneratorContext,
): TracedMap {
  return renderer.usesGoTemplates ? parameters : flattenParameterSet(parameters)
}
