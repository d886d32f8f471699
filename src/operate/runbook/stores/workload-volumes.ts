import { t } from '../../../i18n/index.ts'
import type { Json } from '../../../core/text/json.ts'
import {
  type PrintedCommand,
  wordWithShellVariables,
  type ShellOption,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  buildLoopOverVariable,
  buildShellAssertion,
  buildFailFastSubshell,
  joinCommandLines,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import {
  isEffectiveSettingTrue,
  type RunbookContext,
  getSecretAndLeaseNames,
  joinAndShortenName,
  syncsNamespaces,
} from '../runbook-context.ts'
import { buildRemainsExistGuard } from '../host-guard.ts'
import { kubectlWithoutNamespace, type RunbookBlock, runbookBlock } from '../write.ts'
import { hasPrivateNodes } from '../../../core/cluster/topology/paths.ts'

// The commands that protect the persistent volumes of workloads during a restore or a removal.
//
// A restore can delete the data of workloads: within a minute of its start, the syncer deletes each synced
// volume claim that is not in the backing store. Measured with vCluster 0.36.1.

/**
 * Marks the volumes that we switched from Delete to Retain, so that the user can list them and switch them
 * back.
 */
const retainedLabel = 'vcluster-wizard/kept-for'

/**
 * A JSON patch that lets a new claim with the same name bind a volume in the phase Released. The `test`
 * rejects a volume that is still in use.
 */
const allowRebindPatch: Json = [
  { op: 'test', path: '/status/phase', value: 'Released' },
  { op: 'remove', path: '/spec/claimRef/uid' },
]

/** After a restore, the user puts the name of a retained volume into this shell variable. */
const chosenVolume = wordWithShellVariables('$VOLUME')
/** The line `VOLUME='VOLUME'`. The user replaces the quoted word with the name of the volume. */
const chosenVolumeDeclaration = declarePlaceholderVariable('VOLUME', 'VOLUME')

/**
 * Builds commands that set the volumes of workloads to Retain, so that they outlive their claims. They must
 * run in a subshell that stops at the first error. Empty with private nodes, whose volumes are not in the
 * host cluster.
 */
export function buildRetainVolumesCommands(context: RunbookContext): readonly PrintedCommand[] {
  if (hasPrivateNodes(context.view.effectiveValues)) return []
  // vCluster keeps its Lease in the namespace into which it syncs workloads.
  const workloadNamespace = getSecretAndLeaseNames(context).leaseNamespace
  const syncedClaimSelector = buildManagedBySelector(context.config.release.name)
  const commands = buildRetainVolumesLoop(context, syncedClaimSelector, ['--namespace', workloadNamespace])

  const hasMoreNamespaces =
    syncsNamespaces(context) ||
    isEffectiveSettingTrue(context, ['experimental', 'multiNamespaceMode', 'enabled'])
  return hasMoreNamespaces ? [...commands, ...buildManagedNamespacesLoop(context)] : commands
}

/** Builds commands that retain the volumes in each host namespace that vCluster manages. */
function buildManagedNamespacesLoop(context: RunbookContext): readonly PrintedCommand[] {
  const listNamespacesCommand = kubectlWithoutNamespace(
    context,
    'get',
    'namespaces',
    buildManagedBySelector(getClusterWideName(context)),
    buildJsonPathOption('.items[*].metadata.name'),
  )
  const loopBody = buildRetainVolumesLoop(context, ['--namespace', wordWithShellVariables('$namespace')])
  return [
    assignShellVariable('namespaces', listNamespacesCommand),
    buildLoopOverVariable('namespace', 'namespaces', ...loopBody),
  ]
}

/**
 * Builds commands that retain and label the volume of each bound claim that `claimFilters` select. Volumes
 * that have Retain already get no label.
 */
function buildRetainVolumesLoop(
  context: RunbookContext,
  ...claimFilters: readonly ShellOption[]
): readonly PrintedCommand[] {
  const volumeNamesOption = buildJsonPathOption('.items[?(@.status.phase=="Bound")].spec.volumeName')
  const listVolumesCommand = kubectlWithoutNamespace(
    context,
    'get',
    'pvc',
    ...claimFilters,
    volumeNamesOption,
  )
  const loopBody = buildRetainVolumeCommands(context, wordWithShellVariables('$volume'))
  return [
    assignShellVariable('volumes', listVolumesCommand),
    buildLoopOverVariable('volume', 'volumes', ...loopBody),
  ]
}

export function buildRetainVolumeCommands(
  context: RunbookContext,
  volume: ShellWord,
): readonly PrintedCommand[] {
  const patch = buildPolicyPatch('Retain', getClusterWideName(context))
  return [
    assignShellVariable(
      'policy',
      buildReadVolumeCommand(context, volume, '.spec.persistentVolumeReclaimPolicy'),
    ),
    shellCode`test "$policy" = Retain || ${buildPatchVolumeCommand(context, volume, patch)}`,
  ]
}

/** Builds commands that let the next claim with the old name bind a volume. They can run twice. */
export function buildReserveVolumeCommands(
  context: RunbookContext,
  volume: ShellWord,
): readonly PrintedCommand[] {
  const patchCommand = buildPatchVolumeCommand(context, volume, allowRebindPatch, ['--type', 'json'])
  return [
    assignShellVariable('phase', buildReadVolumeCommand(context, volume, '.status.phase')),
    shellCode`case "$phase" in Available | Bound) ;; *) ${patchCommand} ;; esac`,
    shellCode`echo ${volume} is ready for its claim.`,
  ]
}

export const buildListRetainedVolumesCommand = (
  context: RunbookContext,
  ...options: readonly ShellOption[]
): PrintedCommand =>
  kubectlWithoutNamespace(
    context,
    'get',
    'pv',
    ['--selector', `${retainedLabel}=${getClusterWideName(context)}`],
    ...options,
  )

/**
 * Explains how to reuse or delete the retained volumes after a restore. The user names each one, because only
 * they know which data is needed.
 */
export function buildRetainedVolumeBlocks(context: RunbookContext): readonly RunbookBlock[] {
  return [
    runbookBlock.introduction(
      t`Two minutes after a successful restore, list the volumes that were set to Retain:`,
    ),
    runbookBlock.command(
      buildListRetainedVolumesCommand(context),
      t`Bound: still in use. Released: the claim is gone, but the data is there.`,
    ),
    ...buildReuseVolumeBlocks(context),
    ...buildResetPolicyBlocks(context),
    runbookBlock.text(
      t`Claims that were deleted after the backup return as Pending, or not at all: delete and recreate them. Also recreate missing pods without a controller.`,
    ),
  ]
}

/**
 * Explains how to let a new claim bind the chosen volume. The script stops if a claim of that name already
 * has another volume, as after a workload was deployed again, because a claim never changes its volume.
 */
function buildReuseVolumeBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const rebindScript = buildFailFastSubshell(
    ...buildFindClaimCommands(context),
    assignShellVariable('bound', buildReadClaimCommand(context, '.spec.volumeName')),
    buildShellAssertion(
      shellCode`test -z "$bound" || test "$bound" = ${chosenVolume}`,
      'the claim has another volume. Scale its workload to 0, and delete the claim.',
    ),
    ...buildReserveVolumeCommands(context, chosenVolume),
  )
  return [
    runbookBlock.text(
      t`To reuse a Released volume, look at its claim in the virtual cluster. Keep a claim that names this volume. For any other, scale its workload to 0 there, delete the claim, and wait until it is gone.`,
    ),
    runbookBlock.warning(
      t`A redeployed workload has a newer volume. Deleting its claim erases that volume, so first copy the data that you need from it.`,
    ),
    runbookBlock.introduction(t`Then replace VOLUME:`),
    runbookBlock.titledCommand(
      t`Reuse a volume`,
      [chosenVolumeDeclaration, rebindScript],
      t`If the claim is gone, recreate it now with the same name, class and size; a StatefulSet does that itself. Then scale the workload up again.`,
    ),
  ]
}

function buildResetPolicyBlocks(context: RunbookContext): readonly RunbookBlock[] {
  return [
    runbookBlock.introduction(
      t`Finally, replace VOLUME with each volume of the list that is Bound, or that you no longer need:`,
    ),
    runbookBlock.titledCommand(
      t`Set a volume back to Delete, which erases it if it is Released`,
      buildResetPolicyScript(context),
    ),
  ]
}

/** Like `buildResetPolicyScript`, but only for a volume without a claim, which Kubernetes then erases. */
export const buildEraseVolumeScript = (context: RunbookContext): PrintedCommand =>
  buildResetPolicyScript(
    context,
    buildRemainsExistGuard(buildListRetainedVolumesCommand(context, ['--output', 'name']), 'kept volume'),
    assignShellVariable('phase', buildReadVolumeCommand(context, chosenVolume, '.status.phase')),
    buildShellAssertion(shellCode`test "$phase" = Released`, 'this volume is not Released, so it stays.'),
  )

/**
 * Sets the volume that the user names back to Delete. The script stops if its claim is being deleted: such
 * a claim stays Bound while a pod uses it, and the next restart of that pod would then erase the volume. It
 * also keeps a volume that a restored claim waits for, and a Retain that the user chose.
 */
function buildResetPolicyScript(
  context: RunbookContext,
  ...checks: readonly PrintedCommand[]
): PrintedCommand {
  const resetScript = buildFailFastSubshell(
    ...checks,
    ...buildFindClaimCommands(context),
    assignShellVariable('deleted', buildReadClaimCommand(context, '.metadata.deletionTimestamp')),
    buildShellAssertion(
      shellCode`test -z "$deleted"`,
      'the claim of this volume is being deleted. Keep Retain.',
    ),
    assignShellVariable('phase', buildReadClaimCommand(context, '.status.phase')),
    buildShellAssertion(
      shellCode`test -z "$phase" || test "$phase" = Bound`,
      'a claim waits for this volume. Run "Reuse a volume" instead.',
    ),
    assignShellVariable(
      'label',
      buildReadVolumeCommand(context, chosenVolume, `.metadata.labels.${retainedLabel}`),
    ),
    buildShellAssertion(
      shellCode`test "$label" = ${getClusterWideName(context)}`,
      'this volume is not in the list above, so its policy stays as it is.',
    ),
    buildPatchVolumeCommand(context, chosenVolume, buildPolicyPatch('Delete', null)),
  )
  return joinCommandLines(chosenVolumeDeclaration, resetScript)
}

/** Builds commands that set `$claim_name` and `$claim_namespace` to the claim of the chosen volume. */
function buildFindClaimCommands(context: RunbookContext): readonly PrintedCommand[] {
  return [
    assignShellVariable('claim_name', buildReadVolumeCommand(context, chosenVolume, '.spec.claimRef.name')),
    assignShellVariable(
      'claim_namespace',
      buildReadVolumeCommand(context, chosenVolume, '.spec.claimRef.namespace'),
    ),
  ]
}

/**
 * Builds a command that prints a field of the claim `$claim_name`, or nothing if that claim does not exist.
 */
function buildReadClaimCommand(context: RunbookContext, jsonPath: string): PrintedCommand {
  return kubectlWithoutNamespace(
    context,
    'get',
    'pvc',
    wordWithShellVariables('$claim_name'),
    ['--namespace', wordWithShellVariables('$claim_namespace')],
    ['--ignore-not-found'],
    buildJsonPathOption(jsonPath),
  )
}

export function buildReadVolumeCommand(
  context: RunbookContext,
  volume: ShellWord,
  jsonPath: string,
): PrintedCommand {
  return kubectlWithoutNamespace(context, 'get', 'pv', volume, buildJsonPathOption(jsonPath))
}

export function buildPatchVolumeCommand(
  context: RunbookContext,
  volume: ShellWord,
  patch: Json,
  ...options: readonly ShellOption[]
): PrintedCommand {
  return kubectlWithoutNamespace(context, 'patch', 'pv', volume, ...options, [
    '--patch',
    JSON.stringify(patch),
  ])
}

/**
 * Builds a patch that sets the reclaim policy of a volume, and our label on it. A null `labelValue` removes
 * the label.
 */
function buildPolicyPatch(policy: 'Retain' | 'Delete', labelValue: string | null): Json {
  return {
    metadata: { labels: { [retainedLabel]: labelValue } },
    spec: { persistentVolumeReclaimPolicy: policy },
  }
}

/**
 * Selects objects by vCluster's label. Its value is the name of the release on synced claims, and the
 * cluster-wide name on namespaces.
 */
function buildManagedBySelector(labelValue: string): ShellOption {
  return ['--selector', `vcluster.loft.sh/managed-by=${labelValue}`]
}

/** Returns NAMESPACE-x-NAME, which identifies a release in the whole host cluster. */
export function getClusterWideName({ config }: RunbookContext): string {
  return joinAndShortenName(config.release.namespace, 'x', config.release.name)
}

function buildJsonPathOption(jsonPath: string): ShellOption {
  return ['--output', `jsonpath={${jsonPath}}`]
}
