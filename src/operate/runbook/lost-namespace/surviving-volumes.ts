import { t } from '../../../i18n/index.ts'
import {
  matchesProgramCall,
  type PrintedCommand,
  wordWithShellVariables,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildFailFastSubshell,
  buildLoopOverVariable,
  buildLoopOverWords,
  buildShellAssertion,
  declarePlaceholderVariable,
  indentCommands,
  pipeCommands,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import { buildRemainsExistGuard, addGuardToBlock } from '../host-guard.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { listMemberClaims } from '../stores/etcd.ts'
import {
  beginDataChange,
  buildStartControlPlaneAfterRestore,
  buildStartEtcdAfterRestore,
  buildStopForRestore,
} from '../stores/stop-for-restore.ts'
import { listStoreClaims } from '../stores/volumes.ts'
import {
  buildReadVolumeCommand,
  buildReserveVolumeCommands,
  buildRetainVolumeCommands,
} from '../stores/workload-volumes.ts'
import {
  kubectl,
  kubectlWithoutNamespace,
  type RunbookBlock,
  runbookBlock,
  withSummary,
  buildGetIfExistsCommand,
} from '../write.ts'
import { buildNotTerminatingCheck } from './namespace.ts'
import {
  buildReadRestoreStateCommand,
  noUnfinishedRestoreTest,
  unfinishedRestoreMessage,
} from '../stores/restoring-mark.ts'

// Gives the volumes that outlived a namespace to its new claims. The user names them in `$VOLUMES`, because
// an earlier installation may have left volumes for the same claims. No command here erases one.

const volume = wordWithShellVariables('$volume')
const claimRef = wordWithShellVariables('pvc/$claim')

export const listDataClaims = (context: RunbookContext): readonly string[] =>
  context.deployedEtcd ? listMemberClaims(context.deployedEtcd) : listStoreClaims(context)

const formatClaimTest = (field: string, texts: readonly string[]): string =>
  `(eq .spec.claimRef.${field} ${texts.map((text) => JSON.stringify(text)).join(' ')})`

/** Builds a command that prints the volumes whose last claim was in the namespace, or only some of them. */
export function buildFindVolumesCommand(
  context: RunbookContext,
  claimNames: readonly string[] = [],
): PrintedCommand {
  const conditions = ['.spec.claimRef', formatClaimTest('namespace', [context.config.release.namespace])]
  if (claimNames.length > 0) conditions.push(formatClaimTest('name', claimNames))
  const template = `{{range .items}}{{if and ${conditions.join(' ')}}}{{println .metadata.name}}{{end}}{{end}}`
  return kubectlWithoutNamespace(context, 'get', 'pv', ['--output', `go-template=${template}`])
}

export function buildListVolumesBlock(namespace: string, kubeContext?: ShellWord): RunbookBlock {
  return runbookBlock.titledCommand(
    t`List the volumes of the namespace`,
    pipeCommands(
      kubectlWithoutNamespace({ context: kubeContext }, 'get', 'pv', [
        '--sort-by',
        '.metadata.creationTimestamp',
      ]),
      shellCode`awk -v ${`claims= ${namespace}/`} 'NR == 1 || index($0, claims)'`,
    ),
    t`These volumes still exist, whether Released or Bound. Ignore those that AGE shows to be newer than the deletion. If a CLAIM has several older ones, the last is usually yours, and the others are from earlier installations. If none is listed, check the namespace and the context of kubectl. "Forbidden" proves nothing: ask an administrator for the list.`,
  )
}

export function buildReserveVolumesBlocks(context: RunbookContext): readonly RunbookBlock[] {
  return [
    runbookBlock.command(
      declarePlaceholderVariable('VOLUMES', 'NAMES'),
      t`Replace NAMES with the names of these volumes, separated by spaces. Choose at most one for each CLAIM.`,
    ),
    runbookBlock.titledCommand(
      t`Reserve the chosen volumes`,
      buildFailFastSubshell(
        buildRemainsExistGuard(buildFindVolumesCommand(context), 'volume'),
        ...buildNotTerminatingCheck(context),
        ...buildChoiceChecks(context),
        buildReserveLoop(context),
      ),
      t`Each now waits for a claim with its old name. If a new claim already has another volume, go on: later steps replace it.`,
    ),
  ]
}

const buildReserveLoop = (context: RunbookContext): PrintedCommand =>
  buildLoopOverVariable('volume', 'VOLUMES', ...buildReserveVolumeCommands(context, volume))

/** Checks all chosen volumes before one is changed, and counts those of the backing store in `$count`. */
function buildChoiceChecks(context: RunbookContext): readonly PrintedCommand[] {
  const { namespace } = context.config.release
  const dataClaims = listDataClaims(context)
  const isClaimChosen = shellCode`printf '%s\n' $(echo "$claims") | grep -qxF "$claim"`
  const commands = [
    shellCode`claims= count=0`,
    buildLoopOverVariable(
      'volume',
      'VOLUMES',
      assignShellVariable('namespace', buildReadVolumeCommand(context, volume, '.spec.claimRef.namespace')),
      buildShellAssertion(
        shellCode`test "$namespace" = ${namespace}`,
        `a chosen volume is not from ${namespace}.`,
      ),
      assignShellVariable('claim', buildReadVolumeCommand(context, volume, '.spec.claimRef.name')),
      buildShellAssertion(shellCode`! ${isClaimChosen}`, 'two chosen volumes are for the same claim.'),
      shellCode`claims="$claims $claim"`,
    ),
    buildLoopOverWords('claim', dataClaims, shellCode`if ${isClaimChosen}; then count=$((count + 1)); fi`),
  ]
  if (dataClaims.length === 1) return commands
  // Empty members could outvote one with data.
  const allOrNoneCheck = buildShellAssertion(
    shellCode`test "$count" = 0 || test "$count" = ${String(dataClaims.length)}`,
    'choose the volumes of all etcd members. If one is lost, choose none of them, and restore a backup.',
  )
  return [...commands, allOrNoneCheck]
}

/** Is true if the volume `$bound` was chosen. The user may have skipped the choice. */
const isBoundVolumeChosen = shellCode`printf '%s\n' $(echo ${wordWithShellVariables('${VOLUMES:-}')}) | grep -qxF ${wordWithShellVariables('${bound:-/}')}`

/** Runs commands for each `$claim` of the backing store, with its current volume, if any, in `$bound`. */
function loopOverDataClaims(context: RunbookContext, ...commands: readonly PrintedCommand[]): PrintedCommand {
  const readVolume = buildGetIfExistsCommand(context, claimRef, 'jsonpath={.spec.volumeName}')
  return buildLoopOverWords(
    'claim',
    listDataClaims(context),
    assignShellVariable('bound', readVolume),
    ...commands,
  )
}

/**
 * Builds the block that proves that the backing store runs on the chosen volumes. A claim never changes its
 * volume, so one that was created too early is deleted.
 */
export function buildSwitchVolumesBlock(context: RunbookContext): RunbookBlock {
  const script = buildFailFastSubshell(
    ...buildChoiceChecks(context),
    buildShellAssertion(shellCode`test "$count" != 0`, 'no volume of the backing store is in VOLUMES.'),
    buildReserveLoop(context),
    buildReadRestoreStateCommand(context),
    // An interrupted run leaves its own mark, or at its very end 0 replicas without one.
    shellCode`case "$state" in *,volumes,* | 0,,) switch=yes ;; *) switch= ;; esac`,
    loopOverDataClaims(context, shellCode`${isBoundVolumeChosen} || switch=yes`),
    buildShellAssertion(shellCode`test -n "$switch" || ${noUnfinishedRestoreTest}`, unfinishedRestoreMessage),
    shellCode`if test -n "$switch"; then${indentCommands(buildReplaceClaimsCommands(context))}fi`,
    loopOverDataClaims(
      context,
      buildShellAssertion(
        isBoundVolumeChosen,
        'a claim did not get the chosen volume. It must not request more than the size of that volume.',
      ),
    ),
    shellCode`echo 'The backing store runs on the chosen volumes.'`,
  )
  return withSummary(
    t`Stops the control plane, moves the claims of the backing store to the chosen volumes, and starts it.`,
    runbookBlock.titledCommand(
      t`Switch to the old data`,
      script,
      t`You should see "The backing store runs on the chosen volumes". After an error or an interruption, run the block again.`,
    ),
  )
}

function buildReplaceClaimsCommands(context: RunbookContext): readonly PrintedCommand[] {
  const { deployedEtcd, dataVolume } = context
  const retainCommands = indentCommands(buildRetainVolumeCommands(context, wordWithShellVariables('$bound')))
  const replaceCommands = [
    shellCode`if ${isBoundVolumeChosen}; then continue; fi`,
    shellCode`if test -n "$bound"; then${retainCommands}fi`,
    kubectl(context, 'delete', claimRef, ['--ignore-not-found']),
  ]
  // A StatefulSet recreates only its own claims.
  if (dataVolume?.kind === 'claim')
    replaceCommands.push(shellCode`echo "Create the claim $claim again, in a second terminal."`)
  return [
    ...buildStopForRestore(context, { etcd: deployedEtcd, claims: listDataClaims(context), mark: 'volumes' }),
    beginDataChange,
    loopOverDataClaims(context, ...replaceCommands),
    ...(deployedEtcd ? buildStartEtcdAfterRestore(context, deployedEtcd) : []),
    ...buildStartControlPlaneAfterRestore(context),
  ]
}

/** Keeps a restore from replacing the newer data on a reused volume, if the user pastes one step too many. */
export function addReusedStoreGuard(
  context: RunbookContext,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  const guard = loopOverDataClaims(
    context,
    buildShellAssertion(
      shellCode`! ${isBoundVolumeChosen}`,
      'the backing store has its old data, which is newer than the backup. To restore anyway, run: unset VOLUMES',
    ),
  )
  const stopBlock = blocks.find(
    (block) =>
      block.kind === 'command' &&
      block.programCalls.some((call) => matchesProgramCall(call, 'kubectl scale')),
  )
  return blocks.map((block) =>
    block === stopBlock && block.kind === 'command' ? addGuardToBlock(block, guard) : block,
  )
}
