import { t } from '../../../i18n/index.ts'
import type { Platform } from '../../chart/facts/platform.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { type HostCheck, buildClusterObjectCheck, buildKubectlGetCheck } from './check.ts'
import { buildCrdCheck } from './custom-resources.ts'
import { buildNetworkPolicyCheck } from './enforcement.ts'
import {
  selectorToRequirements,
  formatLabelSelector,
  buildMatchingNodeCheck,
  labelsToRequirements,
} from './nodes.ts'

// The workloads of tenants run on the host cluster, so each enabled sync setting or integration needs
// something there, such as an Ingress class or Istio. This file builds the checks for that.

const isEnabled = (values: JsonObject, section: string): boolean =>
  read.switchAsString(values, splitDottedPath(`${section}.enabled`)) === 'true'

/** Builds the check that any object of a kind exists, or one that the selector of a section matches. */
function buildAnyObjectCheck(
  kind: string,
  plural: string,
  title: string,
  section: JsonObject = {},
): HostCheck {
  const labels = selectorToRequirements(read.object(section, ['selector']))
  const needs = { kind: `${kind}List`, namespace: null, name: '' }
  if (labels.length === 0)
    return { id: plural, requiredObject: needs, title, command: formatCommandText('kubectl get', plural) }
  const selector = formatLabelSelector(labels)
  return {
    id: `${plural}/${selector}`,
    requiredObject: { ...needs, labels: [labels] },
    title: t`${title}, with the labels ${selector}`,
    command: formatCommandText('kubectl get', plural, ['--selector', selector]),
  }
}

function buildMetricsCheck(integration: JsonObject): HostCheck {
  const service = read.object(integration, ['apiService', 'service'])
  const name = read.scalarAsString(service, ['name']) || 'metrics-server'
  const namespace = read.scalarAsString(service, ['namespace']) || 'kube-system'
  return {
    id: `metrics/${namespace}/${name}`,
    requiredObject: { kind: 'Service', namespace, name },
    title: t`The metrics API is available through the Service ${namespace}/${name}`,
    command: formatCommandText('kubectl get', 'apiservice/v1beta1.metrics.k8s.io'),
    expectedOutput: t`You should see ${`${namespace}/${name}, AVAILABLE True`}.`,
  }
}

const listGatewayChecks = (): readonly HostCheck[] => [
  buildKubectlGetCheck(
    'gateway-api',
    t`The CRDs of the Gateway API are version 1.5 or later`,
    'customresourcedefinition/gateways.gateway.networking.k8s.io',
    [
      '--output',
      String.raw`custom-columns=VERSION:.metadata.annotations.gateway\.networking\.k8s\.io/bundle-version`,
    ],
  ),
  buildAnyObjectCheck('GatewayClass', 'gatewayclasses', t`A controller has accepted a Gateway class`),
]

const buildIdentityCheck = (): HostCheck =>
  buildKubectlGetCheck(
    'cloud-identity',
    t`If pods use cloud identities, the cloud trusts the issuer of the host cluster`,
    ['--raw', '/.well-known/openid-configuration'],
  )

const toHost = 'sync.toHost'
const fromHost = 'sync.fromHost'

/**
 * What the host cluster must have if one of these sections is enabled. The function gets the values of the
 * first section, or `{}` if only another one is enabled.
 * Sources: pkg/controllers/resources and pkg/integrations of loft-sh/vcluster 0.36.1, and its manual.
 * @checked 2026-12-26
 */
const checksPerSection: readonly (readonly [
  sections: readonly string[],
  checks: (section: JsonObject, platform: Platform | null) => HostCheck | readonly HostCheck[],
])[] = [
  [
    [`${fromHost}.ingressClasses`, `${toHost}.ingresses`],
    (section) =>
      buildAnyObjectCheck('IngressClass', 'ingressclasses', t`An Ingress class exists for tenants`, section),
  ],
  [
    [`${fromHost}.storageClasses`],
    (section) =>
      buildAnyObjectCheck('StorageClass', 'storageclasses', t`A storage class exists for tenants`, section),
  ],
  [
    [`${fromHost}.priorityClasses`],
    (section) =>
      buildAnyObjectCheck(
        'PriorityClass',
        'priorityclasses',
        t`A priority class exists for tenants`,
        section,
      ),
  ],
  [
    [`${fromHost}.runtimeClasses`],
    (section) =>
      buildAnyObjectCheck('RuntimeClass', 'runtimeclasses', t`A runtime class exists for tenants`, section),
  ],
  [
    [`${fromHost}.deviceClasses`, `${toHost}.resourceClaims`, `${toHost}.resourceClaimTemplates`],
    (section) =>
      buildAnyObjectCheck(
        'DeviceClass',
        'deviceclasses.v1.resource.k8s.io',
        t`A device class exists for tenants`,
        section,
      ),
  ],
  [
    [`${toHost}.persistentVolumes`, `${toHost}.storageClasses`],
    () =>
      buildAnyObjectCheck('CSIDriver', 'csidrivers', t`A CSI driver is installed for the volumes of tenants`),
  ],
  [
    [`${fromHost}.volumeSnapshotClasses`, `${toHost}.volumeSnapshots`, `${toHost}.volumeSnapshotContents`],
    () =>
      buildAnyObjectCheck('VolumeSnapshotClass', 'volumesnapshotclasses', t`A volume snapshot class exists`),
  ],
  [
    ['policies.networkPolicy', `${toHost}.networkPolicies`],
    (_, platform) => buildNetworkPolicyCheck(platform),
  ],
  [[`${toHost}.serviceAccounts`], buildIdentityCheck],
  [
    [
      `${fromHost}.gateways`,
      `${fromHost}.gatewayClasses`,
      ...['', '.gateways', '.httpRoutes', '.tlsRoutes', '.backendTLSPolicies'].map(
        (kind) => `${toHost}.gatewayApi${kind}`,
      ),
    ],
    listGatewayChecks,
  ],
  [['integrations.metricsServer'], buildMetricsCheck],
  [['integrations.externalSecrets'], () => buildCrdCheck('externalsecrets.external-secrets.io')],
  [
    ['integrations.istio'],
    () =>
      buildKubectlGetCheck('istio', t`Istio runs in ambient mode, without DNS capture`, 'daemonset/ztunnel', [
        '--namespace',
        'istio-system',
      ]),
  ],
  [
    ['integrations.kubeVirt'],
    () => buildKubectlGetCheck('kubevirt', t`KubeVirt is deployed`, 'kubevirts', ['--all-namespaces']),
  ],
]

/** Annotations with which EKS, GKE and AKS give a service account a cloud identity. */
const identityKey = /^(?:eks\.amazonaws\.com|iam\.gke\.io|azure\.workload\.identity)\//

/**
 * Lists the checks for the settings that every tenant pod gets. The node labels are enforced even if nodes
 * are not synced.
 */
function listTenantPodChecks(values: JsonObject): readonly HostCheck[] {
  const labels = labelsToRequirements(
    read.object(values, splitDottedPath(`${fromHost}.nodes.selector.labels`)),
  )
  const priority = read.string(values, splitDottedPath(`${toHost}.pods.priorityClassName`))
  const runtime = read.string(values, splitDottedPath(`${toHost}.pods.runtimeClassName`))
  const accountAnnotations = read.object(
    values,
    splitDottedPath('controlPlane.advanced.workloadServiceAccount.annotations'),
  )
  return [
    ...(labels.length > 0 ? [buildMatchingNodeCheck([labels])] : []),
    ...(priority === '' ? [] : [buildClusterObjectCheck('PriorityClass', priority)]),
    ...(runtime === '' ? [] : [buildClusterObjectCheck('RuntimeClass', runtime)]),
    ...(Object.keys(accountAnnotations).some((key) => identityKey.test(key)) ? [buildIdentityCheck()] : []),
  ]
}

/**
 * The classes, nodes and software that the workloads of tenants use. With private nodes, they use nothing of
 * the host cluster.
 */
export function listTenantWorkloadChecks(
  values: JsonObject,
  platform: Platform | null,
): readonly HostCheck[] {
  if (isEnabled(values, 'privateNodes')) return []
  const sectionChecks = checksPerSection.flatMap(([sections, buildChecks]) => {
    const [firstSection = ''] = sections
    if (!sections.some((section) => isEnabled(values, section))) return []
    return buildChecks(
      isEnabled(values, firstSection) ? read.object(values, splitDottedPath(firstSection)) : {},
      platform,
    )
  })
  return [...listTenantPodChecks(values), ...sectionChecks]
}
