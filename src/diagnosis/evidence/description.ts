import { readDescribedEvent } from './events.ts'
import {
  createPastedObject,
  type Health,
  isGoodCondition,
  assessReplicaHealth,
  type PastedObject,
} from './seen-object.ts'
import { findEndOfField } from './specs.ts'
import { measureIndent } from '../../core/text/basics.ts'

// Parses the output of `kubectl describe` (a "description"). It finds the object's kind, name and health, and
// the "silent" lines, which cannot report a fault.

/** A field of a description with the lines that are nested in it. */
interface Field {
  readonly value: string
  readonly start: number
  readonly lines: readonly string[]
}

type Fields = ReadonlyMap<string, Field>

/** An object as `kubectl describe` prints it. */
export interface Description {
  readonly object: PastedObject
  /**
   * The indices of the lines that report no fault, such as specs and healthy conditions. Symptoms are not
   * matched against them.
   */
  readonly silent: readonly number[]
}

/** Matches the start of a field, such as `Restart Count:  `. The group is its name. */
const fieldLine = /^\s*([A-Z][\w -]{0,40}):(?:\s+|$)/

/**
 * Returns the fields with the same indentation as the first line. If a name occurs twice, the first field
 * counts.
 */
function parseFields(lines: readonly string[]): Fields {
  const fields = new Map<string, Field>()
  const indent = measureIndent(lines[0] ?? '')
  for (const [start, line] of lines.entries()) {
    const [head, key = ''] = (measureIndent(line) === indent ? fieldLine.exec(line) : null) ?? []
    if (head === undefined || fields.has(key)) continue
    fields.set(key, {
      value: line.slice(head.length).trim(),
      start,
      lines: lines.slice(start, findEndOfField(lines, start)),
    })
  }
  return fields
}

/**
 * Infers an object's kind from a field of its description. The first match wins, so shared fields come after
 * the specific ones.
 */
const kindByField: readonly (readonly [field: string, kind: string])[] = [
  ['StrategyType', 'deployment'],
  ['NewReplicaSet', 'deployment'],
  ['Desired Number of Nodes Scheduled', 'daemonset'],
  ['Schedule', 'cronjob'],
  ['Parallelism', 'job'],
  ['Update Strategy', 'statefulset'],
  ['Volume Claims', 'statefulset'],
  ['Replicas', 'replicaset'],
  ['Roles', 'node'],
  ['Taints', 'node'],
  ['Claim', 'persistentvolume'],
  ['StorageClass', 'persistentvolumeclaim'],
  ['IsDefaultClass', 'storageclass'],
  ['AddressType', 'endpointslice'],
  ['Subsets', 'endpoints'],
  ['Rules', 'ingress'],
  ['Session Affinity', 'service'],
  ['Node', 'pod'],
  ['Containers', 'pod'],
  ['Init Containers', 'pod'],
  ['QoS Class', 'pod'],
]

/**
 * Fallback patterns for kinds without a distinctive field, and for descriptions that were pasted only in
 * part.
 */
const kindByText: readonly (readonly [RegExp, string])[] = [
  [/^Type: +(?:ClusterIP|NodePort|LoadBalancer|ExternalName)$/m, 'service'],
  [/^Type: .*\n+Data\n====/m, 'secret'],
  [/^Data\n====/m, 'configmap'],
  [/^Status: +Active$|^No (?:resource quota|LimitRange resource)|^Resource Quotas$/m, 'namespace'],
  [/^Resource +Used +Hard/m, 'resourcequota'],
  [/^Type +Resource +Min/m, 'limitrange'],
  [/^Status: +(?:Running|Pending|Failed|Succeeded)$| (?:kubelet|default-scheduler) /m, 'pod'],
]

function inferKind(fields: Fields, lines: readonly string[], typedKind: string): string {
  const statedKind = fields.get('Kind')?.value.toLowerCase()
  const inferredKind = statedKind ?? kindByField.find(([field]) => fields.has(field))?.[1]
  // `Replicas` alone suggests a ReplicaSet, but that starts with "N current". "N desired" is of another
  // workload.
  if (
    inferredKind === 'replicaset' &&
    /^\d+ desired/.test(fields.get('Replicas')?.value ?? '') &&
    statedKind === undefined
  )
    return typedKind || 'statefulset'
  if (inferredKind !== undefined || typedKind !== '') return inferredKind ?? typedKind
  const text = lines.join('\n')
  return kindByText.find(([pattern]) => pattern.test(text))?.[1] ?? ''
}

/** Matches a row of the Conditions table, such as `  Ready  True`. */
const conditionRow = /^\s+([A-Za-z][\w./-]*)\s+(True|False|Unknown)\b/

/**
 * Returns whether the Ready condition is true; undefined if there is none. Custom resources print each
 * condition as fields, with `Type` last.
 */
function readReadyCondition(fields: Fields): boolean | undefined {
  const [, statusInTable] =
    /^ +Ready +(True|False|Unknown)\b/m.exec(fields.get('Conditions')?.lines.join('\n') ?? '') ?? []
  const [, statusInFields] =
    /Status: +(True|False|Unknown)\n +Type: +Ready$/m.exec(fields.get('Status')?.lines.join('\n') ?? '') ?? []
  const status = statusInTable ?? statusInFields
  return status === undefined ? undefined : status === 'True'
}

function isPodReady(fields: Fields, status: string): boolean | undefined {
  if (status === 'Succeeded') return true
  // An empty status is one that was not pasted.
  if (!/^(?:Running|)$/.test(status)) return false
  const containers = (fields.get('Containers')?.lines ?? []).flatMap(
    (line) => /^\s+Ready:\s+(\w+)/.exec(line)?.[1] ?? [],
  )
  return (
    readReadyCondition(fields) ??
    (containers.length > 0 ? containers.every((readiness) => readiness === 'True') : undefined)
  )
}

function readWorkloadHealth(fields: Fields): Health {
  const readCount = (key: string, pattern: RegExp): number =>
    Number(pattern.exec(fields.get(key)?.value ?? '')?.[1])
  const desired = readCount('Replicas', /\b(\d+) desired/)
  const available = readCount('Replicas', /\b(\d+) available/)
  const running = readCount('Pods Status', /^(\d+) Running/)
  if (Number.isNaN(desired)) return {}
  if (!Number.isNaN(available)) return assessReplicaHealth(desired, available)
  if (Number.isNaN(running)) return {}
  // A running pod may be crashing.
  return { ...assessReplicaHealth(desired, running), isReady: running < desired ? false : undefined }
}

function readHealth(kind: string, fields: Fields): Health {
  if (/^(?:statefulset|deployment|replicaset)$/.test(kind)) return readWorkloadHealth(fields)
  const status = fields.get('Status')?.value.replace(/ .*/, '') ?? ''
  if (kind === 'pod') return { status, isReady: isPodReady(fields, status) }
  const isReady = readReadyCondition(fields)
  if (kind === 'node' && isReady !== undefined) return { status: isReady ? 'Ready' : 'NotReady', isReady }
  if (/^(?:Pending|Lost|Terminating|Failed)$/.test(status)) return { status, isReady: false }
  if (status === 'Bound' || status === 'Active') return { status, isReady: true }
  return { status, isReady }
}

/** Seconds after which a ready container's last crash no longer counts as a current fault. */
const settledSeconds = 600

/** Checks whether the events show a recent restart; undefined without events. */
const hasRestarted = (fields: Fields, object: PastedObject): boolean | undefined =>
  fields.get('Events')?.lines.some((line) => {
    const event = readDescribedEvent(line, 0, object)
    return event !== null && /^(?:Started|BackOff)$/.test(event.reason) && event.age < settledSeconds
  })

/** If there are no events to tell, this many restarts suggest that the container is still restarting. */
const manyRestarts = 3

const listIndices = (start: number, end: number): number[] =>
  Array.from({ length: end - start }, (_, offset) => start + offset)

/**
 * Returns the line indices to ignore in a Containers field: all fields of each container, except its state,
 * reason, message and exit code. "Last State" is ignored only if the container has recovered. Lines that are
 * not fields are kept, as they may be messages.
 */
function findSilentContainerLines({ start, lines }: Field, isRestarting: boolean | undefined): number[] {
  const silent = [[start]]
  for (let containerStart = 1; containerStart < lines.length;) {
    const container = lines.slice(containerStart, findEndOfField(lines, containerStart))
    const fields = parseFields(container.slice(1))
    const isRecent = isRestarting ?? Number(fields.get('Restart Count')?.value) >= manyRestarts
    const isSettled = fields.get('Ready')?.value === 'True' && !isRecent
    for (const [key, field] of fields) {
      const fieldStart = start + containerStart + 1 + field.start
      if (key === 'Last State' ? isSettled : !/^(?:State|Reason|Message|Exit Code)$/.test(key))
        silent.push(listIndices(fieldStart, fieldStart + field.lines.length))
    }
    containerStart += container.length
  }
  return silent.flat()
}

/** Names of the fields that report events or state, and so can contain a symptom. */
const reportingFields =
  /^(?:Name|Events|Taints|Unschedulable|Warning)$|^(?!Pods ).*(?:Status|State|Phase|Reason|Message|Error)/

function findSilentLines(fields: Fields, lines: readonly string[], object: PastedObject): readonly number[] {
  const isRestarting = hasRestarted(fields, object)
  const silent = [...fields].flatMap(([key, field]) => {
    const { start, lines: fieldLines, value } = field
    if (key.endsWith('Containers')) return findSilentContainerLines(field, isRestarting)
    if (key === 'Conditions')
      return fieldLines.flatMap((line, offset) => {
        const [, type, status = ''] = conditionRow.exec(line) ?? []
        return type !== undefined && isGoodCondition(type, status) ? [start + offset] : []
      })
    // kubectl pads its values. Other programs write "Failed: …" with one space.
    const isPadded =
      value === '' ||
      /^[^:]*:\s\s/.test(fieldLines[0] ?? '') ||
      /^(?:Namespace|Kind|Labels|Image|Node|Replicas)$/.test(key)
    const isSilent = reportingFields.test(key)
      ? key === 'Status' && value === '' && object.isReady === true
      : isPadded
    return isSilent ? listIndices(start, start + fieldLines.length) : []
  })
  // The data of a ConfigMap or Secret may contain any text.
  const dataIndex = /^(?:configmap|secret)$/.test(object.kind) ? lines.indexOf('Data') : -1
  const eventsIndex = lines.findLastIndex((line) => line.startsWith('Events:'))
  return dataIndex < 0 || eventsIndex < dataIndex
    ? silent
    : [...silent, ...listIndices(dataIndex, eventsIndex)]
}

const findFieldValue = (lines: readonly string[], key: string): string | undefined =>
  lines
    .find((line) => line.trimStart().startsWith(`${key}:`))
    ?.split(':')[1]
    ?.trim()

/**
 * Returns the vCluster release that an Argo CD Application installs, if any. It is in the destination
 * namespace, not in the Application's own.
 */
function findInstalledRelease(fields: Fields): PastedObject['installedRelease'] {
  const spec = fields.get('Spec')?.lines ?? []
  if (!spec.some((line) => /^\s*Chart:\s+vcluster$/.test(line))) return undefined
  return {
    name: findFieldValue(spec, 'Release Name') ?? fields.get('Name')?.value ?? '',
    namespace: findFieldValue(parseFields(spec.slice(1)).get('Destination')?.lines ?? [], 'Namespace'),
  }
}

/**
 * Parses `kubectl describe` output, from its "Name:" line on.
 * @param line the number of that line in the whole text
 * @param typedKind the kind in the command above the output; empty if unknown
 */
export function readDescription(lines: readonly string[], line: number, typedKind: string): Description {
  const fields = parseFields(lines)
  const kind = inferKind(fields, lines, typedKind)
  const [node] = /^[a-z0-9][^/\s]*/.exec(fields.get('Node')?.value ?? '') ?? []
  const object: PastedObject = {
    ...createPastedObject(kind, fields.get('Name')?.value ?? '', line),
    namespace: fields.get('Namespace')?.value || undefined,
    labelsText: (fields.get('Labels')?.lines ?? [])
      .flatMap((text) => text.split(/\s+/))
      .filter((word) => word.includes('='))
      .join(' '),
    images: lines.flatMap((text) => /^\s*Image:\s+(\S+)/.exec(text)?.[1] ?? []),
    node,
    ...(kind === 'application' && { installedRelease: findInstalledRelease(fields) }),
    ...readHealth(kind, fields),
  }
  return { object, silent: findSilentLines(fields, lines, object) }
}
