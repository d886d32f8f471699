import { buildExecCommandForImage } from '../../../core/chart/facts/image-programs.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import { buildShellAssertion, buildFailFastSubshell } from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { kubectl } from '../write.ts'
import { buildHelperPod } from './helper-pod.ts'
import { buildWaitForNoPodsCommand } from './procedure.ts'
import { listStoreClaims } from './volumes.ts'
import { buildRetainVolumesCommands } from './workload-volumes.ts'
import { prependDryRun } from './dry-run/dry-run.ts'

// A damaged SQLite database makes `vcluster restore` fail. This file builds the script that moves the
// database out of the way.

export const sqliteFolder = '/data'

/**
 * Runs with the data folder as `$0`, and moves the SQLite files into a new subfolder. state.db comes last: if
 * the script is interrupted, the next restore fails again instead of reading the leftover WAL files.
 */
const moveFilesScript = [
  'cd "$0"',
  'to=damaged-$(date +%s)',
  'mkdir -p "$to"',
  'for file in state.db-wal state.db-shm state.db; do test ! -e "$file" || mv "$file" "$to"; done',
].join('; ')

/**
 * Builds the script that moves the SQLite files into another folder of their volume. Returns null unless the
 * virtual cluster uses the distribution k8s, and stores its data in SQLite on a volume claim.
 */
export function buildMoveDatabaseScript(context: RunbookContext): PrintedCommand | null {
  const { controlPlane, topology, distro } = context
  const [claimName] = listStoreClaims(context)
  if (topology.store !== 'sqlite' || distro !== 'k8s' || claimName === undefined) return null

  const helperPod = buildHelperPod(context, controlPlane, claimName, sqliteFolder)
  const moveFilesCommand = buildExecCommandForImage('busybox', 'sh', '-ec', moveFilesScript, sqliteFolder)
  const script = buildFailFastSubshell(
    buildControlPlaneStoppedCheck(context),
    // These commands make the volumes of the workloads outlive their claims.
    ...buildRetainVolumesCommands(context),
    buildWaitForNoPodsCommand(context, controlPlane),
    ...helperPod.startCommands,
    helperPod.buildExecCommand(moveFilesCommand),
    helperPod.deleteCommand,
  )
  return prependDryRun(context, script, [helperPod.dryRun])
}

function buildControlPlaneStoppedCheck(context: RunbookContext): PrintedCommand {
  const { kindAndName } = context.controlPlane
  const noReplicasTest = kubectl(
    context,
    'wait',
    kindAndName,
    ['--for', 'jsonpath={.spec.replicas}=0'],
    ['--timeout', '5s'],
  )
  return buildShellAssertion(noReplicasTest, 'the control plane is running. Try the restore first.')
}
