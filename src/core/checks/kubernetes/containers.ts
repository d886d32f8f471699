import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { isValidResourceDivisor } from '../../text/kubernetes/exact-quantities.ts'
import {
  type ChecksByKubernetesType,
  hasDuplicateKeys,
  isExactlyOneSet,
  type UntypedStruct,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { type ValidationContext, createRangeCheck } from './formats.ts'
import {
  explainDuplicateValue,
  explainExactlyOneRequired,
  explainNotFound,
  explainNotAllowedWith,
  explainOnlyAllowedWith,
  explainAllowedValues,
} from './reasons.ts'

// Repeats the Kubernetes API server's validation of containers: names, probes, ports, mounts and environment
// variables.

export interface DecodedPod extends Omit<ApiServerDecoded<Core.PodSpec>, 'volumes'> {
  /**
   * In a StatefulSet, a claim template replaces the volume of the same name. That volume is then undefined,
   * so that the others keep their indexes.
   */
  readonly volumes?: readonly (ApiServerDecoded<Core.Volume> | undefined)[]
  /** This field is newer than the type definitions that we import. */
  readonly resources?: ApiServerDecoded<Core.ResourceRequirements>
}

type Container = ApiServerDecoded<Core.Container>
type Volumes = readonly ApiServerDecoded<Core.Volume>[]

/** A container with what its checks need to know about its surroundings. */
interface ContainerInPod {
  readonly container: Container
  readonly isInitContainer: boolean
  readonly pod: DecodedPod
}

const defaultGracePeriodSeconds = 30

/**
 * Before Kubernetes 1.34, only a sidecar may have a `restartPolicy`. From 1.34 on, the API server accepts the
 * field on any container, although 1.34 itself silently drops it (seen in 1.34.3).
 */
const firstKubeMinorAcceptingRestartPolicies = 34

/**
 * Matches the fields of a pod that a variable can read, such as `metadata.labels['app']` or `status.podIP`.
 */
const envFieldPathPattern =
  /^(metadata\.(name|namespace|uid|(labels|annotations)\['.*'\])|spec\.(nodeName|host|serviceAccountName)|status\.(hostIPs?|podIPs?))$/

/** Matches the resources that a variable or file can expose, such as `limits.cpu`. */
const exposableResourcePattern = /^(limits|requests)\.(cpu|memory|ephemeral-storage|hugepages-.*)$/

/** Each key is the name of a Kubernetes type. Its check runs for every value of that type. */
export const containerChecksByType: ChecksByKubernetesType = {
  Probe: validateHandlerAction,
  LifecycleHandler: validateHandlerAction,
  SecurityContext: validatePrivilegeEscalation,
  EnvVar: validateEnvValueSource,
  EnvFromSource: validateEnvFromSource,
  ResourceFieldSelector: validateExposedResource,
}

/**
 * Validates what depends on the pod or on the other containers, and so cannot be in `containerChecksByType`.
 */
export function validatePodContainers(
  pod: DecodedPod,
  podReporter: FaultReporter,
  context: ValidationContext,
): void {
  const volumes = (pod.volumes ?? []).filter((volume) => volume !== undefined)
  const usedNames = new Set<string>()
  const hostPortsOfMainContainers = new Set<string>()
  for (const field of ['containers', 'initContainers'] as const) {
    const isInitContainer = field === 'initContainers'
    for (const [index, container] of (pod[field] ?? []).entries()) {
      const reporter = podReporter.forField(field, index)
      const containerInPod = { container, isInitContainer, pod }
      // The main containers share one set of host ports. Each init container has its own.
      const usedHostPorts = isInitContainer ? new Set<string>() : hostPortsOfMainContainers
      validateNameAndImage(container, usedNames, reporter)
      validateRestartPolicy(containerInPod, reporter, context)
      validateRunOnceContainer(containerInPod, reporter)
      validateProbes(container, reporter)
      validateResizePolicy(container, reporter)
      validateSleepHooks(containerInPod, reporter)
      validatePorts(containerInPod, usedHostPorts, reporter)
      validateVolumeMounts(container, volumes, reporter)
      validateVolumeDevices(container, volumes, reporter)
    }
  }
}

/** Also adds the name to `usedNames`. */
function validateNameAndImage(
  { name = '', image = '' }: Container,
  usedNames: Set<string>,
  reporter: FaultReporter,
): void {
  if (name && usedNames.has(name)) reporter.reject(t`another container is already called "${name}"`, 'name')
  usedNames.add(name)
  if (image !== image.trim()) {
    reporter.atPodCreation().reject(t`there is a space before or after the image`, 'image')
  }
}

function isSidecar({ container, isInitContainer }: ContainerInPod): boolean {
  return isInitContainer && container.restartPolicy === 'Always'
}

function validateRestartPolicy(
  containerInPod: ContainerInPod,
  reporter: FaultReporter,
  { kubeMinor }: ValidationContext,
): void {
  if (isSidecar(containerInPod)) return
  if (containerInPod.container.restartPolicy && kubeMinor < firstKubeMinorAcceptingRestartPolicies) {
    reporter.reject(
      t`Kubernetes before 1.34 allows only Always, and only for init containers`,
      'restartPolicy',
    )
  }
}

/** An init container that is no sidecar runs only once, so it can have neither hooks nor probes. */
function validateRunOnceContainer(containerInPod: ContainerInPod, reporter: FaultReporter): void {
  const { container, isInitContainer } = containerInPod
  if (!isInitContainer || isSidecar(containerInPod)) return
  for (const field of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    if (container[field]) reporter.reject(explainOnlyAllowedWith('restartPolicy: Always'), field)
  }
}

function validateProbes(container: Container, reporter: FaultReporter): void {
  for (const probeField of ['livenessProbe', 'startupProbe'] as const) {
    // Kubernetes replaces 0 with the default, which is 1.
    const successThreshold = container[probeField]?.successThreshold || 1
    if (successThreshold !== 1) reporter.reject(explainAllowedValues(['1']), probeField, 'successThreshold')
  }
  if (container.readinessProbe?.terminationGracePeriodSeconds !== undefined) {
    reporter.reject(
      explainNotAllowedWith('readinessProbe'),
      'readinessProbe',
      'terminationGracePeriodSeconds',
    )
  }
}

function validateResizePolicy({ resizePolicy = [] }: Container, reporter: FaultReporter): void {
  if (hasDuplicateKeys(resizePolicy, ({ resourceName }) => resourceName)) {
    reporter.reject(explainDuplicateValue(), 'resizePolicy')
  }
}

/** A lifecycle hook must not sleep longer than the grace period of the pod. */
function validateSleepHooks({ container, pod }: ContainerInPod, reporter: FaultReporter): void {
  for (const hookName of ['postStart', 'preStop'] as const) {
    const sleep = container.lifecycle?.[hookName]?.sleep
    if (!sleep) continue
    const checkSleepSeconds = createRangeCheck(
      0,
      pod.terminationGracePeriodSeconds ?? defaultGracePeriodSeconds,
    )
    reporter.rejectIfInvalid(checkSleepSeconds(sleep.seconds ?? 0), 'lifecycle', hookName)
  }
}

/** Also adds the host ports of the container to `usedHostPorts`. */
function validatePorts(
  { container, isInitContainer, pod }: ContainerInPod,
  usedHostPorts: Set<string>,
  reporter: FaultReporter,
): void {
  const ports = container.ports ?? []
  if (hasDuplicateKeys(ports, ({ name }) => name || undefined))
    reporter.reject(explainDuplicateValue(), 'ports')
  const mustPortsBeEqual = pod.hostNetwork && !isInitContainer
  for (const { hostPort, hostIP = '', protocol = 'TCP', containerPort } of ports) {
    if (!hostPort) continue
    if (mustPortsBeEqual && hostPort !== containerPort) {
      reporter.reject(t`with hostNetwork, hostPort and containerPort must be equal`, 'ports')
    }
    const hostPortKey = `${protocol}/${hostIP}/${hostPort}`
    if (usedHostPorts.has(hostPortKey)) reporter.reject(explainDuplicateValue(), 'ports')
    usedHostPorts.add(hostPortKey)
  }
}

function validateVolumeMounts(
  container: Container,
  volumes: Volumes,
  containerReporter: FaultReporter,
): void {
  const usedMountPaths = new Set<string>()
  for (const [index, mount] of (container.volumeMounts ?? []).entries()) {
    const { name = '', mountPath = '' } = mount
    const reporter = containerReporter.forField('volumeMounts', index)
    const hasVolume = volumes.some((volume) => volume.name === name)
    if (!hasVolume) reporter.reject(explainNotFound(t`volume called "${name}"`), 'name')
    if (usedMountPaths.has(mountPath))
      reporter.reject(t`another volume is already mounted there`, 'mountPath')
    usedMountPaths.add(mountPath)
    validateMountOptions(mount, container, reporter)
  }
}

function validateMountOptions(
  mount: ApiServerDecoded<Core.VolumeMount>,
  container: Container,
  reporter: FaultReporter,
): void {
  const { mountPropagation = 'None', recursiveReadOnly = 'Disabled' } = mount
  if (mount.subPath && mount.subPathExpr) reporter.reject(explainNotAllowedWith('subPath'), 'subPathExpr')
  if (mountPropagation === 'Bidirectional' && !container.securityContext?.privileged) {
    reporter.reject(explainOnlyAllowedWith('privileged: true'), 'mountPropagation')
  }
  const canBeRecursivelyReadOnly = mount.readOnly && mountPropagation === 'None'
  if (recursiveReadOnly !== 'Disabled' && !canBeRecursivelyReadOnly) {
    reporter.reject(explainOnlyAllowedWith('readOnly: true, mountPropagation: None'), 'recursiveReadOnly')
  }
}

function validateVolumeDevices(container: Container, volumes: Volumes, reporter: FaultReporter): void {
  for (const device of container.volumeDevices ?? []) {
    const volume = volumes.find(({ name }) => name === device.name)
    const isBackedByClaim = Boolean(volume?.persistentVolumeClaim || volume?.ephemeral)
    const isAlsoMounted = container.volumeMounts?.some(({ name }) => name === device.name)
    if (!isBackedByClaim) {
      reporter.reject(explainOnlyAllowedWith('persistentVolumeClaim'), 'volumeDevices')
    } else if (isAlsoMounted) {
      reporter.reject(explainNotAllowedWith('volumeMounts'), 'volumeDevices')
    }
  }
}

/**
 * A probe or lifecycle hook needs exactly one action. The message leaves out `sleep`, which only hooks have.
 */
function validateHandlerAction(handler: UntypedStruct, reporter: FaultReporter): void {
  const commonActions = ['exec', 'httpGet', 'tcpSocket', 'grpc']
  const usedActions = [...commonActions, 'sleep'].filter((action) => handler[action])
  if (usedActions.length !== 1) reporter.reject(explainExactlyOneRequired(commonActions))
}

function validatePrivilegeEscalation(
  securityContext: ApiServerDecoded<Core.SecurityContext>,
  reporter: FaultReporter,
): void {
  if (securityContext.allowPrivilegeEscalation !== false) return
  if (securityContext.privileged) {
    reporter.reject(explainNotAllowedWith('allowPrivilegeEscalation: false'), 'privileged')
  }
  if (securityContext.capabilities?.add?.includes('CAP_SYS_ADMIN')) {
    reporter.reject(explainNotAllowedWith('allowPrivilegeEscalation: false'), 'capabilities')
  }
}

function validateEnvValueSource(
  { value, valueFrom }: ApiServerDecoded<Core.EnvVar>,
  reporter: FaultReporter,
): void {
  if (!valueFrom) return
  const sourceCount = Object.keys(valueFrom).length
  if (sourceCount !== 1) {
    const sourceFields = ['fieldRef', 'resourceFieldRef', 'configMapKeyRef', 'secretKeyRef']
    reporter.reject(explainExactlyOneRequired(sourceFields), 'valueFrom')
  } else if (value) {
    reporter.reject(explainNotAllowedWith('value'), 'valueFrom')
  }
  const fieldPath = valueFrom.fieldRef?.fieldPath
  if (fieldPath && !envFieldPathPattern.test(fieldPath)) {
    reporter.reject(t`pods have no field "${fieldPath}" for variables`, 'valueFrom', 'fieldRef')
  }
}

function validateEnvFromSource(
  { configMapRef, secretRef }: ApiServerDecoded<Core.EnvFromSource>,
  reporter: FaultReporter,
): void {
  if (!isExactlyOneSet(configMapRef, secretRef))
    reporter.reject(explainExactlyOneRequired(['configMapRef', 'secretRef']))
}

function validateExposedResource(
  { resource = '', divisor = 0n }: { readonly resource?: string; readonly divisor?: bigint },
  reporter: FaultReporter,
): void {
  // Kubernetes treats a divisor of 0 like a missing one.
  const hasDivisor = divisor !== 0n
  if (hasDivisor && !isValidResourceDivisor(divisor, resource)) {
    reporter.reject(explainAllowedValues(['1', '1Ki', '1Mi', '1Gi']), 'divisor')
  }
  if (resource && !exposableResourcePattern.test(resource)) {
    const commonResources = ['limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory']
    reporter.reject(explainAllowedValues(commonResources), 'resource')
  }
}
