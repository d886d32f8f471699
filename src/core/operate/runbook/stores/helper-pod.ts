import { findImageByContainerNames } from '../../../cluster/topology/workloads.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { PrintedCommand, ShellWord } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import type { NamedWorkload, RunbookContext } from '../runbook-context.ts'
import { kubectl } from '../write.ts'
import { findBackupCronJob } from './backup-job.ts'
import { jsonVariableSlot, toJsonWordWithVariables } from './procedure.ts'

// A restore must change files on the volume of a stopped backing store. This file has the commands for the
// temporary pod that mounts the volume.

/**
 * Returns a BusyBox image, because `kubectl cp` needs a shell and tar, which the etcd images lack. The image
 * of the backup job is preferred, because a private registry has it already.
 */
const chooseHelperImage = (facts: RunbookContext): string =>
  findImageByContainerNames(findBackupCronJob(facts) ?? null, ['shell']) || 'busybox:stable'

/** Copies the given settings from the pod or container of the store, if they are not empty. */
const pickNonEmptyFields = (source: JsonObject, ...keys: readonly string[]): JsonObject =>
  Object.fromEntries(
    keys.flatMap((key) => {
      const value = getAtPath(source, [key]) ?? ''
      // `Object.keys` is empty for an empty string, list or map.
      return Object.keys(value).length === 0 ? [] : [[key, value]]
    }),
  )

interface HelperPod {
  readonly name: string
  readonly ref: string
  /** Starts the pod, after deleting one that a failed run has left behind. */
  readonly start: readonly PrintedCommand[]
  readonly remove: PrintedCommand
}

/**
 * Returns the commands for a pod with a shell, which mounts a volume claim of a stopped workload at
 * `mountPath`.
 */
export function buildHelperPod(
  facts: RunbookContext,
  workload: NamedWorkload,
  claim: ShellWord,
  mountPath: string,
): HelperPod {
  const image = chooseHelperImage(facts)
  const spec = {
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1,
    ...pickNonEmptyFields(
      workload.podSpec,
      'serviceAccountName',
      'nodeSelector',
      'tolerations',
      'securityContext',
    ),
    containers: [
      {
        name: 'restore',
        image,
        command: ['sleep', '3600'],
        ...pickNonEmptyFields(workload.container, 'securityContext', 'resources'),
        volumeMounts: [{ name: 'data', mountPath }],
      },
    ],
    // `toJsonWordWithVariables` puts the claim, which may contain a shell variable, in place of the
    // placeholder.
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: jsonVariableSlot } }],
  }
  const name = `${workload.name}-restore`
  const ref = `pod/${name}`
  const remove = kubectl(facts, 'delete', ref, ['--ignore-not-found'])
  const start = [
    remove,
    kubectl(
      facts,
      'run',
      name,
      ['--image', image],
      ['--overrides', toJsonWordWithVariables({ spec }, claim)],
    ),
    kubectl(facts, 'wait', ref, ['--for', 'condition=Ready'], ['--timeout', '5m']),
  ]
  return { name, ref, start, remove }
}
