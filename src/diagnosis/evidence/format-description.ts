import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'

// Formats a Kubernetes object like the output of `kubectl describe`, with only the fields that a diagnosis
// reads. Empty fields and sections are left out.

type Lines = readonly string[]

/** The paths of the containers in a pod, and in a workload such as a Deployment. */
const containerListPaths = [
  ['spec', 'containers'],
  ['spec', 'template', 'spec', 'containers'],
]

/** Returns the lines that describe an object, or each item if it is a List. */
export function formatAsDescription(object: JsonObject): Lines {
  const isList = Array.isArray(getAtPath(object, ['items']))
  return isList ? read.objectList(object, ['items']).flatMap(formatObject) : formatObject(object)
}

function formatObject(object: JsonObject): Lines {
  const kind = readText(object, 'kind')
  if (kind === 'Event') return formatEvent(object)
  // An error response of the API server (the kind Status) has a message, but no name.
  const hasName = readText(object, 'metadata', 'name') !== ''
  if (!hasName) return formatField('Message', readText(object, 'message'))

  const status = read.object(object, ['status'])
  const applicationLines = kind === 'Application' ? formatArgoApplication(object) : []
  return [
    ...formatMetadata(object),
    ...formatPhase(object),
    ...formatSpec(object),
    ...formatSection(
      'Init Containers',
      read.objectList(status, ['initContainerStatuses']).flatMap(formatContainerStatus),
    ),
    ...formatSection(
      'Containers',
      read.objectList(status, ['containerStatuses']).flatMap(formatContainerStatus),
    ),
    ...applicationLines,
    ...formatSection('Conditions', read.objectList(status, ['conditions']).flatMap(formatCondition)),
    '',
  ]
}

function formatMetadata(object: JsonObject): Lines {
  const labelKeys = Object.keys(read.object(object, ['metadata', 'labels']))
  const labels = labelKeys.map((key) => `${key}=${readText(object, 'metadata', 'labels', key)}`)
  // Other annotations may contain whole manifests, whose words would be taken for errors.
  const restoreMarks = Object.keys(read.object(object, ['metadata', 'annotations']))
    .filter((key) => key.endsWith('/restoring'))
    .map((key) => `${key}: ${readText(object, 'metadata', 'annotations', key)}`)
  return [
    ...formatField('Name', readText(object, 'metadata', 'name')),
    ...formatField('Kind', readText(object, 'kind')),
    ...formatField('Namespace', readText(object, 'metadata', 'namespace')),
    ...formatField('Labels', labels.join(' ')),
    ...formatField('Annotations', restoreMarks.join(' ')),
  ]
}

function formatPhase(object: JsonObject): Lines {
  const isBeingDeleted = readText(object, 'metadata', 'deletionTimestamp') !== ''
  const message =
    readText(object, 'status', 'message') || readText(object, 'status', 'operationState', 'message')
  return [
    ...formatField('Status', isBeingDeleted ? 'Terminating' : readText(object, 'status', 'phase')),
    ...formatField('Reason', readText(object, 'status', 'reason')),
    ...formatField('Message', message),
  ]
}

function formatSpec(object: JsonObject): Lines {
  const taints = read
    .objectList(object, ['spec', 'taints'])
    .map((taint) => `${readText(taint, 'key')}:${readText(taint, 'effect')}`)
  const gates = read
    .objectList(object, ['spec', 'schedulingGates'])
    .map((gate) => `name: ${readText(gate, 'name')}`)
  const containers = containerListPaths.flatMap((path) => read.objectList(object, path))
  const imageLines = containers.flatMap((container) => formatField('Image', readText(container, 'image')))
  return [
    ...formatField('Node', readText(object, 'spec', 'nodeName')),
    ...formatField('Scheduling Gates', gates.join(', ')),
    ...formatField('StorageClass', readText(object, 'spec', 'storageClassName')),
    ...formatField('Taints', taints.join(' ')),
    ...formatField('Unschedulable', readText(object, 'spec', 'unschedulable')),
    ...formatReplicas(object),
    ...formatSection('Pod Template', imageLines),
  ]
}

function formatReplicas(workload: JsonObject): Lines {
  const desiredCount = readText(workload, 'spec', 'replicas')
  // A manifest that was never applied has no status, and so no pods to count.
  const isApplied = Object.keys(read.object(workload, ['status'])).length > 0
  if (desiredCount === '' || !isApplied) return []
  const readyCount = readText(workload, 'status', 'readyReplicas') || '0'
  return formatField('Replicas', `${desiredCount} desired | ${readyCount} available`)
}

/**
 * Shows the destination and charts of an Argo CD Application, and the errors of resources that were not
 * synced.
 */
function formatArgoApplication(application: JsonObject): Lines {
  const namespaceLines = formatField('Namespace', readText(application, 'spec', 'destination', 'namespace'))
  const sources = [
    read.object(application, ['spec', 'source']),
    ...read.objectList(application, ['spec', 'sources']),
  ]
  const sourceLines = sources.flatMap((source) => [
    ...formatField('Chart', readText(source, 'chart')),
    ...formatField('Release Name', readText(source, 'helm', 'releaseName')),
  ])
  const errorLines = read
    .objectList(application, ['status', 'operationState', 'syncResult', 'resources'])
    .filter(({ status }) => status !== 'Synced')
    .flatMap((resource) => formatField('Message', readText(resource, 'message')))
  return [
    ...formatSection('Spec', [...formatSection('Destination', namespaceLines), ...sourceLines]),
    ...formatSection('Operation State', errorLines),
    ...formatField('Sync Status', readText(application, 'status', 'sync', 'status')),
  ]
}

/**
 * Formats an Event as a table with one row, like `kubectl get events`. The API group events.k8s.io has other
 * names for the same fields, such as `regarding` and `note`.
 */
function formatEvent(event: JsonObject): Lines {
  const readCell = (...path: string[]): string => readText(event, ...path).replaceAll(/\s/g, ' ')
  const readInvolvedObject = (key: string): string =>
    readCell('involvedObject', key) || readCell('regarding', key)
  const cells = [
    readInvolvedObject('namespace') || readCell('metadata', 'namespace'),
    readCell('series', 'lastObservedTime') || readCell('lastTimestamp') || readCell('eventTime'),
    readCell('type'),
    readCell('reason'),
    `${readInvolvedObject('kind').toLowerCase()}/${readInvolvedObject('name')}`,
    readCell('message') || readCell('note'),
  ]
  return ['NAMESPACE\tLAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE', cells.join('\t'), '']
}

function formatContainerStatus(container: JsonObject): Lines {
  return formatSection(readText(container, 'name'), [
    ...formatContainerState('State', read.object(container, ['state'])),
    ...formatContainerState('Last State', read.object(container, ['lastState'])),
    ...formatField('Ready', getAtPath(container, ['ready']) === true ? 'True' : 'False'),
    ...formatField('Restart Count', readText(container, 'restartCount')),
  ])
}

/** Formats a state such as `{ terminated: { reason: 'Error', exitCode: 1 } }`. */
function formatContainerState(title: string, state: JsonObject): Lines {
  return Object.keys(state).flatMap((stateName) => {
    const summary = `${stateName} ${readText(state, stateName, 'reason')} ${readText(state, stateName, 'message')}`
    const exitCodeLines = formatField('Exit Code', readText(state, stateName, 'exitCode'))
    return [...formatField(title, summary.trim()), ...indentLines(exitCodeLines)]
  })
}

function formatCondition(condition: JsonObject): Lines {
  // The conditions of a completed pod are false, which would look like a fault.
  if (readText(condition, 'reason') === 'PodCompleted') return []
  const cells = ['type', 'status', 'reason', 'message'].map((key) => readText(condition, key))
  return [cells.join('  ').replaceAll('\n', ' ')]
}

function formatField(title: string, value: string): Lines {
  return value === '' ? [] : [`${title}:  ${value.replaceAll('\n', ' ')}`]
}

function formatSection(title: string, lines: Lines): Lines {
  return lines.length === 0 ? [] : [`${title}:`, ...indentLines(lines)]
}

function indentLines(lines: Lines): Lines {
  return lines.map((line) => `  ${line}`)
}

/** Returns the scalar at a path as text, or an empty string if there is none. */
function readText(object: JsonObject, ...path: string[]): string {
  return read.scalarAsString(object, path)
}
