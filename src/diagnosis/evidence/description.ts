import {
  type DescribedFields,
  type LineBlock,
  parseDescribedFields,
  parseNestedFields,
} from './description-fields.ts'
import { findIgnoredBlocks } from './description-ignored-lines.ts'
import { assessReplicaHealth, createPastedObject, type Health, type PastedObject } from './seen-object.ts'

// Reads the kind, name and health of a Kubernetes object from the output of `kubectl describe` (a
// "description").

export interface Description {
  readonly object: PastedObject
  /** The lines that cannot report a fault, such as specs and healthy conditions. */
  readonly ignoredBlocks: readonly LineBlock[]
}

/**
 * The fields that give away an object's kind. The first match wins, so shared fields come after the specific
 * ones.
 */
const kindsByFieldName = new Map([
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
])

/**
 * Fallback patterns for kinds without a distinctive field, and for descriptions that were pasted only in
 * part.
 */
const kindPatterns = [
  { kind: 'service', pattern: /^Type: +(?:ClusterIP|NodePort|LoadBalancer|ExternalName)$/m },
  { kind: 'secret', pattern: /^Type: .*\n+Data\n====/m },
  { kind: 'configmap', pattern: /^Data\n====/m },
  {
    kind: 'namespace',
    pattern: /^Status: +Active$|^No (?:resource quota|LimitRange resource)|^Resource Quotas$/m,
  },
  { kind: 'resourcequota', pattern: /^Resource +Used +Hard/m },
  { kind: 'limitrange', pattern: /^Type +Resource +Min/m },
  {
    kind: 'pod',
    pattern: /^Status: +(?:Running|Pending|Failed|Succeeded)$| (?:kubelet|default-scheduler) /m,
  },
]

/** Matches `node-1` in `node-1/10.0.0.5`, but not `<none>`. */
const nodeNamePattern = /^[a-z0-9][^/\s]*/
const imageLinePattern = /^\s*Image:\s+(?<image>\S+)/
const vclusterChartLinePattern = /^\s*Chart:\s+vcluster$/
const containerReadyLinePattern = /^\s+Ready:\s+(?<status>\w+)/

/** Matches the row `  Ready  True` of the Conditions table. */
const readyRowPattern = /^ +Ready +(?<status>True|False|Unknown)\b/m
/** Matches the Ready condition of a custom resource, which is printed as fields with `Type` last. */
const readyFieldsPattern = /Status: +(?<status>True|False|Unknown)\n +Type: +Ready$/m

/**
 * Parses a description, from its "Name:" line on.
 * @param kindInCommand the kind in the command above the output; empty if unknown
 */
export function readDescription(description: LineBlock, kindInCommand: string): Description {
  const { start, lines } = description
  const fields = parseDescribedFields(description)
  const kind = inferKind(fields, lines, kindInCommand)
  const object: PastedObject = {
    ...createPastedObject(kind, getValue(fields, 'Name'), start),
    namespace: getValue(fields, 'Namespace') || undefined,
    labelsText: readLabels(fields).join(' '),
    images: collectGroup(lines, imageLinePattern, 'image'),
    node: nodeNamePattern.exec(getValue(fields, 'Node'))?.[0],
  }
  if (kind === 'application') object.installedRelease = findInstalledRelease(fields)
  Object.assign(object, readHealth(kind, fields))
  return { object, ignoredBlocks: findIgnoredBlocks(description, fields, object) }
}

/** Returns the kind in lowercase, or an empty string if nothing tells it. */
function inferKind(fields: DescribedFields, lines: readonly string[], kindInCommand: string): string {
  const kindField = fields.get('Kind')
  if (kindField) return kindField.value.toLowerCase()

  for (const [fieldName, kind] of kindsByFieldName) {
    if (!fields.has(fieldName)) continue
    // A ReplicaSet prints "Replicas: 1 current / 1 desired". Other workloads put the desired count first;
    // without a command, we assume a StatefulSet.
    const isOtherWorkload = fieldName === 'Replicas' && /^\d+ desired/.test(getValue(fields, 'Replicas'))
    if (isOtherWorkload) return kindInCommand || 'statefulset'
    return kind
  }
  if (kindInCommand !== '') return kindInCommand
  const text = lines.join('\n')
  return kindPatterns.find(({ pattern }) => pattern.test(text))?.kind ?? ''
}

/** Returns labels such as `app=vcluster`. */
function readLabels(fields: DescribedFields): readonly string[] {
  const words = getLines(fields, 'Labels').flatMap((line) => line.split(/\s+/))
  return words.filter((word) => word.includes('='))
}

/**
 * Returns the vCluster release that an Argo CD Application installs, if any. It is in the destination
 * namespace, not in the Application's own.
 */
function findInstalledRelease(fields: DescribedFields): PastedObject['installedRelease'] {
  const spec = fields.get('Spec')
  if (!spec?.lines.some((line) => vclusterChartLinePattern.test(line))) return undefined
  const destinationLines = getLines(parseNestedFields(spec), 'Destination')
  return {
    name: findValueAtAnyDepth(spec.lines, 'Release Name') ?? getValue(fields, 'Name'),
    namespace: findValueAtAnyDepth(destinationLines, 'Namespace'),
  }
}

function findValueAtAnyDepth(lines: readonly string[], fieldName: string): string | undefined {
  const fieldLine = lines.find((line) => line.trimStart().startsWith(`${fieldName}:`))
  return fieldLine?.split(':')[1]?.trim()
}

function readHealth(kind: string, fields: DescribedFields): Health {
  if (['statefulset', 'deployment', 'replicaset'].includes(kind)) return readWorkloadHealth(fields)
  // Only the first word counts, as in "Terminating (lasts 5m)".
  const status = getValue(fields, 'Status').replace(/ .*/, '')
  if (kind === 'pod') return { status, isReady: isPodReady(fields, status) }
  const isReady = isReadyConditionTrue(fields)
  if (kind === 'node' && isReady !== undefined) return { status: isReady ? 'Ready' : 'NotReady', isReady }
  if (['Pending', 'Lost', 'Terminating', 'Failed'].includes(status)) return { status, isReady: false }
  if (status === 'Bound' || status === 'Active') return { status, isReady: true }
  return { status, isReady }
}

/** Reads `Replicas: 3 desired | 2 available`, or, without the second count, `Pods Status: 2 Running`. */
function readWorkloadHealth(fields: DescribedFields): Health {
  const replicasText = getValue(fields, 'Replicas')
  const desiredCount = readCount(replicasText, /\b(?<count>\d+) desired/)
  if (desiredCount === undefined) return {}
  const availableCount = readCount(replicasText, /\b(?<count>\d+) available/)
  if (availableCount !== undefined) return assessReplicaHealth(desiredCount, availableCount)
  const runningCount = readCount(getValue(fields, 'Pods Status'), /^(?<count>\d+) Running/)
  if (runningCount === undefined) return {}
  // Too few running pods prove that the workload is not ready. Enough of them prove nothing, because a
  // running pod may be crashing.
  const isReady = runningCount < desiredCount ? false : undefined
  return { ...assessReplicaHealth(desiredCount, runningCount), isReady }
}

function readCount(text: string, pattern: RegExp): number | undefined {
  const digits = pattern.exec(text)?.groups?.['count']
  return digits === undefined ? undefined : Number(digits)
}

/** Returns undefined if the pasted part of the description does not tell. */
function isPodReady(fields: DescribedFields, status: string): boolean | undefined {
  if (status === 'Succeeded') return true
  // An empty status is one that was not pasted.
  if (status !== 'Running' && status !== '') return false
  const isReady = isReadyConditionTrue(fields)
  if (isReady !== undefined) return isReady
  const containerStatuses = collectGroup(getLines(fields, 'Containers'), containerReadyLinePattern, 'status')
  if (containerStatuses.length === 0) return undefined
  return containerStatuses.every((containerStatus) => containerStatus === 'True')
}

/** Returns undefined if there is no Ready condition. */
function isReadyConditionTrue(fields: DescribedFields): boolean | undefined {
  const match =
    readyRowPattern.exec(getLines(fields, 'Conditions').join('\n')) ??
    readyFieldsPattern.exec(getLines(fields, 'Status').join('\n'))
  return match ? match.groups?.['status'] === 'True' : undefined
}

/** Returns the text of a named group, from each line that matches the pattern. */
function collectGroup(lines: readonly string[], pattern: RegExp, groupName: string): string[] {
  return lines.map((line) => pattern.exec(line)?.groups?.[groupName]).filter((text) => text !== undefined)
}

function getValue(fields: DescribedFields, fieldName: string): string {
  return fields.get(fieldName)?.value ?? ''
}

function getLines(fields: DescribedFields, fieldName: string): readonly string[] {
  return fields.get(fieldName)?.lines ?? []
}
