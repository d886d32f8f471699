import { t } from '../../i18n/index.ts'
import { readPlacementRules, listTopologyKeys } from '../../core/cluster/topology/scheduling/placement.ts'
import { getPlatformFacts } from '../../core/chart/facts/platform.ts'
import { buildShellCommand, type PrintedCommand, type ShellOption } from '../../core/text/shell/command.ts'
import { wrapRawShellText } from '../../core/text/shell/compose.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { read } from '../../core/text/values/tree.ts'
import {
  formatKubectlSelector,
  type NamedWorkload,
  listNamedWorkloads,
  type RunbookContext,
} from './runbook-context.ts'
import {
  type RunbookBlock,
  buildHostCheckBlocks,
  buildPlaceholderBlocks,
  type RunbookSection,
  runbookBlock,
} from './write.ts'
import { buildLabelOptions } from '../../core/cluster/needs/nodes.ts'

// The runbook's section "Before you start": the checks of tools, permissions, storage and nodes that come
// before the installation.

const clusterRbacResources = [
  { kind: 'ClusterRole', resource: 'clusterroles.rbac.authorization.k8s.io' },
  { kind: 'ClusterRoleBinding', resource: 'clusterrolebindings.rbac.authorization.k8s.io' },
]

export function buildPrerequisitesSection(context: RunbookContext): RunbookSection {
  return {
    id: 'prerequisites',
    title: t`Before you start`,
    blocks: [
      ...buildErrorWarning(context),
      buildToolCheck(),
      buildPermissionCheck(context),
      ...buildPreparationBlocks(context),
      ...buildHostCheckBlocks(context.view.manualHostChecks),
      ...buildLocalDiskWarning(context),
      ...buildNodeChecks(context),
    ],
  }
}

/** Lists the errors that the configuration still has; empty without errors. */
function buildErrorWarning({ view }: RunbookContext): readonly RunbookBlock[] {
  const errors = view.findings.filter(({ severity }) => severity === 'error')
  if (errors.length === 0) return []
  return [
    runbookBlock.warning(t`The configuration still has errors. Fix these first:`),
    ...runbookBlock.list(errors.map(({ title, message }) => `${title}: ${message}`)),
  ]
}

function buildToolCheck(): RunbookBlock {
  const commandTexts = [
    'kubectl config current-context',
    'kubectl version',
    'helm version',
    'vcluster version',
  ]
  return runbookBlock.command(
    commandTexts.map((text) => buildShellCommand(text)),
    t`You should see the context of the host cluster, Helm 3.10 or later, and a vCluster CLI of the same minor version as the chart.`,
  )
}

/**
 * Checks that the user may create the chart's RBAC objects. The permission for cluster roles is the one most
 * often missing.
 */
function buildPermissionCheck({ rendered, config }: RunbookContext): RunbookBlock {
  const commands = [
    buildCanCreateCommand('roles.rbac.authorization.k8s.io', ['--namespace', config.release.namespace]),
  ]
  for (const { kind, resource } of clusterRbacResources) {
    if (rendered.ofKind(kind).length > 0) commands.push(buildCanCreateCommand(resource))
  }
  return runbookBlock.command(commands, t`You should see "yes" on every line.`)
}

function buildCanCreateCommand(resource: string, ...options: readonly ShellOption[]): PrintedCommand {
  return buildShellCommand('kubectl auth can-i', 'create', resource, ...options)
}

/**
 * Returns the commands that must run before this installation, such as those that copy the images or create
 * the namespace of its Secrets.
 */
function buildPreparationBlocks({ view }: RunbookContext): readonly RunbookBlock[] {
  const blocks: RunbookBlock[] = []
  for (const check of view.manualHostChecks) {
    const { help, title } = check
    if (help?.kind !== 'preparation') continue
    const command = wrapRawShellText(help.text, { changeScope: 'cluster' })
    blocks.push(...buildPlaceholderBlocks(check), runbookBlock.command(command, t`Afterwards: ${title}.`))
  }
  return blocks
}

/**
 * Returns a warning if replicas may get local disks. Such a disk stays on its node, so after the node is
 * replaced, the etcd member that used it keeps waiting for the old node. Measured with Kubernetes 1.36.2.
 */
function buildLocalDiskWarning(context: RunbookContext): readonly RunbookBlock[] {
  // The default disks of a cloud can move to another node.
  if (getPlatformFacts(context.config.cluster.platform).isCloud) return []
  const replicatedWorkloads = listNamedWorkloads(context).filter(({ replicas }) => replicas > 1)
  if (!replicatedWorkloads.some(usesDefaultStorageClass)) return []
  return [
    runbookBlock.warning(
      t`If the default class uses local disks, such as rancher.io/local-path, replacing a node costs an etcd member, and the next drain hangs. Choose another class if your node upgrades replace nodes.`,
    ),
  ]
}

function usesDefaultStorageClass({ claimTemplates }: NamedWorkload): boolean {
  return claimTemplates.some((template) => !read.scalarAsString(template, ['spec', 'storageClassName']))
}

/**
 * Returns the checks that there are enough nodes. Workloads that would get the same command share a block.
 */
function buildNodeChecks(context: RunbookContext): readonly RunbookBlock[] {
  const workloadsByCommand = groupItems(
    listNamedWorkloads(context),
    (workload) => buildListNodesCommand(workload).text,
  )
  return [...workloadsByCommand.values()].map(buildSharedNodeCheck)
}

function buildSharedNodeCheck(workloads: readonly NamedWorkload[]): RunbookBlock {
  const nodeNeeds = workloads.map(describeNodeNeeds).join('; ')
  const zoneCount = Math.max(...workloads.map(countNeededZones))
  const [firstWorkload] = workloads
  return runbookBlock.command(
    firstWorkload ? [buildListNodesCommand(firstWorkload)] : [],
    zoneCount > 1
      ? t`You should see Ready nodes in at least ${zoneCount} zones: ${nodeNeeds}. Each of them has a value for the labels that spread the pods.`
      : t`You should see enough Ready nodes: ${nodeNeeds}. Each of them has a value for the labels that spread the pods.`,
  )
}

/** Builds a command that lists all nodes, with the labels that select and spread a workload's pods. */
function buildListNodesCommand(workload: NamedWorkload): PrintedCommand {
  const labelKeys = new Set([
    ...listTopologyKeys(workload),
    'kubernetes.io/hostname',
    'topology.kubernetes.io/zone',
  ])
  const spreadLabels = [...labelKeys].filter((key) => key !== '').map((key) => ({ key }))
  const selector = read.object(workload.podSpec, ['nodeSelector'])
  const selectedLabels = Object.keys(selector).map((key) => ({
    key,
    values: [read.scalarAsString(selector, [key])],
  }))
  return buildShellCommand('kubectl get', 'nodes', ...buildLabelOptions([...spreadLabels, ...selectedLabels]))
}

function describeNodeNeeds(workload: NamedWorkload): string {
  // A placement rule of the kind `apart` is an anti-affinity.
  const needsNodePerReplica = readPlacementRules(workload).some(
    ({ kind, domainKind, isRequired }) => kind === 'apart' && domainKind === 'node' && isRequired,
  )
  const selector = formatKubectlSelector(read.object(workload.podSpec, ['nodeSelector']))
  const need = needsNodePerReplica
    ? t`at least ${workload.replicas} for ${workload.kindAndName}, plus one to drain nodes without downtime`
    : t`one with enough capacity for ${workload.kindAndName}`
  return selector === '' ? need : t`${need} (only nodes with ${selector} count)`
}

/** Returns the number of zones without which some replicas stay Pending. */
function countNeededZones(workload: NamedWorkload): number {
  const requiredZoneRules = readPlacementRules(workload).filter(
    ({ domainKind, isRequired }) => domainKind === 'zone' && isRequired,
  )
  return Math.max(1, ...requiredZoneRules.map(({ minDomains }) => minDomains))
}
