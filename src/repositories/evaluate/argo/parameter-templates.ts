import type { MissingKey } from '../../../core/text/go/template/evaluate.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import {
  isTracedTrue,
  getTracedValue,
  walkTracedLeaves,
  mapScalarsAndKeys,
  getStringOrEmpty,
  getStringList,
  type TracedValue,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import { createGoTemplateFiller, type FillText } from './go-parameters.ts'
import { noFileLine } from './markers.ts'

// Values here are "traced": the `at` of each is the file and line that the user must edit to change it, or
// `noFileLine` if there is none.

/** Fills the parameters of a generator into the strings of an ApplicationSet. */
export interface ParameterTemplates {
  /** Whether the ApplicationSet uses Go templates, as opposed to plain `{{name}}` replacements. */
  readonly isGo: boolean
  /** @throws NotEvaluatedError if a template fails */
  fill<T extends TracedValue>(node: T, parameters: TracedMap): T
}

export function openTemplates(applicationSet: TracedMap): ParameterTemplates {
  const isGo = isTracedTrue(applicationSet, ['spec', 'goTemplate'])
  const untraceSharedParameters = createParameterUntracer(countReferences(applicationSet))
  const fillText: FillText = isGo
    ? createGoTemplateFiller(readMissingKeyOption(applicationSet))
    : fillPlainTemplate
  const fillScalar = (scalar: TracedScalar, parameters: TracedMap): TracedScalar => {
    if (typeof scalar.value !== 'string' || !scalar.value.includes('{{')) return scalar
    const tracedParameters = untraceSharedParameters(parameters)
    // A string that consists of one parameter, such as `{{ .name }}`, gets the line of that parameter.
    const [, name = ''] = /^\{\{-?\s*\.?([^\s{}|()"]+)\s*-?\}\}$/.exec(scalar.value) ?? []
    const parameter = isGo
      ? getTracedValue(tracedParameters, name.split('.'))
      : tracedParameters.entries.get(name)
    const at = name && parameter && parameter.location !== noFileLine ? parameter.location : scalar.location
    return { ...fillText(scalar, tracedParameters), location: at }
  }
  const fill = (node: TracedValue, parameters: TracedMap): TracedValue =>
    mapScalarsAndKeys(
      node,
      (scalar) => fillScalar(scalar, parameters),
      (key) => String(fillScalar(key, parameters).value),
    )
  return { isGo, fill: (node, parameters) => fill(node, parameters) as typeof node }
}

/**
 * Reads how a Go template treats a missing key. The last option wins, and `invalid` is another name for the
 * default.
 */
function readMissingKeyOption(applicationSet: TracedMap): MissingKey {
  const option = getStringList(applicationSet, ['spec', 'goTemplateOptions']).at(-1)
  if (option === 'missingkey=error') return 'error'
  return option === 'missingkey=zero' ? 'zero' : 'default'
}

/** Counts how often the templates of an ApplicationSet use each name. */
function countReferences(applicationSet: TracedMap): ReadonlyMap<string, number> {
  const useCounts = new Map<string, number>()
  for (const [, leaf] of walkTracedLeaves(applicationSet)) {
    for (const textAfterBraces of getStringOrEmpty(leaf, []).split('{{').slice(1)) {
      const [action = ''] = textAfterBraces.split('}}')
      // Matches a name such as `.path.basename` or `path[0]`, without its leading dot.
      for (const [, name = ''] of action.matchAll(/\.?([A-Za-z_][\w.[\]-]*)/g))
        useCounts.set(name, (useCounts.get(name) ?? 0) + 1)
    }
  }
  return useCounts
}

/**
 * Returns a function that removes the file and line from each parameter that the templates use more than
 * once. Such a parameter determines several values, so to change only one of them, the user must edit the
 * template's line.
 */
function createParameterUntracer(
  useCounts: ReadonlyMap<string, number>,
): (parameters: TracedMap) => TracedMap {
  const visit = (node: TracedValue, path: string, isShared: boolean): TracedValue => {
    const losesLine = isShared || (useCounts.get(path) ?? 0) > 1
    const at = losesLine ? noFileLine : node.location
    if (node.kind === 'scalar') return { ...node, location: at }
    if (node.kind === 'list')
      return { ...node, location: at, items: node.items.map((item) => visit(item, path, losesLine)) }
    const entries = [...node.entries].map(
      ([key, item]) => [key, visit(item, path ? `${path}.${key}` : key, losesLine)] as const,
    )
    return { ...node, location: at, entries: new Map(entries) }
  }
  return memoizePerObject((parameters: TracedMap) => visit(parameters, '', false) as TracedMap)
}

/** Fills a string without `goTemplate`: names in braces are replaced, and unknown ones stay. */
function fillPlainTemplate(scalar: TracedScalar, parameters: TracedMap): TracedScalar {
  const text = String(scalar.value)
  let output = ''
  let offset = 0
  for (;;) {
    const start = text.indexOf('{{', offset)
    const end = start < 0 ? -1 : text.indexOf('}}', start + 2)
    if (end < 0) return { ...scalar, value: output + text.slice(offset) }
    const value = parameters.entries.get(text.slice(start + 2, end).trim())
    output += text.slice(offset, start)
    output += value?.kind === 'scalar' ? String(value.value) : text.slice(start, end + 2)
    offset = end + 2
  }
}
