import { type BillionthsByResource, billionthsPerUnit } from './exact-quantities.ts'
import { sumResourceUsages } from './pod-usage.ts'

/** The fields of a rendered or decoded object that decide how a quota counts it. */
interface CountedObject {
  readonly kind?: string
  readonly spec?: {
    readonly type?: string
    readonly ports?: readonly { readonly nodePort?: number }[]
    readonly allocateLoadBalancerNodePorts?: boolean
  }
}

const quotaNamesByKind = {
  Secret: 'secrets',
  ConfigMap: 'configmaps',
  PersistentVolumeClaim: 'persistentvolumeclaims',
}

/** Counts the Services, node ports, Secrets, ConfigMaps and volume claims among the objects. */
export function countObjectsForQuota(objects: readonly CountedObject[]): BillionthsByResource {
  const usages = objects.filter(({ kind }) => kind === 'Service').map(computeServiceUsage)
  for (const [kind, quotaName] of Object.entries(quotaNamesByKind)) {
    const objectCount = objects.filter((object) => object.kind === kind).length
    usages.push({ [quotaName]: countToBillionths(objectCount) })
  }
  return sumResourceUsages(usages)
}

function computeServiceUsage({ spec = {} }: CountedObject): BillionthsByResource {
  return {
    services: countToBillionths(1),
    'services.loadbalancers': countToBillionths(spec.type === 'LoadBalancer' ? 1 : 0),
    'services.nodeports': countToBillionths(countNodePorts(spec)),
  }
}

function countNodePorts({
  type,
  ports = [],
  allocateLoadBalancerNodePorts,
}: NonNullable<CountedObject['spec']>): number {
  if (type === 'NodePort') return ports.length
  if (type !== 'LoadBalancer') return 0
  // Without automatic allocation, only the ports that name a node port get one.
  if (allocateLoadBalancerNodePorts === false) return ports.filter(({ nodePort }) => nodePort).length
  return ports.length
}

export function countToBillionths(count: number): bigint {
  return BigInt(count) * billionthsPerUnit
}
