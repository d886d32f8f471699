import { knows } from '../../chart/catalog/fields.ts'
import type { LoadedChart } from '../../chart/render-config.ts'
import { competesForVolume, staysAvailable } from '../topology/availability.ts'
import { dataLocationOf } from '../topology/data-location.ts'
import type { Store } from '../topology/topology.ts'
import { bySeverity } from '../topology/severity.ts'
import type { Workload } from '../topology/workloads.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { equals, get, isPrefix, pathOf, read } from '../../text/values/tree.ts'
import { deployedEffects } from './deployed.ts'
import { type ChangeEffect, effect, type Headline } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { rejectedEffects } from './fixed-fields.ts'
import { quotaEffects } from './rollout-quota.ts'
import { serviceEffects } from './service.ts'
import {
  isRestarted,
  workloadsOfState,
  workloadReplicas,
  type State,
  differs,
  minorNumberOf,
  stateValueAt,
} from './state.ts'
import { storeOf, memberEffects, distroEffects, storeEffects } from './stores.ts'
import { tenantEffects } from './tenants.ts'
import { dnsEffects, versionEffects } from './versions.ts'
import { effectsWithoutHost, deploymentModeEffects } from './without-host.ts'

/** Effects that keep the new pods from starting. */
const exits: readonly EffectName[] = [
  'store-refused',
  'distro-refused',
  'replicas-refused',
  'service-removed',
  'account-removed',
]

/** The effects in `exits` that stop the old pods as well. */
const stopsOld: readonly EffectName[] = ['service-removed', 'account-removed']

/** How the restart affects the API, given the other effects. */
function restartEffects(from: State, to: State, others: readonly ChangeEffect[]): readonly ChangeEffect[] {
  const [before, after] = [workloadsOfState(from), workloadsOfState(to)]
  const fatal = others.filter((one) => exits.includes(one.effect))
  return [
    ...controlPlaneEffects(before.controlPlane, after.controlPlane, storeOf(to), fatal),
    ...fileEffects(before.controlPlane, after.controlPlane),
    ...quotaEffects(before.controlPlane, to),
    ...(storeOf(to) === 'deployed-etcd' && before.etcd && isRestarted(before.etcd, after.etcd)
      ? [
          effect(staysAvailable('etcd', before.etcd, storeOf(to)) ? 'etcd-rolling' : 'etcd-away', [], {
            part: 'etcd',
          }),
        ]
      : []),
  ]
}

function controlPlaneEffects(
  before: Workload | null,
  after: Workload | null,
  store: Store,
  fatal: readonly ChangeEffect[],
): readonly ChangeEffect[] {
  const [was, is] = [workloadReplicas(before), workloadReplicas(after)]
  if (!after || was === 0 || is === 0) return []
  const isReplaced = before?.kind !== after.kind
  const isAway = !staysAvailable('controlPlane', after, store)
  if (fatal.length > 0) {
    const isDown = isReplaced || isAway || fatal.some((one) => stopsOld.includes(one.effect))
    return [effect(isDown ? 'api-down' : 'rollout-stuck')]
  }
  if (isReplaced) return [effect('workload-replaced')]
  if (!isRestarted(before, after)) return [effect('no-restart')]
  const overlaps = after.kind === 'StatefulSet' ? was === 1 && is > 1 : was === 1 || is === 1
  return [
    effect(isAway ? 'api-away' : 'rolling'),
    ...(competesForVolume(after, store) ? [effect('volume-in-use')] : []),
    ...(overlaps && store !== 'sqlite' ? [effect('two-syncers')] : []),
  ]
}

const placement = ['nodeSelector', 'affinity', 'tolerations', 'topologySpreadConstraints']
const security = 'controlPlane.statefulSet.security'

const scheduling = (key: string): Path => pathOf(`controlPlane.statefulSet.scheduling.${key}`)

/**
 * Warns if the restarted control plane may be unable to use its existing volume: new scheduling rules may exclude the volume's zone, and a
 * new user may lack access to its files. With fsGroup, the kubelet makes the files readable and writable for the group.
 */
function fileEffects(before: Workload | null, after: Workload | null): readonly ChangeEffect[] {
  if (!before || !after || before.replicas === 0 || after.replicas === 0) return []
  if ([before, after].some((workload) => !['claims', 'claim'].includes(dataLocationOf(workload).kind)))
    return []
  const [old, current] = [before.pod, after.pod]
  const moved = placement.filter((key) => !equals(old[key] ?? null, current[key] ?? null))
  const isForeign = userOf(old) !== userOf(current) && userOf(current) !== 0
  const hasGroup = get(current, pathOf('securityContext.fsGroup')) !== undefined
  return [
    ...(moved.length > 0 ? [effect('placement-changed', moved.map(scheduling))] : []),
    ...(isForeign && !hasGroup
      ? [
          effect('files-of-another-user', [
            pathOf(`${security}.containerSecurityContext.runAsUser`),
            pathOf(security),
          ]),
        ]
      : []),
  ]
}

/** The user ID of the control plane; root by default. */
function userOf(pod: JsonObject): number {
  const own = get(pod, pathOf('containers.0.securityContext.runAsUser'))
  return Number(own ?? get(pod, pathOf('securityContext.runAsUser')) ?? 0)
}

/** Settings that are fixed at installation, and the first minor version that has them. */
const fixed: readonly (readonly [
  name: EffectName,
  since: number,
  section: string,
  keys: readonly string[],
])[] = [
  // Only `vcluster create --upgrade` rejects these two: pkg/cli/create_helm.go of loft-sh/vcluster.
  [
    'namespaces-fixed',
    26,
    'sync.toHost.namespaces',
    ['enabled', 'mappingsOnly', 'mappings.byName', 'patches'],
  ],
  ['vpn-fixed', 30, 'privateNodes.vpn', ['enabled', 'nodeToNode.enabled']],
]

/**
 * Helm deletes a service account that the values no longer create, although the pods still use it. Measured with Kubernetes 1.36.2: the old
 * pod stops, and no new one is created.
 */
function accountEffects(from: State, to: State): readonly ChangeEffect[] {
  const name = read.text(workloadsOfState(to).controlPlane?.pod, ['serviceAccountName'])
  const [had, has] = [from, to].map(({ manifests }) =>
    manifests.some(
      ({ object }) =>
        object?.['kind'] === 'ServiceAccount' && read.scalar(object, ['metadata', 'name']) === name,
    ),
  )
  return had && !has
    ? [effect('account-removed', [pathOf('controlPlane.advanced.serviceAccount.enabled')])]
    : []
}

const hasNodes = (state: State): boolean => stateValueAt(state, 'privateNodes.enabled') === true

/** Settings that can be changed without an error, but not without side effects. */
function settingEffects(from: State, to: State): readonly ChangeEffect[] {
  const stays = fixed.flatMap(([name, since, section, keys]) => {
    const changed = keys.map((key) => `${section}.${key}`).filter((path) => differs(from, to, path))
    const isOld = Math.min(minorNumberOf(from), minorNumberOf(to)) < since
    return isOld || changed.length === 0 ? [] : [effect(name, changed.map(pathOf))]
  })
  return [
    ...stays,
    // Private nodes can be chosen only at the first deployment. Source: vcluster-docs high-availability.mdx.
    ...(hasNodes(from) === hasNodes(to) ? [] : [effect('node-mode-fixed', [pathOf('privateNodes.enabled')])]),
    ...networkEffects(from, to),
    ...deployedEffects(from, to),
    ...(hasNodes(to) ? [] : [...syncEffects(from, to), ...tenantEffects(from, to)]),
  ]
}

const domain = 'networking.advanced.clusterDomain'

/**
 * Warns about a changed cluster domain or Service range. The domain is part of the issuer of all tokens (pkg/k8s/k8s.go), and the
 * certificate contains the first address of the Service range (pkg/certs). Both in loft-sh/vcluster.
 */
function networkEffects(from: State, to: State): readonly ChangeEffect[] {
  const ranges = ['serviceCIDR', 'networking.serviceCIDR'].filter(
    (path) => differs(from, to, path) && [from, to].some((state) => Boolean(stateValueAt(state, path))),
  )
  return [
    ...(differs(from, to, domain) ? [effect('domain-changed', [pathOf(domain)])] : []),
    ...(ranges.length > 0 ? [effect('service-range-changed', ranges.map(pathOf))] : []),
  ]
}

const isOn = (value: unknown): boolean => value === true || value === 'true' || value === 'auto'

const gatewayApi = pathOf('sync.toHost.gatewayApi')

/**
 * The paths of the synced Gateway API kinds. `gatewayApi.enabled` turns on the first two: gateways and HTTP routes.
 * Source: pkg/util/gatewayapi/enabled.go of loft-sh/vcluster.
 */
const gatewayKinds = (effective: JsonObject): readonly Path[] =>
  ['gateways', 'httpRoutes', 'tlsRoutes', 'backendTLSPolicies']
    .filter(
      (kind, index) =>
        read.flag(effective, [...gatewayApi, kind, 'enabled']) ||
        (index < 2 && read.flag(effective, [...gatewayApi, 'enabled'])),
    )
    .map((kind) => [...gatewayApi, kind])

/** Paths of the synced resource types: `sync.toHost.ingresses`, and one for each custom resource. */
function synced({ effective }: State, direction: 'toHost' | 'fromHost'): readonly Path[] {
  const below = (path: Path): readonly Path[] =>
    Object.keys(read.map(effective, path)).map((key) => [...path, key])
  const base: Path = ['sync', direction]
  const kinds = [...below(base), ...below([...base, 'customResources'])].filter(
    (path) => !isPrefix(gatewayApi, path) && isOn(get(effective, [...path, 'enabled'])),
  )
  return direction === 'toHost' ? [...kinds, ...gatewayKinds(effective)] : kinds
}

/** Identifies a synced resource type without its API version, so that changing `/v1` in a custom resource's key is no change. */
const resourceOf = (path: Path): string => path.join('\n').replace(/\/.*$/, '')

const switches = (paths: readonly Path[]): readonly Path[] => paths.map((path) => [...path, 'enabled'])

/**
 * Warns about objects that remain when syncing is turned off: vCluster does not delete them.
 * Source: pkg/setup/cleanup.go of loft-sh/vcluster, which cleans up replicated Services only.
 */
function syncEffects(from: State, to: State): readonly ChangeEffect[] {
  const left = (direction: 'toHost' | 'fromHost'): readonly Path[] => {
    const now = new Set(synced(to, direction).map(resourceOf))
    // A resource type that the new version does not have was not disabled by the user.
    return synced(from, direction).filter((path) => !now.has(resourceOf(path)) && knows(to.catalog, path))
  }
  const copies = left('toHost')
  // Syncing a custom resource to the host cluster also copies its CRD into the virtual cluster, where it remains too.
  const imports = [...left('fromHost'), ...copies.filter((path) => path[2] === 'customResources')]
  const section = copies.some((path) => isPrefix(gatewayApi, path)) ? { within: gatewayApi } : {}
  return [
    ...(copies.length > 0 ? [effect('copies-left-on-host', switches(copies), section)] : []),
    ...(imports.length > 0 ? [effect('imports-left-in-tenant', switches(imports))] : []),
  ]
}

/** Whether both states have the same values and manifests. */
export const isSame = (from: State, to: State): boolean =>
  equals(from.effective, to.effective) &&
  equals(
    from.manifests.map(({ object }) => object),
    to.manifests.map(({ object }) => object),
  )

/** The effects of a configuration on the running virtual cluster. */
export interface Changes {
  readonly from: State
  readonly to: State
  readonly effects: readonly ChangeEffect[]
  /** The running or the new values came from a URL that left some of them out, so `effects` may be incomplete. */
  readonly isUnknown: boolean
  /** The new chart, with the running one and those between them. */
  readonly chart: LoadedChart
  /** Renders the new state with other overrides. */
  readonly render: (overrides: JsonObject) => State
  /** The worst effect, computed on demand. */
  readonly headline: () => Headline
}

/**
 * All effects on a running virtual cluster when one state replaces the other, errors first, then by name. If the chart rejects the new
 * values, that is the only effect.
 * @param invalid new settings that the rules report as errors
 */
export function effectsOf(from: State, to: State, invalid: readonly Path[] = []): readonly ChangeEffect[] {
  if (to.rejections.length > 0)
    return [
      effect(
        'chart-refuses',
        to.rejections.flatMap(({ path }) => (path ? [path] : [])),
      ),
    ]
  if (isSame(from, to))
    return workloadReplicas(workloadsOfState(to).controlPlane) > 0 ? [effect('no-restart')] : []
  const asPods = [
    ...versionEffects(from, to),
    ...distroEffects(from, to),
    ...storeEffects(from, to),
    ...rejectedEffects(from, to),
    ...serviceEffects(from, to),
    ...accountEffects(from, to),
    ...memberEffects(from, to),
    ...settingEffects(from, to),
    ...dnsEffects(from, to),
    ...deploymentModeEffects(from, to),
  ]
  const found = from.deploymentMode ? effectsWithoutHost(from, to, asPods) : asPods
  const explained = found.filter(({ severity }) => severity === 'error').flatMap(({ paths }) => paths)
  const unexplained = invalid.filter(
    (path) => !explained.some((one) => isPrefix(one, path) || isPrefix(path, one)),
  )
  const errors = unexplained.map((path) => effect('value-invalid', [path]))
  return worstFirst([...found, ...errors, ...(from.deploymentMode ? [] : restartEffects(from, to, found))])
}

/** Errors first, then by name. */
export const worstFirst = (effects: readonly ChangeEffect[]): readonly ChangeEffect[] =>
  effects.toSorted((a, b) => bySeverity(a, b) || (a.effect < b.effect ? -1 : a.effect > b.effect ? 1 : 0))
