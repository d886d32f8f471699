import { safeValuePatterns, assignPatternsToKeys, splitOnWhitespace } from './safe-value-patterns.ts'
import { isHarmlessFlag } from '../harmless-keys.ts'
import type { KnownPlace } from './places.ts'
import { isSafeSchedule } from './wizard-values.ts'
import { isKnownTimeZone } from '../../../text/formats/go-time-zones.ts'

// Decides whether a value cannot be a secret, so that it may be part of the URL of the page. A value is safe
// if it has the shape that its place in the values expects. Under `storageClassName`, for example, only the
// name of a Kubernetes object is safe.

/** Any number is safe under these keys. */
const numberKeys = new Set(
  splitOnWhitespace(`concurrency endPort failureThreshold httpsNodePort initialDelaySeconds kubeletNodePort leaseDuration max
  maxSnapshots maxUnavailable min minAvailable period periodSeconds port quantity renewDeadline replicas retryPeriod snapshotCount
  targetPort timeoutSeconds weight`),
)

/** Under these keys, only the `knownEnumValues` are safe. */
const enumKeys = new Set(
  splitOnWhitespace(`accessModes add dnsPolicy drop effect enabled encoding failurePolicy imagePullPolicy operator pathType
  podManagementPolicy podSecurityStandard protocol retentionPolicy scope type unhealthyPodEvictionPolicy verbs whenUnsatisfiable`),
)

export const knownEnumValues = new Set(
  splitOnWhitespace(`auto true false Always IfNotPresent Never Parallel OrderedReady Retain Delete ReadWriteOnce ReadWriteOncePod
  ReadWriteMany ReadOnlyMany privileged baseline restricted ClusterIP NodePort LoadBalancer ClusterFirst ClusterFirstWithHostNet
  Default None Prefix Exact ImplementationSpecific TCP UDP SCTP In NotIn Exists DoesNotExist Equal NoSchedule PreferNoSchedule
  NoExecute Fail Ignore Cluster Namespaced IfHealthyBudget AlwaysAllow ALL NET_BIND_SERVICE RuntimeDefault DoNotSchedule
  ScheduleAnyway * get list watch create update patch delete deletecollection json console`),
)

/**
 * Maps each key to the pattern that its values must match. In the table, the name of one of the
 * `safeValuePatterns` is followed by the keys that use it.
 */
const safePatternsByKey = assignPatternsToKeys({
  objectName: `name namespace apiGroups claimName clusterRole connector context hostNamespace hostSchedulers hostStorageClassName
    ingressClassName namespaces priorityClassName project resourceNames runtimeClassName secretName secretNamespace sectionName storageClass
    storageClassName targetNamespace`,
  namespacedName: 'from to hostService loadBalancerClass resources service vClusterService',
  quantity: 'size sizeLimit',
  percent: 'maxUnavailable minAvailable',
  duration: 'afterInactivity defragTimeout interval scrapeTimeout timeout',
  imageTag: 'tag version',
  cidr: 'cidr except loadBalancerSourceRanges podCIDR serviceCIDR',
  ip: 'advertiseAddress bindAddress clusterIP externalIPs fallbackDns ip loadBalancerIP nameservers',
  ipPool: 'addresses',
  host: 'allowedHostnames clusterDomain externalName extraSANs host hostname hostnames hosts searches',
  servers: 'endpoint server',
  repository: 'defaultImageRegistry registry repository',
  image: 'controllerImage image initImage pauseImage speakerImage',
  absolutePath: 'caFile certFile dataDir keyFile mountPath workingDir',
  labelKey: 'topologyKey matchLabelKeys',
  toleration: 'enforceTolerations',
})

/** Matches the Kubernetes types `int32` and `int64`. */
const integerTypePattern = /^int\d/

/**
 * Checks whether a value has the shape that its place expects. A place describes where the value stands: its
 * key, its Kubernetes type, and possibly a pattern of its own.
 */
export function isValueSafeInPlace(place: KnownPlace, value: string | number): boolean {
  if (place.safeValuePattern) return place.safeValuePattern.test(String(value))
  return typeof value === 'number' ? isPlaceForNumbers(place) : isTextSafeInPlace(place, value)
}

export function isSafeName(text: string): boolean {
  return safeValuePatterns.objectName.test(text)
}

function isPlaceForNumbers(place: KnownPlace): boolean {
  if (numberKeys.has(place.key)) return true
  const isQuantityKey = safePatternsByKey.get(place.key) === safeValuePatterns.quantity
  return isQuantityKey || integerTypePattern.test(place.kubernetesType?.name ?? '')
}

function isTextSafeInPlace(place: KnownPlace, text: string): boolean {
  if (text === '') return true
  if (place.kubernetesType?.enumValues?.includes(text)) return true
  if (place.key === 'extraArgs') return isHarmlessFlag(text)
  if (place.key === 'schedule') return isSafeSchedule(text)
  if (place.key.toLowerCase() === 'timezone') return isKnownTimeZone(text)
  if (enumKeys.has(place.key)) return knownEnumValues.has(text)
  return safePatternsByKey.get(place.key)?.test(text) ?? false
}
