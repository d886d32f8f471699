import { listAllContainers, type Workload } from '../topology/workloads.ts'
import type { Release } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import {
  buildClusterObjectCheck,
  type HostCheck,
  buildNamespacedObjectCheck,
  buildHowToCreateHelp,
  buildSecretCheck,
} from './check.ts'

// Builds a check for each object that a pod refers to, and that must therefore exist in the host cluster:
// Secrets, ConfigMaps, volume claims, classes and service accounts.

/** The input for the checks of the objects that pods refer to. */
export interface ReferenceInput {
  readonly release: Release
  /** The private registry of the images, if there is one. */
  readonly registry: string | undefined
}

/**
 * Where a volume or environment variable can refer to an object: its kind, the path of the reference, and the
 * field with its name.
 */
const referenceFields: readonly { kind: string; source: Path; name: string }[] = [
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

/**
 * The Secrets to which the form moves passwords. The Install step shows how to create these; any other Secret
 * may belong to an operator.
 */
export const passwordSecrets = { proxy: 'proxy-login', controlPlane: 'control-plane-env', etcd: 'etcd-env' }

/**
 * Returns the word that stands for the value of a key in one of `passwordSecrets`. The login of the proxy
 * becomes part of a URL. Any other key is named after its variable, and holds that variable's whole value.
 */
function choosePlaceholder(secretName: string, key: string): string {
  if (secretName === passwordSecrets.proxy)
    return key === 'username' ? 'PERCENT_ENCODED_USER' : 'PERCENT_ENCODED_PASSWORD'
  if (/(?:proxy|url|uri)$/i.test(key)) return 'WHOLE_URL'
  return /(?:password|passwd|pass|pwd)$/i.test(key) ? 'PASSWORD' : 'WHOLE_VALUE'
}

/** The objects and classes without which a pod is not created, or does not start. */
export function listPodReferenceChecks(workload: Workload, input: ReferenceInput): readonly HostCheck[] {
  const { podSpec } = workload
  const namespace = read.string(workload.object, ['metadata', 'namespace']) || input.release.namespace
  const priority = read.string(podSpec, ['priorityClassName'])
  const runtime = read.string(podSpec, ['runtimeClassName'])
  const account = read.scalarAsString(podSpec, ['serviceAccountName'])
  const drivers = read.list(podSpec, ['volumes']).map((volume) => read.string(volume, ['csi', 'driver']))
  return [
    ...(priority === '' ? [] : [buildClusterObjectCheck('PriorityClass', priority)]),
    ...(runtime === '' ? [] : [buildClusterObjectCheck('RuntimeClass', runtime)]),
    ...drivers.filter((name) => name !== '').map((name) => buildClusterObjectCheck('CSIDriver', name)),
    ...(account === '' ? [] : [buildNamespacedObjectCheck('ServiceAccount', account, namespace)]),
    ...listReferences(workload).map(({ kind, name, keys }) =>
      kind === 'Secret' && keys.length > 0 && Object.values(passwordSecrets).includes(name)
        ? buildSecretCheck(
            name,
            namespace,
            Object.fromEntries(keys.map((key) => [key, choosePlaceholder(name, key)])),
          )
        : buildNamespacedObjectCheck(kind, name, namespace, keys),
    ),
    ...listPullSecretChecks(podSpec, input, namespace),
  ]
}

interface Reference {
  readonly kind: string
  readonly name: string
  readonly keys: readonly string[]
}

/** The objects that the volumes and variables of a pod need, each once with all of its keys. */
function listReferences(workload: Workload): readonly Reference[] {
  const volumes = read.list(workload.podSpec, ['volumes'])
  const referrers = [
    ...volumes,
    ...volumes.flatMap((volume) => read.list(volume, ['projected', 'sources'])),
    ...listAllContainers(workload).flatMap((container) => [
      ...read.list(container, ['env']),
      ...read.list(container, ['envFrom']),
    ]),
  ]
  const referencesById = new Map<string, Reference>()
  for (const referrer of referrers)
    for (const { kind, source, name: field } of referenceFields) {
      const reference = read.object(referrer, source)
      const name = read.scalarAsString(reference, [field])
      if (name === '' || reference['optional'] === true) continue
      const id = `${kind}/${name}`
      const items = read.list(reference, ['items']).map((item) => read.scalarAsString(item, ['key']))
      const keys = [
        ...(referencesById.get(id)?.keys ?? []),
        read.scalarAsString(reference, ['key']),
        ...items,
      ]
      referencesById.set(id, { kind, name, keys: [...new Set(keys)].filter((key) => key !== '').toSorted() })
    }
  return [...referencesById.values()]
}

/** Checks for the image pull Secrets of a ServiceAccount; empty for other kinds. */
export const listAccountPullSecretChecks = (
  object: JsonObject,
  input: ReferenceInput,
): readonly HostCheck[] =>
  object['kind'] === 'ServiceAccount' ? listPullSecretChecks(object, input, input.release.namespace) : []

const listPullSecretChecks = (
  podOrAccount: JsonObject,
  input: ReferenceInput,
  namespace: string,
): readonly HostCheck[] =>
  read
    .list(podOrAccount, ['imagePullSecrets'])
    .map((secret) => read.scalarAsString(secret, ['name']))
    .filter((name) => name !== '')
    .map((name) => buildPullSecretCheck(name, input, namespace))

const buildPullSecretCheck = (
  name: string,
  { release, registry = 'REGISTRY' }: ReferenceInput,
  namespace: string,
): HostCheck => ({
  ...buildNamespacedObjectCheck('Secret', name, namespace),
  // A running virtual cluster may have the Secret already, so only a new one gets the command to create it.
  ...(!release.isUpgrade && {
    help: buildHowToCreateHelp(
      formatCommandText(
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
