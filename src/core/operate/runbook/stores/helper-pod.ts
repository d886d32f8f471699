import { findImageByContainerNames } from '../../../cluster/topology/workloads.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import type { PrintedCommand, ShellWord } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import type { NamedWorkload, RunbookContext } from '../runbook-context.ts'
import { kubectl } from '../write.ts'
import { findBackupCronJob } from './backup-job.ts'
import { jsonVariableSlot, toJsonWordWithVariables } from './procedure.ts'

// A restore must change files on the volume of a stopped backing store. This file has the commands for the
// temporary pod that mounts the volume.

interface HelperPod {
  readonly name: string
  /** `pod/NAME`, for kubectl. */
  readonly kindAndName: string
  /** The commands that start the pod. The first one deletes a pod that a failed run has left behind. */
  readonly startCommands: readonly PrintedCommand[]
  readonly deleteCommand: PrintedCommand
}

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
): HelperPod {
  const name = `${workload.name}-restore`
  const kindAndName = `pod/${name}`
  const image = chooseHelperImage(context)
  // The name of the claim may contain a shell variable, which must be expanded inside the JSON. So the spec
  // has `jsonVariableSlot` in its place, and this call puts `claimName` there.
  const podOverrides = toJsonWordWithVariables({ spec: buildPodSpec(workload, image, mountPath) }, claimName)
  const deleteCommand = kubectl(context, 'delete', kindAndName, ['--ignore-not-found'])
  const startCommands = [
    deleteCommand,
    kubectl(context, 'run', name, ['--image', image], ['--overrides', podOverrides]),
    kubectl(context, 'wait', kindAndName, ['--for', 'condition=Ready'], ['--timeout', '5m']),
  ]
  return { name, kindAndName, startCommands, deleteCommand }
}

/**
 * Returns a BusyBox image, because `kubectl cp` needs a shell and tar, which the etcd images lack. The image
 * of the backup job's container `shell` is preferred, because a private registry has it already.
 */
function chooseHelperImage(context: RunbookContext): string {
  const backupCronJob = findBackupCronJob(context) ?? null
  return findImageByContainerNames(backupCronJob, ['shell']) || 'busybox:stable'
}

function buildPodSpec(workload: NamedWorkload, image: string, mountPath: string): JsonObject {
  return {
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1,
    ...pickNonEmptyFields(workload.podSpec, inheritedPodFields),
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
