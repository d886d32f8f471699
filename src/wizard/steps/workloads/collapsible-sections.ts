import { resolveDeploymentMode } from '../../../core/index.ts'
import { t, translate } from '../../../i18n/index.ts'
import {
  allOf,
  beforeVersion,
  whenSettingIsTrue,
  not,
  sinceVersion,
  getDottedValue,
} from '../../form/conditions.ts'
import { syncsWorkloadsToHost } from '../../form/field.ts'
import type { ConfigCondition, FieldEntry, FormRow } from '../../form/step.ts'
import {
  certManagerSwitch,
  deviceSwitch,
  externalSecretsSwitch,
  gatewaySwitch,
  istioSwitch,
  kubeVirtSwitch,
  metricsSwitch,
  syncRealNodesSwitch,
  snapshotSwitch,
  tenantPersistentVolumesSwitch,
} from './features.ts'
import { dnsZoneFields } from './dns-zones.ts'
import { sleepWhenIdleSection } from './sleep.ts'
import { whenInValuesFile } from '../../form/switch.ts'
import { limitToSyncedWorkloads, limitEntryToSyncedWorkloads } from '../../form/synced-workloads.ts'

// The collapsible sections of the Workloads step, for settings that few people need. A section's `summarise`
// returns a short text about its current state.

/** Gives all fields the same condition for being shown. The fields must have no condition of their own. */
const showOnlyWhen = (
  isShown: ConfigCondition,
  ...fields: readonly Omit<FieldEntry, 'when'>[]
): readonly FieldEntry[] => fields.map((field) => ({ ...field, when: isShown }))

const deployPath = 'experimental.deploy.vcluster'
const manifestPaths = [
  `${deployPath}.manifests`,
  `${deployPath}.manifestsTemplate`,
  'experimental.deploy.host.manifests',
]

const chartExample = `- chart:
    name: podinfo
    repo: https://stefanprodan.github.io/podinfo
    version: 6.7.1
  release:
    name: podinfo
    namespace: podinfo
  values: |
    replicaCount: 2`
const namespaceExample = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop'

const startupInstallSection: FormRow = {
  title: 'Charts and manifests to install at startup',
  entries: [
    {
      path: `${deployPath}.helm`,
      title: 'Helm charts',
      help: 'A chart that you remove later is uninstalled.',
      example: chartExample,
    },
    {
      path: `${deployPath}.manifests`,
      title: 'Manifests',
      help: 'Applied before the charts.',
      example: namespaceExample,
    },
    {
      path: `${deployPath}.manifestsTemplate`,
      title: 'Manifest template',
      help: 'A Go template, without Helm’s functions.',
    },
    {
      path: 'experimental.deploy.host.manifests',
      title: 'Manifests on the host',
      help: 'Applied in the host cluster.',
      when: (config) => resolveDeploymentMode(config) === null,
    },
  ],
  summarise: (config, view) => {
    const charts = getDottedValue(view.effectiveValues, `${deployPath}.helm`)
    const chartCount = Array.isArray(charts) ? charts.length : 0
    const hasManifests = manifestPaths.some((path) => {
      const isInValuesFile = whenInValuesFile(path)
      return isInValuesFile(config, view)
    })
    const parts: string[] = []
    if (chartCount > 0) parts.push(chartCount === 1 ? t`1 chart` : t`${chartCount} charts`)
    if (hasManifests) parts.push(t`manifests`)
    return parts.join(', ') || t`none`
  },
}

/** Defines the two switches for the stores of External Secrets, whose keys differ between chart versions. */
const defineSecretStoreFields = (
  isShown: ConfigCondition,
  tenantStoresKey: string,
  hostStoresKey: string,
): readonly FieldEntry[] =>
  showOnlyWhen(
    allOf(externalSecretsSwitch.isActive, isShown),
    {
      path: `integrations.externalSecrets.sync.${tenantStoresKey}.enabled`,
      title: 'Tenant SecretStores',
      help: 'Tenants can create their own.',
    },
    {
      path: `integrations.externalSecrets.sync.${hostStoresKey}.enabled`,
      title: 'Host ClusterSecretStores',
      help: 'Tenants can read everything that these stores can.',
    },
  )

const importsGateways = whenSettingIsTrue('sync.fromHost.gateways.enabled')

const gatewaysSection: FormRow = {
  title: 'Gateway API',
  entries: [
    gatewaySwitch,
    {
      path: 'sync.fromHost.gateways',
      title: 'Host Gateways',
      help: 'Tenants attach routes to them.',
      example: 'enabled: true\nmappings:\n  byName:\n    gateways/public: default/public',
    },
    {
      path: 'sync.toHost.gatewayApi.httpRoutes.enabled',
      title: 'HTTPRoutes',
      help: 'Syncs routes, so that these Gateways serve them.',
      when: allOf(importsGateways, not(gatewaySwitch.isActive)),
    },
  ],
}

const customResourcesSection: FormRow = {
  title: 'Custom resources (CRDs)',
  entries: [
    {
      path: 'sync.toHost.customResources',
      title: 'Custom resources to the host',
      help: 'Namespaced kinds, named as in kubectl get crd.',
      example: 'servicemonitors.monitoring.coreos.com:\n  enabled: true',
    },
    {
      path: 'sync.fromHost.customResources',
      title: 'Custom resources from the host',
      help: 'Read-only copies of the host’s objects.',
      example: 'clusterissuers.cert-manager.io:\n  enabled: true\n  scope: Cluster',
    },
  ],
}

const operatorsSection: FormRow = {
  title: 'cert-manager, External Secrets, Istio, KubeVirt',
  entries: [
    certManagerSwitch,
    {
      path: 'integrations.certManager.sync.fromHost.clusterIssuers.selector.labels',
      title: 'ClusterIssuers',
      help: 'Only those with these labels. Default: all.',
      example: 'tenants: allowed',
      when: certManagerSwitch.isActive,
    },
    externalSecretsSwitch,
    ...defineSecretStoreFields(sinceVersion('0.27'), 'toHost.stores', 'fromHost.clusterStores'),
    ...defineSecretStoreFields(beforeVersion('0.27'), 'stores', 'clusterStores'),
    istioSwitch,
    kubeVirtSwitch,
  ],
  summarise: (config, view) => {
    const names = [certManagerSwitch, externalSecretsSwitch, istioSwitch, kubeVirtSwitch]
      .filter((operatorSwitch) => operatorSwitch.isActive(config, view))
      .map(({ title }) => translate(title))
    const [firstName, ...otherNames] = names
    if (firstName === undefined) return t`off`
    return otherNames.length > 0 ? t`${firstName}, ${otherNames.length} more` : firstName
  },
}

function defineClassSelectorField(kind: string, title: string): FieldEntry {
  const isKindSynced = whenSettingIsTrue(`sync.fromHost.${kind}.enabled`)
  const hasSelector = whenInValuesFile(`sync.fromHost.${kind}.selector`)
  return {
    path: `sync.fromHost.${kind}.selector.matchLabels`,
    title,
    help: 'Only those with these labels. Default: all.',
    example: 'tenants: allowed',
    when: (config, view) => isKindSynced(config, view) || hasSelector(config, view),
  }
}

const syncedPodsPath = 'sync.toHost.pods'
const metricsServicePath = 'integrations.metricsServer.apiService.service'

const volumesDevicesAndClassesSection: FormRow = {
  title: 'Volumes, devices and classes',
  entries: [
    tenantPersistentVolumesSwitch,
    snapshotSwitch,
    deviceSwitch,
    defineClassSelectorField('storageClasses', 'Visible storage classes'),
    defineClassSelectorField('ingressClasses', 'Visible Ingress classes'),
    defineClassSelectorField('priorityClasses', 'Visible priority classes'),
    defineClassSelectorField('runtimeClasses', 'Visible runtime classes'),
    defineClassSelectorField('deviceClasses', 'Visible device classes'),
    defineClassSelectorField('gatewayClasses', 'Visible Gateway classes'),
  ],
}

const syncOptionsSection: FormRow = {
  title: 'Sync options',
  entries: [
    {
      path: 'sync.toHost.secrets.all',
      title: 'All Secrets to the host',
      help: 'Includes those that no synced object uses.',
    },
    {
      path: 'sync.toHost.configMaps.all',
      title: 'All ConfigMaps to the host',
      help: 'Includes those that no synced object uses.',
    },
    {
      path: `${syncedPodsPath}.runtimeClassName`,
      title: 'Runtime class for all pods',
      help: 'Must exist on the host.',
      example: 'gvisor',
      format: 'dns-subdomain',
    },
    {
      path: `${syncedPodsPath}.priorityClassName`,
      title: 'Priority class for pods',
      help: 'Must exist on the host. A pod’s own synced class wins.',
      example: 'tenants',
      format: 'dns-subdomain',
    },
    {
      path: `${syncedPodsPath}.translateImage`,
      title: 'Replace images',
      help: 'The original must match exactly, including its tag.',
      example: 'nginx:1.27: registry.example.com/nginx:1.27',
    },
    {
      path: `${syncedPodsPath}.useSecretsForSATokens`,
      title: 'Tokens in Secrets',
      help: 'Keeps service account tokens out of pod annotations.',
    },
    {
      path: `${syncedPodsPath}.rewriteHosts.enabled`,
      title: 'Rewrite /etc/hosts',
      help: 'Gives StatefulSet pods their full host name.',
    },
    ...showOnlyWhen(
      syncRealNodesSwitch.isActive,
      {
        path: 'sync.fromHost.nodes.clearImageStatus',
        title: 'Hide node images',
        help: 'The image list reveals what other tenants run.',
      },
      {
        path: 'sync.fromHost.nodes.syncBackChanges',
        title: 'Writable nodes',
        help: 'Tenants can change labels and taints on host nodes.',
      },
    ),
    ...showOnlyWhen(
      metricsSwitch.isActive,
      {
        path: `${metricsServicePath}.name`,
        title: 'Metrics server Service',
        help: '',
        example: 'metrics-server',
      },
      {
        path: `${metricsServicePath}.namespace`,
        title: 'Metrics server namespace',
        help: '',
        example: 'kube-system',
      },
      {
        path: `${metricsServicePath}.port`,
        title: 'Metrics server port',
        help: '',
        example: '443',
        format: 'positive',
      },
    ),
  ],
}

const networkSection: FormRow = {
  title: 'DNS and network',
  entries: [
    ...dnsZoneFields,
    {
      path: 'networking.advanced.clusterDomain',
      title: 'Cluster domain',
      help: 'The DNS suffix of Services.',
      format: 'dns-subdomain',
    },
    ...[
      {
        path: 'networking.advanced.fallbackHostCluster',
        title: 'Fall back to the host’s DNS',
        help: 'Pods can resolve all Services of the host.',
      },
      {
        path: 'networking.resolveDNS',
        title: 'DNS rules',
        help: 'Requires embedded CoreDNS.',
        example: '- hostname: db.example.com\n  target:\n    hostService: shared/postgres',
      },
      {
        path: 'networking.advanced.proxyKubelets.byHostname',
        title: 'Proxy kubelets by host name',
        help: 'Lets tools such as Prometheus reach a node by its name.',
      },
      {
        path: 'networking.advanced.proxyKubelets.byIP',
        title: 'Proxy kubelets by IP',
        help: 'Creates one Service on the host for each node.',
      },
    ].map(limitEntryToSyncedWorkloads),
    ...showOnlyWhen(
      not(syncsWorkloadsToHost),
      { path: 'networking.podCIDR', title: 'Pod CIDR', help: 'Must not overlap the node network.' },
      {
        path: 'networking.serviceCIDR',
        title: 'Service CIDR',
        help: 'Must not overlap the pod CIDR.',
        example: '10.96.0.0/12',
      },
    ),
  ],
}

export const workloadCollapsibleSections: readonly FormRow[] = [
  startupInstallSection,
  ...[
    gatewaysSection,
    operatorsSection,
    customResourcesSection,
    sleepWhenIdleSection,
    volumesDevicesAndClassesSection,
    syncOptionsSection,
  ].map(limitToSyncedWorkloads),
  networkSection,
]
