import { t } from '../../../i18n/index.ts'
import type { Platform } from '../../chart/facts/platform.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { type HostCheck, buildClusterObjectCheck, buildKubectlGetCheck } from './check.ts'
import { buildCrdCheck } from './custom-resources.ts'
import { buildNetworkPolicyCheck } from './enforcement.ts'
import { buildMatchingNodeCheck } from './nodes.ts'
import { labelsToRequirements, formatLabelSelector, selectorToRequirements } from './label-requirements.ts'
import { findCorednsSyncedToHost } from '../topology/workloads.ts'

// The workloads of tenants run on the host cluster, so each enabled sync setting or integration needs
// something there, such as an Ingress class or Istio. This file builds the checks for that.

/** What the host cluster must have if a section of the values is enabled. All paths are dotted. */
interface SectionPrerequisite {
  readonly mainPath: string
  /** Further sections that need the same from the host cluster. */
  readonly otherPaths?: readonly string[]
  /** `sectionValues` are the values at `mainPath`, or `{}` if only a section of `otherPaths` is enabled. */
  readonly buildChecks: (
    sectionValues: JsonObject,
    platform: Platform | null,
  ) => HostCheck | readonly HostCheck[]
}

const toHost = 'sync.toHost'
const fromHost = 'sync.fromHost'

/**
 * Sources: pkg/controllers/resources and pkg/integrations of loft-sh/vcluster 0.36.1, and its manual.
 * @checked 2026-12-26
 */
const sectionPrerequisites: readonly SectionPrerequisite[] = [
  {
    mainPath: `${fromHost}.ingressClasses`,
    otherPaths: [`${toHost}.ingresses`],
    buildChecks: (sectionValues) =>
      buildKindExistsCheck(
        'IngressClass',
        'ingressclasses',
        t`An Ingress class exists for tenants`,
        sectionValues,
      ),
  },
  {
    mainPath: `${fromHost}.storageClasses`,
    buildChecks: (sectionValues) =>
      buildKindExistsCheck(
        'StorageClass',
        'storageclasses',
        t`A storage class exists for tenants`,
        sectionValues,
      ),
  },
  {
    mainPath: `${fromHost}.priorityClasses`,
    buildChecks: (sectionValues) =>
      buildKindExistsCheck(
        'PriorityClass',
        'priorityclasses',
        t`A priority class exists for tenants`,
        sectionValues,
      ),
  },
  {
    mainPath: `${fromHost}.runtimeClasses`,
    buildChecks: (sectionValues) =>
      buildKindExistsCheck(
        'RuntimeClass',
        'runtimeclasses',
        t`A runtime class exists for tenants`,
        sectionValues,
      ),
  },
  {
    mainPath: `${fromHost}.deviceClasses`,
    otherPaths: [`${toHost}.resourceClaims`, `${toHost}.resourceClaimTemplates`],
    buildChecks: (sectionValues) =>
      buildKindExistsCheck(
        'DeviceClass',
        'deviceclasses.v1.resource.k8s.io',
        t`A device class exists for tenants`,
        sectionValues,
      ),
  },
  {
    mainPath: `${toHost}.persistentVolumes`,
    otherPaths: [`${toHost}.storageClasses`],
    buildChecks: () =>
      buildKindExistsCheck(
        'CSIDriver',
        'csidrivers',
        t`A CSI driver is installed for the volumes of tenants`,
      ),
  },
  {
    mainPath: `${fromHost}.volumeSnapshotClasses`,
    otherPaths: [`${toHost}.volumeSnapshots`, `${toHost}.volumeSnapshotContents`],
    buildChecks: () =>
      buildKindExistsCheck('VolumeSnapshotClass', 'volumesnapshotclasses', t`A volume snapshot class exists`),
  },
  {
    mainPath: 'policies.networkPolicy',
    otherPaths: [`${toHost}.networkPolicies`],
    buildChecks: (_, platform) => buildNetworkPolicyCheck(platform),
  },
  { mainPath: `${toHost}.serviceAccounts`, buildChecks: buildIssuerTrustCheck },
  {
    mainPath: `${fromHost}.gateways`,
    otherPaths: [
      `${fromHost}.gatewayClasses`,
      `${toHost}.gatewayApi`,
      `${toHost}.gatewayApi.gateways`,
      `${toHost}.gatewayApi.httpRoutes`,
      `${toHost}.gatewayApi.tlsRoutes`,
      `${toHost}.gatewayApi.backendTLSPolicies`,
    ],
    buildChecks: listGatewayChecks,
  },
  { mainPath: 'integrations.metricsServer', buildChecks: buildMetricsCheck },
  {
    mainPath: 'integrations.externalSecrets',
    buildChecks: () => buildCrdCheck('externalsecrets.external-secrets.io'),
  },
  {
    mainPath: 'integrations.istio',
    buildChecks: () =>
      buildKubectlGetCheck('istio', t`Istio runs in ambient mode, without DNS capture`, 'daemonset/ztunnel', [
        '--namespace',
        'istio-system',
      ]),
  },
  {
    mainPath: 'integrations.kubeVirt',
    buildChecks: () =>
      buildKubectlGetCheck('kubevirt', t`KubeVirt is deployed`, 'kubevirts', ['--all-namespaces']),
  },
]

/** Matches the annotations with which EKS, GKE and AKS give a service account a cloud identity. */
const identityAnnotationPattern = /^(?:eks\.amazonaws\.com|iam\.gke\.io|azure\.workload\.identity)\//

/** Lists the checks for the classes, nodes and software that the workloads of tenants use. */
export function listTenantWorkloadChecks(
  values: JsonObject,
  platform: Platform | null,
): readonly HostCheck[] {
  // On private nodes, the workloads use nothing of the host cluster.
  if (isEnabled(values, 'privateNodes')) return []
  const sectionChecks = sectionPrerequisites.flatMap(({ mainPath, otherPaths = [], buildChecks }) => {
    if (isEnabled(values, mainPath))
      return buildChecks(read.object(values, splitDottedPath(mainPath)), platform)
    const isOtherSectionEnabled = otherPaths.some((sectionPath) => isEnabled(values, sectionPath))
    return isOtherSectionEnabled ? buildChecks({}, platform) : []
  })
  return [...listTenantPodChecks(values), ...sectionChecks]
}

function isEnabled(values: JsonObject, sectionPath: string): boolean {
  return read.switchAsString(values, splitDottedPath(`${sectionPath}.enabled`)) === 'true'
}

/** Lists the checks for the settings that every tenant pod gets. */
function listTenantPodChecks(values: JsonObject): readonly HostCheck[] {
  const checks: HostCheck[] = []
  // The node labels are enforced even if nodes are not synced.
  const nodeLabels = read.object(values, splitDottedPath(`${fromHost}.nodes.selector.labels`))
  const requirements = labelsToRequirements(nodeLabels)
  if (requirements.length > 0) {
    // A check takes several sets of requirements, of which one must match. Here, there is only one set.
    const labelAlternatives = [requirements]
    checks.push(buildMatchingNodeCheck(labelAlternatives))
  }

  const priorityClass = read.string(values, splitDottedPath(`${toHost}.pods.priorityClassName`))
  if (priorityClass !== '') checks.push(buildClusterObjectCheck('PriorityClass', priorityClass))
  // CoreDNS can use a class of the host cluster only if that is synced into the virtual cluster.
  const dnsClass = read.string(values, splitDottedPath('controlPlane.coredns.priorityClassName'))
  const syncsHostClasses = read.isTrue(values, splitDottedPath(`${fromHost}.priorityClasses.enabled`))
  if (dnsClass !== '' && syncsHostClasses && findCorednsSyncedToHost(values))
    checks.push(buildClusterObjectCheck('PriorityClass', dnsClass))
  const runtimeClass = read.string(values, splitDottedPath(`${toHost}.pods.runtimeClassName`))
  if (runtimeClass !== '') checks.push(buildClusterObjectCheck('RuntimeClass', runtimeClass))

  const annotations = read.object(
    values,
    splitDottedPath('controlPlane.advanced.workloadServiceAccount.annotations'),
  )
  const hasCloudIdentity = Object.keys(annotations).some((key) => identityAnnotationPattern.test(key))
  if (hasCloudIdentity) checks.push(buildIssuerTrustCheck())
  return checks
}

/**
 * Builds the check that at least one object of a kind exists. If the section has a selector, the object must
 * match it.
 */
function buildKindExistsCheck(
  kind: string,
  resourceName: string,
  title: string,
  sectionValues: JsonObject = {},
): HostCheck {
  const requirements = selectorToRequirements(read.object(sectionValues, ['selector']))
  // The suffix `List` and the empty name ask for an object of any name.
  const requiredObject = { kind: `${kind}List`, namespace: null, name: '' }
  if (requirements.length === 0) {
    return {
      id: resourceName,
      requiredObject,
      title,
      command: formatCommandText('kubectl get', resourceName),
    }
  }
  const selector = formatLabelSelector(requirements)
  // `labels` takes several sets of requirements, of which one must match.
  const labelAlternatives = [requirements]
  return {
    id: `${resourceName}/${selector}`,
    requiredObject: { ...requiredObject, labels: labelAlternatives },
    title: t`${title}, with the labels ${selector}`,
    command: formatCommandText('kubectl get', resourceName, ['--selector', selector]),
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

function listGatewayChecks(): readonly HostCheck[] {
  const versionColumn = String.raw`custom-columns=VERSION:.metadata.annotations.gateway\.networking\.k8s\.io/bundle-version`
  return [
    buildKubectlGetCheck(
      'gateway-api',
      t`The CRDs of the Gateway API are version 1.5 or later`,
      'customresourcedefinition/gateways.gateway.networking.k8s.io',
      ['--output', versionColumn],
    ),
    buildKindExistsCheck('GatewayClass', 'gatewayclasses', t`A controller has accepted a Gateway class`),
  ]
}

/** The command of this check prints the OpenID Connect issuer of the host cluster. */
function buildIssuerTrustCheck(): HostCheck {
  return buildKubectlGetCheck(
    'cloud-identity',
    t`If pods use cloud identities, the cloud trusts the issuer of the host cluster`,
    ['--raw', '/.well-known/openid-configuration'],
  )
}
