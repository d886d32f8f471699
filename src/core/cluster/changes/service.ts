import type { JsonObject, Path } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { fixedInService } from './compare-manifests.ts'
import { type ChangeEffect, effect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { workloadsOfState, type State } from './state.ts'

const section = 'controlPlane.service'
const typeOf = (service: JsonObject): string => read.text(service, pathOf('spec.type'))

const fixed: Readonly<Record<ReturnType<typeof fixedInService>[number], EffectName>> = {
  clusterIP: 'cluster-ip-fixed',
  loadBalancerClass: 'load-balancer-class-fixed',
  ipFamilies: 'field-fixed',
}

/** Changes to the Service of the release that the Kubernetes API rejects. */
export const rejectedService = (
  before: JsonObject | null,
  after: JsonObject | null,
): readonly ChangeEffect[] =>
  before && after
    ? fixedInService(before, after).map((key) => effect(fixed[key], [pathOf(`${section}.spec.${key}`)]))
    : []

/** The Service of the release owns all synced objects, so Kubernetes deletes them with it (pkg/util/translate of loft-sh/vcluster). */
export function serviceEffects(from: State, to: State): readonly ChangeEffect[] {
  const [before, after] = [workloadsOfState(from).service, workloadsOfState(to).service]
  if (!before) return []
  if (!after) return [effect('service-removed', [pathOf(`${section}.enabled`)])]
  const [was, is] = [typeOf(before), typeOf(after)]
  const type: Path = pathOf(`${section}.spec.type`)
  if (is === 'ExternalName') return was === is ? [] : [effect('service-redirected', [type])]
  const addresses = [before, after].map((service) => read.text(service, pathOf('spec.clusterIP')))
  return [
    ...(was === 'LoadBalancer' && is !== was ? [effect('address-lost', [type])] : []),
    // An update without an address keeps the current one, which is none here.
    ...(addresses[0] === 'None' && addresses[1] === '' && fixedInService(before, after).length === 0
      ? [effect('headless-kept', [pathOf(`${section}.spec.clusterIP`)])]
      : []),
  ]
}
