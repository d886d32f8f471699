import { t } from '../../../i18n/index.ts'
import { type KubernetesType, kubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { onceFor } from '../../text/once-for.ts'
import { address } from './addresses.ts'
import {
  configKey,
  each,
  envName,
  fileName,
  type FormatCheck,
  headerName,
  hostName,
  keyInFieldPath,
  label,
  labelKey,
  noParentFolder,
  oneOf,
  percent,
  port,
  portName,
  portNumber,
  prefixOf,
  range,
  relativePath,
  share,
  subdomain,
  sysctl,
} from './formats.ts'
import { tooLong } from './reasons.ts'

/** Formats of fields, by type and field. They apply to values that are present and not empty. */

const count = range(0)
const account = range(0, 2_147_483_647)
const mode = range(0, 0o777)
const optional =
  (format: (text: string) => string) =>
  (text: string): string =>
    text === '' ? '' : format(text)
const within =
  (most: number, format: (text: string) => string) =>
  (text: string): string =>
    text.length > most ? tooLong(most) : format(text)

type Fields = Readonly<Record<string, FormatCheck<never>>>

const pods: Fields = {
  'PodSpec.serviceAccountName': subdomain,
  'PodSpec.priorityClassName': subdomain,
  'PodSpec.runtimeClassName': subdomain,
  'PodSpec.nodeName': subdomain,
  'PodSpec.hostname': label,
  'PodSpec.hostnameOverride': within(64, subdomain),
  'PodSpec.subdomain': label,
  'PodSpec.activeDeadlineSeconds': range(1, 2_147_483_647),
  'PodResourceClaim.name': label,
  'PodOS.name': oneOf('linux', 'windows'),
  'PodReadinessGate.conditionType': labelKey,
  'PodSchedulingGate.name': labelKey,
  'PodSecurityContext.fsGroup': account,
  'PodSecurityContext.runAsUser': account,
  'PodSecurityContext.runAsGroup': account,
  'PodSecurityContext.supplementalGroups': each(account),
  'PodSecurityContext.seLinuxChangePolicy': oneOf('Recursive'),
  'SeccompProfile.localhostProfile': relativePath,
  'Sysctl.name': sysctl,
  'HostAlias.ip': address,
  'HostAlias.hostnames': each(subdomain),
  'Toleration.key': labelKey,
  // Lt and Gt need a feature gate.
  'Toleration.operator': oneOf('Equal', 'Exists'),
  'LabelSelectorRequirement.key': labelKey,
  'NodeSelectorRequirement.key': labelKey,
  'PreferredSchedulingTerm.weight': range(1, 100),
  'WeightedPodAffinityTerm.weight': range(1, 100),
  'PodAffinityTerm.topologyKey': labelKey,
  'PodAffinityTerm.namespaces': each(label),
  'TopologySpreadConstraint.minDomains': range(1),
}

const containers: Fields = {
  'Container.name': label,
  // Kubernetes 1.34 removes other values instead of rejecting them.
  'Container.restartPolicy': (text: string, { kube }) =>
    kube === 34 ? '' : oneOf('Always', 'Never', 'OnFailure')(text),
  'ContainerPort.name': portName,
  'ContainerPort.containerPort': portNumber,
  'ContainerPort.hostPort': portNumber,
  'SecurityContext.runAsUser': account,
  'SecurityContext.runAsGroup': account,
  'EnvVar.name': envName,
  'EnvFromSource.prefix': envName,
  'ConfigMapKeySelector.key': configKey,
  'SecretKeySelector.key': configKey,
  'ConfigMapKeySelector.name': subdomain,
  'SecretKeySelector.name': subdomain,
  'ConfigMapEnvSource.name': prefixOf(subdomain),
  'SecretEnvSource.name': prefixOf(subdomain),
  'ObjectFieldSelector.apiVersion': oneOf('v1'),
  'ObjectFieldSelector.fieldPath': keyInFieldPath,
  'ContainerResizePolicy.resourceName': oneOf('cpu', 'memory'),
  'Probe.initialDelaySeconds': count,
  'Probe.timeoutSeconds': count,
  'Probe.periodSeconds': count,
  'Probe.successThreshold': count,
  'Probe.failureThreshold': count,
  'Probe.terminationGracePeriodSeconds': range(1),
  'HTTPGetAction.port': port,
  'TCPSocketAction.port': port,
  'GRPCAction.port': portNumber,
  'HTTPHeader.name': headerName,
}

const volumes: Fields = {
  'Volume.name': label,
  'VolumeMount.subPath': relativePath,
  'VolumeMount.subPathExpr': relativePath,
  'VolumeDevice.devicePath': noParentFolder,
  'SecretVolumeSource.defaultMode': mode,
  'ConfigMapVolumeSource.defaultMode': mode,
  'DownwardAPIVolumeSource.defaultMode': mode,
  'ProjectedVolumeSource.defaultMode': mode,
  'KeyToPath.mode': mode,
  'DownwardAPIVolumeFile.mode': mode,
  'KeyToPath.path': fileName,
  'DownwardAPIVolumeFile.path': fileName,
  'ServiceAccountTokenProjection.path': fileName,
  'ServiceAccountTokenProjection.expirationSeconds': range(600, 2 ** 32),
  'HostPathVolumeSource.path': noParentFolder,
  'CSIVolumeSource.driver': within(63, (text) => subdomain(text.toLowerCase())),
  'NFSVolumeSource.path': (path: string) => (path.startsWith('/') ? '' : t`the path must be absolute`),
  'EmptyDirVolumeSource.sizeLimit': (amount: bigint) => (amount < 0n ? t`it must not be negative` : ''),
  'PersistentVolumeClaimSpec.storageClassName': optional(subdomain),
  'PersistentVolumeClaimSpec.volumeAttributesClassName': optional(subdomain),
  'TypedObjectReference.namespace': optional(label),
}

const workloads: Fields = {
  'StatefulSetSpec.replicas': count,
  'StatefulSetSpec.minReadySeconds': count,
  'StatefulSetSpec.serviceName': label,
  'StatefulSetOrdinals.start': count,
  'RollingUpdateStatefulSetStrategy.partition': count,
  'DeploymentSpec.replicas': count,
  'DeploymentSpec.minReadySeconds': count,
  'DeploymentSpec.revisionHistoryLimit': count,
  'RollingUpdateDeployment.maxSurge': percent,
  'RollingUpdateDeployment.maxUnavailable': share,
  'PodDisruptionBudgetSpec.minAvailable': share,
  'PodDisruptionBudgetSpec.maxUnavailable': share,
  'LeaseSpec.leaseDurationSeconds': range(1),
  'LeaseSpec.leaseTransitions': count,
}

const network: Fields = {
  'ServiceSpec.ipFamilies': each(oneOf('IPv4', 'IPv6')),
  'ServiceSpec.trafficDistribution': (text: string, { kube }) =>
    oneOf('PreferClose', ...(kube >= 34 ? ['PreferSameZone', 'PreferSameNode'] : []))(text),
  'ServicePort.name': label,
  'ServicePort.port': portNumber,
  'ServicePort.targetPort': port,
  'ServicePort.appProtocol': labelKey,
  'IngressSpec.ingressClassName': subdomain,
  'IngressTLS.secretName': subdomain,
  'IngressTLS.hosts': each(hostName),
  'NetworkPolicyPort.port': port,
  'NetworkPolicySpec.policyTypes': each(oneOf('Ingress', 'Egress')),
}

const access: Fields = {
  'RoleRef.kind': (text: string, { isNamespaced }) =>
    oneOf(...(isNamespaced ? ['Role'] : []), 'ClusterRole')(text),
  'Subject.kind': oneOf('ServiceAccount', 'User', 'Group'),
}

const fieldFormats: Fields = { ...pods, ...containers, ...volumes, ...workloads, ...network, ...access }

/** Required fields whose empty value is valid. */
const mayBeEmpty = new Set([
  'HTTPHeader.value',
  'ISCSIVolumeSource.lun',
  'LimitRangeSpec.limits',
  'PodFailurePolicy.rules',
  'SleepAction.seconds',
  'Sysctl.value',
])

/** Fields that the API server needs although their types call them optional. */
const alsoNeeded: Readonly<Record<string, readonly string[]>> = {
  ConfigMapEnvSource: ['name'],
  ConfigMapKeySelector: ['name'],
  ConfigMapProjection: ['name'],
  ConfigMapVolumeSource: ['name'],
  Container: ['image'],
  EphemeralVolumeSource: ['volumeClaimTemplate'],
  ExecAction: ['command'],
  PodDNSConfigOption: ['name'],
  ScaleIOVolumeSource: ['volumeName'],
  SecretEnvSource: ['name'],
  SecretKeySelector: ['name'],
  SecretProjection: ['name'],
  SecretVolumeSource: ['secretName'],
  StorageOSVolumeSource: ['volumeName'],
}

/** Fields that must be present and not empty. */
export const neededFields = onceFor(({ name, fields }: KubernetesType): readonly string[] => {
  const required = Object.entries(fields ?? {})
    .filter(([field, type]) => kubernetesType(type).isRequired && !mayBeEmpty.has(`${name}.${field}`))
    .map(([field]) => field)
  return [...required, ...(alsoNeeded[name] ?? [])]
})

/** The check of a field's value. */
export function formatOf(
  owner: string,
  field: string,
  { name, item, words }: KubernetesType,
): FormatCheck<never> | undefined {
  const own = fieldFormats[`${owner}.${field}`]
  if (own) return own
  const ofItems = name === '[]' ? kubernetesType(item).words : null
  return words ? oneOf(...words) : ofItems ? each(oneOf(...ofItems)) : undefined
}
