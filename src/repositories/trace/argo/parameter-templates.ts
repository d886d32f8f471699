import type { MissingKeyMode } from '../../../core/text/go/template/fields-and-arguments.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import {
  isTracedTrue,
  getTracedValue,
  walkTracedLeaves,
  mapScalarsAndKeys,
  getStringOrEmpty,
  getPlainStringList,
  type FileLine,
  type TracedValue,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import { createGoTemplateRenderer, type TemplateStringRenderer } from './go-parameters.ts'
import { noFileLine } from './markers.ts'

// Renders the `{{…}}` templates in an Argo CD ApplicationSet with the parameters from one of its generators.
// The `location` of each rendered value is the file and line that the user must edit to change it.

export interface ParameterRenderer {
  /** If this is false, the ApplicationSet uses plain `{{name}}` replacements. */
  readonly usesGoTemplates: boolean
  /**
   * Renders each string and each key in a tree.
   * @throws NotEvaluatedError if a template fails
   */
  render<T extends TracedValue>(node: T, parameters: TracedMap): T
}

const openingBraces = '{{'
const closingBraces = '}}'

/** Matches a string that consists of one parameter, such as `{{ .cluster.name }}` or `{{name}}`. */
const singleParameterPattern = /^\{\{-?\s*\.?(?<name>[^\s{}|()"]+)\s*-?\}\}$/
/** Matches each name between `{{` and `}}` (an "action" in Go), such as `.path.basename` or `path[0]`. */
const parameterNamePattern = /\.?(?<name>[A-Za-z_][\w.[\]-]*)/g

/** Creates the renderer for the template syntax and options that an ApplicationSet has chosen. */
export function createParameterRenderer(applicationSet: TracedMap): ParameterRenderer {
  const usesGoTemplates = isTracedTrue(applicationSet, ['spec', 'goTemplate'])
  const renderString: TemplateStringRenderer = usesGoTemplates
    ? createGoTemplateRenderer(readMissingKeyOption(applicationSet))
    : replacePlainParameters
  const findParameter = usesGoTemplates ? findNestedParameter : findFlatParameter
  // Editing the line of a parameter that the templates use twice would change both values. So such a
  // parameter loses its location, and the rendered values point to the lines of their templates.
  const useCountsByName = countParameterUses(applicationSet)
  const withoutSharedLocations = memoizePerObject((parameters: TracedMap) =>
    clearLocationsOfSharedParameters(parameters, useCountsByName),
  )

  const renderScalar = (scalar: TracedScalar, generatorParameters: TracedMap): TracedScalar => {
    if (typeof scalar.value !== 'string' || !scalar.value.includes(openingBraces)) return scalar
    const parameters = withoutSharedLocations(generatorParameters)
    // If the string consists of one parameter, the user changes it by editing the line of that parameter.
    const { name } = singleParameterPattern.exec(scalar.value)?.groups ?? {}
    const singleParameter = name === undefined ? undefined : findParameter(parameters, name)
    const location = getEditableLocation(singleParameter) ?? scalar.location
    return { ...renderString(scalar, parameters), location }
  }
  const renderTree = (node: TracedValue, parameters: TracedMap): TracedValue => {
    const renderValue = (scalar: TracedScalar) => renderScalar(scalar, parameters)
    const renderKey = (key: TracedScalar) => String(renderScalar(key, parameters).value)
    return mapScalarsAndKeys(node, renderValue, renderKey)
  }
  return {
    usesGoTemplates,
    render: (node, parameters) => renderTree(node, parameters) as typeof node,
  }
}

/** In a Go template, `cluster.name` is a path into nested maps. */
function findNestedParameter(parameters: TracedMap, name: string): TracedValue | undefined {
  return getTracedValue(parameters, name.split('.'))
}

/** In a plain template, `cluster.name` is one key. */
function findFlatParameter(parameters: TracedMap, name: string): TracedValue | undefined {
  return parameters.entries.get(name)
}

/** Returns undefined if the parameter is missing, or has no line that the user can edit. */
function getEditableLocation(parameter: TracedValue | undefined): FileLine | undefined {
  if (!parameter) return undefined
  const hasEditableLine = parameter.location !== noFileLine
  return hasEditableLine ? parameter.location : undefined
}

/** Reads how a Go template treats a missing key. The last option wins. */
function readMissingKeyOption(applicationSet: TracedMap): MissingKeyMode {
  const option = getPlainStringList(applicationSet, ['spec', 'goTemplateOptions']).at(-1)
  if (option === 'missingkey=error') return 'error'
  if (option === 'missingkey=zero') return 'zero'
  // This includes `missingkey=invalid`, which is Go's other name for the default.
  return 'default'
}

/** Counts how often the templates of an ApplicationSet use each name. */
function countParameterUses(applicationSet: TracedMap): ReadonlyMap<string, number> {
  const useCountsByName = new Map<string, number>()
  for (const [, leaf] of walkTracedLeaves(applicationSet)) {
    for (const name of listNamesInActions(getStringOrEmpty(leaf, []))) {
      useCountsByName.set(name, (useCountsByName.get(name) ?? 0) + 1)
    }
  }
  return useCountsByName
}

/** Lists `team` and `path.basename` for `{{ .team }}-{{ .path.basename }}`. */
function listNamesInActions(text: string): readonly string[] {
  const textsAfterBraces = text.split(openingBraces).slice(1)
  return textsAfterBraces.flatMap((textAfterBraces) => {
    const [action = ''] = textAfterBraces.split(closingBraces)
    return [...action.matchAll(parameterNamePattern)].map((match) => match.groups?.['name'] ?? '')
  })
}

/**
 * Removes the location from each parameter that the templates use more than once, and from everything below
 * it. Such a parameter determines several values, so to change only one of them, the user must edit the
 * template's line.
 */
function clearLocationsOfSharedParameters(
  parameters: TracedMap,
  useCountsByName: ReadonlyMap<string, number>,
): TracedMap {
  const copyNode = (
    node: TracedValue,
    { name, isParentShared }: { name: string; isParentShared: boolean },
  ): TracedValue => {
    const isShared = isParentShared || (useCountsByName.get(name) ?? 0) > 1
    const location = isShared ? noFileLine : node.location
    if (node.kind === 'scalar') return { ...node, location }
    if (node.kind === 'list') {
      const items = node.items.map((item) => copyNode(item, { name, isParentShared: isShared }))
      return { ...node, location, items }
    }
    const entries = new Map<string, TracedValue>()
    for (const [key, child] of node.entries) {
      const isTopLevel = name === ''
      const childName = isTopLevel ? key : `${name}.${key}`
      entries.set(key, copyNode(child, { name: childName, isParentShared: isShared }))
    }
    return { ...node, location, entries }
  }
  return copyNode(parameters, { name: '', isParentShared: false }) as TracedMap
}

/** Renders a string without `goTemplate`: each `{{name}}` is replaced, and unknown names stay as they are. */
function replacePlainParameters(template: TracedScalar, parameters: TracedMap): TracedScalar {
  let remainingText = String(template.value)
  let output = ''
  while (remainingText.includes(openingBraces)) {
    const actionStart = remainingText.indexOf(openingBraces)
    const nameStart = actionStart + openingBraces.length
    const nameEnd = remainingText.indexOf(closingBraces, nameStart)
    if (nameEnd < 0) break
    const actionEnd = nameEnd + closingBraces.length
    const parameter = findFlatParameter(parameters, remainingText.slice(nameStart, nameEnd).trim())
    const actionText = remainingText.slice(actionStart, actionEnd)
    const replacement = parameter?.kind === 'scalar' ? String(parameter.value) : actionText
    output += remainingText.slice(0, actionStart) + replacement
    remainingText = remainingText.slice(actionEnd)
  }
  return { ...template, value: output + remainingText }
}
