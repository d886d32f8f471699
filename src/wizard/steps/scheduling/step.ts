import { isObject, type Json } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { nodesRow } from './which-nodes.ts'
import { always, hasEtcdPods, getDottedValue } from '../../form/conditions.ts'
import { suggestHostClasses } from '../../form/host-classes.ts'
import { nodeSpreadQuestions, type PodComponentId } from '../../form/components.ts'
import type {
  FormTableRow,
  ComponentTab,
  ConfigCondition,
  FieldEntry,
  Step,
  Summariser,
} from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { runsDnsPods } from '../high-availability/step.ts'
import { defineSpreadQuestion } from './topology-spread.ts'

// The form of the Scheduling step: on which nodes the control plane, etcd and CoreDNS run, and how their
// replicas are kept apart.

/** A component with its own pods, and the paths and texts of its scheduling fields. */
interface ScheduledComponent {
  readonly id: PodComponentId
  readonly title: string
  readonly when: ConfigCondition
  /**
   * `scheduling` and `priority` are dotted paths. Both are needed, because CoreDNS has its priority class
   * outside its scheduling settings.
   */
  readonly scheduling: string
  readonly priority: string
  /** The label `app` of its pods; null for CoreDNS. */
  readonly app: string | null
  readonly affinity: Pick<FieldEntry, 'title' | 'help'>
  readonly spread: Pick<FieldEntry, 'title' | 'example'>
}

const etcdSchedulingPath = 'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling'

const components: readonly ScheduledComponent[] = [
  {
    id: 'controlPlane',
    title: 'Control plane',
    when: always,
    scheduling: 'controlPlane.statefulSet.scheduling',
    priority: 'controlPlane.statefulSet.scheduling.priorityClassName',
    app: 'vcluster',
    affinity: { title: 'Control-plane affinity', help: 'Includes the anti-affinity chosen above.' },
    spread: { title: 'Control-plane topology spread', example: yamlExamples.controlPlaneSpread },
  },
  {
    id: 'etcd',
    title: 'etcd',
    when: hasEtcdPods,
    scheduling: etcdSchedulingPath,
    priority: `${etcdSchedulingPath}.priorityClassName`,
    app: 'vcluster-etcd',
    affinity: { title: 'etcd affinity', help: 'Replaces the chart default (prefer different nodes).' },
    spread: { title: 'etcd topology spread', example: yamlExamples.etcdSpread },
  },
  {
    id: 'coredns',
    title: 'CoreDNS',
    when: runsDnsPods,
    scheduling: 'controlPlane.coredns.deployment',
    priority: 'controlPlane.coredns.priorityClassName',
    app: null,
    affinity: { title: 'CoreDNS affinity', help: 'Applies in addition to its topology spread.' },
    spread: { title: 'CoreDNS topology spread', example: yamlExamples.coreDnsSpread },
  },
]

const buildSpreadRow = ({ id, title, when, app, scheduling }: ScheduledComponent): FormTableRow => ({
  id,
  title,
  when,
  cells: {
    nodes: { entries: [nodeSpreadQuestions[id]] },
    zones: {
      entries: [
        defineSpreadQuestion({
          choice: `zones-${id}`,
          app,
          path: `${scheduling}.topologySpreadConstraints`,
          over: 'zones',
          help: 'Required: pods stay Pending if nodes have no zone label.',
        }),
      ],
    },
  },
})

const defineManagementPolicyField = (scheduling: string): FieldEntry => ({
  path: `${scheduling}.podManagementPolicy`,
  title: 'Pod management policy',
  help: 'Whether replicas start together or one at a time.',
  options: ['Parallel', 'OrderedReady'],
})

const buildPlacementTab = ({ id, title, when, scheduling, priority }: ScheduledComponent): ComponentTab => ({
  title,
  when,
  entries: [
    {
      path: `${scheduling}.nodeSelector`,
      title: 'Node selector',
      help: 'Only nodes with all of these labels.',
      example: yamlExamples.nodeSelector,
    },
    {
      path: `${scheduling}.tolerations`,
      title: 'Tolerations',
      help: 'Allows tainted nodes, but does not prefer them.',
      example: yamlExamples.tolerations,
    },
    {
      path: priority,
      title: 'Priority class',
      help: 'Pods with a higher priority are evicted last.',
      example: 'high-priority',
      format: 'dns-subdomain',
      suggestions: suggestHostClasses('priorityClasses'),
    },
    // CoreDNS is a Deployment, and only StatefulSets have a pod management policy.
    ...(id === 'coredns' ? [] : [defineManagementPolicyField(scheduling)]),
  ],
})

const yamlRuleFields = components.flatMap(({ when, scheduling, affinity, spread }): readonly FieldEntry[] => [
  { path: `${scheduling}.affinity`, ...affinity, example: yamlExamples.nodeAffinity, when },
  {
    path: `${scheduling}.topologySpreadConstraints`,
    ...spread,
    help: 'Includes the topology spread chosen above.',
    when,
  },
])

/** Counts the items of all lists in a value: affinity terms or topology spread constraints. */
function countRules(value: Json | undefined): number {
  if (Array.isArray(value)) return value.length
  return isObject(value) ? Object.values(value).reduce<number>((sum, child) => sum + countRules(child), 0) : 0
}

const summariseRules: Summariser = (config, view) => {
  const count = yamlRuleFields
    .filter(({ when }) => when?.(config, view))
    .reduce((sum, { path }) => sum + countRules(getDottedValue(view.effective, path)), 0)
  return count === 1 ? t`1 rule` : t`${count} rules`
}

export const schedulingStep: Step = {
  id: 'scheduling',
  groups: [
    { title: 'Nodes', isTitleHidden: true, rows: [nodesRow] },
    {
      title: 'Keep replicas apart',
      table: {
        rowTitle: 'Component',
        columns: [
          { id: 'nodes', title: 'Anti-affinity', note: 'different nodes' },
          { id: 'zones', title: 'Topology spread', note: 'different zones' },
        ],
        rows: components.map(buildSpreadRow),
      },
    },
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      tabs: components.map(buildPlacementTab),
      collapsibleSections: [
        { title: 'Affinity and spread as YAML', summarise: summariseRules, entries: yamlRuleFields },
      ],
    },
  ],
}
