import { t } from '../../../../i18n/index.ts'
import { cloudBalancers } from '../../../chart/facts/cloud-networks.ts'
import { type Platform, getPlatformFacts } from '../../../chart/facts/platform.ts'
import { listApiNodePorts, hasLoadBalancer } from '../../../cluster/topology/cloud-use.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { isPathPrefix, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'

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

const readAnnotations = (values: JsonObject): readonly (readonly [key: string, text: string])[] =>
  Object.entries(read.object(values, annotationsPath)).map(([key, value]) => [
    key,
    read.scalarAsString(value, []),
  ])
const readLoadBalancerClass = (values: JsonObject): string =>
  read.string(values, [...serviceSpecPath, 'loadBalancerClass'])

/** Each cloud reads only its own annotations. */
const cloudAnnotationPatterns = [
  ['eks', /\/aws-/],
  ['gke', /gke\.io|google\.com/],
  ['aks', /\/azure-/],
] as const

const findAnnotationCloud = (key: string): Platform | undefined =>
  cloudAnnotationPatterns.find(([, pattern]) => pattern.test(key))?.[0]

/**
 * Returns the platform whose controller serves the load balancer: the one that the user stated, or else the
 * only cloud whose annotations are set. Returns null if it is unknown, or if the load balancer class belongs
 * to another controller.
 */
export function detectLoadBalancerPlatform({ values, cluster }: RuleContext): Platform | null {
  const loadBalancerClass = readLoadBalancerClass(values)
  const belongsToCloud = loadBalancerClass === '' || /aws|gke\.io/.test(loadBalancerClass)
  if (!belongsToCloud) return null
  const annotatedClouds = new Set(readAnnotations(values).flatMap(([key]) => findAnnotationCloud(key) ?? []))
  const [firstCloud = null] = annotatedClouds
  return cluster.platform ?? (annotatedClouds.size > 1 ? null : firstCloud)
}

/** RFC 1918, RFC 6598, loopback, and the unique local addresses of IPv6. */
const privateBlocks = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  '127.0.0.0/8',
  'fc00::/7',
]

const isPrivateAddress = (text: string): boolean =>
  !text.includes('/') && privateBlocks.some((block) => containsIpRange(block, text))

/** Matches annotations that ask for addresses, such as `metallb.io/loadBalancerIPs`. */
const addressAnnotationPattern = /(?:balancer-?ips?|[-/]ips|-ipv[46]|-ipv4-addresses)$/i

/**
 * Lists the addresses that the Service asks for. MetalLB, kube-vip, Cilium and the clouds each have an
 * annotation for them.
 */
const readRequestedAddresses = (values: JsonObject): readonly string[] =>
  [
    read.string(values, fixedIpPath),
    ...readAnnotations(values)
      .filter(([key]) => addressAnnotationPattern.test(key))
      .map(([, text]) => text),
  ].flatMap((text) => text.split(/[\s,]+/).filter(Boolean))

/** Checks whether source ranges, an annotation or a private address limit who can reach the load balancer. */
function isRestricted({ values, placeholderPaths, cluster: { platform } }: RuleContext): boolean {
  const isReadByPlatform = (key: string): boolean =>
    !getPlatformFacts(platform).isCloud || (findAnnotationCloud(key) ?? platform) === platform
  // The clouds write either `…-scheme: internal` or `…-internal: "true"`.
  const restrictsAccess = ([key, text]: readonly [string, string]): boolean =>
    isReadByPlatform(key) &&
    (/^internal$/i.test(text) || (/internal|source-ranges$/i.test(key) && text !== 'false'))
  const addresses = readRequestedAddresses(values)
  // A placeholder that another tool fills in may become a private address. Another rule reports it as not
  // checked.
  const hasAddressPlaceholder = placeholderPaths.some((path) => {
    const specKey = path[serviceSpecPath.length]
    return (
      isPathPrefix(serviceSpecPath, path) &&
      (specKey === 'loadBalancerIP' || specKey === 'loadBalancerSourceRanges')
    )
  })
  return (
    hasAddressPlaceholder ||
    readAnnotations(values).some(restrictsAccess) ||
    read.list(values, [...serviceSpecPath, 'loadBalancerSourceRanges']).length > 0 ||
    (addresses.length > 0 && addresses.every(isPrivateAddress)) ||
    readLoadBalancerClass(values) === 'tailscale'
  )
}

/**
 * Load balancers outside the clouds take their address from the network of the nodes, which is usually
 * private.
 */
const isOnNodeNetwork = ({ values, cluster: { platform } }: RuleContext): boolean =>
  platform === 'kind' ||
  getPlatformFacts(platform).hasLoadBalancer !== undefined ||
  [readLoadBalancerClass(values), ...readAnnotations(values).map(([key]) => key)].some((name) =>
    /metallb|kube-vip|cilium/.test(name),
  )

/**
 * Returns a fix that adds the cloud's annotations for an internal load balancer. Returns undefined if we do
 * not know them, or if the Service asks for a public address.
 */
function buildMakeInternalFix(context: RuleContext): Fix | undefined {
  const cloud = cloudBalancers.find(({ platform }) => platform === detectLoadBalancerPlatform(context))
  if (!cloud || readRequestedAddresses(context.values).length > 0) return undefined
  const edits = Object.entries(cloud.internal).map(([key, value]) =>
    editValue.set([...annotationsPath, key], value),
  )
  return fix.toConfirm(t`Make the load balancer internal`, ...edits)
}

/** Matches a port number other than those of the Service itself, 443 and 10250. */
const otherPortPattern = /^(?!443$|10250$)\d+$/

/** Checks whether the Service tells the cloud not to use its node ports for traffic and health probes. */
function bypassesNodePorts(values: JsonObject, platform: 'eks' | 'aks'): boolean {
  const annotations = readAnnotations(values)
  if (platform === 'aks')
    return (
      read.string(values, [...serviceSpecPath, 'externalTrafficPolicy']) === 'Local' ||
      annotations.some(([key, text]) => key.endsWith('_no_probe_rule') && text.toLowerCase() === 'true') ||
      // A health probe that names a port of the Service goes to its node port, so only another port avoids it
      // (cloud-provider-azure, azure_loadbalancer_healthprobe.go).
      annotations.some(([key, text]) => key.endsWith('_health-probe_port') && otherPortPattern.test(text))
    )
  const target = read.string(values, [...annotationsPath, targetTypeAnnotation])
  const defaultsToIp =
    readLoadBalancerClass(values) === 'eks.amazonaws.com/nlb' ||
    read.string(values, [...annotationsPath, `${awsAnnotationPrefix}-type`]) === 'nlb-ip'
  return target === 'ip' || (target === '' && defaultsToIp)
}

/** The fix also raises the quota for node ports if that would otherwise reject the Service. */
function buildAllocateNodePortsFix(context: RuleContext): Fix {
  const neededPorts = listApiNodePorts(context.values).length
  const allowedPorts = quantityToNumber(getAtPath(context.values, nodePortQuotaPath) ?? undefined)
  const isQuotaTooSmall =
    isPolicyRendered(context, policyEnabledPaths.resourceQuota) &&
    allowedPorts !== null &&
    allowedPorts < neededPorts
  const quotaEdits = isQuotaTooSmall ? [editValue.set(nodePortQuotaPath, allowedPorts + neededPorts)] : []
  return fix.toConfirm(t`Allocate node ports`, editValue.unset(allocateNodePortsPath), ...quotaEdits)
}

const loadBalancerExample = (
  platform: Platform | null,
  spec: JsonObject = {},
  annotations?: JsonObject,
): RuleExample => ({
  ...ruleExample.controlPlane({
    service: { spec: { type: 'LoadBalancer', ...spec }, ...(annotations && { annotations }) },
  }),
  cluster: { platform },
})
const withoutNodePorts = { allocateLoadBalancerNodePorts: false }
const gkeInternal = { 'networking.gke.io/load-balancer-type': 'Internal' }

export const loadBalancerRules: readonly Rule[] = [
  {
    id: 'lb-public',
    severity: 'warning',
    title: 'API is open to everyone',
    why: 'The load balancer has no source ranges, no private address and no annotation that keeps it internal.',
    docs: ['loft-sh/vcluster chart/templates/service.yaml@v0.36.1'],
    check(context) {
      const { values } = context
      if (!hasLoadBalancer(values) || isRestricted(context)) return []
      if (isOnNodeNetwork(context)) {
        const message = t`Everyone who can reach the network of the load balancer can connect. Source ranges limit that.`
        return [
          {
            paths: [serviceTypePath],
            severity: 'info',
            title: t`Load balancer without source ranges`,
            message,
          },
        ]
      }
      const isIntended =
        read.string(values, [...annotationsPath, `${awsAnnotationPrefix}-scheme`]) === 'internet-facing'
      const makeInternalFix = buildMakeInternalFix(context)
      return [
        {
          paths: [serviceTypePath],
          message: getPlatformFacts(detectLoadBalancerPlatform(context)).isCloud
            ? t`The load balancer exposes the API to everyone: set source ranges or make it internal.`
            : t`If the load balancer gets a public address, everyone can reach the API: set source ranges.`,
          ...(isIntended && { severity: 'info' }),
          ...(makeInternalFix && { fix: makeInternalFix }),
        },
      ]
    },
    examples: {
      bad: [
        loadBalancerExample(null),
        loadBalancerExample('gke'),
        loadBalancerExample('talos'),
        loadBalancerExample(null, { loadBalancerIP: '203.0.113.7' }),
        loadBalancerExample(null, {}, { [`${awsAnnotationPrefix}-scheme`]: 'internet-facing' }),
        loadBalancerExample('aks', {}, gkeInternal),
      ],
      good: [
        {},
        loadBalancerExample(null, { loadBalancerSourceRanges: ['10.0.0.0/8'] }),
        loadBalancerExample(null, {}, gkeInternal),
        loadBalancerExample(null, { loadBalancerIP: '172.20.0.15' }),
        loadBalancerExample(null, { loadBalancerIP: '${LB_IP}' }),
        loadBalancerExample(null, {}, { 'metallb.io/loadBalancerIPs': '192.168.1.20,fd00::20' }),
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
    check(context) {
      const { values } = context
      const platform = detectLoadBalancerPlatform(context)
      if (platform !== 'eks' && platform !== 'aks') return []
      // A node port of 0 means that the values set none.
      const lacksPort =
        read.switchAsString(values, allocateNodePortsPath) === 'false' && listApiNodePorts(values).includes(0)
      if (!hasLoadBalancer(values) || !lacksPort || bypassesNodePorts(values, platform)) return []
      const message =
        platform === 'eks'
          ? t`With allocateLoadBalancerNodePorts: false, AWS creates no load balancer unless it uses IP targets.`
          : t`With allocateLoadBalancerNodePorts: false, AKS usually cannot create the health probe, so the API gets no address.`
      return [{ paths: [allocateNodePortsPath], message, fix: buildAllocateNodePortsFix(context) }]
    },
    examples: {
      bad: [
        loadBalancerExample('eks', withoutNodePorts),
        loadBalancerExample(null, withoutNodePorts, { [`${awsAnnotationPrefix}-scheme`]: 'internal' }),
        {
          overrides: {
            ...loadBalancerExample('aks', withoutNodePorts).overrides,
            policies: { resourceQuota: { enabled: true } },
          },
          cluster: { platform: 'aks' },
        },
        {
          overrides: {
            ...loadBalancerExample('aks', withoutNodePorts).overrides,
            policies: { resourceQuota: { enabled: true, quota: { 'services.nodeports': 1 } } },
          },
          cluster: { platform: 'aks' },
        },
        loadBalancerExample('aks', withoutNodePorts, {
          'service.beta.kubernetes.io/port_443_health-probe_port': '443',
        }),
        loadBalancerExample('aks', withoutNodePorts, {
          'service.beta.kubernetes.io/port_443_no_probe_rule': 'false',
        }),
      ],
      good: [
        loadBalancerExample('aks', withoutNodePorts, {
          'service.beta.kubernetes.io/port_443_no_probe_rule': 'true',
        }),
        loadBalancerExample('eks'),
        loadBalancerExample('gke', withoutNodePorts),
        loadBalancerExample('eks', withoutNodePorts, { [targetTypeAnnotation]: 'ip' }),
        loadBalancerExample('aks', { ...withoutNodePorts, externalTrafficPolicy: 'Local' }),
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
      if (address === '' || !hasLoadBalancer(context.values) || detectLoadBalancerPlatform(context) !== 'eks')
        return []
      const message = t`AWS does not support loadBalancerIP, so the API will not get the address ${address}. Use a DNS name instead.`
      return [
        { paths: [fixedIpPath], message, fix: fix.toConfirm(t`Remove it`, editValue.unset(fixedIpPath)) },
      ]
    },
    examples: {
      bad: [loadBalancerExample('eks', { loadBalancerIP: '10.0.0.5' })],
      good: [loadBalancerExample('eks'), loadBalancerExample('gke', { loadBalancerIP: '10.0.0.5' })],
    },
  },
]
