import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import type { RunbookInput } from './runbook-context.ts'

/** Names that the commands of a runbook may use. */
export interface KnownNames {
  /** `statefulset/my-vcluster` */
  readonly refs: ReadonlySet<string>
  readonly containers: ReadonlySet<string>
  /** Mounted directories. */
  readonly folders: readonly string[]
  /** `app=vcluster` */
  readonly labels: ReadonlySet<string>
  /** All strings in the manifests, for names that the chart only refers to. */
  readonly texts: ReadonlySet<string>
}

function leaves(value: Json): readonly string[] {
  if (Array.isArray(value)) return (value as readonly Json[]).flatMap(leaves)
  if (isObject(value)) return Object.values(value).flatMap(leaves)
  return typeof value === 'string' ? [value] : []
}

/** Pods and claims that Kubernetes creates for a StatefulSet (Kubernetes documentation, "StatefulSets"). */
function made(object: JsonObject): readonly string[] {
  if (object['kind'] !== 'StatefulSet') return []
  const count = Number(read.scalarAsString(object, ['spec', 'replicas']))
  const pods = Array.from(
    { length: count },
    (_, index) => `${read.scalarAsString(object, ['metadata', 'name'])}-${index}`,
  )
  const claims = read
    .objectList(object, ['spec', 'volumeClaimTemplates'])
    .flatMap((template) =>
      pods.map((pod) => `pvc/${read.scalarAsString(template, ['metadata', 'name'])}-${pod}`),
    )
  return [...pods.map((pod) => `pod/${pod}`), ...claims]
}

/** Objects that the control plane creates, for short release names. */
const atRunTime = (release: string): readonly string[] => [
  `secret/vc-${release}`,
  `secret/${release}-certs`,
  `lease/vcluster-${release}-controller`,
]

const labelsIn = (labels: JsonObject): readonly string[] =>
  Object.keys(labels).map((key) => `${key}=${read.scalarAsString(labels, [key])}`)

/** Collects all names from the manifests. */
export function knownNames({ view, config }: RunbookInput): KnownNames {
  const objects = view.manifests.flatMap(({ object }) => (object ? [object] : []))
  const refs = objects.flatMap((object) => {
    const kind = read.scalarAsString(object, ['kind']).toLowerCase().replace('poddisruptionbudget', 'pdb')
    return [`${kind}/${read.scalarAsString(object, ['metadata', 'name'])}`, ...made(object)]
  })
  const pods = objects.map((object) => read.object(object, ['spec', 'template']))
  const containers = pods.flatMap((pod) => read.objectList(pod, ['spec', 'containers']))
  return {
    refs: new Set([...refs, ...atRunTime(config.release.name)]),
    containers: new Set(containers.map((container) => read.scalarAsString(container, ['name']))),
    folders: containers.flatMap((container) =>
      read.objectList(container, ['volumeMounts']).map((mount) => read.scalarAsString(mount, ['mountPath'])),
    ),
    labels: new Set(
      pods.flatMap((pod) => [
        ...labelsIn(read.object(pod, ['metadata', 'labels'])),
        ...labelsIn(read.object(pod, ['spec', 'nodeSelector'])),
      ]),
    ),
    texts: new Set(objects.flatMap((object) => leaves(getAtPath(object, []) ?? null))),
  }
}
