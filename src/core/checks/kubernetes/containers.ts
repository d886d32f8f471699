import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { isValidResourceDivisor } from './amounts.ts'
import { type ChecksByType, hasDuplicateKeys, createNestedReporter, type ReportFault } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import { type ValidationContext, createRangeCheck } from './formats.ts'
import {
  duplicateValueReason,
  exactlyOneReason,
  notFoundReason,
  conflictsReason,
  requiresConditionReason,
  allowedValuesReason,
} from './reasons.ts'

// Repeats the API server's validation of containers: names, probes, ports, mounts and environment variables.
// The reporters ignore an empty reason, which means that the value is valid.

export interface DecodedPod extends Omit<ApiServerDecoded<Core.PodSpec>, 'volumes'> {
  /** Volumes that a claim replaces are undefined. */
  readonly volumes?: readonly (ApiServerDecoded<Core.Volume> | undefined)[]
  /** This field is newer than the type definitions that we import. */
  readonly resources?: ApiServerDecoded<Core.ResourceRequirements>
}

const mainContainersScope = ''
const defaultGracePeriodSeconds = 30

export function checkContainers(pod: DecodedPod, reportFault: ReportFault, context: ValidationContext): void {
  const volumes = (pod.volumes ?? []).filter((volume) => volume !== undefined)
  const names = new Set<string>()
  const hostPorts = new Set<string>()
  for (const list of ['containers', 'initContainers'] as const)
    for (const [index, container] of (pod[list] ?? []).entries()) {
      const reportInContainer = createNestedReporter(reportFault, list, String(index))
      const { name = '', image = '' } = container
      if (name && names.has(name)) reportInContainer(t`another container is already called "${name}"`, 'name')
      names.add(name)
      if (/^\s|\s$/.test(image)) reportInContainer.pod(t`there is a space before or after the image`, 'image')
      checkLifecycle(container, list, pod, reportInContainer, context)
      // The main containers share one set of host ports. Each init container has its own.
      const portScope = list === 'containers' ? mainContainersScope : String(index)
      checkPorts(container, portScope, pod, hostPorts, reportInContainer)
      checkMounts(container, volumes, reportInContainer)
    }
}

function checkLifecycle(
  container: ApiServerDecoded<Core.Container>,
  list: 'containers' | 'initContainers',
  pod: DecodedPod,
  reportInContainer: ReportFault,
  { kubeMinor }: ValidationContext,
): void {
  const { restartPolicy, lifecycle, readinessProbe } = container
  const isLongRunning = list === 'containers' || restartPolicy === 'Always'
  // Other restart policies came with 1.34. That version has them behind a gate that is off, so it removes the
  // field instead of rejecting it (1.34.3).
  const isSidecar = list === 'initContainers' && restartPolicy === 'Always'
  if (kubeMinor < 34 && restartPolicy && !isSidecar)
    reportInContainer(
      t`Kubernetes before 1.34 allows only Always, and only for init containers`,
      'restartPolicy',
    )
  if (!isLongRunning)
    for (const key of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
      if (container[key]) reportInContainer(requiresConditionReason('restartPolicy: Always'), key)
  for (const key of ['livenessProbe', 'startupProbe'] as const)
    if ((container[key]?.successThreshold || 1) !== 1)
      reportInContainer(allowedValuesReason(['1']), key, 'successThreshold')
  if (readinessProbe?.terminationGracePeriodSeconds !== undefined)
    reportInContainer(conflictsReason('readinessProbe'), 'readinessProbe', 'terminationGracePeriodSeconds')
  if (hasDuplicateKeys(container.resizePolicy ?? [], ({ resourceName }) => resourceName))
    reportInContainer(duplicateValueReason(), 'resizePolicy')
  for (const key of ['postStart', 'preStop'] as const) {
    const sleep = lifecycle?.[key]?.sleep
    if (!sleep) continue
    const checkSleepSeconds = createRangeCheck(
      0,
      pod.terminationGracePeriodSeconds ?? defaultGracePeriodSeconds,
    )
    reportInContainer(checkSleepSeconds(sleep.seconds ?? 0), 'lifecycle', key)
  }
}

function checkPorts(
  container: ApiServerDecoded<Core.Container>,
  portScope: string,
  pod: DecodedPod,
  usedHostPorts: Set<string>,
  reportInContainer: ReportFault,
): void {
  const ports = container.ports ?? []
  if (hasDuplicateKeys(ports, ({ name }) => name || undefined))
    reportInContainer(duplicateValueReason(), 'ports')
  for (const { hostPort, hostIP = '', protocol = 'TCP', containerPort } of ports) {
    if (!hostPort) continue
    if (pod.hostNetwork && hostPort !== containerPort && portScope === mainContainersScope)
      reportInContainer(t`with hostNetwork, hostPort and containerPort must be equal`, 'ports')
    const key = `${portScope}/${protocol}/${hostIP}/${hostPort}`
    if (usedHostPorts.has(key)) reportInContainer(duplicateValueReason(), 'ports')
    usedHostPorts.add(key)
  }
}

function checkMounts(
  container: ApiServerDecoded<Core.Container>,
  volumes: readonly ApiServerDecoded<Core.Volume>[],
  reportInContainer: ReportFault,
): void {
  const mountPaths = new Set<string>()
  for (const [index, mount] of (container.volumeMounts ?? []).entries()) {
    const { name = '', mountPath = '', mountPropagation = 'None', recursiveReadOnly = 'Disabled' } = mount
    const reportInMount = createNestedReporter(reportInContainer, 'volumeMounts', String(index))
    if (!volumes.some((volume) => volume.name === name))
      reportInMount(notFoundReason(t`volume called "${name}"`), 'name')
    if (mountPaths.has(mountPath)) reportInMount(t`another volume is already mounted there`, 'mountPath')
    mountPaths.add(mountPath)
    if (mount.subPath && mount.subPathExpr) reportInMount(conflictsReason('subPath'), 'subPathExpr')
    if (mountPropagation === 'Bidirectional' && !container.securityContext?.privileged)
      reportInMount(requiresConditionReason('privileged: true'), 'mountPropagation')
    if (recursiveReadOnly !== 'Disabled' && !(mount.readOnly && mountPropagation === 'None'))
      reportInMount(requiresConditionReason('readOnly: true, mountPropagation: None'), 'recursiveReadOnly')
  }
  for (const { name } of container.volumeDevices ?? []) {
    const volume = volumes.find((candidate) => candidate.name === name)
    if (!volume?.persistentVolumeClaim && !volume?.ephemeral)
      reportInContainer(requiresConditionReason('persistentVolumeClaim'), 'volumeDevices')
    else if (container.volumeMounts?.some((mount) => mount.name === name))
      reportInContainer(conflictsReason('volumeMounts'), 'volumeDevices')
  }
}

function checkHandler(handler: Readonly<Record<string, unknown>>, reportFault: ReportFault): void {
  const commonHandlerKinds = ['exec', 'httpGet', 'tcpSocket', 'grpc']
  if ([...commonHandlerKinds, 'sleep'].filter((name) => handler[name]).length !== 1)
    reportFault(exactlyOneReason(commonHandlerKinds))
}

/** The fields of a pod that a variable can read, such as `metadata.labels['app']` or `status.podIP`. */
const envFieldPathPattern =
  /^(metadata\.(name|namespace|uid|(labels|annotations)\['.*'\])|spec\.(nodeName|host|serviceAccountName)|status\.(hostIPs?|podIPs?))$/

export const containerChecksByType: ChecksByType = {
  Probe: checkHandler,
  LifecycleHandler: checkHandler,
  SecurityContext(
    { allowPrivilegeEscalation, privileged, capabilities }: ApiServerDecoded<Core.SecurityContext>,
    reportFault,
  ) {
    if (allowPrivilegeEscalation !== false) return
    if (privileged) reportFault(conflictsReason('allowPrivilegeEscalation: false'), 'privileged')
    if (capabilities?.add?.includes('CAP_SYS_ADMIN'))
      reportFault(conflictsReason('allowPrivilegeEscalation: false'), 'capabilities')
  },
  EnvVar({ value, valueFrom }: ApiServerDecoded<Core.EnvVar>, reportFault) {
    if (!valueFrom) return
    const sourceCount = Object.keys(valueFrom).length
    if (sourceCount !== 1)
      reportFault(
        exactlyOneReason(['fieldRef', 'resourceFieldRef', 'configMapKeyRef', 'secretKeyRef']),
        'valueFrom',
      )
    else if (value) reportFault(conflictsReason('value'), 'valueFrom')
    const path = valueFrom.fieldRef?.fieldPath
    if (path && !envFieldPathPattern.test(path))
      reportFault(t`pods have no field "${path}" for variables`, 'valueFrom', 'fieldRef')
  },
  EnvFromSource({ configMapRef, secretRef }: ApiServerDecoded<Core.EnvFromSource>, reportFault) {
    const hasBothOrNeither = Boolean(configMapRef) === Boolean(secretRef)
    if (hasBothOrNeither) reportFault(exactlyOneReason(['configMapRef', 'secretRef']))
  },
  ResourceFieldSelector(
    { resource = '', divisor = 0n }: { readonly resource?: string; readonly divisor?: bigint },
    reportFault,
  ) {
    if (divisor !== 0n && !isValidResourceDivisor(divisor, resource.endsWith('.cpu')))
      reportFault(allowedValuesReason(['1', '1Ki', '1Mi', '1Gi']), 'divisor')
    if (resource && !/^(limits|requests)\.(cpu|memory|ephemeral-storage|hugepages-.*)$/.test(resource))
      reportFault(
        allowedValuesReason(['limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory']),
        'resource',
      )
  },
}
