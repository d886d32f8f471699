import type { MissingKey } from '../../../core/text/go/template/evaluate.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import {
  flagIn,
  getTraced,
  leavesOf,
  mapScalars,
  stringIn,
  textsIn,
  type Traced,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import { fillGoTemplates, type FillText } from './go-parameters.ts'
import { nowhere } from './markers.ts'

/** Fills the parameters of a generator into the strings of an ApplicationSet. */
export interface ParameterTemplates {
  readonly isGo: boolean
  /** @throws NotEvaluated if a template fails */
  fill<T extends Traced>(node: T, parameters: TracedMap): T
}

export function openTemplates(applicationSet: TracedMap): ParameterTemplates {
  const isGo = flagIn(applicationSet, ['spec', 'goTemplate'])
  const ownPlaces = placesOfParameters(countReferences(applicationSet))
  const fillText: FillText = isGo ? fillGoTemplates(missingKeyOf(applicationSet)) : fillNames
  const fillScalar = (scalar: TracedScalar, parameters: TracedMap): TracedScalar => {
    if (typeof scalar.value !== 'string' || !scalar.value.includes('{{')) return scalar
    const own = ownPlaces(parameters)
    const [, name = ''] = /^\{\{-?\s*\.?([^\s{}|()"]+)\s*-?\}\}$/.exec(scalar.value) ?? []
    const parameter = isGo ? getTraced(own, name.split('.')) : own.entries.get(name)
    const at = name && parameter && parameter.at !== nowhere ? parameter.at : scalar.at
    return { ...fillText(scalar, own), at }
  }
  const fill = (node: Traced, parameters: TracedMap): Traced =>
    mapScalars(
      node,
      (scalar) => fillScalar(scalar, parameters),
      (key) => String(fillScalar(key, parameters).value),
    )
  return { isGo, fill: (node, parameters) => fill(node, parameters) as typeof node }
}

/** The last option wins. `invalid` is another name for the default. */
function missingKeyOf(applicationSet: TracedMap): MissingKey {
  const option = textsIn(applicationSet, ['spec', 'goTemplateOptions']).at(-1)
  return option === 'missingkey=error' ? 'error' : option === 'missingkey=zero' ? 'zero' : 'default'
}

/** How often the templates of an ApplicationSet use each name. */
function countReferences(applicationSet: TracedMap): ReadonlyMap<string, number> {
  const uses = new Map<string, number>()
  for (const [, leaf] of leavesOf(applicationSet))
    for (const action of stringIn(leaf, []).split('{{').slice(1))
      for (const [, name = ''] of (action.split('}}')[0] ?? '').matchAll(/\.?([A-Za-z_][\w.[\]-]*)/g))
        uses.set(name, (uses.get(name) ?? 0) + 1)
  return uses
}

/**
 * Parameters of which only those have a place that templates use once. Others determine several values: the template's line is the one to
 * change for a single value.
 */
function placesOfParameters(uses: ReadonlyMap<string, number>): (parameters: TracedMap) => TracedMap {
  const visit = (node: Traced, path: string, isShared: boolean): Traced => {
    const hides = isShared || (uses.get(path) ?? 0) > 1
    const at = hides ? nowhere : node.at
    if (node.kind === 'scalar') return { ...node, at }
    if (node.kind === 'list')
      return { ...node, at, items: node.items.map((item) => visit(item, path, hides)) }
    const entries = [...node.entries].map(
      ([key, item]) => [key, visit(item, path ? `${path}.${key}` : key, hides)] as const,
    )
    return { ...node, at, entries: new Map(entries) }
  }
  return onceFor((parameters: TracedMap) => visit(parameters, '', false) as TracedMap)
}

/** Without `goTemplate`, names in braces are replaced, and unknown ones stay. */
function fillNames(scalar: TracedScalar, parameters: TracedMap): TracedScalar {
  const text = String(scalar.value)
  let filled = ''
  let from = 0
  for (;;) {
    const start = text.indexOf('{{', from)
    const end = start < 0 ? -1 : text.indexOf('}}', start + 2)
    if (end < 0) return { ...scalar, value: filled + text.slice(from) }
    const value = parameters.entries.get(text.slice(start + 2, end).trim())
    filled += text.slice(from, start)
    filled += value?.kind === 'scalar' ? String(value.value) : text.slice(start, end + 2)
    from = end + 2
  }
}
