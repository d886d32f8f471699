import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import { assignShellVariable } from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { kubectl } from '../write.ts'

/**
 * This annotation marks a control plane whose restore has not finished, so that nobody starts it on
 * half-restored data. While it is set, the backup script fails, and `diagnose` does not advise starting the
 * control plane.
 *
 * vCluster's own annotation `loft.sh/restoring` is no substitute: it is missing after an error, and in a
 * restore without the vcluster CLI.
 */
export const restoringAnnotation = 'vcluster-wizard/restoring'

/** Sets `$state`. `0,true` means that the control plane has no replicas, and is marked as being restored. */
export function buildReadRestoreStateCommand(
  context: RunbookContext,
  replicasField = '.spec.replicas',
): PrintedCommand {
  const output = `jsonpath={${replicasField}},{.metadata.annotations.${restoringAnnotation}}`
  return assignShellVariable(
    'state',
    kubectl(context, 'get', context.controlPlane.kindAndName, ['--output', output]),
  )
}

export const unfinishedRestoreMessage = 'a restore has not finished. Run it again first.'

// A trailing hyphen makes kubectl remove the annotation.
export const buildRemoveRestoringMarkCommand = (context: RunbookContext): PrintedCommand =>
  kubectl(context, 'annotate', context.controlPlane.kindAndName, `${restoringAnnotation}-`)
