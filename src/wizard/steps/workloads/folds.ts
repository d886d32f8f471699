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
import { defineField, syncsWorkloadsToHost } from '../../form/field.ts'
import type { ConfigCondition, FieldEntry, FormRow } from '../../form/step.ts'
import {
  certManagerSwitch,
  deviceSwitch,
  externalSecretsSwitch,
  gatewaySwitch,
  istioSwitch,
  kubeVirtSwitch,
  metricsSwitch,
  nodeSwitch,
  snapshotSwitch,
  volumeSwitch,
} from './features.ts'
import { dnsZoneFields } from './dns-zones.ts'
import { sleepFold } from './sleep.ts'
import { whenInValuesFile } from '../../form/switch.ts'

// The collapsible sections ("folds") of the Workloads step, for settings that few people need. A field is
// declared as `defineField(path, title, help, example, condition)`.

const showOnlyWhen = (when: ConfigCondition, ...entries: readonly FieldEntry[]): readonly FieldEntry[] =>
  entries.map((entry) => ({ ...entry, when }))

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

const installFold: FormRow = {
  title: 'Charts and manifests to install at startup',
  entries: [
    {
      ...defineField(`${deployPath}.helm`, 'Helm charts', 'A chart that you remove later is uninstalled.'),
      example: chartExample,
    },
    defineField(`${deployPath}.manifests`, 'Manifests', 'Applied before the charts.', namespaceExample),
    defineField(
      `${deployPath}.manifestsTemplate`,
      'Manifest template',
      'A Go template, without Helm’s functions.',
    ),
    defineField(
      'experimental.deploy.host.manifests',
      'Manifests on the host',
      'Applied in the host cluster.',
      undefined,
      (config) => resolveDeploymentMode(config) === null,
    ),
  ],
  summarise: (config, view) => {
    const charts = getDottedValue(view.effective, `${deployPath}.helm`)
    const count = Array.isArray(charts) ? charts.length : 0
    const parts: string[] = []
    if (count > 0) parts.push(count === 1 ? t`1 chart` : t`${count} charts`)
    if (manifestPaths.some((path) => whenInValuesFile(path)(config, view))) parts.push(t`manifests`)
    return parts.join(', ') || t`none`
  },
}

const defineSecretStoreFields = (
  when: ConfigCondition,
  tenantStoresKey: string,
  hostStoresKey: string,
): readonly FieldEntry[] =>
  showOnlyWhen(
    allOf(externalSecretsSwitch.isActive, when),
    defineField(
      `integrations.externalSecrets.sync.${tenantStoresKey}.enabled`,
      'Tenant SecretStores',
      'Tenants can create their own.',
    ),
    defineField(
      `integrations.externalSecrets.sync.${hostStoresKey}.enabled`,
      'Host ClusterSecretStores',
      'Tenants can read everything that these stores can.',
    ),
  )

const importsGateways = whenSettingIsTrue('sync.fromHost.gateways.enabled')

const gatewaysFold: FormRow = {
  title: 'Gateway API',
  when: syncsWorkloadsToHost,
  entries: [
    gatewaySwitch,
    defineField(
      'sync.fromHost.gateways',
      'Host Gateways',
      'Tenants attach routes to them.',
      'enabled: true\nmappings:\n  byName:\n    gateways/public: default/public',
    ),
    defineField(
      'sync.toHost.gatewayApi.httpRoutes.enabled',
      'HTTPRoutes',
      'Syncs routes, so that these Gateways serve them.',
      undefined,
      allOf(importsGateways, not(gatewaySwitch.isActive)),
    ),
  ],
}

const customResourcesFold: FormRow = {
  title: 'Custom resources (CRDs)',
  when: syncsWorkloadsToHost,
  entries: [
    defineField(
      'sync.toHost.customResources',
      'Custom resources to the host',
      'Namespaced kinds, named as in kubectl get crd.',
      'servicemonitors.monitoring.coreos.com:\n  enabled: true',
    ),
    defineField(
      'sync.fromHost.customResources',
      'Custom resources from the host',
      'Read-only copies of the host’s objects.',
      'clusterissuers.cert-manager.io:\n  enabled: true\n  scope: Cluster',
    ),
  ],
}

const operatorsFold: FormRow = {
  title: 'cert-manager, External Secrets, Istio, KubeVirt',
  when: syncsWorkloadsToHost,
  entries: [
    certManagerSwitch,
    defineField(
      'integrations.certManager.sync.fromHost.clusterIssuers.selector.labels',
      'ClusterIssuers',
      'Only those with these labels. Default: all.',
      'tenants: allowed',
      certManagerSwitch.isActive,
    ),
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
    const [first = t`off`, ...others] = names
    return others.length > 0 ? t`${first}, ${others.length} more` : first
  },
}

const defineClassSelectorField = (kind: string, title: string): FieldEntry =>
  defineField(
    `sync.fromHost.${kind}.selector.matchLabels`,
    title,
    'Only those with these labels. Default: all.',
    'tenants: allowed',
    (config, view) =>
      whenSettingIsTrue(`sync.fromHost.${kind}.enabled`)(config, view) ||
      whenInValuesFile(`sync.fromHost.${kind}.selector`)(config, view),
  )

const syncedPodsPath = 'sync.toHost.pods'
const metricsServicePath = 'integrations.metricsServer.apiService.service'

const storageFold: FormRow = {
  title: 'Volumes, devices and classes',
  when: syncsWorkloadsToHost,
  entries: [
    volumeSwitch,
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

const syncOptionsFold: FormRow = {
  title: 'Sync options',
  when: syncsWorkloadsToHost,
  entries: [
    defineField(
      'sync.toHost.secrets.all',
      'All Secrets to the host',
      'Includes those that no synced object uses.',
    ),
    defineField(
      'sync.toHost.configMaps.all',
      'All ConfigMaps to the host',
      'Includes those that no synced object uses.',
    ),
    {
      ...defineField(
        `${syncedPodsPath}.runtimeClassName`,
        'Runtime class for all pods',
        'Must exist on the host.',
        'gvisor',
      ),
      format: 'dns-subdomain',
    },
    {
      ...defineField(
        `${syncedPodsPath}.priorityClassName`,
        'Priority class for pods',
        'A host class. With synced classes, for pods without one.',
        'tenants',
      ),
      format: 'dns-subdomain',
    },
    defineField(
      `${syncedPodsPath}.translateImage`,
      'Replace images',
      'The original must match exactly, including its tag.',
      'nginx:1.27: registry.example.com/nginx:1.27',
    ),
    defineField(
      `${syncedPodsPath}.useSecretsForSATokens`,
      'Tokens in Secrets',
      'Keeps service account tokens out of pod annotations.',
    ),
    defineField(
      `${syncedPodsPath}.rewriteHosts.enabled`,
      'Rewrite /etc/hosts',
      'Gives StatefulSet pods their full host name.',
    ),
    ...showOnlyWhen(
      nodeSwitch.isActive,
      defineField(
        'sync.fromHost.nodes.clearImageStatus',
        'Hide node images',
        'The image list reveals what other tenants run.',
      ),
      defineField(
        'sync.fromHost.nodes.syncBackChanges',
        'Writable nodes',
        'Tenants can change labels and taints on host nodes.',
      ),
    ),
    ...showOnlyWhen(
      metricsSwitch.isActive,
      defineField(`${metricsServicePath}.name`, 'Metrics server Service', '', 'metrics-server'),
      defineField(`${metricsServicePath}.namespace`, 'Metrics server namespace', '', 'kube-system'),
      { ...defineField(`${metricsServicePath}.port`, 'Metrics server port', '', '443'), format: 'positive' },
    ),
  ],
}

const networkFold: FormRow = {
  title: 'DNS and network',
  entries: [
    ...dnsZoneFields,
    {
      ...defineField('networking.advanced.clusterDomain', 'Cluster domain', 'The DNS suffix of Services.'),
      format: 'dns-subdomain',
    },
    ...showOnlyWhen(
      syncsWorkloadsToHost,
      defineField(
        'networking.advanced.fallbackHostCluster',
        'Fall back to the host’s DNS',
        'Pods can resolve all Services of the host.',
      ),
      defineField(
        'networking.resolveDNS',
        'DNS rules',
        'Requires embedded CoreDNS.',
        '- hostname: db.example.com\n  target:\n    hostService: shared/postgres',
      ),
      defineField(
        'networking.advanced.proxyKubelets.byHostname',
        'Proxy kubelets by host name',
        'Lets tools such as Prometheus reach a node by its name.',
      ),
      defineField(
        'networking.advanced.proxyKubelets.byIP',
        'Proxy kubelets by IP',
        'Creates one Service on the host for each node.',
      ),
    ),
    ...showOnlyWhen(
      not(syncsWorkloadsToHost),
      defineField('networking.podCIDR', 'Pod CIDR', 'Must not overlap the node network.'),
      defineField('networking.serviceCIDR', 'Service CIDR', 'Must not overlap the pod CIDR.', '10.96.0.0/12'),
    ),
  ],
}

export const workloadFolds: readonly FormRow[] = [
  installFold,
  gatewaysFold,
  operatorsFold,
  customResourcesFold,
  sleepFold,
  storageFold,
  syncOptionsFold,
  networkFold,
]
