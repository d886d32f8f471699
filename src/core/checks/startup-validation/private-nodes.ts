import { t } from '../../../i18n/index.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import type { JsonObject } from '../../text/json.ts'
import { findGoTypeMismatches, securityContextGoTypes } from './go-types.ts'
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
// only with private nodes, and others only on the shared nodes of the host cluster.

// Minor versions of the chart are numbers: 26 for 0.26.
const firstMinorWithPrivateNodes = 26
const lastMinorWithIsolatedControlPlane = 27
const firstMinorCheckingSnapshotController = 29
const lastMinorWithK3s = 32
const firstMinorCheckingSecurityContexts = 34
const lastMinorCheckingSnapshotController = 35
const firstMinorCheckingKubeOvnAndKubeVirt = 37

const kubeOvnPath = 'controlPlane.advanced.cloudControllerManager.kubeOvn'
const privateNodesEnabledPath = splitDottedPath('privateNodes.enabled')

export function* checkPrivateNodeSettings(input: StartupInput): Generator<StartupRejection> {
  const { values, chartMinor } = input
  if (chartMinor < firstMinorWithPrivateNodes) return
  if (!isSectionEnabled(values, 'privateNodes')) {
    yield* rejectSettingsNeedingPrivateNodes(input)
    return
  }
  yield* checkEndpointFormat(values)
  if (chartMinor >= firstMinorCheckingKubeOvnAndKubeVirt) yield* checkKubeOvnSettings(values)
  yield* rejectFeaturesNeedingSharedNodes(input)
  if (chartMinor >= firstMinorCheckingSecurityContexts) yield* checkAutoUpgradeSecurityContexts(values)
}

/** Lists the dotted paths of the switches whose features need the nodes of the host cluster. */
export function listSharedNodeSwitchPaths(chartMinor: number): readonly string[] {
  const switchPaths = [
    'integrations.metricsServer.enabled',
    'integrations.certManager.enabled',
    'integrations.externalSecrets.enabled',
    'integrations.istio.enabled',
    'integrations.kubeVirt.enabled',
    'controlPlane.coredns.embedded',
    'controlPlane.hostPathMapper.enabled',
    'sync.toHost.namespaces.enabled',
  ]
  if (chartMinor <= lastMinorWithIsolatedControlPlane)
    switchPaths.push('experimental.isolatedControlPlane.enabled')
  if (chartMinor <= lastMinorWithK3s) switchPaths.push('controlPlane.distro.k3s.enabled')
  return switchPaths
}

/** Lists the dotted paths of the settings that Kube-OVN requires. Its routes to pods require two more. */
export function listRequiredKubeOvnSettings(values: JsonObject): readonly string[] {
  const requiredPaths = [`${kubeOvnPath}.vpc`, `${kubeOvnPath}.loadBalancers.externalSubnet`]
  if (isSectionEnabled(values, `${kubeOvnPath}.podRoutes`)) {
    requiredPaths.push('networking.podCIDR', `${kubeOvnPath}.loadBalancers.backendSubnet`)
  }
  return requiredPaths
}

function* rejectSettingsNeedingPrivateNodes({
  values,
  chartMinor,
}: StartupInput): Generator<StartupRejection> {
  const hasEndpoint = readScalarAtDottedPath(values, 'controlPlane.endpoint') !== ''
  if (hasEndpoint) yield buildNeedsPrivateNodesRejection('controlPlane.endpoint')
  for (const section of listSectionsNeedingPrivateNodes(chartMinor)) {
    if (isSectionEnabled(values, section)) yield buildNeedsPrivateNodesRejection(`${section}.enabled`)
  }
}

function listSectionsNeedingPrivateNodes(chartMinor: number): readonly string[] {
  const checksSnapshotController =
    chartMinor >= firstMinorCheckingSnapshotController && chartMinor <= lastMinorCheckingSnapshotController
  if (checksSnapshotController) return ['deploy.volumeSnapshotController']
  if (chartMinor >= firstMinorCheckingKubeOvnAndKubeVirt) return ['deploy.csi.kubeVirt', kubeOvnPath]
  return []
}

function buildNeedsPrivateNodesRejection(dottedPath: string): StartupRejection {
  const path = splitDottedPath(dottedPath)
  return {
    path,
    relatedPaths: [privateNodesEnabledPath],
    pathToRemove: path,
    message: t`${dottedPath} needs private nodes: enable them, or remove it.`,
  }
}

function* checkEndpointFormat(values: JsonObject): Generator<StartupRejection> {
  const endpoint = readScalarAtDottedPath(values, 'controlPlane.endpoint')
  if (endpoint === '' || isHostPort(endpoint)) return
  yield {
    path: splitDottedPath('controlPlane.endpoint'),
    message: invalidFormatMessage(endpoint, 'HOST:PORT'),
  }
}

function* checkKubeOvnSettings(values: JsonObject): Generator<StartupRejection> {
  if (!isSectionEnabled(values, kubeOvnPath)) return
  for (const dottedPath of listRequiredKubeOvnSettings(values)) {
    const isMissing = readScalarAtDottedPath(values, dottedPath) === ''
    if (isMissing) yield { path: splitDottedPath(dottedPath), message: missingSettingMessage(dottedPath) }
  }
}

function* rejectFeaturesNeedingSharedNodes({
  values,
  chartMinor,
}: StartupInput): Generator<StartupRejection> {
  for (const switchPath of listSharedNodeSwitchPaths(chartMinor)) {
    // Compared as text, both `true` and `"true"` count.
    const isEnabled = readScalarAtDottedPath(values, switchPath) === 'true'
    if (!isEnabled) continue
    yield {
      path: splitDottedPath(switchPath),
      message: t`${switchPath} cannot be used with private nodes: disable it.`,
    }
  }
}

/** Checks that the fields of the security contexts in `privateNodes.autoUpgrade` have the expected types. */
function* checkAutoUpgradeSecurityContexts(values: JsonObject): Generator<StartupRejection> {
  // `key` is the name of a security context, such as `podSecurityContext`.
  for (const [key, expectedShape] of Object.entries(securityContextGoTypes)) {
    for (const [path, securityContext] of findSettingEntries(values, `privateNodes.autoUpgrade.${key}`)) {
      yield* findGoTypeMismatches(expectedShape, securityContext, path)
    }
  }
}
