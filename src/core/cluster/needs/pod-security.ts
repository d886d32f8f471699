import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Checks a pod spec against the Pod Security Standards "baseline" and "restricted", which a namespace of the
// host cluster may enforce.

/**
 * What the levels allow. Source: kubernetes.io/docs/concepts/security/pod-security-standards.
 * @checked 2026-12-23
 */
const baselineCapabilities: readonly string[] =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  )
const restrictedVolumes: readonly string[] =
  'configMap csi downwardAPI emptyDir ephemeral persistentVolumeClaim projected secret'.split(' ')

/**
 * Lists the fields for which a namespace with this Pod Security level rejects a pod; none if it accepts the
 * pod.
 * @param fillsMissingFields whether the platform sets missing fields first, as OpenShift does
 */
export function findPodSecurityFaults(
  level: string,
  pod: JsonObject,
  fillsMissingFields = false,
): readonly string[] {
  if (level !== 'baseline' && level !== 'restricted') return []
  const containers = ['initContainers', 'containers', 'ephemeralContainers'].flatMap((key) =>
    read.objectList(pod, [key]),
  )
  const faults = [
    ...findBaselineFaults(pod, containers),
    ...(level === 'restricted' ? findRestrictedFaults(pod, containers, fillsMissingFields) : []),
  ]
  return [...new Set(faults)]
}

/**
 * Checks whether the usual security contexts for "restricted" fix a fault. They remove nothing that the pod
 * asks for.
 */
export const isFixedBySecurityContexts = (fault: string): boolean =>
  /^(?:runAs|allowPrivilegeEscalation|seccompProfile|capabilities)/.test(fault)

function findBaselineFaults(pod: JsonObject, containers: readonly JsonObject[]): readonly string[] {
  const ports = containers.flatMap((container) => read.objectList(container, ['ports']))
  return [
    ...['hostNetwork', 'hostPID', 'hostIPC'].filter((key) => pod[key] === true),
    ...(read.objectList(pod, ['volumes']).some((volume) => volume['hostPath'] !== undefined)
      ? ['hostPath']
      : []),
    ...(ports.some((port) => (read.number(port, ['hostPort']) ?? 0) > 0) ? ['hostPort'] : []),
    ...(containers.some((container) => read.isTrue(container, ['securityContext', 'privileged']))
      ? ['privileged']
      : []),
    ...listAddedCapabilities(containers).filter((name) => !baselineCapabilities.includes(name)),
  ]
}

const listAddedCapabilities = (containers: readonly JsonObject[]): readonly string[] =>
  containers.flatMap((container) =>
    read.list(container, ['securityContext', 'capabilities', 'add']).map(String),
  )

function findRestrictedFaults(
  pod: JsonObject,
  containers: readonly JsonObject[],
  fillsMissingFields: boolean,
): readonly string[] {
  const contexts = containers.map((container) => read.object(container, ['securityContext']))
  /** The value that counts: that of the container, else that of the pod. */
  const readEffective = (key: string) =>
    contexts.map((context) => context[key] ?? read.object(pod, ['securityContext'])[key])
  /** Whether any container has a wrong value. A missing one is fine if the platform fills it in. */
  const isWrong = (fieldValues: readonly unknown[], isRight: (value: unknown) => boolean): boolean =>
    fieldValues.some((value) => !(value === undefined && fillsMissingFields) && !isRight(value))
  // In both lists, a missing field stays undefined, so that `isWrong` can recognise it.
  const profiles = readEffective('seccompProfile').map((profile) => profile && read.string(profile, ['type']))
  const drops = contexts.map(
    (context) => context['capabilities'] && read.list(context, ['capabilities', 'drop']),
  )
  const forbiddenVolumeTypes = read
    .objectList(pod, ['volumes'])
    .flatMap((volume) =>
      Object.keys(volume).filter((key) => key !== 'name' && !restrictedVolumes.includes(key)),
    )
  const escalations = contexts.map((context) => context['allowPrivilegeEscalation'])
  const faults: string[] = []
  if (readEffective('runAsUser').includes(0)) faults.push('runAsUser: 0')
  if (isWrong(readEffective('runAsNonRoot'), (value) => value === true)) faults.push('runAsNonRoot')
  if (isWrong(escalations, (value) => value === false)) faults.push('allowPrivilegeEscalation')
  if (isWrong(profiles, (value) => value === 'RuntimeDefault' || value === 'Localhost'))
    faults.push('seccompProfile')
  if (isWrong(drops, (value) => Array.isArray(value) && value.includes('ALL'))) faults.push('capabilities')
  return [
    ...faults,
    ...listAddedCapabilities(containers).filter((name) => name !== 'NET_BIND_SERVICE'),
    ...forbiddenVolumeTypes,
  ]
}
