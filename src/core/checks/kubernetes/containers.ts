import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { isDivisor } from './amounts.ts'
import { type ChecksByType, hasTwice, reportInside, type ReportFault } from './checks.ts'
import type { Decoded } from './decode.ts'
import { type FormatContext, range } from './formats.ts'
import { duplicate, exactlyOneReason, notFound, notWith, onlyWith, useOne } from './reasons.ts'

/** Containers and what belongs to one. */

export interface DecodedPod extends Omit<Decoded<Core.PodSpec>, 'volumes'> {
  /** Volumes that a claim replaces are undefined. */
  readonly volumes?: readonly (Decoded<Core.Volume> | undefined)[]
  /** Newer than the types of the package. */
  readonly resources?: Decoded<Core.ResourceRequirements>
}

export function checkContainers(pod: DecodedPod, reportFault: ReportFault, context: FormatContext): void {
  const volumes = (pod.volumes ?? []).filter((volume) => volume !== undefined)
  const names = new Set<string>()
  const hostPorts = new Set<string>()
  for (const list of ['containers', 'initContainers'] as const)
    for (const [index, container] of (pod[list] ?? []).entries()) {
      const at = reportInside(reportFault, list, String(index))
      const { name = '', image = '' } = container
      if (name && names.has(name)) at(t`another container is already called "${name}"`, 'name')
      names.add(name)
      if (/^\s|\s$/.test(image)) at.pod(t`there is a space before or after the image`, 'image')
      checkLife(container, list, pod, at, context)
      checkPorts(container, list === 'containers' ? '' : String(index), pod, hostPorts, at)
      checkMounts(container, volumes, at)
    }
}

function checkLife(
  container: Decoded<Core.Container>,
  list: 'containers' | 'initContainers',
  pod: DecodedPod,
  at: ReportFault,
  { kube }: FormatContext,
): void {
  const { restartPolicy, lifecycle, readinessProbe } = container
  const stays = list === 'containers' || restartPolicy === 'Always'
  // Kubernetes 1.34 has the feature behind a gate that is off, so it removes the field (1.34.3).
  if (kube < 34 && restartPolicy && !(list === 'initContainers' && stays))
    at(t`Kubernetes before 1.34 allows only Always, and only for init containers`, 'restartPolicy')
  if (!stays)
    for (const key of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
      if (container[key]) at(onlyWith('restartPolicy: Always'), key)
  for (const key of ['livenessProbe', 'startupProbe'] as const)
    if ((container[key]?.successThreshold || 1) !== 1) at(useOne(['1']), key, 'successThreshold')
  if (readinessProbe?.terminationGracePeriodSeconds !== undefined)
    at(notWith('readinessProbe'), 'readinessProbe', 'terminationGracePeriodSeconds')
  if (hasTwice(container.resizePolicy ?? [], ({ resourceName }) => resourceName))
    at(duplicate(), 'resizePolicy')
  for (const key of ['postStart', 'preStop'] as const) {
    const sleep = lifecycle?.[key]?.sleep
    at(sleep ? range(0, pod.terminationGracePeriodSeconds ?? 30)(sleep.seconds ?? 0) : '', 'lifecycle', key)
  }
}

function checkPorts(
  container: Decoded<Core.Container>,
  group: string,
  pod: DecodedPod,
  known: Set<string>,
  at: ReportFault,
): void {
  const ports = container.ports ?? []
  if (hasTwice(ports, ({ name }) => name || undefined)) at(duplicate(), 'ports')
  for (const { hostPort, hostIP = '', protocol = 'TCP', containerPort } of ports) {
    if (!hostPort) continue
    if (pod.hostNetwork && hostPort !== containerPort && group === '')
      at(t`with hostNetwork, hostPort and containerPort must be equal`, 'ports')
    const key = `${group}/${protocol}/${hostIP}/${hostPort}`
    if (known.has(key)) at(duplicate(), 'ports')
    known.add(key)
  }
}

function checkMounts(
  container: Decoded<Core.Container>,
  volumes: readonly Decoded<Core.Volume>[],
  at: ReportFault,
): void {
  const places = new Set<string>()
  for (const [index, mount] of (container.volumeMounts ?? []).entries()) {
    const { name = '', mountPath = '', mountPropagation = 'None', recursiveReadOnly = 'Disabled' } = mount
    const inMount = reportInside(at, 'volumeMounts', String(index))
    if (!volumes.some((volume) => volume.name === name)) inMount(notFound(t`volume called "${name}"`), 'name')
    if (places.has(mountPath)) inMount(t`another volume is already mounted there`, 'mountPath')
    places.add(mountPath)
    if (mount.subPath && mount.subPathExpr) inMount(notWith('subPath'), 'subPathExpr')
    if (mountPropagation === 'Bidirectional' && !container.securityContext?.privileged)
      inMount(onlyWith('privileged: true'), 'mountPropagation')
    if (recursiveReadOnly !== 'Disabled' && !(mount.readOnly && mountPropagation === 'None'))
      inMount(onlyWith('readOnly: true, mountPropagation: None'), 'recursiveReadOnly')
  }
  for (const { name } of container.volumeDevices ?? []) {
    const volume = volumes.find((one) => one.name === name)
    if (!volume?.persistentVolumeClaim && !volume?.ephemeral)
      at(onlyWith('persistentVolumeClaim'), 'volumeDevices')
    else if (container.volumeMounts?.some((mount) => mount.name === name))
      at(notWith('volumeMounts'), 'volumeDevices')
  }
}

function checkHandler(handler: Readonly<Record<string, unknown>>, reportFault: ReportFault): void {
  const possible = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep']
  if (possible.filter((name) => handler[name]).length !== 1)
    reportFault(exactlyOneReason(possible.slice(0, 4)))
}

const fieldPath =
  /^(metadata\.(name|namespace|uid|(labels|annotations)\['.*'\])|spec\.(nodeName|host|serviceAccountName)|status\.(hostIPs?|podIPs?))$/

export const ofContainers: ChecksByType = {
  Probe: checkHandler,
  LifecycleHandler: checkHandler,
  SecurityContext(
    { allowPrivilegeEscalation, privileged, capabilities }: Decoded<Core.SecurityContext>,
    reportFault,
  ) {
    if (allowPrivilegeEscalation !== false) return
    if (privileged) reportFault(notWith('allowPrivilegeEscalation: false'), 'privileged')
    if (capabilities?.add?.includes('CAP_SYS_ADMIN'))
      reportFault(notWith('allowPrivilegeEscalation: false'), 'capabilities')
  },
  EnvVar({ value, valueFrom }: Decoded<Core.EnvVar>, reportFault) {
    if (!valueFrom) return
    const sources = Object.keys(valueFrom).length
    if (sources !== 1)
      reportFault(
        exactlyOneReason(['fieldRef', 'resourceFieldRef', 'configMapKeyRef', 'secretKeyRef']),
        'valueFrom',
      )
    else if (value) reportFault(notWith('value'), 'valueFrom')
    const path = valueFrom.fieldRef?.fieldPath
    if (path && !fieldPath.test(path))
      reportFault(t`pods have no field "${path}" for variables`, 'valueFrom', 'fieldRef')
  },
  EnvFromSource({ configMapRef, secretRef }: Decoded<Core.EnvFromSource>, reportFault) {
    if (!configMapRef === !secretRef) reportFault(exactlyOneReason(['configMapRef', 'secretRef']))
  },
  ResourceFieldSelector(
    { resource = '', divisor = 0n }: { readonly resource?: string; readonly divisor?: bigint },
    reportFault,
  ) {
    if (divisor !== 0n && !isDivisor(divisor, resource.endsWith('.cpu')))
      reportFault(useOne(['1', '1Ki', '1Mi', '1Gi']), 'divisor')
    if (resource && !/^(limits|requests)\.(cpu|memory|ephemeral-storage|hugepages-.*)$/.test(resource))
      reportFault(useOne(['limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory']), 'resource')
  },
}
