import { t } from '../../../../i18n/index.ts'
import type { Json } from '../../../text/json.ts'
import {
  type PrintedCommand,
  wordWithShellVariables,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  buildLoopOverVariable,
  buildShellAssertion,
  buildFailFastSubshell,
  shellCode,
} from '../../../text/shell/compose.ts'
import {
  isEffectiveSettingTrue,
  type RunbookContext,
  getSecretAndLeaseNames,
  joinAndShortenName,
  syncsNamespaces,
} from '../runbook-context.ts'
import { kubectlWithoutNamespace, type RunbookBlock, runbookBlock } from '../write.ts'

// The commands that protect the persistent volumes of workloads during a restore.
//
// A restore can delete the data of workloads: within a minute of its start, the syncer deletes each synced
// volume claim that is not in the backing store. Measured with vCluster 0.36.1.

/**
 * Marks the volumes that we switched from Delete to Retain, so that the reader can list them and switch them
 * back.
 */
const retainedLabel = 'vcluster-wizard/kept-for'

/** Returns NAMESPACE-x-NAME, with which vCluster labels the cluster-wide objects of a release. */
const getOwnerName = ({ config: { release } }: RunbookContext): string =>
  joinAndShortenName(release.namespace, 'x', release.name)

const selectByManager = (owner: string): ShellOption => ['--selector', `vcluster.loft.sh/managed-by=${owner}`]
const buildJsonPathOption = (path: string): ShellOption => ['--output', `jsonpath={${path}}`]

const patchVolume = (
  facts: RunbookContext,
  volume: ShellWord,
  patch: Json,
  ...options: readonly ShellOption[]
): PrintedCommand =>
  kubectlWithoutNamespace(facts, 'patch', 'pv', volume, ...options, ['--patch', JSON.stringify(patch)])

/** Sets the reclaim policy of a volume, and our label on it. A null `owner` removes the label. */
const buildPolicyPatch = (policy: 'Retain' | 'Delete', owner: string | null): Json => ({
  metadata: { labels: { [retainedLabel]: owner } },
  spec: { persistentVolumeReclaimPolicy: policy },
})

function retainClaimedVolumes(
  facts: RunbookContext,
  ...claimOptions: readonly ShellOption[]
): readonly PrintedCommand[] {
  const volume = wordWithShellVariables('$volume')
  const boundVolumeNames = buildJsonPathOption('.items[?(@.status.phase=="Bound")].spec.volumeName')
  const policyOutput = buildJsonPathOption('.spec.persistentVolumeReclaimPolicy')
  const retain = patchVolume(facts, volume, buildPolicyPatch('Retain', getOwnerName(facts)))
  return [
    assignShellVariable(
      'volumes',
      kubectlWithoutNamespace(facts, 'get', 'pvc', ...claimOptions, boundVolumeNames),
    ),
    buildLoopOverVariable(
      'volume',
      'volumes',
      assignShellVariable('policy', kubectlWithoutNamespace(facts, 'get', 'pv', volume, policyOutput)),
      shellCode`test "$policy" = Retain || ${retain}`,
    ),
  ]
}

/**
 * Sets the volumes of workloads to Retain, so that they outlive their claims. Must run within a `procedure`.
 * Empty with private nodes, whose volumes are not in the host cluster.
 */
export function retainWorkloadVolumes(facts: RunbookContext): readonly PrintedCommand[] {
  if (isEffectiveSettingTrue(facts, ['privateNodes', 'enabled'])) return []
  // `leaseNamespace` is also the namespace into which workloads are synced.
  const namespace: ShellOption = ['--namespace', getSecretAndLeaseNames(facts).leaseNamespace]
  const mainNamespaceCommands = retainClaimedVolumes(
    facts,
    selectByManager(facts.config.release.name),
    namespace,
  )
  const hasMoreNamespaces =
    syncsNamespaces(facts) || isEffectiveSettingTrue(facts, ['experimental', 'multiNamespaceMode', 'enabled'])
  if (!hasMoreNamespaces) return mainNamespaceCommands
  const names = buildJsonPathOption('.items[*].metadata.name')
  return [
    ...mainNamespaceCommands,
    assignShellVariable(
      'namespaces',
      kubectlWithoutNamespace(facts, 'get', 'namespaces', selectByManager(getOwnerName(facts)), names),
    ),
    buildLoopOverVariable(
      'namespace',
      'namespaces',
      ...retainClaimedVolumes(facts, ['--namespace', wordWithShellVariables('$namespace')]),
    ),
  ]
}

/**
 * A JSON patch that lets a new claim with the same name bind a Released volume. The `test` rejects a volume
 * that is still in use.
 */
const releaseForNewClaimPatch: Json = [
  { op: 'test', path: '/status/phase', value: 'Released' },
  { op: 'remove', path: '/spec/claimRef/uid' },
]

const chosenVolume = wordWithShellVariables('$VOLUME')

/** Sets `variable` to a field of the claim that `$VOLUME` names. It is empty if that claim does not exist. */
function readClaim(facts: RunbookContext, variable: string, path: string): readonly PrintedCommand[] {
  const readClaimRef = (field: string): PrintedCommand =>
    assignShellVariable(
      `claim_${field}`,
      kubectlWithoutNamespace(
        facts,
        'get',
        'pv',
        chosenVolume,
        buildJsonPathOption(`.spec.claimRef.${field}`),
      ),
    )
  const claim = [
    'pvc',
    wordWithShellVariables('$claim_name'),
    ['--namespace', wordWithShellVariables('$claim_namespace')],
    ['--ignore-not-found'],
  ] as const
  return [
    readClaimRef('name'),
    readClaimRef('namespace'),
    assignShellVariable(variable, kubectlWithoutNamespace(facts, 'get', ...claim, buildJsonPathOption(path))),
  ]
}

/** Stops while a redeployed workload has a claim of the same name with a new volume, which it would keep. */
const requireNoOtherVolume = (facts: RunbookContext): readonly PrintedCommand[] => [
  ...readClaim(facts, 'bound', '.spec.volumeName'),
  buildShellAssertion(
    shellCode`test -z "$bound" || test "$bound" = ${chosenVolume}`,
    'the claim has another volume. Scale its workload to 0, and delete the claim.',
  ),
]

/**
 * Stops if the claim of `$VOLUME` is being deleted. Such a claim stays Bound while a pod uses it, and with
 * the policy Delete, the next restart of that pod would erase the volume.
 */
const requireNoDeletedClaim = (facts: RunbookContext): readonly PrintedCommand[] => [
  ...readClaim(facts, 'deleted', '.metadata.deletionTimestamp'),
  buildShellAssertion(
    shellCode`test -z "$deleted"`,
    'the claim of this volume is being deleted. Keep Retain.',
  ),
]

/**
 * Explains how to reuse or delete the retained volumes after a restore. The reader names each one, because
 * only they know which data is needed.
 */
export function buildRetainedVolumeBlocks(facts: RunbookContext): readonly RunbookBlock[] {
  const setVolumeVariable = declarePlaceholderVariable('VOLUME', 'VOLUME')
  return [
    runbookBlock.introduction(
      t`Two minutes after a successful restore, list the volumes that were set to Retain:`,
    ),
    runbookBlock.command(
      kubectlWithoutNamespace(facts, 'get', 'pv', ['--selector', `${retainedLabel}=${getOwnerName(facts)}`]),
      t`Bound: still in use. Released: the claim is gone, but the data is there.`,
    ),
    runbookBlock.text(
      t`To reuse a Released volume, look at its claim in the virtual cluster. Keep a claim that names this volume. For any other, scale its workload to 0 there, delete the claim, and wait until it is gone.`,
    ),
    runbookBlock.warning(
      t`A redeployed workload has a newer volume. Deleting its claim erases that volume, so first copy the data that you need from it.`,
    ),
    runbookBlock.introduction(t`Then replace VOLUME:`),
    runbookBlock.titledCommand(
      t`Release the volume for a new claim`,
      [
        setVolumeVariable,
        buildFailFastSubshell(
          ...requireNoOtherVolume(facts),
          patchVolume(facts, chosenVolume, releaseForNewClaimPatch, ['--type', 'json']),
        ),
      ],
      t`If the claim is gone, recreate it now with the same name, class and size; a StatefulSet does that itself. Then scale the workload up again.`,
    ),
    runbookBlock.introduction(
      t`Finally, set each volume back to Delete. For a Released one, this deletes its data:`,
    ),
    runbookBlock.titledCommand(t`Set the volume back to Delete`, [
      setVolumeVariable,
      buildFailFastSubshell(
        ...requireNoDeletedClaim(facts),
        patchVolume(facts, chosenVolume, buildPolicyPatch('Delete', null)),
      ),
    ]),
    runbookBlock.text(
      t`Claims that were deleted after the backup return as Pending, or not at all: delete and recreate them. Also recreate missing pods without a controller.`,
    ),
  ]
}
