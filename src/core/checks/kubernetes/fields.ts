import { t } from '../../../i18n/index.ts'
import { type KubernetesType, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import { checkIpAddressFormat } from './addresses.ts'
import {
  checkDataKeyFormat,
  createListCheck,
  checkEnvVariableName,
  checkProjectedFilePath,
  type FormatCheck,
  checkHeaderName,
  checkHostNameFormat,
  checkMetadataKeyInFieldPath,
  checkDnsLabel,
  checkLabelKeyFormat,
  checkNoParentFolder,
  createEnumCheck,
  checkCountOrPercentage,
  checkPortNumberOrName,
  checkPortName,
  checkPortNumber,
  createGenerateNameCheck,
  createRangeCheck,
  checkRelativePath,
  checkCountOrMax100Percent,
  checkDnsSubdomain,
  checkSysctlName,
} from './formats.ts'
import { tooLongReason } from './reasons.ts'

// Maps fields of Kubernetes types, written as `Type.field`, to the check of their format. A check returns the
// reason why a value is invalid, or '' if it is valid. It applies only to values that are present and not
// empty. `kube` is the Kubernetes minor version: 34 for 1.34.

const maxInt32 = 2_147_483_647
const nonNegative = createRangeCheck(0)
const userOrGroupId = createRangeCheck(0, maxInt32)
const fileMode = createRangeCheck(0, 0o777)
const allowEmpty =
  (format: (text: string) => string) =>
  (text: string): string =>
    text === '' ? '' : format(text)
const limitLength =
  (maxLength: number, format: (text: string) => string) =>
  (text: string): string =>
    text.length > maxLength ? tooLongReason(maxLength) : format(text)

type FormatsByField = Readonly<Record<string, FormatCheck<never>>>

const podFormats: FormatsByField = {
  'PodSpec.serviceAccountName': checkDnsSubdomain,
  'PodSpec.priorityClassName': checkDnsSubdomain,
  'PodSpec.runtimeClassName': checkDnsSubdomain,
  'PodSpec.nodeName': checkDnsSubdomain,
  'PodSpec.hostname': checkDnsLabel,
  'PodSpec.hostnameOverride': limitLength(64, checkDnsSubdomain),
  'PodSpec.subdomain': checkDnsLabel,
  'PodSpec.activeDeadlineSeconds': createRangeCheck(1, maxInt32),
  'PodResourceClaim.name': checkDnsLabel,
  'PodOS.name': createEnumCheck('linux', 'windows'),
  'PodReadinessGate.conditionType': checkLabelKeyFormat,
  'PodSchedulingGate.name': checkLabelKeyFormat,
  'PodSecurityContext.fsGroup': userOrGroupId,
  'PodSecurityContext.runAsUser': userOrGroupId,
  'PodSecurityContext.runAsGroup': userOrGroupId,
  'PodSecurityContext.supplementalGroups': createListCheck(userOrGroupId),
  'PodSecurityContext.seLinuxChangePolicy': createEnumCheck('Recursive'),
  'SeccompProfile.localhostProfile': checkRelativePath,
  'Sysctl.name': checkSysctlName,
  'HostAlias.ip': checkIpAddressFormat,
  'HostAlias.hostnames': createListCheck(checkDnsSubdomain),
  'Toleration.key': checkLabelKeyFormat,
  // Lt and Gt need a feature gate.
  'Toleration.operator': createEnumCheck('Equal', 'Exists'),
  'LabelSelectorRequirement.key': checkLabelKeyFormat,
  'NodeSelectorRequirement.key': checkLabelKeyFormat,
  'PreferredSchedulingTerm.weight': createRangeCheck(1, 100),
  'WeightedPodAffinityTerm.weight': createRangeCheck(1, 100),
  'PodAffinityTerm.topologyKey': checkLabelKeyFormat,
  'PodAffinityTerm.namespaces': createListCheck(checkDnsLabel),
  'TopologySpreadConstraint.minDomains': createRangeCheck(1),
}

const containerFormats: FormatsByField = {
  'Container.name': checkDnsLabel,
  // Kubernetes 1.34 removes other values instead of rejecting them.
  'Container.restartPolicy': (text: string, { kubeMinor }) =>
    kubeMinor === 34 ? '' : createEnumCheck('Always', 'Never', 'OnFailure')(text),
  'ContainerPort.name': checkPortName,
  'ContainerPort.containerPort': checkPortNumber,
  'ContainerPort.hostPort': checkPortNumber,
  'SecurityContext.runAsUser': userOrGroupId,
  'SecurityContext.runAsGroup': userOrGroupId,
  'EnvVar.name': checkEnvVariableName,
  'EnvFromSource.prefix': checkEnvVariableName,
  'ConfigMapKeySelector.key': checkDataKeyFormat,
  'SecretKeySelector.key': checkDataKeyFormat,
  'ConfigMapKeySelector.name': checkDnsSubdomain,
  'SecretKeySelector.name': checkDnsSubdomain,
  'ConfigMapEnvSource.name': createGenerateNameCheck(checkDnsSubdomain),
  'SecretEnvSource.name': createGenerateNameCheck(checkDnsSubdomain),
  'ObjectFieldSelector.apiVersion': createEnumCheck('v1'),
  'ObjectFieldSelector.fieldPath': checkMetadataKeyInFieldPath,
  'ContainerResizePolicy.resourceName': createEnumCheck('cpu', 'memory'),
  'Probe.initialDelaySeconds': nonNegative,
  'Probe.timeoutSeconds': nonNegative,
  'Probe.periodSeconds': nonNegative,
  'Probe.successThreshold': nonNegative,
  'Probe.failureThreshold': nonNegative,
  'Probe.terminationGracePeriodSeconds': createRangeCheck(1),
  'HTTPGetAction.port': checkPortNumberOrName,
  'TCPSocketAction.port': checkPortNumberOrName,
  'GRPCAction.port': checkPortNumber,
  'HTTPHeader.name': checkHeaderName,
}

const volumeFormats: FormatsByField = {
  'Volume.name': checkDnsLabel,
  'VolumeMount.subPath': checkRelativePath,
  'VolumeMount.subPathExpr': checkRelativePath,
  'VolumeDevice.devicePath': checkNoParentFolder,
  'SecretVolumeSource.defaultMode': fileMode,
  'ConfigMapVolumeSource.defaultMode': fileMode,
  'DownwardAPIVolumeSource.defaultMode': fileMode,
  'ProjectedVolumeSource.defaultMode': fileMode,
  'KeyToPath.mode': fileMode,
  'DownwardAPIVolumeFile.mode': fileMode,
  'KeyToPath.path': checkProjectedFilePath,
  'DownwardAPIVolumeFile.path': checkProjectedFilePath,
  'ServiceAccountTokenProjection.path': checkProjectedFilePath,
  'ServiceAccountTokenProjection.expirationSeconds': createRangeCheck(600, 2 ** 32),
  'HostPathVolumeSource.path': checkNoParentFolder,
  'CSIVolumeSource.driver': limitLength(63, (text) => checkDnsSubdomain(text.toLowerCase())),
  'NFSVolumeSource.path': (path: string) => (path.startsWith('/') ? '' : t`the path must be absolute`),
  'EmptyDirVolumeSource.sizeLimit': (amount: bigint) => (amount < 0n ? t`it must not be negative` : ''),
  'PersistentVolumeClaimSpec.storageClassName': allowEmpty(checkDnsSubdomain),
  'PersistentVolumeClaimSpec.volumeAttributesClassName': allowEmpty(checkDnsSubdomain),
  'TypedObjectReference.namespace': allowEmpty(checkDnsLabel),
}

const workloadFormats: FormatsByField = {
  'StatefulSetSpec.replicas': nonNegative,
  'StatefulSetSpec.minReadySeconds': nonNegative,
  'StatefulSetSpec.serviceName': checkDnsLabel,
  'StatefulSetOrdinals.start': nonNegative,
  'RollingUpdateStatefulSetStrategy.partition': nonNegative,
  'DeploymentSpec.replicas': nonNegative,
  'DeploymentSpec.minReadySeconds': nonNegative,
  'DeploymentSpec.revisionHistoryLimit': nonNegative,
  'RollingUpdateDeployment.maxSurge': checkCountOrPercentage,
  'RollingUpdateDeployment.maxUnavailable': checkCountOrMax100Percent,
  'PodDisruptionBudgetSpec.minAvailable': checkCountOrMax100Percent,
  'PodDisruptionBudgetSpec.maxUnavailable': checkCountOrMax100Percent,
  'LeaseSpec.leaseDurationSeconds': createRangeCheck(1),
  'LeaseSpec.leaseTransitions': nonNegative,
}

const networkFormats: FormatsByField = {
  'ServiceSpec.ipFamilies': createListCheck(createEnumCheck('IPv4', 'IPv6')),
  'ServiceSpec.trafficDistribution': (text: string, { kubeMinor }) =>
    createEnumCheck('PreferClose', ...(kubeMinor >= 34 ? ['PreferSameZone', 'PreferSameNode'] : []))(text),
  'ServicePort.name': checkDnsLabel,
  'ServicePort.port': checkPortNumber,
  'ServicePort.targetPort': checkPortNumberOrName,
  'ServicePort.appProtocol': checkLabelKeyFormat,
  'IngressSpec.ingressClassName': checkDnsSubdomain,
  'IngressTLS.secretName': checkDnsSubdomain,
  'IngressTLS.hosts': createListCheck(checkHostNameFormat),
  'NetworkPolicyPort.port': checkPortNumberOrName,
  'NetworkPolicySpec.policyTypes': createListCheck(createEnumCheck('Ingress', 'Egress')),
}

const accessFormats: FormatsByField = {
  'RoleRef.kind': (text: string, { isNamespaced }) =>
    createEnumCheck(...(isNamespaced ? ['Role'] : []), 'ClusterRole')(text),
  'Subject.kind': createEnumCheck('ServiceAccount', 'User', 'Group'),
}

const fieldFormats: FormatsByField = {
  ...podFormats,
  ...containerFormats,
  ...volumeFormats,
  ...workloadFormats,
  ...networkFormats,
  ...accessFormats,
}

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
const implicitlyRequiredFields: Readonly<Record<string, readonly string[]>> = {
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

/** Lists the fields of a type that must be present and not empty. */
export const listRequiredFields = memoizePerObject(({ name, fields }: KubernetesType): readonly string[] => {
  const requiredFields = Object.entries(fields ?? {})
    .filter(([field, type]) => parseKubernetesType(type).isRequired && !mayBeEmpty.has(`${name}.${field}`))
    .map(([field]) => field)
  return [...requiredFields, ...(implicitlyRequiredFields[name] ?? [])]
})

/**
 * Finds the check for a field's value: the one in the tables above, or else one for the values of its
 * enumeration.
 */
export function findFieldFormatCheck(
  typeName: string,
  field: string,
  { name, item, enumValues }: KubernetesType,
): FormatCheck<never> | undefined {
  const explicitCheck = fieldFormats[`${typeName}.${field}`]
  if (explicitCheck) return explicitCheck
  if (enumValues) return createEnumCheck(...enumValues)
  const itemValues = name === '[]' ? parseKubernetesType(item).enumValues : null
  return itemValues ? createListCheck(createEnumCheck(...itemValues)) : undefined
}
