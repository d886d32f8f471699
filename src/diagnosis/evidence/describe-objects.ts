import { isObject, type JsonObject, parseJson } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'

/** The lines of a rewritten text, each with the number of the original line that it comes from. */
export interface NumberedLines {
  readonly lines: readonly string[]
  /** For each of `lines`, its 0-based line number in the original text. */
  readonly origins: readonly number[]
}

/**
 * Rewrites Kubernetes objects in JSON or YAML as `kubectl describe` would show them, so that later code reads
 * only one format.
 * @param escaped the same lines with their backslash escapes intact
 */
export function describeObjects(lines: readonly string[], escaped: readonly string[]): NumberedLines {
  const result: NumberedLines & { lines: string[]; origins: number[] } = { lines: [], origins: [] }
  const add = (line: string, origin: number): void => {
    result.lines.push(line)
    result.origins.push(origin)
  }
  // Limits the lines that are parsed in total, so that many broken objects cannot cause quadratic time.
  let budget = 3 * lines.length
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? ''
    const end = budget > 0 ? findEndOfObject(lines, escaped, index) : null
    const object =
      end === null
        ? null
        : (parseObject(escaped.slice(index, end + 1), line) ?? parseObject(lines.slice(index, end + 1), line))
    if (end !== null) budget -= end - index + 1
    if (end === null || object === null) {
      add(line, index)
      continue
    }
    for (const describedLine of ['', ...describeAll(object)]) add(describedLine, index)
    index = end
  }
  return result
}

/** Matches a lone `{`, or one with the first key of a Kubernetes object. */
const jsonStart = /^\s*\{\s*$|^\s*\{\s*"(?:apiVersion|kind|items|metadata)"/
const yamlStart = /^(?:apiVersion|kind): /
/**
 * Matches a line that can continue an object in YAML: an empty or indented one, a list item, or a key other
 * than `error:`.
 */
const yamlLine = /^(?:$|\s|- |(?!error:)[a-z]\w*:(?: |$))/

/**
 * Returns the last line of the Kubernetes object that begins at `start`; null if none begins there. JSON log
 * lines do not count.
 */
function findEndOfObject(lines: readonly string[], escaped: readonly string[], start: number): number | null {
  const firstLine = lines[start] ?? ''
  let end = start
  if (yamlStart.test(firstLine)) {
    while (end + 1 < lines.length && yamlLine.test(lines[end + 1] ?? '')) end++
    return end
  }
  if (!jsonStart.test(firstLine)) return null
  for (let depth = 0; end < lines.length; end++) {
    const lineWithoutStrings = (escaped[end] ?? '').replaceAll(/"(?:[^"\\]|\\.)*"?/g, '')
    for (const [brace] of lineWithoutStrings.matchAll(/[{}]/g)) depth += brace === '{' ? 1 : -1
    if (depth <= 0) return end
  }
  return lines.length - 1
}

function parseObject(lines: readonly string[], firstLine: string): JsonObject | null {
  const source = lines.join('\n')
  if (yamlStart.test(firstLine)) {
    const parsed = parseYaml(source)
    return parsed.ok && isObject(parsed.value) ? parsed.value : null
  }
  const value = parseJson(source)
  return isObject(value) && ['kind', 'items', 'metadata'].some((key) => key in value) ? value : null
}

const formatField = (title: string, value: string): readonly string[] =>
  value === '' ? [] : [`${title}:  ${value.replaceAll('\n', ' ')}`]

const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`)

const formatSection = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [`${title}:`, ...indent(lines)]

/** Describes an object, or each item if it is a List. */
const describeAll = (object: JsonObject): readonly string[] =>
  Array.isArray(getAtPath(object, ['items']))
    ? read.objectList(object, ['items']).flatMap((item) => describe(item))
    : describe(object)

function describe(object: JsonObject): readonly string[] {
  const readText = (...path: string[]): string => read.scalarAsString(object, path)
  if (readText('kind') === 'Event') return describeEvent(object)
  // The API server answers with an object of the kind Status.
  if (readText('metadata', 'name') === '') return formatField('Message', readText('message'))
  const isDeleted = readText('metadata', 'deletionTimestamp') !== ''
  const labels = Object.keys(read.object(object, ['metadata', 'labels']))
  const taints = read.objectList(object, ['spec', 'taints'])
  return [
    ...formatField('Name', readText('metadata', 'name')),
    ...formatField('Kind', readText('kind')),
    ...formatField('Namespace', readText('metadata', 'namespace')),
    ...formatField('Labels', labels.map((key) => `${key}=${readText('metadata', 'labels', key)}`).join(' ')),
    ...formatField('Status', isDeleted ? 'Terminating' : readText('status', 'phase')),
    ...formatField('Reason', readText('status', 'reason')),
    ...formatField(
      'Message',
      readText('status', 'message') || readText('status', 'operationState', 'message'),
    ),
    ...formatField('Node', readText('spec', 'nodeName')),
    ...formatField('StorageClass', readText('spec', 'storageClassName')),
    ...formatField(
      'Taints',
      taints
        .map((taint) => `${read.scalarAsString(taint, ['key'])}:${read.scalarAsString(taint, ['effect'])}`)
        .join(' '),
    ),
    ...formatField('Unschedulable', readText('spec', 'unschedulable')),
    ...formatField('Replicas', describeReplicas(object)),
    ...formatSection(
      'Pod Template',
      [['spec'], ['spec', 'template', 'spec']].flatMap((path) =>
        read
          .objectList(object, [...path, 'containers'])
          .flatMap((container) => formatField('Image', read.scalarAsString(container, ['image']))),
      ),
    ),
    ...formatSection(
      'Init Containers',
      read.objectList(object, ['status', 'initContainerStatuses']).flatMap(describeContainer),
    ),
    ...formatSection(
      'Containers',
      read.objectList(object, ['status', 'containerStatuses']).flatMap(describeContainer),
    ),
    ...(readText('kind') === 'Application' ? describeApplication(object) : []),
    ...formatSection(
      'Conditions',
      read.objectList(object, ['status', 'conditions']).flatMap(describeCondition),
    ),
    '',
  ]
}

/**
 * Describes the chart and destination of an Argo CD Application, and the errors of resources that were not
 * synced.
 */
function describeApplication(application: JsonObject): readonly string[] {
  const sources = [
    read.object(application, ['spec', 'source']),
    ...read.objectList(application, ['spec', 'sources']),
  ]
  const results = read.objectList(application, ['status', 'operationState', 'syncResult', 'resources'])
  return [
    ...formatSection('Spec', [
      ...formatSection(
        'Destination',
        formatField('Namespace', read.scalarAsString(application, ['spec', 'destination', 'namespace'])),
      ),
      ...sources.flatMap((source) => [
        ...formatField('Chart', read.scalarAsString(source, ['chart'])),
        ...formatField('Release Name', read.scalarAsString(source, ['helm', 'releaseName'])),
      ]),
    ]),
    ...formatSection(
      'Operation State',
      results
        .filter(({ status }) => status !== 'Synced')
        .flatMap((result) => formatField('Message', read.scalarAsString(result, ['message']))),
    ),
    ...formatField('Sync Status', read.scalarAsString(application, ['status', 'sync', 'status'])),
  ]
}

/** A manifest that was never applied has no status, and so no pods to count. */
function describeReplicas(object: JsonObject): string {
  const desired = read.scalarAsString(object, ['spec', 'replicas'])
  const ready = read.scalarAsString(object, ['status', 'readyReplicas']) || '0'
  const isApplied = Object.keys(read.object(object, ['status'])).length > 0
  return desired !== '' && isApplied ? `${desired} desired | ${ready} available` : ''
}

/**
 * Describes an Event as a table with one row, like `kubectl get events`. The API group events.k8s.io has
 * other names for the same fields.
 */
function describeEvent(event: JsonObject): readonly string[] {
  const readText = (...path: string[]): string => read.scalarAsString(event, path).replaceAll(/\s/g, ' ')
  const readObjectField = (key: string): string =>
    readText('involvedObject', key) || readText('regarding', key)
  const cells = [
    readObjectField('namespace') || readText('metadata', 'namespace'),
    readText('series', 'lastObservedTime') || readText('lastTimestamp') || readText('eventTime'),
    readText('type'),
    readText('reason'),
    `${readObjectField('kind').toLowerCase()}/${readObjectField('name')}`,
    readText('message') || readText('note'),
  ]
  return ['NAMESPACE\tLAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE', cells.join('\t'), '']
}

const describeContainer = (container: JsonObject): readonly string[] =>
  formatSection(read.scalarAsString(container, ['name']), [
    ...describeState('State', read.object(container, ['state'])),
    ...describeState('Last State', read.object(container, ['lastState'])),
    ...formatField('Ready', getAtPath(container, ['ready']) === true ? 'True' : 'False'),
    ...formatField('Restart Count', read.scalarAsString(container, ['restartCount'])),
  ])

const describeState = (title: string, states: JsonObject): readonly string[] =>
  Object.keys(states).flatMap((name) => {
    const readText = (field: string): string => read.scalarAsString(states, [name, field])
    return [
      ...formatField(title, `${name} ${readText('reason')} ${readText('message')}`.trim()),
      ...indent(formatField('Exit Code', readText('exitCode'))),
    ]
  })

function describeCondition(condition: JsonObject): readonly string[] {
  const readText = (key: string): string => read.scalarAsString(condition, [key]).replaceAll('\n', ' ')
  if (readText('reason') === 'PodCompleted') return []
  return [['type', 'status', 'reason', 'message'].map(readText).join('  ')]
}
