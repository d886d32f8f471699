import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Checks a pod spec against the Pod Security Standards "baseline" and "restricted", which a namespace of the
// host cluster may enforce.

/**
 * The capabilities and volume types that the levels allow. Source:
 * kubernetes.io/docs/concepts/security/pod-security-standards.
 * @checked 2026-12-23
 */
const capabilitiesAllowedInBaseline: readonly string[] =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  )
const volumeTypesAllowedInRestricted: readonly string[] =
  'configMap csi downwardAPI emptyDir ephemeral persistentVolumeClaim projected secret'.split(' ')

/** Matches the faults that name a field of a security context, such as `runAsNonRoot` or `runAsUser: 0`. */
const securityContextFaultPattern = /^(?:runAs|allowPrivilegeEscalation|seccompProfile|capabilities)/

/**
 * Lists the faults for which a namespace with this Pod Security level rejects a pod. A fault is shown to the
 * user, and names a field (`hostPort`), a capability (`SYS_ADMIN`) or a volume type (`nfs`).
 * @param doesPlatformFillFields whether the platform sets missing fields first, as OpenShift does
 */
export function findPodSecurityFaults(
  level: string,
  pod: JsonObject,
  doesPlatformFillFields = false,
): readonly string[] {
  if (level !== 'baseline' && level !== 'restricted') return []
  const containers = ['initContainers', 'containers', 'ephemeralContainers'].flatMap((key) =>
    read.objectList(pod, [key]),
  )
  const baselineFaults = findBaselineFaults(pod, containers)
  if (level === 'baseline') return [...new Set(baselineFaults)]
  const faults = [
    ...baselineFaults,
    ...findRestrictedContextFaults(pod, containers, doesPlatformFillFields),
    ...listAddedCapabilities(containers).filter((name) => name !== 'NET_BIND_SERVICE'),
    ...listVolumeTypes(pod).filter((type) => !volumeTypesAllowedInRestricted.includes(type)),
  ]
  return [...new Set(faults)]
}

/**
 * Whether setting the security contexts as "restricted" demands is enough to fix a fault. For any other
 * fault, the pod would have to give up something, such as a volume or a host port.
 */
export function isFixedBySecurityContexts(fault: string): boolean {
  return securityContextFaultPattern.test(fault)
}

function findBaselineFaults(pod: JsonObject, containers: readonly JsonObject[]): readonly string[] {
  const faults = ['hostNetwork', 'hostPID', 'hostIPC'].filter((key) => pod[key] === true)
  const volumes = read.objectList(pod, ['volumes'])
  if (volumes.some((volume) => volume['hostPath'] !== undefined)) faults.push('hostPath')
  const ports = containers.flatMap((container) => read.objectList(container, ['ports']))
  if (ports.some((port) => (read.number(port, ['hostPort']) ?? 0) > 0)) faults.push('hostPort')
  const isPrivileged = containers.some((container) =>
    read.isTrue(container, ['securityContext', 'privileged']),
  )
  if (isPrivileged) faults.push('privileged')
  const forbiddenCapabilities = listAddedCapabilities(containers).filter(
    (name) => !capabilitiesAllowedInBaseline.includes(name),
  )
  return [...faults, ...forbiddenCapabilities]
}

/** Lists the fields of the security contexts that violate the level "restricted" in any container. */
function findRestrictedContextFaults(
  pod: JsonObject,
  containers: readonly JsonObject[],
  doesPlatformFillFields: boolean,
): readonly string[] {
  const podContext = read.object(pod, ['securityContext'])
  const containerContexts = containers.map((container) => read.object(container, ['securityContext']))
  const readWithPodFallback = (key: string) =>
    containerContexts.map((context) => context[key] ?? podContext[key])
  const isFilledByPlatform = (value: unknown): boolean => value === undefined && doesPlatformFillFields
  const areAllAccepted = (fieldValues: readonly unknown[], isAllowed: (value: unknown) => boolean): boolean =>
    fieldValues.every((value) => isFilledByPlatform(value) || isAllowed(value))

  // Each list has one item for each container. A missing field must stay undefined, because the platform may
  // fill it.
  const nonRootSwitches = readWithPodFallback('runAsNonRoot')
  const escalationSwitches = containerContexts.map((context) => context['allowPrivilegeEscalation'])
  const seccompTypes = readWithPodFallback('seccompProfile').map(
    (profile) => profile && read.string(profile, ['type']),
  )
  const droppedCapabilities = containerContexts.map(
    (context) => context['capabilities'] && read.list(context, ['capabilities', 'drop']),
  )

  const faults: string[] = []
  const runsAsRoot = readWithPodFallback('runAsUser').includes(0)
  if (runsAsRoot) faults.push('runAsUser: 0')
  if (!areAllAccepted(nonRootSwitches, (value) => value === true)) faults.push('runAsNonRoot')
  if (!areAllAccepted(escalationSwitches, (value) => value === false)) faults.push('allowPrivilegeEscalation')
  if (!areAllAccepted(seccompTypes, (type) => type === 'RuntimeDefault' || type === 'Localhost'))
    faults.push('seccompProfile')
  if (!areAllAccepted(droppedCapabilities, (names) => Array.isArray(names) && names.includes('ALL')))
    faults.push('capabilities')
  return faults
}

function listAddedCapabilities(containers: readonly JsonObject[]): readonly string[] {
  return containers.flatMap((container) =>
    read.list(container, ['securityContext', 'capabilities', 'add']).map(String),
  )
}

/** The type of a volume is its key next to `name`: `nfs` in `{ name: data, nfs: … }`. */
function listVolumeTypes(pod: JsonObject): readonly string[] {
  const volumeKeys = read.objectList(pod, ['volumes']).flatMap((volume) => Object.keys(volume))
  return volumeKeys.filter((key) => key !== 'name')
}
