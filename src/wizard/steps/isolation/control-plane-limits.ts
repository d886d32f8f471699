import { type Json, type JsonObject, type Path, quantityToNumber } from '../../../core/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'

// A LimitRange applies to the whole namespace. Without limits of their own, the control plane and etcd would
// get its default limits, which are meant for the tenants' pods. This file computes the limits that prevent
// that.

/** A limit that the containers of a StatefulSet need. */
interface NeededLimit {
  /** The dotted path of the StatefulSet's section in the values. */
  readonly statefulSetPath: string
  readonly resource: 'cpu' | 'memory'
  readonly minimum: string
}

const deployedEtcdPath = 'controlPlane.backingStore.etcd.deploy'

const controlPlaneLimits: readonly NeededLimit[] = [
  { statefulSetPath: 'controlPlane.statefulSet', resource: 'cpu', minimum: '1' },
]

const etcdLimits: readonly NeededLimit[] = [
  { statefulSetPath: `${deployedEtcdPath}.statefulSet`, resource: 'cpu', minimum: '1' },
  { statefulSetPath: `${deployedEtcdPath}.statefulSet`, resource: 'memory', minimum: '2Gi' },
]

/**
 * Returns the limits that the wizard is responsible for: those that `values` lack, and those that it has
 * added earlier. The caller can thus update or remove them later. A limit of the user is never included.
 * @param mayBeAddedByWizard checks whether the value at a path could have come from the wizard
 */
export function buildControlPlaneLimits(
  values: JsonObject,
  mayBeAddedByWizard: (path: Path) => boolean = () => false,
): JsonObject {
  const hasDeployedEtcd = getDottedValue(values, `${deployedEtcdPath}.enabled`) === true
  const neededLimits = hasDeployedEtcd ? [...controlPlaneLimits, ...etcdLimits] : controlPlaneLimits
  let limitValues: JsonObject = {}
  for (const neededLimit of neededLimits) {
    const path = `${neededLimit.statefulSetPath}.resources.limits.${neededLimit.resource}`
    const limit = computeLimit(values, neededLimit)
    const currentLimit = getDottedValue(values, path)
    const isMissing = currentLimit === undefined
    const isAddedByWizard = currentLimit === limit && mayBeAddedByWizard(path.split('.'))
    if (isMissing || isAddedByWizard) limitValues = withDottedValue(limitValues, path, limit)
  }
  return limitValues
}

/** Returns the minimum, or the request if that is higher, because a limit must not be below the request. */
function computeLimit(values: JsonObject, { statefulSetPath, resource, minimum }: NeededLimit): Json {
  const request = getDottedValue(values, `${statefulSetPath}.resources.requests.${resource}`) ?? minimum
  const isRequestHigher = (quantityToNumber(request) ?? 0) > (quantityToNumber(minimum) ?? 0)
  return isRequestHigher ? request : minimum
}
