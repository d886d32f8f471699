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

// A restore must change files on the volume of a stopped backing store. This file has the commands for the
// temporary pod that mounts the volume.

// The helper pod copies these fields from the pod and the container of the stopped workload.
const inheritedPodFields = ['serviceAccountName', 'nodeSelector', 'tolerations', 'securityContext']
const inheritedContainerFields = ['securityContext', 'resources']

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
  const podOverrides = toJsonWordWithVariables({ spec: buildPodSpec(workload, image, mountPath) }, claimName)
  return buildTemporaryPod(context, `${workload.name}-restore`, image, podOverrides)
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
        name: 'restore',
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
