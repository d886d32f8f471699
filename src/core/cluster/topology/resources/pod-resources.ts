import type { Json, Path, JsonObject } from '../../../text/json.ts'
import {
  type BillionthsByResource,
  parseQuantityToBillionths,
  formatExactQuantity,
} from '../../../text/kubernetes/exact-quantities.ts'
import {
  type AdmittedPod,
  applyLimitRangeDefaults,
  type ContainerResources,
  type LimitRangeAmounts,
  type PodResources,
  fillInResources,
} from '../../../text/kubernetes/pod-usage.ts'
import { read } from '../../../text/values/tree.ts'
import { containerResourceNames } from './resources.ts'
import type { Workload } from '../workloads.ts'
import { type NamedLimitRange, mergeLimitRangeDefaults } from '../../../text/kubernetes/limit-range.ts'

/** Reads the requests and limits of a rendered pod, with the defaults that the API server adds. */
export function readPodResources(
  workload: PodContainers,
  limitRanges: readonly LimitRangeAmounts[] = [],
): AdmittedPod {
  return applyLimitRangeDefaults(readWrittenResources(workload), limitRanges)
}

type PodContainers = Pick<Workload, 'containers' | 'initContainers'>

export function readWrittenResources({ containers, initContainers }: PodContainers): PodResources {
  return { containers: containers.map(readContainer), initContainers: initContainers.map(readContainer) }
}

/** Writes the defaults of the LimitRanges into the containers, as the API server does. */
export function addDefaultResources<Pod extends PodContainers>(
  pod: Pod,
  limitRanges: readonly NamedLimitRange[],
): Pod {
  if (limitRanges.length === 0) return pod
  const { defaults } = mergeLimitRangeDefaults(limitRanges)
  const amounts = {
    limits: formatAmounts(defaults.default),
    requests: formatAmounts(defaults.defaultRequest),
  }
  const addDefaults = (container: JsonObject): JsonObject => {
    const resources = read.object(container, ['resources'])
    const own = { limits: read.object(resources, ['limits']), requests: read.object(resources, ['requests']) }
    return { ...container, resources: { ...resources, ...fillInResources(own, amounts) } }
  }
  return {
    ...pod,
    containers: pod.containers.map(addDefaults),
    initContainers: pod.initContainers.map(addDefaults),
  }
}

function formatAmounts(amounts: BillionthsByResource = {}): JsonObject {
  return Object.fromEntries(
    Object.entries(amounts).map(([resource, amount]) => [resource, formatExactQuantity(resource, amount)]),
  )
}

function readContainer(container: Json): ContainerResources {
  return {
    name: read.string(container, ['name']),
    restartPolicy: read.string(container, ['restartPolicy']),
    resources: {
      requests: readExactAmounts(container, ['resources', 'requests']),
      limits: readExactAmounts(container, ['resources', 'limits']),
    },
  }
}

/** Reads CPU, memory and storage from a map of quantities. The rules report invalid ones. */
export function readExactAmounts(object: Json, path: Path): BillionthsByResource {
  const amounts: Record<string, bigint> = {}
  for (const name of [...containerResourceNames, 'storage']) {
    const amount = parseQuantityToBillionths(read.scalarAsString(object, [...path, name]))
    if (amount !== null) amounts[name] = amount
  }
  return amounts
}
