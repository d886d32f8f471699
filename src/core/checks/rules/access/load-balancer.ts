import { t } from '../../../../i18n/index.ts'
import { cloudLoadBalancerAnnotations } from '../../../chart/facts/cloud-networks.ts'
import { type Platform, getPlatformFacts } from '../../../chart/facts/platform.ts'
import { listFixedNodePortsOrZero, hasLoadBalancerService } from '../../../cluster/topology/cloud-use.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'
import {
  detectLoadBalancerPlatform,
  isLoadBalancerOnNodeNetwork,
  isLoadBalancerRestricted,
  listLoadBalancerAnnotations,
  listRequestedAddresses,
  readLoadBalancerClass,
} from './load-balancer-settings.ts'

// These rules check the load balancer that a cloud, or a controller such as MetalLB, creates for the Service
// of the control plane. "Platform" is the kind of host cluster here, such as EKS or GKE.

const serviceSpecPath = splitDottedPath('controlPlane.service.spec')
const serviceTypePath = [...serviceSpecPath, 'type']
const fixedIpPath = [...serviceSpecPath, 'loadBalancerIP']
const allocateNodePortsPath = [...serviceSpecPath, 'allocateLoadBalancerNodePorts']
const annotationsPath = splitDottedPath('controlPlane.service.annotations')
const nodePortQuotaPath = [...splitDottedPath('policies.resourceQuota.quota'), 'services.nodeports']
const awsAnnotationPrefix = 'service.beta.kubernetes.io/aws-load-balancer'
const targetTypeAnnotation = `${awsAnnotationPrefix}-nlb-target-type`
const schemeAnnotation = `${awsAnnotationPrefix}-scheme`

/** Matches a port number other than those of the Service itself, 443 and 10250. */
const otherPortPattern = /^(?!443$|10250$)\d+$/

const withoutNodePorts = { allocateLoadBalancerNodePorts: false }
const gkeInternal = { 'networking.gke.io/load-balancer-type': 'Internal' }

export const loadBalancerRules: readonly Rule[] = [
  {
    id: 'lb-public',
    severity: 'warning',
    title: 'API is open to everyone',
    why: 'The load balancer has no source ranges, no private address and no annotation that keeps it internal.',
    docs: ['loft-sh/vcluster chart/templates/service.yaml@v0.36.1'],
    check: checkPublicAccess,
    examples: {
      bad: [
        loadBalancerExample({}),
        loadBalancerExample({ platform: 'gke' }),
        loadBalancerExample({ platform: 'talos' }),
        loadBalancerExample({ spec: { loadBalancerIP: '203.0.113.7' } }),
        loadBalancerExample({ annotations: { [schemeAnnotation]: 'internet-facing' } }),
        loadBalancerExample({ platform: 'aks', annotations: gkeInternal }),
      ],
      good: [
        {},
        loadBalancerExample({ spec: { loadBalancerSourceRanges: ['10.0.0.0/8'] } }),
        loadBalancerExample({ annotations: gkeInternal }),
        loadBalancerExample({ spec: { loadBalancerIP: '172.20.0.15' } }),
        loadBalancerExample({ spec: { loadBalancerIP: '${LB_IP}' } }),
        loadBalancerExample({ annotations: { 'metallb.io/loadBalancerIPs': '192.168.1.20,fd00::20' } }),
      ],
    },
  },
  {
    id: 'lb-needs-node-ports',
    severity: 'warning',
    title: 'The load balancer needs a node port',
    why: 'By default, the load balancers of EKS send their traffic to a node port, and those of AKS their health probes. Without one, the Service gets no address.',
    docs: [
      'https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/2492',
      'https://github.com/Azure/AKS/issues/3165',
    ],
    check: checkNodePorts,
    examples: {
      bad: [
        loadBalancerExample({ platform: 'eks', spec: withoutNodePorts }),
        loadBalancerExample({ spec: withoutNodePorts, annotations: { [schemeAnnotation]: 'internal' } }),
        aksQuotaExample({ enabled: true }),
        aksQuotaExample({ enabled: true, quota: { 'services.nodeports': 1 } }),
        aksProbeExample({ 'service.beta.kubernetes.io/port_443_health-probe_port': '443' }),
        aksProbeExample({ 'service.beta.kubernetes.io/port_443_no_probe_rule': 'false' }),
      ],
      good: [
        aksProbeExample({ 'service.beta.kubernetes.io/port_443_no_probe_rule': 'true' }),
        loadBalancerExample({ platform: 'eks' }),
        loadBalancerExample({ platform: 'gke', spec: withoutNodePorts }),
        loadBalancerExample({
          platform: 'eks',
          spec: withoutNodePorts,
          annotations: { [targetTypeAnnotation]: 'ip' },
        }),
        loadBalancerExample({
          platform: 'aks',
          spec: { ...withoutNodePorts, externalTrafficPolicy: 'Local' },
        }),
      ],
    },
  },
  {
    id: 'lb-ip-unsupported',
    severity: 'warning',
    title: 'No fixed IP address on EKS',
    why: 'The legacy controller of AWS rejects the field, and the AWS Load Balancer Controller ignores it. The latter takes one address for each subnet, in the annotation aws-load-balancer-eip-allocations or aws-load-balancer-private-ipv4-addresses.',
    docs: [
      'kubernetes/cloud-provider-aws pkg/providers/v1/aws.go',
      'https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/service/annotations/',
    ],
    check(context) {
      const address = read.string(context.values, fixedIpPath)
      if (address === '' || !hasLoadBalancerService(context.values)) return []
      if (detectLoadBalancerPlatform(context) !== 'eks') return []
      const message = t`AWS does not support loadBalancerIP, so the API will not get the address ${address}. Use a DNS name instead.`
      return [
        { paths: [fixedIpPath], message, fix: fix.toConfirm(t`Remove it`, editValue.unset(fixedIpPath)) },
      ]
    },
    examples: {
      bad: [loadBalancerExample({ platform: 'eks', spec: { loadBalancerIP: '10.0.0.5' } })],
      good: [
        loadBalancerExample({ platform: 'eks' }),
        loadBalancerExample({ platform: 'gke', spec: { loadBalancerIP: '10.0.0.5' } }),
      ],
    },
  },
]

function checkPublicAccess(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  if (!hasLoadBalancerService(values) || isLoadBalancerRestricted(context)) return []
  if (isLoadBalancerOnNodeNetwork(context)) {
    const message = t`Everyone who can reach the network of the load balancer can connect. Source ranges limit that.`
    return [
      { paths: [serviceTypePath], severity: 'info', title: t`Load balancer without source ranges`, message },
    ]
  }
  const platform = detectLoadBalancerPlatform(context)
  const message = getPlatformFacts(platform).isCloud
    ? t`The load balancer exposes the API to everyone: set source ranges or make it internal.`
    : t`If the load balancer gets a public address, everyone can reach the API: set source ranges.`
  let finding: RawFinding = { paths: [serviceTypePath], message }
  const isExplicitlyPublic = read.string(values, [...annotationsPath, schemeAnnotation]) === 'internet-facing'
  if (isExplicitlyPublic) finding = { ...finding, severity: 'info' }
  const makeInternalFix = buildMakeInternalFix(values, platform)
  return [makeInternalFix ? { ...finding, fix: makeInternalFix } : finding]
}

/**
 * Returns a fix that adds the platform's annotations for an internal load balancer. Returns null if we do not
 * know these annotations, or if the Service asks for a specific address.
 */
function buildMakeInternalFix(values: JsonObject, platform: Platform | null): Fix | null {
  const internalAnnotations = cloudLoadBalancerAnnotations.find(
    (balancer) => balancer.platform === platform,
  )?.internalAnnotations
  if (!internalAnnotations || listRequestedAddresses(values).length > 0) return null
  const edits = Object.entries(internalAnnotations).map(([key, value]) =>
    editValue.set([...annotationsPath, key], value),
  )
  return fix.toConfirm(t`Make the load balancer internal`, ...edits)
}

function checkNodePorts(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const platform = detectLoadBalancerPlatform(context)
  if (platform !== 'eks' && platform !== 'aks') return []
  if (!hasLoadBalancerService(values) || !lacksNodePort(values)) return []
  const worksWithoutNodePorts =
    platform === 'eks' ? usesIpTargetsOnEks(values) : avoidsNodePortProbesOnAks(values)
  if (worksWithoutNodePorts) return []
  const message =
    platform === 'eks'
      ? t`With allocateLoadBalancerNodePorts: false, AWS creates no load balancer unless it uses IP targets.`
      : t`With allocateLoadBalancerNodePorts: false, AKS usually cannot create the health probe, so the API gets no address.`
  return [{ paths: [allocateNodePortsPath], message, fix: buildAllocateNodePortsFix(context) }]
}

/** Checks whether a port of the Service gets no node port, neither from Kubernetes nor from the values. */
function lacksNodePort(values: JsonObject): boolean {
  const isAllocationDisabled = read.switchAsString(values, allocateNodePortsPath) === 'false'
  // The list has one number for each port of the Service. It is 0 if the values set no node port for it.
  return isAllocationDisabled && listFixedNodePortsOrZero(values).includes(0)
}

/** With IP targets, AWS sends the traffic straight to the pods. */
function usesIpTargetsOnEks(values: JsonObject): boolean {
  const targetType = read.string(values, [...annotationsPath, targetTypeAnnotation])
  if (targetType !== '') return targetType === 'ip'
  const loadBalancerType = read.string(values, [...annotationsPath, `${awsAnnotationPrefix}-type`])
  return readLoadBalancerClass(values) === 'eks.amazonaws.com/nlb' || loadBalancerType === 'nlb-ip'
}

function avoidsNodePortProbesOnAks(values: JsonObject): boolean {
  if (read.string(values, [...serviceSpecPath, 'externalTrafficPolicy']) === 'Local') return true
  return listLoadBalancerAnnotations(values).some(({ key, text }) => {
    const disablesProbe = key.endsWith('_no_probe_rule') && text.toLowerCase() === 'true'
    // A health probe that names a port of the Service goes to its node port, so only another port avoids it
    // (cloud-provider-azure, azure_loadbalancer_healthprobe.go).
    const probesOtherPort = key.endsWith('_health-probe_port') && otherPortPattern.test(text)
    return disablesProbe || probesOtherPort
  })
}

/**
 * Builds the fix that lets Kubernetes allocate node ports again. If the quota for node ports would reject the
 * Service, the fix also raises the quota by the Service's number of ports, so that the old quota remains for
 * other Services.
 */
function buildAllocateNodePortsFix(context: RuleContext): Fix {
  const neededPortCount = listFixedNodePortsOrZero(context.values).length
  const allowedPortCount = quantityToNumber(getAtPath(context.values, nodePortQuotaPath) ?? undefined)
  const isQuotaTooSmall =
    isPolicyRendered(context, policyEnabledPaths.resourceQuota) &&
    allowedPortCount !== null &&
    allowedPortCount < neededPortCount
  const quotaEdits = isQuotaTooSmall
    ? [editValue.set(nodePortQuotaPath, allowedPortCount + neededPortCount)]
    : []
  return fix.toConfirm(t`Allocate node ports`, editValue.unset(allocateNodePortsPath), ...quotaEdits)
}

function loadBalancerExample(options: {
  readonly platform?: Platform
  readonly spec?: JsonObject
  readonly annotations?: JsonObject
}): RuleExample {
  const { platform = null, annotations } = options
  const spec = { type: 'LoadBalancer', ...options.spec }
  const service = annotations ? { spec, annotations } : { spec }
  return { ...ruleExample.controlPlane({ service }), cluster: { platform } }
}

function aksProbeExample(annotations: JsonObject): RuleExample {
  return loadBalancerExample({ platform: 'aks', spec: withoutNodePorts, annotations })
}

function aksQuotaExample(resourceQuota: JsonObject): RuleExample {
  const example = loadBalancerExample({ platform: 'aks', spec: withoutNodePorts })
  return { ...example, overrides: { ...example.overrides, policies: { resourceQuota } } }
}
