import { t } from '../../../i18n/index.ts'
import { listBackupJobChecks } from '../../../core/cluster/needs/backup-job.ts'
import { listSnapshotChecks } from '../../../core/cluster/needs/snapshots.ts'
import { type HostCheck, listHostChecks } from '../../../core/checks/host-checks.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildFailFastSubshell,
  buildShellAssertion,
  shellCode,
  wrapRawShellText,
} from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { buildPlaceholderBlocks, kubectlWithoutNamespace, type RunbookBlock, runbookBlock } from '../write.ts'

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
  return [
    runbookBlock.titledCommand(
      t`Create the namespace`,
      buildFailFastSubshell(...buildEnsureNamespaceCommands(context)),
    ),
    runbookBlock.text(t`Recreate what you had added to it yourself, such as labels and Secrets.`),
    ...listLostObjects(context).flatMap(buildRecreateBlocks),
  ]
}

/** The view omits what the host cluster was seen to have, and the commands that only a new release needs. */
function listLostObjects({ config, view }: RunbookContext): readonly HostCheck[] {
  const release = { ...config.release, isUpgrade: false }
  const setUps = [listBackupJobChecks, listSnapshotChecks].map((listChecks) => ({
    listHostChecks: listChecks,
  }))
  const checks = [
    ...view.manualHostChecks,
    ...listHostChecks(
      { ...config, release, host: null },
      { manifests: view.manifests, effectiveValues: view.effectiveValues, setUps },
    ),
  ]
  return [...new Map(checks.map((check) => [check.id, check])).values()].filter(
    ({ requiredObject }) => requiredObject.namespace === release.namespace,
  )
}

function buildRecreateBlocks(check: HostCheck): readonly RunbookBlock[] {
  const { help, requiredObject } = check
  const title = t`Create the ${requiredObject.kind} ${requiredObject.name}`
  if (help?.kind !== 'preparation') return [runbookBlock.text(`${title}.`)]
  const command = wrapRawShellText(help.text, { changeScope: 'cluster' })
  return [
    ...buildPlaceholderBlocks(check),
    runbookBlock.titledCommand(title, command, t`"already exists" is harmless: go on.`),
  ]
}
