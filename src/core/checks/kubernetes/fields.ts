import { t } from '../../../i18n/index.ts'
import { type KubernetesType, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { checkIpAddressFormat } from './addresses.ts'
import {
  checkDataKeyFormat,
  createListCheck,
  checkEnvVariableName,
  checkProjectedFilePath,
  type FormatCheck,
  type ValidationContext,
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
import { explainMaxLength, type Reason } from './reasons.ts'

// Maps fields of Kubernetes types, written as `Type.field`, to the check of their format. A check returns the
// reason why a value is invalid, or '' if it is valid.
//
// The caller runs a check only for a field that is set. Usually '' and 0 count as not set, as they do in Go.

/**
 * A check of a value of any type, so that one table can hold checks of strings, numbers and lists. In
 * TypeScript, every function fits a type whose parameter is `never`.
 */
type AnyFormatCheck = FormatCheck<never>
type ChecksByField = Readonly<Record<string, AnyFormatCheck>>
type TextCheck = (text: string) => Reason

const maxInt32 = 2_147_483_647
const checkNonNegative = createRangeCheck(0)
const checkUserOrGroupId = createRangeCheck(0, maxInt32)
const checkFileMode = createRangeCheck(0, 0o777)

const podChecks: ChecksByField = {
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
  'PodSecurityContext.fsGroup': checkUserOrGroupId,
  'PodSecurityContext.runAsUser': checkUserOrGroupId,
  'PodSecurityContext.runAsGroup': checkUserOrGroupId,
  'PodSecurityContext.supplementalGroups': createListCheck(checkUserOrGroupId),
  // The other value, MountOption, needs a feature gate.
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

const containerChecks: ChecksByField = {
  'Container.name': checkDnsLabel,
  'Container.restartPolicy': checkContainerRestartPolicy,
  'ContainerPort.name': checkPortName,
  'ContainerPort.containerPort': checkPortNumber,
  'ContainerPort.hostPort': checkPortNumber,
  'SecurityContext.runAsUser': checkUserOrGroupId,
  'SecurityContext.runAsGroup': checkUserOrGroupId,
  'EnvVar.name': checkEnvVariableName,
  'EnvFromSource.prefix': checkEnvVariableName,
  'ConfigMapKeySelector.key': checkDataKeyFormat,
  'SecretKeySelector.key': checkDataKeyFormat,
  'ConfigMapKeySelector.name': checkDnsSubdomain,
  'SecretKeySelector.name': checkDnsSubdomain,
  // Kubernetes checks these two names like a `generateName` prefix, so they may end with a dash.
  'ConfigMapEnvSource.name': createGenerateNameCheck(checkDnsSubdomain),
  'SecretEnvSource.name': createGenerateNameCheck(checkDnsSubdomain),
  'ObjectFieldSelector.apiVersion': createEnumCheck('v1'),
  'ObjectFieldSelector.fieldPath': checkMetadataKeyInFieldPath,
  'ContainerResizePolicy.resourceName': createEnumCheck('cpu', 'memory'),
  'Probe.initialDelaySeconds': checkNonNegative,
  'Probe.timeoutSeconds': checkNonNegative,
  'Probe.periodSeconds': checkNonNegative,
  'Probe.successThreshold': checkNonNegative,
  'Probe.failureThreshold': checkNonNegative,
  'Probe.terminationGracePeriodSeconds': createRangeCheck(1),
  'HTTPGetAction.port': checkPortNumberOrName,
  'TCPSocketAction.port': checkPortNumberOrName,
  'GRPCAction.port': checkPortNumber,
  'HTTPHeader.name': checkHeaderName,
}

const volumeChecks: ChecksByField = {
  'Volume.name': checkDnsLabel,
  'VolumeMount.subPath': checkRelativePath,
  'VolumeMount.subPathExpr': checkRelativePath,
  'VolumeDevice.devicePath': checkNoParentFolder,
  'SecretVolumeSource.defaultMode': checkFileMode,
  'ConfigMapVolumeSource.defaultMode': checkFileMode,
  'DownwardAPIVolumeSource.defaultMode': checkFileMode,
  'ProjectedVolumeSource.defaultMode': checkFileMode,
  'KeyToPath.mode': checkFileMode,
  'DownwardAPIVolumeFile.mode': checkFileMode,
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

const workloadChecks: ChecksByField = {
  'StatefulSetSpec.replicas': checkNonNegative,
  'StatefulSetSpec.minReadySeconds': checkNonNegative,
  'StatefulSetSpec.serviceName': checkDnsLabel,
  'StatefulSetOrdinals.start': checkNonNegative,
  'RollingUpdateStatefulSetStrategy.partition': checkNonNegative,
  'DeploymentSpec.replicas': checkNonNegative,
  'DeploymentSpec.minReadySeconds': checkNonNegative,
  'DeploymentSpec.revisionHistoryLimit': checkNonNegative,
  'RollingUpdateDeployment.maxSurge': checkCountOrPercentage,
  'RollingUpdateDeployment.maxUnavailable': checkCountOrMax100Percent,
  'PodDisruptionBudgetSpec.minAvailable': checkCountOrMax100Percent,
  'PodDisruptionBudgetSpec.maxUnavailable': checkCountOrMax100Percent,
  'LeaseSpec.leaseDurationSeconds': createRangeCheck(1),
  'LeaseSpec.leaseTransitions': checkNonNegative,
}

const networkChecks: ChecksByField = {
  'ServiceSpec.ipFamilies': createListCheck(createEnumCheck('IPv4', 'IPv6')),
  'ServiceSpec.trafficDistribution': checkTrafficDistribution,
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

const rbacChecks: ChecksByField = {
  'RoleRef.kind': checkBoundRoleKind,
  'Subject.kind': createEnumCheck('ServiceAccount', 'User', 'Group'),
}

const checksByField: ChecksByField = {
  ...podChecks,
  ...containerChecks,
  ...volumeChecks,
  ...workloadChecks,
  ...networkChecks,
  ...rbacChecks,
}

const requiredFieldsThatMayBeEmpty = new Set([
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
export const listRequiredFields = memoizePerObject((structType: KubernetesType): readonly string[] => {
  const requiredFields: string[] = []
  // The type of each field is stored as a short text, which also tells whether the field is required.
  for (const [field, typeText] of Object.entries(structType.structFields ?? {})) {
    const { isRequiredField } = parseKubernetesType(typeText)
    const canBeEmpty = requiredFieldsThatMayBeEmpty.has(`${structType.name}.${field}`)
    if (isRequiredField && !canBeEmpty) requiredFields.push(field)
  }
  return [...requiredFields, ...(implicitlyRequiredFields[structType.name] ?? [])]
})

/** All list types have this name, as in Go's `[]string`. */
const listTypeName = '[]'

/**
 * Finds the check for a field's value: the one in the tables above, or else one for the values of its
 * enumeration.
 */
export function findFieldFormatCheck(
  structName: string,
  field: string,
  fieldType: KubernetesType,
): AnyFormatCheck | undefined {
  const explicitCheck = checksByField[`${structName}.${field}`]
  if (explicitCheck) return explicitCheck
  if (fieldType.enumValues) return createEnumCheck(...fieldType.enumValues)
  if (fieldType.name !== listTypeName) return undefined
  const itemEnumValues = parseKubernetesType(fieldType.itemTypeText).enumValues
  return itemEnumValues ? createListCheck(createEnumCheck(...itemEnumValues)) : undefined
}

/**
 * Makes a check accept ''. A few fields are pointers in Go, so that '' counts as set and reaches the check.
 * An example is `storageClassName: ''`.
 */
function allowEmpty(check: TextCheck): TextCheck {
  return (text) => (text === '' ? '' : check(text))
}

function limitLength(maxLength: number, check: TextCheck): TextCheck {
  return (text) => (text.length > maxLength ? explainMaxLength(maxLength) : check(text))
}

function checkContainerRestartPolicy(policy: string, { kubeMinor }: ValidationContext): Reason {
  // Kubernetes 1.34 removes other values instead of rejecting them.
  if (kubeMinor === 34) return ''
  const checkPolicy = createEnumCheck('Always', 'Never', 'OnFailure')
  return checkPolicy(policy)
}

function checkTrafficDistribution(distribution: string, { kubeMinor }: ValidationContext): Reason {
  const allowedValues = ['PreferClose']
  if (kubeMinor >= 34) allowedValues.push('PreferSameZone', 'PreferSameNode')
  const checkDistribution = createEnumCheck(...allowedValues)
  return checkDistribution(distribution)
}

/** A RoleBinding can refer to both kinds of roles, and a ClusterRoleBinding only to a ClusterRole. */
function checkBoundRoleKind(kind: string, { isNamespaced }: ValidationContext): Reason {
  const checkKind = isNamespaced ? createEnumCheck('Role', 'ClusterRole') : createEnumCheck('ClusterRole')
  return checkKind(kind)
}
