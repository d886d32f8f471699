import { type Platform, getPlatformFacts } from '../../../chart/facts/platform.ts'
import type { Path, JsonObject } from '../../../text/json.ts'
import { isPathPrefix, splitDottedPath, read } from '../../../text/values/tree.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import type { RuleContext } from '../../engine/rule.ts'

// Reads what the Service of the control plane says about its load balancer: which platform provides it, which
// addresses it asks for, and whether access is restricted. A platform is a kind of host cluster, such as EKS
// or GKE.

interface Annotation {
  readonly key: string
  readonly text: string
}

const serviceSpecPath = splitDottedPath('controlPlane.service.spec')
const loadBalancerIpPath = [...serviceSpecPath, 'loadBalancerIP']
const sourceRangesPath = [...serviceSpecPath, 'loadBalancerSourceRanges']
const annotationsPath = splitDottedPath('controlPlane.service.annotations')

/**
 * Each platform reads only its own annotations, such as `service.beta.kubernetes.io/aws-load-balancer-type`
 * on EKS.
 */
const platformAnnotations: readonly { readonly platform: Platform; readonly keyPattern: RegExp }[] = [
  { platform: 'eks', keyPattern: /\/aws-/ },
  { platform: 'gke', keyPattern: /gke\.io|google\.com/ },
  { platform: 'aks', keyPattern: /\/azure-/ },
]

/** Matches the load balancer classes of the clouds, such as `eks.amazonaws.com/nlb`. */
const cloudClassPattern = /aws|gke\.io/

/**
 * Matches a class or annotation of a controller that works without a cloud, such as
 * `metallb.io/loadBalancerIPs`.
 */
const onPremisesControllerPattern = /metallb|kube-vip|cilium/

/**
 * Matches the annotations that ask for addresses. Their keys end like `loadBalancerIPs`, `load-balancer-ip`,
 * `/ips`, `-ipv6` or `-ipv4-addresses`.
 */
const addressAnnotationPattern = /(?:balancer-?ips?|[-/]ips|-ipv[46]|-ipv4-addresses)$/i

/** Matches the spaces or commas in `10.0.0.1, 10.0.0.2`. */
const addressSeparatorPattern = /[\s,]+/

/** RFC 1918, RFC 6598, loopback, and the unique local addresses of IPv6. */
const privateIpRanges = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  '127.0.0.0/8',
  'fc00::/7',
]

/**
 * Returns the platform whose controller serves the load balancer: the platform that the user stated, or else
 * the only one whose annotations are set. Returns null if it is unknown, or if the load balancer class
 * belongs to another controller.
 */
export function detectLoadBalancerPlatform({ values, cluster }: RuleContext): Platform | null {
  const loadBalancerClass = readLoadBalancerClass(values)
  const isCloudClass = loadBalancerClass === '' || cloudClassPattern.test(loadBalancerClass)
  if (!isCloudClass) return null
  return cluster.platform ?? findOnlyAnnotatedPlatform(values)
}

/**
 * Checks whether source ranges, an annotation, a private address or the class `tailscale` limit who can reach
 * the load balancer.
 */
export function isLoadBalancerRestricted({ values, placeholderPaths, cluster }: RuleContext): boolean {
  // A placeholder that another tool fills in may become a private address. The rule `value-filled-later`
  // reports it as not checked.
  if (placeholderPaths.some(isAddressPath)) return true
  const activeAnnotations = listLoadBalancerAnnotations(values).filter(({ key }) =>
    isReadByPlatform(key, cluster.platform),
  )
  if (activeAnnotations.some(isRestrictingAnnotation)) return true
  if (read.list(values, sourceRangesPath).length > 0) return true
  const addresses = listRequestedAddresses(values)
  if (addresses.length > 0 && addresses.every(isPrivateAddress)) return true
  return readLoadBalancerClass(values) === 'tailscale'
}

/**
 * Load balancers outside the clouds take their address from the network of the nodes, which is usually
 * private.
 */
export function isLoadBalancerOnNodeNetwork({ values, cluster: { platform } }: RuleContext): boolean {
  // `hasBuiltInLoadBalancer` is true or false for the platforms outside the clouds, such as k3s and bare
  // metal. It is undefined for the others.
  const isOnPremises = getPlatformFacts(platform).hasBuiltInLoadBalancer !== undefined
  if (platform === 'kind' || isOnPremises) return true
  const annotationKeys = listLoadBalancerAnnotations(values).map(({ key }) => key)
  return [readLoadBalancerClass(values), ...annotationKeys].some((name) =>
    onPremisesControllerPattern.test(name),
  )
}

/**
 * Lists the addresses that the Service asks for. MetalLB, kube-vip, Cilium and the clouds each have an
 * annotation for them.
 */
export function listRequestedAddresses(values: JsonObject): readonly string[] {
  const annotationTexts = listLoadBalancerAnnotations(values)
    .filter(({ key }) => addressAnnotationPattern.test(key))
    .map(({ text }) => text)
  const addressLists = [read.string(values, loadBalancerIpPath), ...annotationTexts]
  return addressLists.flatMap((text) => text.split(addressSeparatorPattern)).filter(Boolean)
}

export function listLoadBalancerAnnotations(values: JsonObject): readonly Annotation[] {
  const annotations = read.object(values, annotationsPath)
  return Object.keys(annotations).map((key) => ({ key, text: read.scalarAsString(annotations, [key]) }))
}

export function readLoadBalancerClass(values: JsonObject): string {
  return read.string(values, [...serviceSpecPath, 'loadBalancerClass'])
}

function findOnlyAnnotatedPlatform(values: JsonObject): Platform | null {
  const platforms = listLoadBalancerAnnotations(values).map(({ key }) => findAnnotationPlatform(key))
  const distinctPlatforms = [...new Set(platforms.filter((platform) => platform !== undefined))]
  return distinctPlatforms.length === 1 ? (distinctPlatforms[0] ?? null) : null
}

function findAnnotationPlatform(key: string): Platform | undefined {
  return platformAnnotations.find(({ keyPattern }) => keyPattern.test(key))?.platform
}

/** A cloud ignores the annotations of the other clouds. On any other platform, every annotation may count. */
function isReadByPlatform(annotationKey: string, platform: Platform | null): boolean {
  if (!getPlatformFacts(platform).isCloud) return true
  const annotationPlatform = findAnnotationPlatform(annotationKey)
  return annotationPlatform === undefined || annotationPlatform === platform
}

/** Recognises `…-scheme: internal`, `…-internal: "true"` and `…-source-ranges: 10.0.0.0/8`. */
function isRestrictingAnnotation({ key, text }: Annotation): boolean {
  if (text.toLowerCase() === 'internal') return true
  const lowercaseKey = key.toLowerCase()
  const isRestrictingKey = lowercaseKey.includes('internal') || lowercaseKey.endsWith('source-ranges')
  return isRestrictingKey && text !== 'false'
}

function isAddressPath(path: Path): boolean {
  return isPathPrefix(loadBalancerIpPath, path) || isPathPrefix(sourceRangesPath, path)
}

function isPrivateAddress(text: string): boolean {
  const isRange = text.includes('/')
  return !isRange && privateIpRanges.some((range) => containsIpRange(range, text))
}
