import { isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { getAtPath, isSameJson, read } from '../../../text/values/tree.ts'
import { matchesLabelSelector } from '../../topology/scheduling/selector.ts'
import { listObjectsOfManifests, type Workload } from '../../topology/workloads.ts'
import type { RenderedRelease } from '../rendered-release.ts'

// A rebuild applies only etcd's StatefulSet. The other objects of the new values arrive after etcd's start.

/** The fields of a StatefulSet that name another object, at any depth, with the kind of that object. */
const kindsByField: Readonly<Record<string, string>> = {
  serviceName: 'Service',
  serviceAccountName: 'ServiceAccount',
  priorityClassName: 'PriorityClass',
  runtimeClassName: 'RuntimeClass',
  storageClassName: 'StorageClass',
  claimName: 'PersistentVolumeClaim',
  secretName: 'Secret',
  secret: 'Secret',
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  imagePullSecrets: 'Secret',
  configMap: 'ConfigMap',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
}

/** Lists the objects on which the new etcd depends, and which the change adds, alters or removes. */
export function listLateObjects(from: RenderedRelease, to: RenderedRelease, newEtcd: Workload): string[] {
  const references = new Set(listReferences(newEtcd.object))
  const isDependency = (object: JsonObject): boolean => {
    const { kind } = object
    if (kind === 'NetworkPolicy')
      return matchesLabelSelector(getAtPath(object, ['spec', 'podSelector']) ?? {}, newEtcd.podLabels)
    return kind === 'ResourceQuota' || kind === 'LimitRange' || references.has(identify(object))
  }
  const indexDependencies = ({ manifests }: RenderedRelease) =>
    new Map(
      listObjectsOfManifests(manifests)
        .filter(isDependency)
        .map((object) => [identify(object), { ...object, metadata: null }]),
    )
  const [before, after] = [indexDependencies(from), indexDependencies(to)]
  return [...new Set([...before.keys(), ...after.keys()])].filter(
    (id) => !isSameJson(before.get(id) ?? null, after.get(id) ?? null),
  )
}

const identify = (object: JsonObject): string =>
  `${read.string(object, ['kind'])} ${read.scalarAsString(object, ['metadata', 'name'])}`

function listReferences(value: Json, field = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => listReferences(item, field))
  const name = typeof value === 'string' ? value : read.string(value, ['name'])
  const own = Object.hasOwn(kindsByField, field) ? [`${kindsByField[field]} ${name}`] : []
  if (!isObject(value)) return own
  return [...own, ...Object.entries(value).flatMap(([key, child]) => listReferences(child, key))]
}
