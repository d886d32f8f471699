import { t } from '../../../i18n/index.ts'
import { listBackupJobChecks } from '../../../core/cluster/needs/backup-job.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildFailFastSubshell,
  buildShellAssertion,
  shellCode,
  wrapRawShellText,
} from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { kubectlWithoutNamespace, type RunbookBlock, runbookBlock } from '../write.ts'

// Recreates a deleted namespace, and the objects in it that are not part of the release.

/** Sets `$namespace_phase`, which is empty without a namespace. */
export function buildNotTerminatingCheck(context: RunbookContext): readonly PrintedCommand[] {
  const readPhase = kubectlWithoutNamespace(
    context,
    'get',
    'namespace',
    context.config.release.namespace,
    ['--ignore-not-found'],
    ['--output', 'jsonpath={.status.phase}'],
  )
  return [
    assignShellVariable('namespace_phase', readPhase),
    buildShellAssertion(
      shellCode`test "$namespace_phase" != Terminating`,
      'the namespace is still being deleted. Run the block again when it is gone.',
    ),
  ]
}

export function buildEnsureNamespaceCommands(context: RunbookContext): readonly PrintedCommand[] {
  const create = kubectlWithoutNamespace(context, 'create', 'namespace', context.config.release.namespace)
  return [...buildNotTerminatingCheck(context), shellCode`test -n "$namespace_phase" || ${create}`]
}

export function buildRecreateNamespaceBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { config, view } = context
  // The view omits what the host cluster was seen to have, which may have been before the deletion.
  const checks = [...view.manualHostChecks, ...listBackupJobChecks(view.effectiveValues, config)]
  const lostObjects = [...new Map(checks.map((check) => [check.id, check])).values()].filter(
    ({ requiredObject }) => requiredObject.namespace === config.release.namespace,
  )
  return [
    runbookBlock.titledCommand(
      t`Create the namespace`,
      buildFailFastSubshell(...buildEnsureNamespaceCommands(context)),
    ),
    runbookBlock.text(t`Recreate what you had added to it yourself, such as labels and Secrets.`),
    ...lostObjects.map(({ help, requiredObject: { kind, name } }) => {
      const title = t`Create the ${kind} ${name}`
      if (help?.kind !== 'preparation') return runbookBlock.text(`${title}.`)
      return runbookBlock.titledCommand(
        title,
        wrapRawShellText(help.text, { changeScope: 'cluster' }),
        t`"already exists" is harmless: go on.`,
      )
    }),
  ]
}
