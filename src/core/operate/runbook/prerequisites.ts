import { t } from '../../../i18n/index.ts'
import { readPlacementRules, listTopologyKeys } from '../../cluster/topology/placement.ts'
import type { Platform } from '../../config.ts'
import { buildShellCommand, type PrintedCommand, type ShellOption } from '../../text/shell/command.ts'
import { wrapRawShellText } from '../../text/shell/compose.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { read } from '../../text/values/tree.ts'
import {
  formatKubectlSelector,
  type NamedWorkload,
  listNamedWorkloads,
  type RunbookContext,
} from './runbook-context.ts'
import { type RunbookBlock, buildHostCheckBlocks, type SectionWriter, runbookBlock } from './write.ts'

// The runbook's section "Before you start": the checks of tools, permissions, storage and nodes that come
// before the installation.

const listDistinctNames = (names: readonly string[]): readonly string[] =>
  [...new Set(names)].filter((name) => name !== '')

/** Platforms whose default class has disks that can move to another node. */
const platformsWithMovableDisks: readonly (Platform | null)[] = ['aks', 'eks', 'gke']

/**
 * Local disks stay on their node. Measured with Kubernetes 1.36.2: the volume of the member waits for the old
 * node.
 */
function warnOfLocalDisks(facts: RunbookContext): readonly RunbookBlock[] {
  const hasReplicasOnDefaultClass = listNamedWorkloads(facts).some(
    ({ claimTemplates, replicas }) =>
      replicas > 1 &&
      claimTemplates.some((template) => read.scalarAsString(template, ['spec', 'storageClassName']) === ''),
  )
  if (!hasReplicasOnDefaultClass || platformsWithMovableDisks.includes(facts.config.cluster.platform))
    return []
  return [
    runbookBlock.warning(
      t`If the default class uses local disks, such as rancher.io/local-path, replacing a node costs an etcd member, and the next drain hangs. Choose another class if your node upgrades replace nodes.`,
    ),
  ]
}

function buildListNodesCommand(workload: NamedWorkload): PrintedCommand {
  const labelColumns = listDistinctNames([
    ...listTopologyKeys(workload),
    'kubernetes.io/hostname',
    'topology.kubernetes.io/zone',
  ])
  const selector = formatKubectlSelector(read.object(workload.podSpec, ['nodeSelector']))
  const options: readonly ShellOption[] = selector === '' ? [] : [['--selector', selector]]
  return buildShellCommand('kubectl get', 'nodes', ['--label-columns', labelColumns.join(',')], ...options)
}

/** Checks for a required rule that keeps the replicas on different nodes. */
const needsNodePerReplica = (workload: NamedWorkload): boolean =>
  readPlacementRules(workload).some(
    ({ kind, domainKind, isRequired }) => kind === 'apart' && domainKind === 'node' && isRequired,
  )

const describeNodeNeeds = (workload: NamedWorkload): string =>
  needsNodePerReplica(workload)
    ? t`at least ${workload.replicas} for ${workload.kindAndName}, plus one to drain nodes without downtime`
    : t`one with enough capacity for ${workload.kindAndName}`

/** Returns the number of zones without which some replicas stay Pending. */
const countNeededZones = (workload: NamedWorkload): number =>
  Math.max(
    ...readPlacementRules(workload).map(({ domainKind, isRequired, minDomains }) =>
      domainKind === 'zone' && isRequired ? minDomains : 1,
    ),
    1,
  )

/** Workloads with the same node requirements share a command. */
function buildNodeChecks(facts: RunbookContext): readonly RunbookBlock[] {
  const workloads = listNamedWorkloads(facts)
  return [...groupItems(workloads, (workload) => buildListNodesCommand(workload).text).values()].map(
    (group) => {
      const needs = group.map(describeNodeNeeds).join('; ')
      const zones = Math.max(...group.map(countNeededZones))
      // All workloads of a group have the same command, so the first one stands for them.
      const [firstWorkload] = group
      return runbookBlock.command(
        firstWorkload ? [buildListNodesCommand(firstWorkload)] : [],
        zones > 1
          ? t`You should see Ready nodes in at least ${zones} zones: ${needs}. Each of them has a value for the labels that spread the pods.`
          : t`You should see enough Ready nodes: ${needs}. Each of them has a value for the labels that spread the pods.`,
      )
    },
  )
}

const buildCanCreateCommand = (resource: string, ...options: readonly ShellOption[]): PrintedCommand =>
  buildShellCommand('kubectl auth can-i', 'create', resource, ...options)

/** Checks permissions for the rendered objects. Those for cluster roles are the ones most often missing. */
function buildPermissionChecks({ rendered, config }: RunbookContext): readonly RunbookBlock[] {
  const kinds = [
    ['ClusterRole', 'clusterroles.rbac.authorization.k8s.io'],
    ['ClusterRoleBinding', 'clusterrolebindings.rbac.authorization.k8s.io'],
  ] as const
  const renderedKinds = kinds.filter(([kind]) => rendered.ofKind(kind).length > 0)
  return [
    runbookBlock.command(
      [
        buildCanCreateCommand('roles.rbac.authorization.k8s.io', ['--namespace', config.release.namespace]),
        ...renderedKinds.map(([, resource]) => buildCanCreateCommand(resource)),
      ],
      t`You should see "yes" on every line.`,
    ),
  ]
}

/** Lists the errors that the configuration still has. */
function warnOfErrors({ view }: RunbookContext): readonly RunbookBlock[] {
  const errors = view.findings.filter(({ severity }) => severity === 'error')
  return errors.length === 0
    ? []
    : [
        runbookBlock.warning(t`The configuration still has errors. Fix these first:`),
        ...runbookBlock.list(errors.map(({ title, message }) => `${title}: ${message}`)),
      ]
}

/**
 * Returns the commands that must run before this installation, such as those that copy the images or create
 * the namespace of its Secrets.
 */
const buildPreparationBlocks = ({ view }: RunbookContext): readonly RunbookBlock[] =>
  view.manualHostChecks.flatMap(({ help, title }) =>
    help?.kind === 'preparation'
      ? [
          runbookBlock.command(
            wrapRawShellText(help.text, { changeScope: 'cluster' }),
            t`Afterwards: ${title}.`,
          ),
        ]
      : [],
  )

export const writePrerequisitesSection: SectionWriter = (facts) => ({
  id: 'prerequisites',
  title: t`Before you start`,
  blocks: [
    ...warnOfErrors(facts),
    runbookBlock.command(
      ['kubectl config current-context', 'kubectl version', 'helm version', 'vcluster version'].map(
        (program) => buildShellCommand(program),
      ),
      t`You should see the context of the host cluster, Helm 3.10 or later, and a vCluster CLI of the same minor version as the chart.`,
    ),
    ...buildPermissionChecks(facts),
    ...buildPreparationBlocks(facts),
    ...buildHostCheckBlocks(facts.view.manualHostChecks),
    ...warnOfLocalDisks(facts),
    ...buildNodeChecks(facts),
  ],
})
