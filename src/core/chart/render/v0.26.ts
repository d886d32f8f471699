import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import {
  type NetworkParts,
  type RbacParts,
  type TemplateContext,
  type WorkloadParts,
  deriveOlderChart,
} from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { buildSleepModeWakePorts } from './templates/services.ts'
import { hostNodeRules, createCustomResourceRules } from './templates/shared-rules.ts'
import { chart as newer } from './v0.27.ts'
import { buildKonnectivityPorts } from './v0.30.ts'
import { whenTruthy, whenAll } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.26, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.

// The Service has three ports for konnectivity.

const ports = { 'kon-agent': 8132, 'kon-admin': 8133, 'kon-health': 8134 }

const networkParts = {
  buildExtraServicePorts: (context) => [
    ...buildKonnectivityPorts(context, ports),
    ...buildSleepModeWakePorts(context),
  ],
} satisfies Partial<NetworkParts>

// The Role grants full rights even with private nodes, and the keys of custom resources have no `/version`
// suffix to remove.

const externalSecretsGroup = 'external-secrets.io'
const syncSection = 'integrations.externalSecrets.sync'
const hasExternalSecrets = whenTruthy('integrations.externalSecrets.enabled')
const useWholeKey = (key: string): string => key

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    core: () => hostNodeRules,
    externalSecrets: grantRulesWhen(
      whenAll(hasExternalSecrets, whenTruthy(`${syncSection}.externalSecrets.enabled`)),
      buildPolicyRule(externalSecretsGroup, ['externalsecrets'], rbacVerbs.all),
    ),
    secretStores: grantRulesWhen(
      whenAll(hasExternalSecrets, whenTruthy(`${syncSection}.stores.enabled`)),
      buildPolicyRule(externalSecretsGroup, ['secretstores'], rbacVerbs.all),
    ),
    customResources: createCustomResourceRules('sync.toHost.customResources', rbacVerbs.all, useWholeKey),
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    clusterSecretStores: grantRulesWhen(
      whenAll(hasExternalSecrets, whenTruthy(`${syncSection}.clusterStores.enabled`)),
      buildPolicyRule(externalSecretsGroup, ['clustersecretstores'], rbacVerbs.getListWatch),
    ),
    customResources: createCustomResourceRules(
      'sync.fromHost.customResources',
      rbacVerbs.getListWatch,
      useWholeKey,
    ),
  }),
} satisfies Partial<RbacParts>

/** Ports `vcluster.k8s.image.tag`: the image includes node binaries only if private nodes import them. */
function formatKubernetesTag(context: TemplateContext): string {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const needsFullImage =
    isTruthyInGo(context.getValue('privateNodes.enabled')) &&
    isTruthyInGo(context.getValue('privateNodes.importNodeBinaries'))
  const tag = isTruthyInGo(version) ? version : context.getValue('controlPlane.distro.k8s.image.tag')
  return `${toGoStringOrEmpty(tag)}${needsFullImage ? '-full' : ''}`
}

// templates/_init-containers.tpl
const workloadParts = { formatKubernetesImageTag: formatKubernetesTag } satisfies Partial<WorkloadParts>

/** Chart 0.26, as changes to 0.27. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
