import { findImageByContainerNames } from '../../../core/cluster/topology/workloads.ts'
import type { Json, JsonObject } from '../../../core/text/json.ts'
import type { ShellWord } from '../../../core/text/shell/command.ts'
import { getAtPath, read } from '../../../core/text/values/tree.ts'
import type { NamedWorkload, RunbookContext } from '../runbook-context.ts'
import { findBackupCronJob } from './backup-job.ts'
import {
  jsonVariableSlot,
  toJsonWordWithVariables,
  buildTemporaryPod,
  type TemporaryPod,
} from './procedure.ts'
import { busyboxRepositoryAndTag } from '../../../core/chart/generators/backup-job.ts'
import { findMirroredBusybox } from '../../../core/cluster/topology/images/images.ts'
import { redact } from '../../../core/cluster/secrets/redact.ts'

// A restore must change files on the volume of a stopped backing store. This file has the commands for the
// temporary pod that mounts the volume.

// The helper pod copies these fields from the pod and the container of the stopped workload. The probes
// of its whole template would kill it.
const inheritedPodFields = [
  'serviceAccountName',
  'nodeSelector',
  'tolerations',
  'securityContext',
  'priorityClassName',
  'imagePullSecrets',
]
const inheritedContainerFields = ['securityContext', 'resources']

const containerName = 'restore'

/** The domains of the labels and annotations that ask a service mesh or an agent for a sidecar. */
const injectorDomainPattern =
  /(?:^|\.)(?:(?:istio|linkerd|kuma|dapr|opentelemetry|jaegertracing|openservicemesh)\.io|(?:vault|consul)\.hashicorp\.com|appmesh\.k8s\.aws|admission\.datadoghq\.com|telegraf\.influxdata\.com|gke-gcsfuse)\//
const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/'

/**
 * Returns the commands for a pod with a shell, which mounts a volume claim of a stopped workload at
 * `mountPath`.
 */
export function buildHelperPod(
  context: RunbookContext,
  workload: NamedWorkload,
  claimName: ShellWord,
  mountPath: string,
): TemporaryPod {
  const image = chooseHelperImage(context)
  // The name of the claim may contain a shell variable, which must be expanded inside the JSON. So the spec
  // has `jsonVariableSlot` in its place, and this call puts `claimName` there.
  const podOverrides = toJsonWordWithVariables(
    { metadata: buildMetadata(workload), spec: buildPodSpec(workload, image, mountPath) },
    claimName,
  )
  return buildTemporaryPod(context, `${workload.name}-restore`, { name: containerName, image }, podOverrides)
}

/**
 * Returns a BusyBox image, because `kubectl cp` needs a shell and tar, which the etcd images lack.
 */
function chooseHelperImage(context: RunbookContext): string {
  const backupCronJob = findBackupCronJob(context)
  const mirroredImage = findMirroredBusybox(context.view.effectiveValues)
  if (!backupCronJob) return mirroredImage ?? 'busybox:stable'
  return (
    findImageByContainerNames(backupCronJob, ['shell']) ||
    mirroredImage ||
    `docker.io/${busyboxRepositoryAndTag}`
  )
}

/** With the keys of its selector, the Services and the workload would take the pod for one of theirs. */
function buildMetadata(workload: NamedWorkload): JsonObject {
  const labels = Object.entries(workload.podLabels).filter(
    ([key, value]) => !Object.hasOwn(workload.matchLabels, key) && !asksForSidecar(key, value),
  )
  const { vClusterConfigHash: _, ...allAnnotations } = read.object(workload.object, [
    'spec',
    'template',
    'metadata',
    'annotations',
  ])
  // Plans and runbooks are shared, so they must not repeat a secret.
  const annotations = Object.entries(redact(allAnnotations).values).flatMap(([key, value]) => {
    // The API server rejects a profile for a container that the pod lacks.
    if (key === appArmorPrefix + workload.containerName)
      return [[appArmorPrefix + containerName, value] as const]
    return key.startsWith(appArmorPrefix) || asksForSidecar(key, value) ? [] : [[key, value] as const]
  })
  return { labels: Object.fromEntries(labels), annotations: Object.fromEntries(annotations) }
}

/** A key that turns an injector off must stay, because the namespace may turn it on. */
function asksForSidecar(key: string, value: Json): boolean {
  const isInjectorKey = injectorDomainPattern.test(key) || /inject|sidecar/i.test(key)
  return isInjectorKey && value !== 'false' && value !== 'disabled'
}

function buildPodSpec(workload: NamedWorkload, image: string, mountPath: string): JsonObject {
  // A new volume is created where this pod runs, so the workload must be able to run there too.
  const affinity = pickNonEmptyFields(read.object(workload.podSpec, ['affinity']), ['nodeAffinity'])
  return {
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1,
    ...pickNonEmptyFields(workload.podSpec, inheritedPodFields),
    ...pickNonEmptyFields({ affinity }, ['affinity']),
    containers: [
      {
        name: containerName,
        image,
        command: ['sleep', '3600'],
        ...pickNonEmptyFields(workload.container, inheritedContainerFields),
        volumeMounts: [{ name: 'data', mountPath }],
      },
    ],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: jsonVariableSlot } }],
  }
}

/** Copies those of the given fields that are a non-empty string, list or map. */
function pickNonEmptyFields(source: JsonObject, keys: readonly string[]): JsonObject {
  const fields: Record<string, Json> = {}
  for (const key of keys) {
    const value = getAtPath(source, [key]) ?? null
    if (hasContent(value)) fields[key] = value
  }
  return fields
}

function hasContent(value: Json): boolean {
  if (typeof value === 'string') return value !== ''
  return typeof value === 'object' && value !== null && Object.keys(value).length > 0
}
