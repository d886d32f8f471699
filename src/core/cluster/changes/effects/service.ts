import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { findImmutableServiceChanges, type ServiceField } from './immutable-fields.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import { findReleaseObjects, type RenderedRelease } from '../rendered-release.ts'

// Lists the effects of changing the control plane's Service in a running virtual cluster.

const serviceSection = 'controlPlane.service'

/** In the ID of an effect, `-fixed` means that the field is immutable. */
const effectByImmutableField: Readonly<Record<ServiceField, EffectId>> = {
  clusterIP: 'cluster-ip-fixed',
  loadBalancerClass: 'load-balancer-class-fixed',
  ipFamilies: 'field-fixed',
}

/** Lists the changes to the Service that the Kubernetes API rejects. */
export function listRejectedServiceChanges(
  oldService: JsonObject | null,
  newService: JsonObject | null,
): readonly ChangeEffect[] {
  if (!oldService || !newService) return []
  return findImmutableServiceChanges(oldService, newService).map((field) =>
    createEffect(effectByImmutableField[field], [getSpecSettingPath(field)]),
  )
}

/**
 * Warns if the Service is removed, points elsewhere, loses its load balancer, or does not get the cluster IP
 * that the user expects.
 */
export function listServiceChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldService = findReleaseObjects(oldRelease).service
  const newService = findReleaseObjects(newRelease).service
  if (!oldService) return []
  // vCluster names this Service in the `ownerReferences` of all objects that it syncs to the host cluster. So
  // Kubernetes deletes them together with the Service. Source: pkg/util/translate of loft-sh/vcluster.
  if (!newService) return [createEffect('service-removed', [splitDottedPath(`${serviceSection}.enabled`)])]

  const oldType = readSpecField(oldService, 'type')
  const newType = readSpecField(newService, 'type')
  if (newType === 'ExternalName') {
    return oldType === newType ? [] : [createEffect('service-redirected', [getSpecSettingPath('type')])]
  }
  const effects: ChangeEffect[] = []
  const losesLoadBalancer = oldType === 'LoadBalancer' && newType !== 'LoadBalancer'
  if (losesLoadBalancer) effects.push(createEffect('address-lost', [getSpecSettingPath('type')]))
  if (staysHeadlessSilently(oldService, newService))
    effects.push(createEffect('headless-kept', [getSpecSettingPath('clusterIP')]))
  return effects
}

/** An update without a cluster IP keeps the current one, so removing `clusterIP: None` has no effect. */
function staysHeadlessSilently(oldService: JsonObject, newService: JsonObject): boolean {
  const isHeadlessSettingRemoved =
    readSpecField(oldService, 'clusterIP') === 'None' && readSpecField(newService, 'clusterIP') === ''
  if (!isHeadlessSettingRemoved) return false
  // A rejected update is reported by `listRejectedServiceChanges` instead.
  const isUpdateAccepted = findImmutableServiceChanges(oldService, newService).length === 0
  return isUpdateAccepted
}

function readSpecField(service: JsonObject, field: string): string {
  return read.string(service, ['spec', field])
}

/** Returns the path in the values that sets a field of the Service's spec. */
function getSpecSettingPath(field: string): Path {
  return splitDottedPath(`${serviceSection}.spec.${field}`)
}
