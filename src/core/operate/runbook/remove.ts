import { t } from '../../../i18n/index.ts'
import { deletesClaimsWithStatefulSet } from '../../cluster/topology/workloads.ts'
import { getInstallerOperations, getInstallerOfDownload, tools } from '../../exchange/installers/tools.ts'
import { buildShellCommand, type PrintedCommand } from '../../text/shell/command.ts'
import { runOnlyIfFound, requireHostContext } from './host-guard.ts'
import {
  isEffectiveSettingTrue,
  type NamedWorkload,
  listNamedWorkloads,
  type RunbookContext,
  joinAndShortenName,
  syncsNamespaces,
} from './runbook-context.ts'
import { buildWaitForNoPodsCommand } from './stores/procedure.ts'
import {
  kubectl,
  type RunbookBlock,
  type SectionWriter,
  convertToolStepsToBlocks,
  runbookBlock,
} from './write.ts'

// The runbook's section "Remove": how to delete the virtual cluster, and the namespaces and volumes that
// outlive it.

/**
 * Removes the release with its tool. Helm leaves synced namespaces behind, while the vCluster CLI deletes
 * them.
 */
function buildUninstallBlocks(facts: RunbookContext): readonly RunbookBlock[] {
  const { release } = facts.config
  const installer = getInstallerOfDownload(facts.config)
  const operations = getInstallerOperations(installer)
  const needsVclusterCli =
    operations.allowsHelmCommands && !operations.removesSyncedNamespaces && syncsNamespaces(facts)
  const steps = (needsVclusterCli ? tools.vcluster.operations : operations).remove({ release, installer })
  return [
    ...(needsVclusterCli
      ? [
          runbookBlock.warning(
            t`Do not use helm uninstall: synced namespaces and their workloads would keep running. Only the vCluster CLI deletes them.`,
          ),
        ]
      : []),
    ...convertToolStepsToBlocks(steps),
  ]
}

/**
 * Returns commands for the workload namespaces that outlive the release, because nothing in them is owned by
 * it. Synced namespaces may have existed before, so they are only listed and not deleted (loft-sh/vcluster
 * pkg/cli/cleanup_namespaces.go@v0.36.1).
 */
function buildNamespaceCleanup(facts: RunbookContext): readonly RunbookBlock[] {
  const { name, namespace } = facts.config.release
  // vCluster labels these namespaces with NAMESPACE-x-NAME of the release.
  const selector = [
    '--selector',
    `vcluster.loft.sh/managed-by=${joinAndShortenName(namespace, 'x', name)}`,
  ] as const
  const listNamespaces = buildShellCommand('kubectl get', 'namespaces', selector)
  if (isEffectiveSettingTrue(facts, ['experimental', 'multiNamespaceMode', 'enabled']))
    return [
      runbookBlock.command(
        listNamespaces,
        t`You should see the namespaces of the workloads. The next command deletes them with everything in them.`,
      ),
      // The guard looks for the namespaces themselves, because the objects that the usual guard looks for may
      // all be gone by now.
      runbookBlock.command(
        runOnlyIfFound(listNamespaces, buildShellCommand('kubectl delete', 'namespaces', selector)),
      ),
    ]
  // With plain Helm, the uninstall has used the vCluster CLI, which has deleted the synced namespaces.
  return syncsNamespaces(facts) &&
    !getInstallerOperations(getInstallerOfDownload(facts.config)).allowsHelmCommands
    ? [
        runbookBlock.command(
          listNamespaces,
          t`You should see the synced namespaces, in which workloads keep running. Delete those that contain nothing else.`,
        ),
      ]
    : []
}

/** A StatefulSet labels its claims like its pods. */
const listClaims = (facts: RunbookContext, { selector }: NamedWorkload): PrintedCommand =>
  kubectl(facts, 'get', 'pvc', ['--selector', selector])

/**
 * Lists and deletes the volume claims that remain. Leaves out those that are deleted with their StatefulSet,
 * or by the tool.
 */
function buildClaimCleanup(facts: RunbookContext): readonly RunbookBlock[] {
  const installer = getInstallerOfDownload(facts.config)
  const workloadsWithClaims = listNamedWorkloads(facts).filter(
    ({ object, claimTemplates }) => claimTemplates.length > 0 && !deletesClaimsWithStatefulSet(object),
  )
  if (workloadsWithClaims.length === 0) return []
  const allClaims = workloadsWithClaims.flatMap(({ claimNamesPerPod }) => claimNamesPerPod.flat())
  const { listRemainingClaims } = tools[installer.tool].operations
  const remainingClaims = listRemainingClaims ? listRemainingClaims(allClaims, installer) : allClaims
  const listBlock = runbookBlock.command(
    workloadsWithClaims.map((workload) => listClaims(facts, workload)),
    t`You should see the volumes that remain. A new virtual cluster with the same name would reuse their data.`,
  )
  if (remainingClaims === null)
    return [
      runbookBlock.text(t`Whether the volumes remain cannot be determined from these values.`),
      listBlock,
    ]
  if (remainingClaims.length === 0) return [listBlock]
  const refs = remainingClaims.map((claim) => `pvc/${claim}`)
  return [
    listBlock,
    runbookBlock.command(kubectl(facts, 'delete', ...refs), t`The data is permanently deleted.`),
  ]
}

export const writeRemoveSection: SectionWriter = (facts) => ({
  id: 'remove',
  title: t`Remove`,
  blocks: [
    // Synced claims are owned by the Service of the release; with private nodes, none are synced.
    ...(isEffectiveSettingTrue(facts, ['privateNodes', 'enabled'])
      ? []
      : [
          runbookBlock.warning(
            t`The volumes of workloads are deleted as well. Back up the data that you need, or set the reclaim policy of these volumes to Retain.`,
          ),
        ]),
    ...requireHostContext(facts, [
      ...buildUninstallBlocks(facts),
      runbookBlock.command(
        listNamedWorkloads(facts).map((workload) => buildWaitForNoPodsCommand(facts, workload)),
        t`Continue only when this succeeds. If it times out, the release still exists or a node is down: do not delete volumes.`,
      ),
      ...buildNamespaceCleanup(facts),
      ...buildClaimCleanup(facts),
    ]),
  ],
})
