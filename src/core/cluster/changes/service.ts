import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { findImmutableServiceChanges, type ServiceField } from './compare-manifests.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { findReleaseObjects, type RenderedRelease } from './rendered-release.ts'

// Lists the effects of changing the control plane's Service in a running virtual cluster.

const serviceSection = 'controlPlane.service'
const readServiceType = (service: JsonObject): string => read.string(service, splitDottedPath('spec.type'))

const effectPerImmutableField: Readonly<Record<ServiceField, EffectName>> = {
  clusterIP: 'cluster-ip-fixed',
  loadBalancerClass: 'load-balancer-class-fixed',
  ipFamilies: 'field-fixed',
}

/** Changes to the Service of the release that the Kubernetes API rejects. */
export const listRejectedServiceChanges = (
  before: JsonObject | null,
  after: JsonObject | null,
): readonly ChangeEffect[] =>
  before && after
    ? findImmutableServiceChanges(before, after).map((key) =>
        createEffect(effectPerImmutableField[key], [splitDottedPath(`${serviceSection}.spec.${key}`)]),
      )
    : []

/**
 * Warns if the Service is removed, redirected, or loses its address. It owns all synced objects, so
 * Kubernetes deletes them with it (pkg/util/translate of loft-sh/vcluster).
 */
export function listServiceChangeEffects(
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  const [before, after] = [findReleaseObjects(from).service, findReleaseObjects(to).service]
  if (!before) return []
  if (!after) return [createEffect('service-removed', [splitDottedPath(`${serviceSection}.enabled`)])]
  const [oldType, newType] = [readServiceType(before), readServiceType(after)]
  const typePath: Path = splitDottedPath(`${serviceSection}.spec.type`)
  if (newType === 'ExternalName')
    return oldType === newType ? [] : [createEffect('service-redirected', [typePath])]
  const oldAddress = read.string(before, splitDottedPath('spec.clusterIP'))
  const newAddress = read.string(after, splitDottedPath('spec.clusterIP'))
  const effects: ChangeEffect[] = []
  if (oldType === 'LoadBalancer' && newType !== oldType)
    effects.push(createEffect('address-lost', [typePath]))
  // An update without an address keeps the current one, so a headless Service stays headless.
  if (oldAddress === 'None' && newAddress === '' && findImmutableServiceChanges(before, after).length === 0)
    effects.push(createEffect('headless-kept', [splitDottedPath(`${serviceSection}.spec.clusterIP`)]))
  return effects
}
