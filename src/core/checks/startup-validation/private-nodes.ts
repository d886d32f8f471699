import { t } from '../../../i18n/index.ts'
import { pathOf } from '../../text/values/tree.ts'
import type { JsonObject } from '../../text/json.ts'
import { misfits, securityShapes } from './free-form.ts'
import { isHostPort } from './grammars.ts'
import { isEnabledAt, places, settingText, type StartupRejection, type StartupInput } from './rejection.ts'
import { missing, wrongForm } from './wording.ts'

const kubeOvn = 'controlPlane.advanced.cloudControllerManager.kubeOvn'
const needs = [pathOf('privateNodes.enabled')]

/** Features that need the nodes of the host cluster. */
export const sharedNodeFeatures = (minor: number): readonly string[] => [
  'integrations.metricsServer.enabled',
  'integrations.certManager.enabled',
  'integrations.externalSecrets.enabled',
  'integrations.istio.enabled',
  'integrations.kubeVirt.enabled',
  'controlPlane.coredns.embedded',
  'controlPlane.hostPathMapper.enabled',
  'sync.toHost.namespaces.enabled',
  ...(minor <= 27 ? ['experimental.isolatedControlPlane.enabled'] : []),
  ...(minor <= 32 ? ['controlPlane.distro.k3s.enabled'] : []),
]

/** Required settings of Kube-OVN. Its routes to pods need more, which is not checked here. */
export function kubeOvnNeeds(values: JsonObject): readonly string[] {
  const forPods = isEnabledAt(values, `${kubeOvn}.podRoutes`)
    ? ['networking.podCIDR', `${kubeOvn}.loadBalancers.backendSubnet`]
    : []
  return [`${kubeOvn}.vpc`, `${kubeOvn}.loadBalancers.externalSubnet`, ...forPods]
}

/** Settings that depend on whether the virtual cluster has its own nodes. */
export function* privateNodeChecks(start: StartupInput): Generator<StartupRejection> {
  if (start.minor < 26) return
  yield* isEnabledAt(start.values, 'privateNodes') ? withNodes(start) : withoutNodes(start)
}

function* withoutNodes({ values, minor }: StartupInput): Generator<StartupRejection> {
  const only = [
    ...(settingText(values, 'controlPlane.endpoint') === '' ? [] : ['controlPlane.endpoint']),
    ...['deploy.csi.kubeVirt', kubeOvn].flatMap((path) =>
      minor >= 37 && isEnabledAt(values, path) ? [`${path}.enabled`] : [],
    ),
    ...(minor >= 29 && minor <= 35 && isEnabledAt(values, 'deploy.volumeSnapshotController')
      ? ['deploy.volumeSnapshotController.enabled']
      : []),
  ]
  for (const path of only)
    yield {
      path: pathOf(path),
      needs,
      remove: pathOf(path),
      message: t`${path} needs private nodes: enable them, or remove it.`,
    }
}

function* withNodes({ values, minor }: StartupInput): Generator<StartupRejection> {
  const endpoint = settingText(values, 'controlPlane.endpoint')
  if (endpoint !== '' && !isHostPort(endpoint))
    yield { path: pathOf('controlPlane.endpoint'), message: wrongForm(endpoint, 'HOST:PORT') }
  if (minor >= 37 && isEnabledAt(values, kubeOvn))
    for (const path of kubeOvnNeeds(values))
      if (settingText(values, path) === '') yield { path: pathOf(path), message: missing(path) }
  for (const path of sharedNodeFeatures(minor))
    if (settingText(values, path) === 'true')
      yield { path: pathOf(path), message: t`${path} cannot be used with private nodes: disable it.` }
  if (minor >= 34)
    for (const [key, shape] of Object.entries(securityShapes))
      for (const [path, context] of places(values, `privateNodes.autoUpgrade.${key}`))
        yield* misfits(shape, context, path)
}
