import type { Json, Path } from '../../../text/json.ts'
import {
  type BillionthsByResource,
  parseQuantityToBillionths,
} from '../../../text/kubernetes/exact-quantities.ts'
import {
  type AdmittedPod,
  applyLimitRangeDefaults,
  type ContainerResources,
  type LimitRangeAmounts,
} from '../../../text/kubernetes/pod-usage.ts'
import { read } from '../../../text/values/tree.ts'
import { containerResourceNames } from './resources.ts'
import type { Workload } from '../workloads.ts'

/** Reads the requests and limits of a rendered pod, with the defaults that the API server adds. */
export function readPodResources(
  { containers, initContainers }: Pick<Workload, 'containers' | 'initContainers'>,
  limitRanges: readonly LimitRangeAmounts[] = [],
): AdmittedPod {
  const pod = { containers: containers.map(readContainer), initContainers: initContainers.map(readContainer) }
  return applyLimitRangeDefaults(pod, limitRanges)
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
