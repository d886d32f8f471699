import { isObject, type Json } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { nodesRow } from './which-nodes.ts'
import { hasDnsPods, always, hasEtcdPods, getDottedValue } from '../../form/conditions.ts'
import { suggestHostClasses } from '../../form/host-classes.ts'
import { nodeSpreadQuestions, type PodComponentId } from '../../form/pod-components.ts'
import type {
  FormState,
  FormTableRow,
  ComponentTab,
  ConfigCondition,
  FieldEntry,
  Step,
  Summariser,
} from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { readComponentNodesAnswer } from './nodes-answer.ts'
import { spreadPreferred, spreadRequired } from './spread-answers.ts'
import { defineSpreadQuestion } from './topology-spread.ts'

// The form of the Scheduling step: on which nodes the control plane, etcd and CoreDNS run, and how their
// replicas are kept apart.

/** A component with its own pods, and the paths and texts of its scheduling fields. */
interface ScheduledComponent {
  readonly id: PodComponentId
  readonly title: string
  /** The condition under which the component has pods, and so appears in the form. */
  readonly when: ConfigCondition
  /** The dotted path under which its node selector, tolerations and affinity are. */
  readonly schedulingPath: string
  /** A dotted path. CoreDNS has its priority class outside its scheduling settings. */
  readonly priorityClassPath: string
  /** The value of the label `app` on its pods; null for CoreDNS. */
  readonly appLabel: string | null
  readonly affinityField: Pick<FieldEntry, 'title' | 'help'>
  readonly topologySpreadField: Pick<FieldEntry, 'title' | 'example'>
}

const etcdSchedulingPath = 'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling'

const components: readonly ScheduledComponent[] = [
  {
    id: 'controlPlane',
    title: 'Control plane',
    when: always,
    schedulingPath: 'controlPlane.statefulSet.scheduling',
    priorityClassPath: 'controlPlane.statefulSet.scheduling.priorityClassName',
    appLabel: 'vcluster',
    affinityField: { title: 'Control-plane affinity', help: 'Includes the anti-affinity chosen above.' },
    topologySpreadField: { title: 'Control-plane topology spread', example: yamlExamples.controlPlaneSpread },
  },
  {
    id: 'etcd',
    title: 'etcd',
    when: hasEtcdPods,
    schedulingPath: etcdSchedulingPath,
    priorityClassPath: `${etcdSchedulingPath}.priorityClassName`,
    appLabel: 'vcluster-etcd',
    affinityField: { title: 'etcd affinity', help: 'Replaces the chart default (prefer different nodes).' },
    topologySpreadField: { title: 'etcd topology spread', example: yamlExamples.etcdSpread },
  },
  {
    id: 'coredns',
    title: 'CoreDNS',
    when: hasDnsPods,
    schedulingPath: 'controlPlane.coredns.deployment',
    priorityClassPath: 'controlPlane.coredns.priorityClassName',
    appLabel: null,
    affinityField: { title: 'CoreDNS affinity', help: 'Applies in addition to its topology spread.' },
    topologySpreadField: { title: 'CoreDNS topology spread', example: yamlExamples.coreDnsSpread },
  },
]

/**
 * Builds a component's row in the table "Keep replicas apart", with one question for nodes and one for zones.
 */
function buildKeepApartRow({ id, title, when, appLabel, schedulingPath }: ScheduledComponent): FormTableRow {
  const antiAffinityQuestion = nodeSpreadQuestions[id]
  const topologySpreadQuestion = defineSpreadQuestion({
    questionId: `zones-${id}`,
    appLabel,
    constraintsPath: `${schedulingPath}.topologySpreadConstraints`,
    spreadAcross: 'zones',
    help: 'Required: pods stay Pending if nodes have no zone label.',
  })
  return {
    id,
    title,
    when,
    cells: { nodes: { entries: [antiAffinityQuestion] }, zones: { entries: [topologySpreadQuestion] } },
  }
}

const defineManagementPolicyField = (schedulingPath: string): FieldEntry => ({
  path: `${schedulingPath}.podManagementPolicy`,
  title: 'Pod management policy',
  help: 'Whether replicas start together or one at a time.',
  options: ['Parallel', 'OrderedReady'],
})

const hostClassField = {
  help: 'Pods with a higher priority are evicted last.',
  example: 'high-priority',
  suggestions: suggestHostClasses('priorityClasses'),
}

const virtualClassField = {
  help: 'Must exist in the virtual cluster, or DNS stops.',
  exclusionFromAll: { help: 'Not for CoreDNS: the virtual cluster lacks host classes.' },
}

function buildPlacementTab({
  id,
  title,
  when,
  schedulingPath,
  priorityClassPath,
}: ScheduledComponent): ComponentTab {
  const entries: FieldEntry[] = [
    {
      path: `${schedulingPath}.nodeSelector`,
      title: 'Node selector',
      help: 'Only nodes with all of these labels.',
      example: yamlExamples.nodeSelector,
    },
    {
      path: `${schedulingPath}.tolerations`,
      title: 'Tolerations',
      help: 'Allows tainted nodes, but does not prefer them.',
      example: yamlExamples.tolerations,
    },
    {
      path: priorityClassPath,
      title: 'Priority class',
      format: 'dns-subdomain',
      ...(id === 'coredns' ? virtualClassField : hostClassField),
    },
  ]
  // CoreDNS is a Deployment, and only StatefulSets have a pod management policy.
  const isStatefulSet = id !== 'coredns'
  if (isStatefulSet) entries.push(defineManagementPolicyField(schedulingPath))
  return { title, when, entries }
}

/** The field replaces the whole affinity, so its example must keep the replicas apart. */
function buildAffinityExample(appLabel: string | null): string {
  if (appLabel === null) return yamlExamples.nodeAffinity
  return `${yamlExamples.nodeAffinity}
podAntiAffinity:
  requiredDuringSchedulingIgnoredDuringExecution:
    - topologyKey: kubernetes.io/hostname
      labelSelector:
        matchLabels:
          app: ${appLabel}
        matchExpressions:
          - key: release
            operator: Exists`
}

const affinityAndSpreadFields = components.flatMap(
  ({ when, schedulingPath, appLabel, affinityField, topologySpreadField }): readonly FieldEntry[] => [
    { path: `${schedulingPath}.affinity`, ...affinityField, example: buildAffinityExample(appLabel), when },
    {
      path: `${schedulingPath}.topologySpreadConstraints`,
      ...topologySpreadField,
      help: 'Includes the topology spread chosen above.',
      when,
    },
  ],
)

/** Counts the items of all lists in a value: affinity terms or topology spread constraints. */
function countConstraints(value: Json | undefined): number {
  if (Array.isArray(value)) return value.length
  if (!isObject(value)) return 0
  return Object.values(value).reduce<number>((sum, child) => sum + countConstraints(child), 0)
}

/** Returns a text such as "3 rules" for the collapsed section with the affinity and spread fields. */
const summariseConstraints: Summariser = (config, view) => {
  const visibleFields = affinityAndSpreadFields.filter(({ when }) => when?.(config, view))
  const count = visibleFields.reduce(
    (sum, { path }) => sum + countConstraints(getDottedValue(view.effectiveValues, path)),
    0,
  )
  return count === 1 ? t`1 rule` : t`${count} rules`
}

/** Each answer stands for at most one rule, so any further rule can be seen only as YAML. */
function hasCustomRules(component: ScheduledComponent, state: FormState): boolean {
  const { schedulingPath, when } = component
  const { config, view } = state
  if (!when(config, view)) return false
  const affinityPath = `${schedulingPath}.affinity`
  const answeredPaths = Object.values(buildKeepApartRow(component).cells)
    .flatMap(({ entries }) => entries)
    .filter((entry) => 'questionId' in entry)
    .filter((question) => [spreadRequired, spreadPreferred].includes(question.read(state) ?? ''))
    .flatMap(({ paths }) => paths)
  if (readComponentNodesAnswer(config.overrides, schedulingPath) === 'no-spot')
    answeredPaths.push(affinityPath)
  return [affinityPath, `${schedulingPath}.topologySpreadConstraints`].some((path) => {
    const answerCount = answeredPaths.filter((answeredPath) => answeredPath === path).length
    return countConstraints(getDottedValue(view.effectiveValues, path)) > answerCount
  })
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
        rows: components.map(buildKeepApartRow),
      },
    },
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      tabs: components.map(buildPlacementTab),
      collapsibleSections: [
        {
          title: 'Affinity and spread as YAML',
          summarise: summariseConstraints,
          isExplainedByAnswers: (state) => !components.some((component) => hasCustomRules(component, state)),
          entries: affinityAndSpreadFields,
        },
      ],
    },
  ],
}
