import { isObject, type JsonObject, parseJson } from '../../core/text/json.ts'
import { get, read } from '../../core/text/values/tree.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'

/** The lines of a rewritten text, each with the number of the original line that it comes from. */
export interface NumberedLines {
  readonly lines: readonly string[]
  /** For each of `lines`, its 0-based line number in the original text. */
  readonly origins: readonly number[]
}

/**
 * Rewrites Kubernetes objects in JSON or YAML as `kubectl describe` would show them, so that later code reads only one format.
 * @param escaped the same lines with their backslash escapes intact
 */
export function describeObjects(lines: readonly string[], escaped: readonly string[]): NumberedLines {
  const found: NumberedLines & { lines: string[]; origins: number[] } = { lines: [], origins: [] }
  const add = (line: string, origin: number): void => {
    found.lines.push(line)
    found.origins.push(origin)
  }
  // Limits the lines that are parsed in total, so that many broken objects cannot cause quadratic time.
  let budget = 3 * lines.length
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? ''
    const end = budget > 0 ? endOfObject(lines, escaped, index) : null
    const object =
      end === null
        ? null
        : (parseObject(escaped.slice(index, end + 1), line) ?? parseObject(lines.slice(index, end + 1), line))
    if (end !== null) budget -= end - index + 1
    if (end === null || object === null) {
      add(line, index)
      continue
    }
    for (const one of ['', ...describeAll(object)]) add(one, index)
    index = end
  }
  return found
}

const jsonStart = /^\s*\{\s*$|^\s*\{\s*"(?:apiVersion|kind|items|metadata)"/
const yamlStart = /^(?:apiVersion|kind): /
const yamlLine = /^(?:$|\s|- |(?!error:)[a-z]\w*:(?: |$))/

/** The last line of the Kubernetes object that begins at `start`; null if none begins there. JSON log lines do not count. */
function endOfObject(lines: readonly string[], escaped: readonly string[], start: number): number | null {
  const first = lines[start] ?? ''
  let end = start
  if (yamlStart.test(first)) {
    while (end + 1 < lines.length && yamlLine.test(lines[end + 1] ?? '')) end++
    return end
  }
  if (!jsonStart.test(first)) return null
  for (let depth = 0; end < lines.length; end++) {
    for (const [sign] of (escaped[end] ?? '').replaceAll(/"(?:[^"\\]|\\.)*"?/g, '').matchAll(/[{}]/g))
      depth += sign === '{' ? 1 : -1
    if (depth <= 0) return end
  }
  return lines.length - 1
}

function parseObject(lines: readonly string[], first: string): JsonObject | null {
  const text = lines.join('\n')
  if (yamlStart.test(first)) {
    const parsed = parseYaml(text)
    return parsed.ok && isObject(parsed.value) ? parsed.value : null
  }
  const value = parseJson(text)
  return isObject(value) && ['kind', 'items', 'metadata'].some((key) => key in value) ? value : null
}

const titled = (title: string, value: string): readonly string[] =>
  value === '' ? [] : [`${title}:  ${value.replaceAll('\n', ' ')}`]

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`)

const nested = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [`${title}:`, ...indented(lines)]

/** Describes an object, or each item if it is a List. */
const describeAll = (object: JsonObject): readonly string[] =>
  Array.isArray(get(object, ['items']))
    ? read.maps(object, ['items']).flatMap((one) => describe(one))
    : describe(object)

function describe(object: JsonObject): readonly string[] {
  const text = (...path: string[]): string => read.scalar(object, path)
  if (text('kind') === 'Event') return describeEvent(object)
  // The API server answers with an object of the kind Status.
  if (text('metadata', 'name') === '') return titled('Message', text('message'))
  const isDeleted = text('metadata', 'deletionTimestamp') !== ''
  const labels = Object.keys(read.map(object, ['metadata', 'labels']))
  const taints = read.maps(object, ['spec', 'taints'])
  return [
    ...titled('Name', text('metadata', 'name')),
    ...titled('Kind', text('kind')),
    ...titled('Namespace', text('metadata', 'namespace')),
    ...titled('Labels', labels.map((key) => `${key}=${text('metadata', 'labels', key)}`).join(' ')),
    ...titled('Status', isDeleted ? 'Terminating' : text('status', 'phase')),
    ...titled('Reason', text('status', 'reason')),
    ...titled('Message', text('status', 'message') || text('status', 'operationState', 'message')),
    ...titled('Node', text('spec', 'nodeName')),
    ...titled('StorageClass', text('spec', 'storageClassName')),
    ...titled(
      'Taints',
      taints.map((one) => `${read.scalar(one, ['key'])}:${read.scalar(one, ['effect'])}`).join(' '),
    ),
    ...titled('Unschedulable', text('spec', 'unschedulable')),
    ...titled('Replicas', describeReplicas(object)),
    ...nested(
      'Pod Template',
      [['spec'], ['spec', 'template', 'spec']].flatMap((path) =>
        read
          .maps(object, [...path, 'containers'])
          .flatMap((one) => titled('Image', read.scalar(one, ['image']))),
      ),
    ),
    ...nested(
      'Init Containers',
      read.maps(object, ['status', 'initContainerStatuses']).flatMap(describeContainer),
    ),
    ...nested('Containers', read.maps(object, ['status', 'containerStatuses']).flatMap(describeContainer)),
    ...(text('kind') === 'Application' ? describeApplication(object) : []),
    ...nested('Conditions', read.maps(object, ['status', 'conditions']).flatMap(describeCondition)),
    '',
  ]
}

/** Describes the chart and destination of an Argo CD Application, and the errors of resources that were not synced. */
function describeApplication(application: JsonObject): readonly string[] {
  const sources = [read.map(application, ['spec', 'source']), ...read.maps(application, ['spec', 'sources'])]
  const results = read.maps(application, ['status', 'operationState', 'syncResult', 'resources'])
  return [
    ...nested('Spec', [
      ...nested(
        'Destination',
        titled('Namespace', read.scalar(application, ['spec', 'destination', 'namespace'])),
      ),
      ...sources.flatMap((source) => [
        ...titled('Chart', read.scalar(source, ['chart'])),
        ...titled('Release Name', read.scalar(source, ['helm', 'releaseName'])),
      ]),
    ]),
    ...nested(
      'Operation State',
      results
        .filter(({ status }) => status !== 'Synced')
        .flatMap((result) => titled('Message', read.scalar(result, ['message']))),
    ),
    ...titled('Sync Status', read.scalar(application, ['status', 'sync', 'status'])),
  ]
}

/** A manifest that was never applied has no status, and so no pods to count. */
function describeReplicas(object: JsonObject): string {
  const desired = read.scalar(object, ['spec', 'replicas'])
  const ready = read.scalar(object, ['status', 'readyReplicas']) || '0'
  const isApplied = Object.keys(read.map(object, ['status'])).length > 0
  return desired !== '' && isApplied ? `${desired} desired | ${ready} available` : ''
}

/** Describes an Event as a table with one row, like `kubectl get events`. The API group events.k8s.io has other names for the same fields. */
function describeEvent(event: JsonObject): readonly string[] {
  const text = (...path: string[]): string => read.scalar(event, path).replaceAll(/\s/g, ' ')
  const about = (key: string): string => text('involvedObject', key) || text('regarding', key)
  const cells = [
    about('namespace') || text('metadata', 'namespace'),
    text('series', 'lastObservedTime') || text('lastTimestamp') || text('eventTime'),
    text('type'),
    text('reason'),
    `${about('kind').toLowerCase()}/${about('name')}`,
    text('message') || text('note'),
  ]
  return ['NAMESPACE\tLAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE', cells.join('\t'), '']
}

const describeContainer = (container: JsonObject): readonly string[] =>
  nested(read.scalar(container, ['name']), [
    ...describeState('State', read.map(container, ['state'])),
    ...describeState('Last State', read.map(container, ['lastState'])),
    ...titled('Ready', get(container, ['ready']) === true ? 'True' : 'False'),
    ...titled('Restart Count', read.scalar(container, ['restartCount'])),
  ])

const describeState = (title: string, states: JsonObject): readonly string[] =>
  Object.keys(states).flatMap((name) => {
    const text = (field: string): string => read.scalar(states, [name, field])
    return [
      ...titled(title, `${name} ${text('reason')} ${text('message')}`.trim()),
      ...indented(titled('Exit Code', text('exitCode'))),
    ]
  })

function describeCondition(condition: JsonObject): readonly string[] {
  const text = (key: string): string => read.scalar(condition, [key]).replaceAll('\n', ' ')
  if (text('reason') === 'PodCompleted') return []
  return [['type', 'status', 'reason', 'message'].map(text).join('  ')]
}
