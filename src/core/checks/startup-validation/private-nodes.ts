import { t } from '../../../i18n/index.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import type { JsonObject } from '../../text/json.ts'
import { findShapeMismatches, securityShapes } from './free-form.ts'
import { isHostPort } from './grammars.ts'
import {
  isSectionEnabled,
  findSettingEntries,
  readScalarAtDottedPath,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { missingSettingMessage, invalidFormatMessage } from './wording.ts'

// Repeats the checks of private nodes that the vCluster control plane runs at startup. Some features work
// only with private nodes, and others only on the nodes of the host cluster. `minor` is the chart's minor
// version: 36 for 0.36.

const kubeOvnPath = 'controlPlane.advanced.cloudControllerManager.kubeOvn'
const privateNodesSwitch = [splitDottedPath('privateNodes.enabled')]

/** Lists the switches of features that need the nodes of the host cluster. */
export const listSharedNodeFeatures = (minor: number): readonly string[] => [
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

/** Lists the settings that Kube-OVN requires. Its routes to pods require two more. */
export function listRequiredKubeOvnSettings(values: JsonObject): readonly string[] {
  const podRouteSettings = isSectionEnabled(values, `${kubeOvnPath}.podRoutes`)
    ? ['networking.podCIDR', `${kubeOvnPath}.loadBalancers.backendSubnet`]
    : []
  return [`${kubeOvnPath}.vpc`, `${kubeOvnPath}.loadBalancers.externalSubnet`, ...podRouteSettings]
}

export function* checkPrivateNodeSettings(input: StartupInput): Generator<StartupRejection> {
  if (input.chartMinor < 26) return
  yield* isSectionEnabled(input.values, 'privateNodes')
    ? checkWithPrivateNodes(input)
    : checkWithoutPrivateNodes(input)
}

function* checkWithoutPrivateNodes({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const privateOnlyPaths = [
    ...(readScalarAtDottedPath(values, 'controlPlane.endpoint') === '' ? [] : ['controlPlane.endpoint']),
    ...['deploy.csi.kubeVirt', kubeOvnPath].flatMap((path) =>
      chartMinor >= 37 && isSectionEnabled(values, path) ? [`${path}.enabled`] : [],
    ),
    ...(chartMinor >= 29 && chartMinor <= 35 && isSectionEnabled(values, 'deploy.volumeSnapshotController')
      ? ['deploy.volumeSnapshotController.enabled']
      : []),
  ]
  for (const path of privateOnlyPaths)
    yield {
      path: splitDottedPath(path),
      relatedPaths: privateNodesSwitch,
      pathToRemove: splitDottedPath(path),
      message: t`${path} needs private nodes: enable them, or remove it.`,
    }
}

function* checkWithPrivateNodes({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const endpoint = readScalarAtDottedPath(values, 'controlPlane.endpoint')
  if (endpoint !== '' && !isHostPort(endpoint))
    yield {
      path: splitDottedPath('controlPlane.endpoint'),
      message: invalidFormatMessage(endpoint, 'HOST:PORT'),
    }
  if (chartMinor >= 37 && isSectionEnabled(values, kubeOvnPath))
    for (const path of listRequiredKubeOvnSettings(values))
      if (readScalarAtDottedPath(values, path) === '')
        yield { path: splitDottedPath(path), message: missingSettingMessage(path) }
  for (const path of listSharedNodeFeatures(chartMinor))
    if (readScalarAtDottedPath(values, path) === 'true')
      yield {
        path: splitDottedPath(path),
        message: t`${path} cannot be used with private nodes: disable it.`,
      }
  if (chartMinor >= 34)
    for (const [key, shape] of Object.entries(securityShapes))
      for (const [path, context] of findSettingEntries(values, `privateNodes.autoUpgrade.${key}`))
        yield* findShapeMismatches(shape, context, path)
}
