import { allContainers, type Workload } from '../topology/workloads.ts'
import type { Release } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { commandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import { clusterObject, type HostCheck, namespacedObject, preparation, secretToCreate } from './check.ts'

/** The input for the checks of the objects that pods refer to. */
export interface ReferenceInput {
  readonly release: Release
  /** The private registry of the images, if there is one. */
  readonly registry: string | undefined
}

/** Where a volume or environment variable can refer to an object: its kind, the path of the reference, and the field with its name. */
const references: readonly { kind: string; source: Path; name: string }[] = [
  { kind: 'Secret', source: ['secret'], name: 'secretName' },
  // In a projected volume, a Secret has another field for its name.
  { kind: 'Secret', source: ['secret'], name: 'name' },
  { kind: 'ConfigMap', source: ['configMap'], name: 'name' },
  { kind: 'PersistentVolumeClaim', source: ['persistentVolumeClaim'], name: 'claimName' },
  { kind: 'Secret', source: ['valueFrom', 'secretKeyRef'], name: 'name' },
  { kind: 'ConfigMap', source: ['valueFrom', 'configMapKeyRef'], name: 'name' },
  { kind: 'Secret', source: ['secretRef'], name: 'name' },
  { kind: 'ConfigMap', source: ['configMapRef'], name: 'name' },
  { kind: 'Secret', source: ['csi', 'nodePublishSecretRef'], name: 'name' },
]

/** The Secrets to which the form moves passwords. The Install step shows how to create these; any other Secret may belong to an operator. */
export const passwordSecrets = { proxy: 'proxy-login', controlPlane: 'control-plane-env', etcd: 'etcd-env' }

/** The objects and classes without which a pod is not created, or does not start. */
export function podChecks(workload: Workload, ground: ReferenceInput): readonly HostCheck[] {
  const { pod } = workload
  const namespace = read.text(workload.object, ['metadata', 'namespace']) || ground.release.namespace
  const priority = read.text(pod, ['priorityClassName'])
  const runtime = read.text(pod, ['runtimeClassName'])
  const account = read.scalar(pod, ['serviceAccountName'])
  const drivers = read.list(pod, ['volumes']).map((volume) => read.text(volume, ['csi', 'driver']))
  return [
    ...(priority === '' ? [] : [clusterObject('PriorityClass', priority)]),
    ...(runtime === '' ? [] : [clusterObject('RuntimeClass', runtime)]),
    ...drivers.filter((name) => name !== '').map((name) => clusterObject('CSIDriver', name)),
    ...(account === '' ? [] : [namespacedObject('ServiceAccount', account, namespace)]),
    ...referredBy(workload).map(({ kind, name, keys }) =>
      kind === 'Secret' && keys.length > 0 && Object.values(passwordSecrets).includes(name)
        ? secretToCreate(
            name,
            namespace,
            Object.fromEntries(keys.map((key) => [key, key === 'username' ? 'USER' : 'PASSWORD'])),
          )
        : namespacedObject(kind, name, namespace, keys),
    ),
    ...pullChecks(pod, ground, namespace),
  ]
}

interface Reference {
  readonly kind: string
  readonly name: string
  readonly keys: readonly string[]
}

/** The objects that the volumes and variables of a pod need, each once with all of its keys. */
function referredBy(workload: Workload): readonly Reference[] {
  const volumes = read.list(workload.pod, ['volumes'])
  const users = [
    ...volumes,
    ...volumes.flatMap((volume) => read.list(volume, ['projected', 'sources'])),
    ...allContainers(workload).flatMap((one) => [...read.list(one, ['env']), ...read.list(one, ['envFrom'])]),
  ]
  const found = new Map<string, Reference>()
  for (const user of users)
    for (const { kind, source, name: field } of references) {
      const reference = read.map(user, source)
      const name = read.scalar(reference, [field])
      if (name === '' || reference['optional'] === true) continue
      const id = `${kind}/${name}`
      const items = read.list(reference, ['items']).map((item) => read.scalar(item, ['key']))
      const keys = [...(found.get(id)?.keys ?? []), read.scalar(reference, ['key']), ...items]
      found.set(id, { kind, name, keys: [...new Set(keys)].filter((key) => key !== '').toSorted() })
    }
  return [...found.values()]
}

/** Checks for the image pull Secrets of a ServiceAccount; empty for other kinds. */
export const loginChecks = (object: JsonObject, ground: ReferenceInput): readonly HostCheck[] =>
  object['kind'] === 'ServiceAccount' ? pullChecks(object, ground, ground.release.namespace) : []

const pullChecks = (holder: JsonObject, ground: ReferenceInput, namespace: string): readonly HostCheck[] =>
  read
    .list(holder, ['imagePullSecrets'])
    .map((secret) => read.scalar(secret, ['name']))
    .filter((name) => name !== '')
    .map((name) => pullSecret(name, ground, namespace))

const pullSecret = (
  name: string,
  { release, registry = 'REGISTRY' }: ReferenceInput,
  namespace: string,
): HostCheck => ({
  ...namespacedObject('Secret', name, namespace),
  ...(!release.isUpgrade && {
    help: preparation(
      commandText(
        'kubectl create secret docker-registry',
        name,
        ['--docker-server', registry],
        ['--docker-username', 'USER'],
        ['--docker-password', 'PASSWORD'],
        ['--namespace', namespace],
      ),
    ),
  }),
})
