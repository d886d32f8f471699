import * as z from 'zod/mini'
import { platformIds } from '../../config.ts'
import type { HostFacts } from '../../cluster/host/host-facts.ts'

// Validates the host facts in a saved draft: the nodes, classes and quotas of the host cluster, as read from
// the output of kubectl. The keys are stored, so they cannot be renamed.

export const platformSchema = z.enum(platformIds)

const text = z.string()
const nullableText = z.nullable(text)
/**
 * A text that is missing if it was not read from the cluster, and null if the Kubernetes object has no such
 * value.
 */
const nullishText = z.optional(nullableText)
const flag = z.boolean()
const nullableCount = z.nullable(z.number())
const quantitiesByResource = z.record(text, text)
const optionalQuantities = z.optional(quantitiesByResource)
/** A list that is null if it was not read from the cluster. */
const nullableList = <Item extends z.ZodMiniType>(item: Item) => z.nullable(z.array(item))
const nullableNames = nullableList(text)

const nodeSchema = z.strictObject({
  name: text,
  zone: nullishText,
  ready: flag,
  schedulable: flag,
  // The node takes ordinary pods, so it can run the control plane of a virtual cluster.
  runsControlPlane: z.nullable(flag),
  // It is a control-plane node of the host cluster.
  isControlPlane: flag,
  taints: nullableList(z.strictObject({ key: text, value: z.optional(text), effect: text })),
  roles: z.optional(z.array(text)),
  hasKarpenterLabel: z.optional(z.literal(true)),
  labels: z.optional(z.record(text, nullableText)),
  osImage: z.optional(text),
  os: nullishText,
  arch: nullishText,
  version: nullishText,
  // The instance type, such as `m5.large`.
  machine: nullishText,
  cpu: nullishText,
  memory: nullishText,
})

const storageClassSchema = z.strictObject({
  name: text,
  isDefault: flag,
  provisioner: nullableText,
  disk: z.nullable(z.enum(['ssd', 'ssd-burst', 'hdd', 'net-block', 'net-file', 'object', 'local'])),
  diskType: nullishText,
  // The `volumeBindingMode` of the class.
  binding: nullishText,
  // The `allowVolumeExpansion` of the class.
  expands: z.optional(flag),
})

/** `enforce` is the enforced Pod Security level. */
const namespaceSchema = z.strictObject({ name: text, enforce: nullishText })

const quotaSchema = z.strictObject({
  namespace: text,
  name: text,
  hard: quantitiesByResource,
  used: quantitiesByResource,
  scopes: z.optional(z.array(text)),
  areScopesUnread: z.optional(z.literal(true)),
})

const limitRangeItemSchema = z.strictObject({
  type: text,
  min: optionalQuantities,
  max: optionalQuantities,
  default: optionalQuantities,
  defaultRequest: optionalQuantities,
  maxLimitRequestRatio: optionalQuantities,
})

const podSchema = z.strictObject({
  name: text,
  role: z.enum(['control-plane', 'etcd']),
  node: nullableText,
  ready: flag,
  state: nullableText,
  restarts: z.number(),
})

const volumeClaimSchema = z.strictObject({
  name: text,
  phase: nullableText,
  storageClass: nullableText,
  size: nullableText,
})

const virtualClusterSchema = z.strictObject({
  name: text,
  namespace: text,
  chart: nullableText,
  kind: z.nullable(z.enum(['StatefulSet', 'Deployment'])),
  distro: z.nullable(z.enum(['k3s', 'k8s'])),
  // Its Kubernetes version.
  kubernetes: nullableText,
  replicas: nullableCount,
  // `ready` is the number of ready replicas, both here and in `etcd`.
  ready: nullableCount,
  etcd: z.nullable(z.strictObject({ replicas: z.number(), ready: z.number() })),
  pods: nullableList(podSchema),
  claims: nullableList(volumeClaimSchema),
  installer: z.nullable(z.enum(['flux', 'argo-cd'])),
})

const kubeletVersionRangeSchema = z.strictObject({ oldest: text, newest: text })

/** Records when the facts were read, and how they were used. */
const readingSchema = z.object({
  // When the facts were read, in milliseconds since 1970.
  at: z.number(),
  // The questions that were answered from the facts.
  answers: z.array(z.enum(['platform', 'kubeVersion', 'nodes', 'zones'])).check(z.maxLength(4)),
})

const listIdSchema = z.enum([
  'nodes',
  'storageClasses',
  'csiDrivers',
  'priorityClasses',
  'ingressClasses',
  'runtimeClasses',
  'namespaces',
  'quotas',
  'limitRanges',
  'virtualClusters',
])

const unusedReasonSchema = z.enum([
  'damaged',
  'no-heading',
  'no-rows',
  'no-namespace',
  'described',
  'unknown',
  'failed',
])

const objectListSchemas = {
  nodes: nullableList(nodeSchema),
  storageClasses: nullableList(storageClassSchema),
  csiDrivers: nullableNames,
  priorityClasses: nullableNames,
  ingressClasses: nullableNames,
  runtimeClasses: nullableNames,
  namespaces: nullableList(namespaceSchema),
  quotas: nullableList(quotaSchema),
  limitRanges: nullableList(
    z.strictObject({ namespace: text, name: text, limits: nullableList(limitRangeItemSchema) }),
  ),
}

const hostFactsSchema = z.strictObject({
  platform: z.nullable(platformSchema),
  isVirtual: z.nullable(flag),
  kubernetes: z.nullable(kubeletVersionRangeSchema),
  ...objectListSchemas,
  virtualClusters: nullableList(virtualClusterSchema),
  readNamespaces: z.optional(
    z.strictObject({ quotas: z.optional(z.array(text)), limitRanges: z.optional(z.array(text)) }),
  ),
  lookedUp: z.optional(z.partial(z.strictObject(objectListSchemas))),
  hasOnlySomeVirtualClusters: z.optional(z.literal(true)),
  forbidden: z.optional(z.array(listIdSchema)),
  unused: z.optional(z.array(z.strictObject({ reason: unusedReasonSchema, list: z.nullable(listIdSchema) }))),
  reading: z.optional(readingSchema),
})

/**
 * Reads the host facts of a draft. The user can read them from the cluster again, so a draft opens without
 * them if they are damaged or from another version of the wizard.
 */
export const readStoredHost = (value: unknown): HostFacts | null =>
  hostFactsSchema.safeParse(value).data ?? null
