// Collects the help texts of all settings, and looks them up by path. Load this module with `import()`,
// because the first page does not need it.
import { type Path, findDataAtPath, buildPathTree } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import type { HelpTable, SettingHelp } from '../form/step.ts'
import {
  controlPlaneAdvancedHelp,
  corednsHelp,
  distroHelp,
  exposureHelp,
  standaloneHelp,
} from './control-plane.ts'
import { deployHelp } from './deploy.ts'
import {
  experimentalDeployHelp,
  experimentalDockerHelp,
  nodeMonitorsHelp,
  experimentalHelp,
} from './experimental.ts'
import { exportKubeConfigHelp } from './export-kubeconfig.ts'
import { genericSyncHelp } from './generic-sync.ts'
import { kubernetesComponentsHelp } from './kubernetes.ts'
import { autoNodesHelp, privateNodesHelp } from './nodes.ts'
import { generalHelp } from './general.ts'
import { integrationsHelp } from './integrations.ts'
import { networkingHelp } from './networking.ts'
import { vclusterPlatformHelp } from './vcluster-platform.ts'
import { centralAdmissionHelp, limitsHelp, networkPolicyHelp } from './policies.ts'
import { rbacHelp } from './rbac.ts'
import { pluginsHelp } from './plugins.ts'
import { availabilityHelp, volumeHelp, placementHelp, podHelp } from './pods.ts'
import { legacySnapshotsHelp, snapshotsHelp } from './snapshots.ts'
import { controlPlaneSectionsHelp, controlPlanePodSectionsHelp } from './control-plane-sections.ts'
import { backingStoreSectionsHelp, backingStoreFieldsHelp } from './backing-stores.ts'
import { syncFromHostHelp, gatewaysFromHostHelp } from './sync-from-host.ts'
import { gatewayApiToHostHelp, syncPodsHelp, syncToHostHelp } from './sync-to-host.ts'
import { addYamlAdvice } from './yaml-advice.ts'
export { type HelpTable, type SettingHelp } from '../form/step.ts'

/**
 * The help for every setting and section, in tables that map a dotted path to a title and a text. No path is
 * in two tables. Source: the values and the manual of vCluster, last compared on the date below.
 * @checked 2026-12-22
 */
export const helpTables: readonly HelpTable[] = [
  controlPlaneSectionsHelp,
  kubernetesComponentsHelp,
  backingStoreFieldsHelp,
  availabilityHelp,
  placementHelp,
  volumeHelp,
  podHelp,
  distroHelp,
  backingStoreSectionsHelp,
  controlPlanePodSectionsHelp,
  corednsHelp,
  exposureHelp,
  controlPlaneAdvancedHelp,
  standaloneHelp,
  networkingHelp,
  limitsHelp,
  networkPolicyHelp,
  centralAdmissionHelp,
  syncToHostHelp,
  syncPodsHelp,
  gatewayApiToHostHelp,
  syncFromHostHelp,
  gatewaysFromHostHelp,
  rbacHelp,
  exportKubeConfigHelp,
  integrationsHelp,
  privateNodesHelp,
  autoNodesHelp,
  deployHelp,
  pluginsHelp,
  vclusterPlatformHelp,
  snapshotsHelp,
  legacySnapshotsHelp,
  generalHelp,
  experimentalHelp,
  experimentalDeployHelp,
  experimentalDockerHelp,
  nodeMonitorsHelp,
  genericSyncHelp,
]

const helpTree = buildPathTree(helpTables.flatMap((table) => Object.entries(table)))

/**
 * Returns the English entry of a setting or section. The path may have list indices and actual keys, or `[]`
 * and `*` as in catalogs: `networking.resolveDNS[].hostname`.
 */
export function findHelpEntry(path: Path): SettingHelp | undefined {
  const entryOrNull = findDataAtPath(helpTree, path)
  return entryOrNull ?? undefined
}

/** Returns the help of a setting or section in the reader's language. */
export function findHelpText(path: Path): string | undefined {
  const entry = findHelpEntry(path)
  return entry && translate(entry.help)
}

/** Returns the help for people who edit a values file. */
export function findYamlHelpText(path: Path): string | undefined {
  const help = findHelpText(path)
  return help && addYamlAdvice(help, path)
}
