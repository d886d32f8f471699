import { t } from '../../../i18n/index.ts'
import { formatValue } from '../../../core/text/go/template/value.ts'
import type { Repository } from '../read-folder.ts'
import { readTracedText } from '../read-traced.ts'
import {
  type FileLine,
  flagIn,
  getTraced,
  isTracedMap,
  itemsIn,
  mapIn,
  mapsIn,
  mergeTraced,
  plainJson,
  setInMap,
  stringIn,
  textsIn,
  type Traced,
  tracedChildren,
  tracedMap,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import { ExternalGenerator, NotEvaluated } from './not-evaluated.ts'
import { normalizeName } from './go-parameters.ts'
import { nowhere } from './markers.ts'
import type { ParameterTemplates } from './parameter-templates.ts'
import { matchingPaths } from './path-pattern.ts'
import { selectorTest } from './selector.ts'
import { baseName } from '../../../core/text/basics.ts'

/** What a generator can see. */
interface Context {
  readonly repository: Repository
  readonly templates: ParameterTemplates
  /** The parameters of the first generator of a matrix, for the second. */
  readonly outer?: TracedMap
}

/** Generators whose results are not in the repository. */
const external: Readonly<Record<string, () => string>> = {
  clusters: () => t`Its Applications depend on the clusters that Argo CD knows.`,
  pullRequest: () => t`Its Applications depend on open pull requests.`,
  scmProvider: () => t`Its Applications depend on the repositories of an organisation.`,
  plugin: () => t`Its Applications depend on a plugin.`,
  clusterDecisionResource: () => t`Its Applications depend on an object in the cluster.`,
}

/**
 * The parameters that a generator returns, one map for each Application. Without Go templates, they are a flat map of strings.
 * @throws NotEvaluated
 */
export function generateParameters(generator: TracedMap, context: Context): readonly TracedMap[] {
  const all = generate(generator, context)
  context.repository.spend(1 + 5 * all.length)
  const selector = mapIn(generator, ['selector'])
  if (!selector) return all
  const isSelected = selectorTest(selector)
  return all.filter((parameters) => isSelected(flatten(parameters)))
}

function generate(generator: TracedMap, context: Context): readonly TracedMap[] {
  for (const [kind, settings] of generator.entries) {
    const reason = Object.hasOwn(external, kind) ? external[kind] : undefined
    if (reason) throw new ExternalGenerator(reason(), settings.at)
    if (settings.kind !== 'map') continue
    if (kind === 'list') return listElements(settings, context)
    if (kind === 'git') return gitEntries(settings, context)
    if (kind === 'matrix') return multiply(settings, context)
    if (kind === 'merge') return mergeResults(settings, context)
  }
  throw new NotEvaluated(t`The generator is empty or unknown.`, generator.at)
}

function listElements(settings: TracedMap, { templates }: Context): readonly TracedMap[] {
  const elements = mapsIn(settings, ['elements'])
  const text = getTraced(settings, ['elementsYaml'])
  const read =
    text?.kind === 'scalar' ? readTracedText(String(text.value), text.lines ?? (() => text.at)) : null
  if (read && !read.ok) throw new NotEvaluated(t`elementsYaml is not valid YAML: ${read.message}`, read.at)
  const more = mapsIn(read?.documents[0], [])
  if (templates.isGo) return [...elements, ...more]
  return [...elements.map(textElement), ...more.map(flatten)]
}

/** Without Go templates, an element has only strings, and a map of them called `values`. */
function textElement(element: TracedMap): TracedMap {
  for (const [key, value] of element.entries) {
    const texts = key === 'values' && value.kind === 'map' ? [...value.entries.values()] : [value]
    const wrong = texts.find((text) => text.kind !== 'scalar' || typeof text.value !== 'string')
    if (wrong) throw new NotEvaluated(t`Without goTemplate, ${key} must be a string.`, wrong.at)
  }
  return flatten(element)
}

/** The scalars of a tree as strings, by their dotted paths. */
function flatten(parameters: TracedMap): TracedMap {
  const flat = new Map<string, Traced>()
  const add = (node: Traced, path: string): void => {
    for (const [key, value] of tracedChildren(node)) add(value, path ? `${path}.${key}` : key)
    if (node.kind === 'scalar') flat.set(path, { ...node, value: formatValue(node.value) })
  }
  add(parameters, '')
  return { ...parameters, entries: flat }
}

function gitEntries(settings: TracedMap, context: Context): readonly TracedMap[] {
  const { repository, templates } = context
  const folders = itemsIn(settings, ['directories'])
  const patterns = folders.length > 0 ? folders : itemsIn(settings, ['files'])
  if (patterns.length === 0)
    throw new NotEvaluated(t`The generator has no directories and no files.`, settings.at)
  const isFolder = folders.length > 0
  const found = selectPaths(repository, patterns, isFolder ? 'folders' : 'files')
  const prefix = stringIn(settings, ['pathParamPrefix'])
  const results = found.flatMap((path) =>
    (isFolder ? [tracedMap(nowhere)] : fileParameters(path, context)).map((content) =>
      mergeTraced(content, pathParameters(path, isFolder, prefix, templates.isGo)),
    ),
  )
  const values = mapIn(settings, ['values'])
  return values ? results.map((parameters) => withValues(parameters, values, context)) : results
}

/** An exclusion always wins, wherever it is in the list. */
function selectPaths(
  repository: Repository,
  patterns: readonly Traced[],
  style: 'folders' | 'files',
): readonly string[] {
  const find = (isExcluded: boolean): readonly string[] =>
    patterns
      .filter((pattern) => flagIn(pattern, ['exclude']) === isExcluded)
      .flatMap((pattern) =>
        matchingPaths(repository, stringIn(pattern, ['path']).replace(/^\.?\//, ''), style),
      )
  const excluded = new Set(find(true))
  return [...new Set(find(false))].filter((path) => !excluded.has(path)).toSorted()
}

/** A file contains one map of parameters, or a list of them. */
function fileParameters(path: string, { repository, templates }: Context): readonly TracedMap[] {
  const [document = tracedMap({ file: path, line: 1 })] = repository.documents(path)
  const items = document.kind === 'list' ? document.items : [document]
  const maps = items.filter(isTracedMap)
  if (!repository.isReadable(path) || maps.length < items.length)
    throw new NotEvaluated(t`${path} is not a map of parameters.`, document.at)
  return templates.isGo ? maps : maps.map(flatten)
}

const unplaced = (value: string): TracedScalar => ({ kind: 'scalar', value, at: nowhere })

function pathParameters(path: string, isFolder: boolean, prefix: string, isGo: boolean): TracedMap {
  const folder = isFolder ? path : path.replace(/\/?[^/]*$/, '') || '.'
  const names = { basename: baseName(folder), ...(!isFolder && { filename: baseName(path) }) }
  const named = Object.entries(names).flatMap(([key, value]) => [
    [key, unplaced(value)] as const,
    [`${key}Normalized`, unplaced(normalizeName(value))] as const,
  ])
  const segments = folder.split('/').map(unplaced)
  if (isGo) {
    const parameters = tracedMap(nowhere, [
      ['path', unplaced(folder)],
      ...named,
      ['segments', { kind: 'list', items: segments, at: nowhere }],
    ])
    const whole = tracedMap(nowhere, [['path', parameters]])
    return prefix ? tracedMap(nowhere, [[prefix, whole]]) : whole
  }
  const name = prefix ? `${prefix}.path` : 'path'
  return tracedMap(nowhere, [
    [name, unplaced(folder)],
    ...named.map(([key, value]) => [`${name}.${key}`, value] as const),
    ...segments.map((segment, index) => [`${name}[${index}]`, segment] as const),
  ])
}

/** Adds the generator's own `values`, which can use the other parameters. */
function withValues(parameters: TracedMap, values: TracedMap, { templates, outer }: Context): TracedMap {
  const known = outer ? mergeTraced(parameters, outer) : parameters
  const filled = tracedMap(values.at, [['values', templates.fill(values, known)]])
  return mergeTraced(parameters, templates.isGo ? filled : flatten(filled))
}

/** Every result of the first generator with every one of the second. */
function multiply(settings: TracedMap, context: Context): readonly TracedMap[] {
  const [first, second, ...more] = mapsIn(settings, ['generators'])
  if (!first || !second || more.length > 0)
    throw new NotEvaluated(t`A matrix must have 2 generators.`, settings.at)
  return generateParameters(first, context).flatMap((one) =>
    generateParameters(withOuter(second, one, context.templates), { ...context, outer: one }).map((other) => {
      if (!context.templates.isGo) requireSame(one, other, settings.at)
      return mergeTraced(other, one)
    }),
  )
}

/** The second generator of a matrix can use the parameters of the first. Its own `values` are filled in later. */
function withOuter(generator: TracedMap, outer: TracedMap, templates: ParameterTemplates): TracedMap {
  const values = mapIn(generator, ['git', 'values'])
  if (!values) return templates.fill(generator, outer)
  const others = setInMap(generator, ['git', 'values'], undefined)
  return setInMap(templates.fill(others, outer), ['git', 'values'], values)
}

/** Without Go templates, both generators of a matrix may only repeat a parameter with the same value. */
function requireSame(one: TracedMap, other: TracedMap, at: FileLine): void {
  for (const [key, value] of one.entries) {
    const same = other.entries.get(key)
    if (same?.kind === 'scalar' && value.kind === 'scalar' && same.value !== value.value)
      throw new NotEvaluated(t`Both generators of the matrix set ${key}.`, at)
  }
}

/** The results of the first generator, with the parameters that others have for the same keys. */
function mergeResults(settings: TracedMap, context: Context): readonly TracedMap[] {
  const keys = textsIn(settings, ['mergeKeys'])
  const keyOf = (parameters: TracedMap): string =>
    JSON.stringify(keys.map((key) => plainJson(parameters.entries.get(key) ?? tracedMap(nowhere))))
  const [base, ...others] = mapsIn(settings, ['generators']).map((generator) => {
    const results = generateParameters(generator, context)
    const byKey = new Map(results.map((parameters) => [keyOf(parameters), parameters]))
    if (byKey.size < results.length)
      throw new NotEvaluated(t`Several results have the same ${keys.join(', ')}.`, generator.at)
    return byKey
  })
  if (!base || others.length === 0 || keys.length === 0)
    throw new NotEvaluated(t`A merge must have mergeKeys and several generators.`, settings.at)
  return [...base].map(([key, parameters]) =>
    others.reduce((merged, other) => mergeTraced(merged, other.get(key) ?? tracedMap(nowhere)), parameters),
  )
}
