import { t } from '../../../i18n/index.ts'
import type { Platform } from '../../chart/facts/platform.ts'
import type { JsonObject } from '../../text/json.ts'
import { commandText } from '../../text/shell/command.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { type HostCheck, clusterObject, softwareCheck } from './check.ts'
import { definitionCheck } from './custom-resources.ts'
import { enforcementCheck } from './enforcement.ts'
import { labelSelectorNeeds, labelSelectorText, matchingNode, selectorNeeds } from './nodes.ts'

const isEnabled = (values: JsonObject, section: string): boolean =>
  read.word(values, pathOf(`${section}.enabled`)) === 'true'

/** Asks for any object of a kind, or for one that the selector of a section matches. */
function anyOf(kind: string, plural: string, title: string, section: JsonObject = {}): HostCheck {
  const labels = labelSelectorNeeds(read.map(section, ['selector']))
  const needs = { kind: `${kind}List`, namespace: null, name: '' }
  if (labels.length === 0) return { id: plural, needs, title, command: commandText('kubectl get', plural) }
  const selector = labelSelectorText(labels)
  return {
    id: `${plural}/${selector}`,
    needs: { ...needs, labels: [labels] },
    title: t`${title}, with the labels ${selector}`,
    command: commandText('kubectl get', plural, ['--selector', selector]),
  }
}

function metricsCheck(integration: JsonObject): HostCheck {
  const service = read.map(integration, ['apiService', 'service'])
  const name = read.scalar(service, ['name']) || 'metrics-server'
  const namespace = read.scalar(service, ['namespace']) || 'kube-system'
  return {
    id: `metrics/${namespace}/${name}`,
    needs: { kind: 'Service', namespace, name },
    title: t`The metrics API is available through the Service ${namespace}/${name}`,
    command: commandText('kubectl get', 'apiservice/v1beta1.metrics.k8s.io'),
    expected: t`You should see ${`${namespace}/${name}, AVAILABLE True`}.`,
  }
}

const gatewayChecks = (): readonly HostCheck[] => [
  softwareCheck(
    'gateway-api',
    t`The CRDs of the Gateway API are version 1.5 or later`,
    'customresourcedefinition/gateways.gateway.networking.k8s.io',
    [
      '--output',
      String.raw`custom-columns=VERSION:.metadata.annotations.gateway\.networking\.k8s\.io/bundle-version`,
    ],
  ),
  anyOf('GatewayClass', 'gatewayclasses', t`A controller has accepted a Gateway class`),
]

const identityCheck = (): HostCheck =>
  softwareCheck(
    'cloud-identity',
    t`If pods use cloud identities, the cloud trusts the issuer of the host cluster`,
    ['--raw', '/.well-known/openid-configuration'],
  )

const [to, from] = ['sync.toHost', 'sync.fromHost']

/**
 * What the host cluster must have if one of these sections is enabled. The function gets the first section.
 * Sources: pkg/controllers/resources and pkg/integrations of loft-sh/vcluster 0.36.1, and its manual.
 * @checked 2026-12-26
 */
const bySwitch: readonly (readonly [
  sections: readonly string[],
  checks: (section: JsonObject, platform: Platform | null) => HostCheck | readonly HostCheck[],
])[] = [
  [
    [`${from}.ingressClasses`, `${to}.ingresses`],
    (section) => anyOf('IngressClass', 'ingressclasses', t`An Ingress class exists for tenants`, section),
  ],
  [
    [`${from}.storageClasses`],
    (section) => anyOf('StorageClass', 'storageclasses', t`A storage class exists for tenants`, section),
  ],
  [
    [`${from}.priorityClasses`],
    (section) => anyOf('PriorityClass', 'priorityclasses', t`A priority class exists for tenants`, section),
  ],
  [
    [`${from}.runtimeClasses`],
    (section) => anyOf('RuntimeClass', 'runtimeclasses', t`A runtime class exists for tenants`, section),
  ],
  [
    [`${from}.deviceClasses`, `${to}.resourceClaims`, `${to}.resourceClaimTemplates`],
    (section) =>
      anyOf('DeviceClass', 'deviceclasses.v1.resource.k8s.io', t`A device class exists for tenants`, section),
  ],
  [
    [`${to}.persistentVolumes`, `${to}.storageClasses`],
    () => anyOf('CSIDriver', 'csidrivers', t`A CSI driver is installed for the volumes of tenants`),
  ],
  [
    [`${from}.volumeSnapshotClasses`, `${to}.volumeSnapshots`, `${to}.volumeSnapshotContents`],
    () => anyOf('VolumeSnapshotClass', 'volumesnapshotclasses', t`A volume snapshot class exists`),
  ],
  [['policies.networkPolicy', `${to}.networkPolicies`], (_, platform) => enforcementCheck(platform)],
  [[`${to}.serviceAccounts`], identityCheck],
  [
    [
      `${from}.gateways`,
      `${from}.gatewayClasses`,
      ...['', '.gateways', '.httpRoutes', '.tlsRoutes', '.backendTLSPolicies'].map(
        (kind) => `${to}.gatewayApi${kind}`,
      ),
    ],
    gatewayChecks,
  ],
  [['integrations.metricsServer'], metricsCheck],
  [['integrations.externalSecrets'], () => definitionCheck('externalsecrets.external-secrets.io')],
  [
    ['integrations.istio'],
    () =>
      softwareCheck('istio', t`Istio runs in ambient mode, without DNS capture`, 'daemonset/ztunnel', [
        '--namespace',
        'istio-system',
      ]),
  ],
  [
    ['integrations.kubeVirt'],
    () => softwareCheck('kubevirt', t`KubeVirt is deployed`, 'kubevirts', ['--all-namespaces']),
  ],
]

/** Annotations with which EKS, GKE and AKS give a service account a cloud identity. */
const identityKey = /^(?:eks\.amazonaws\.com|iam\.gke\.io|azure\.workload\.identity)\//

/** What every pod of the tenants gets. The labels of the nodes are enforced even if nodes are not synced. */
function tenantPodChecks(values: JsonObject): readonly HostCheck[] {
  const labels = selectorNeeds(read.map(values, pathOf(`${from}.nodes.selector.labels`)))
  const priority = read.text(values, pathOf(`${to}.pods.priorityClassName`))
  const runtime = read.text(values, pathOf(`${to}.pods.runtimeClassName`))
  const account = read.map(values, pathOf('controlPlane.advanced.workloadServiceAccount.annotations'))
  return [
    ...(labels.length > 0 ? [matchingNode([labels])] : []),
    ...(priority === '' ? [] : [clusterObject('PriorityClass', priority)]),
    ...(runtime === '' ? [] : [clusterObject('RuntimeClass', runtime)]),
    ...(Object.keys(account).some((key) => identityKey.test(key)) ? [identityCheck()] : []),
  ]
}

/** The classes, nodes and software that the workloads of tenants use. With private nodes, they use nothing of the host cluster. */
export function workloadChecks(values: JsonObject, platform: Platform | null): readonly HostCheck[] {
  if (isEnabled(values, 'privateNodes')) return []
  const switched = bySwitch.flatMap(([sections, checks]) => {
    const [first = ''] = sections
    if (!sections.some((section) => isEnabled(values, section))) return []
    return checks(isEnabled(values, first) ? read.map(values, pathOf(first)) : {}, platform)
  })
  return [...tenantPodChecks(values), ...switched]
}
