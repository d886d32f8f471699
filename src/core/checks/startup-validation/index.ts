import { checkClassSelectors, checkDeniedProxyRequests, checkExportedKubeConfig } from './access.ts'
import { checkAutoNodes } from './auto-nodes.ts'
import { checkCorednsAutoscaling } from './coredns-autoscaling.ts'
import { checkValueDecoding } from './decoding.ts'
import { checkGatewaysInOwnNamespace } from './gateways.ts'
import { checkGenericSync } from './generic-sync.ts'
import { checkMappingsToOwnNamespace } from './namespaces.ts'
import { checkSyncPatches } from './patches.ts'
import { checkPrivateNodeSettings } from './private-nodes.ts'
import { checkProxiedResources, checkProxiedResourcesAgree } from './proxy.ts'
import type { StartupCheck, StartupRejection, StartupInput } from './rejection.ts'
import { checkResolveDns } from './resolve-dns.ts'
import { checkSettingsReadAfterApiStart, checkServiceRange } from './late-failures.ts'
import {
  checkDefragTimeoutSign,
  checkSettingCombinations,
  checkSyncDirections,
  checkEnumsAndTolerations,
} from './general-settings.ts'
import { checkAdmissionWebhooks } from './webhooks.ts'

export { checkSyncedCustomResources } from './custom-resources.ts'
export { checkSyncedGateways } from './gateways.ts'
export { checkObjectMappings } from './mappings.ts'
export { parseCustomResourceGroup, isIpAddressForGo, isHostPort, isToleration } from './grammars.ts'
export { findManifestsTemplateParseError } from './manifests-template.ts'
export { checkNamespaceMappings } from './namespaces.ts'
export { listRequiredKubeOvnSettings, listSharedNodeSwitchPaths } from './private-nodes.ts'
export type { StartupRejection } from './rejection.ts'

// The vCluster control plane validates its values when it starts, and exits if one is invalid. This folder
// repeats those checks, so that the user learns about them before installing. Most checks run together in
// `findStartupRejections`. The exports above are for rules that run a single check or need one of its
// helpers.

/** Sources: config/config.go and pkg/config/validation.go of each minor version from 0.20 to 0.38. */
const startupChecks: readonly StartupCheck[] = [
  checkValueDecoding,
  checkEnumsAndTolerations,
  checkSettingCombinations,
  checkSyncDirections,
  checkSyncPatches,
  checkAdmissionWebhooks,
  checkGenericSync,
  checkDeniedProxyRequests,
  checkResolveDns,
  checkExportedKubeConfig,
  checkPrivateNodeSettings,
  checkAutoNodes,
  checkClassSelectors,
  checkServiceRange,
  checkCorednsAutoscaling,
  checkDefragTimeoutSign,
  checkProxiedResourcesAgree,
  checkSettingsReadAfterApiStart,
]

/** Checks of `vcluster create` that the control plane does not repeat. */
const createCommandChecks: readonly StartupCheck[] = [
  checkMappingsToOwnNamespace,
  checkGatewaysInOwnNamespace,
  checkProxiedResources,
]

/**
 * Lists the values that keep the control plane from starting. The real control plane exits at the first one,
 * but this returns all of them.
 */
export const findStartupRejections = (input: StartupInput): readonly StartupRejection[] =>
  startupChecks.flatMap((check) => [...check(input)])

/** Lists everything that only `vcluster create` rejects. */
export const findCreateCommandRejections = (input: StartupInput): readonly StartupRejection[] =>
  createCommandChecks.flatMap((check) => [...check(input)])
