import { takeOver } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { budgetSwitch } from './budgets.ts'
import { valueAt, allOf, always, hasEtcdPods, isOn, not } from '../../form/conditions.ts'
import { amounts } from '../../form/fields.ts'
import { mayFail, replicasOf } from '../../form/components.ts'
import type {
  ChoiceAnswer,
  ChoiceEntry,
  ChoiceInput,
  ConfigTest,
  FieldEntry,
  ComponentRow,
  Step,
} from '../../form/step.ts'
import { timeText, textWords } from '../../form/words.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'

const place = 'controlPlane.statefulSet.highAvailability'

/** Timing of the leader election, in seconds. */
interface LeaseTimes {
  readonly leaseDuration: number
  readonly renewDeadline: number
  readonly retryPeriod: number
}

const keys = ['leaseDuration', 'renewDeadline', 'retryPeriod'] as const

/** The current timing. Missing or invalid numbers count as 0, as in the control plane. */
function timesIn(values: ChoiceInput['view']['effective']): LeaseTimes {
  const at = (key: string): number => {
    const value = valueAt(values, `${place}.${key}`)
    return typeof value === 'number' ? value : 0
  }
  return {
    leaseDuration: at('leaseDuration'),
    renewDeadline: at('renewDeadline'),
    retryPeriod: at('retryPeriod'),
  }
}

/** Short times, tested with managed host clusters. They cause more requests, and short outages of the host API sooner cause a failover. */
const fast: LeaseTimes = { leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }

const same = (one: LeaseTimes, other: LeaseTimes): boolean => keys.every((key) => one[key] === other[key])

function answer(value: string, { leaseDuration, retryPeriod }: LeaseTimes): ChoiceAnswer {
  const [, latest] = takeOver({ duration: leaseDuration, retry: retryPeriod })
  return { value, title: t`within ${timeText(latest)}` }
}

/** How fast another replica takes over after the leader fails: with default or short timing. */
const failover: ChoiceEntry = {
  choice: 'take-over',
  paths: keys.map((key) => `${place}.${key}`),
  title: 'Failover time',
  help: '',
  answers: ({ catalog }) => [answer('usual', timesIn(catalog.defaults)), answer('fast', fast)],
  read: ({ view, catalog }) => {
    const times = timesIn(view.effective)
    if (same(times, timesIn(catalog.defaults))) return 'usual'
    return same(times, fast) ? 'fast' : null
  },
  write: (_, value) =>
    keys.map((key) => {
      const path = `${place}.${key}`.split('.')
      return value === 'fast' ? { op: 'set', path, value: fast[key] } : { op: 'unset', path }
    }),
}

const statefulSet = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const coredns = 'controlPlane.coredns'
const budget = 'controlPlane.advanced.podDisruptionBudget'
const manifests = 'experimental.deploy.host.manifestsTemplate'

/** Holds if CoreDNS runs in its own pods. */
export const runsDnsPods: ConfigTest = allOf(isOn(`${coredns}.enabled`), not(isOn(`${coredns}.embedded`)))

interface Part {
  readonly id: 'controlPlane' | 'etcd' | 'coredns'
  readonly title: string
  readonly when?: ConfigTest
  readonly replicas: FieldEntry
  readonly resources: string
  /** The word for one of its pods. */
  readonly each: 'pod' | 'member'
}

const rowOf = ({ id, title, when, replicas, resources, each }: Part): ComponentRow => ({
  id,
  title,
  ...(when && { when }),
  note: (config, view) => t`${mayFail(config, view, id)} of ${replicasOf(view.effective, id)} may fail`,
  cells: {
    replicas: { entries: [replicas] },
    cpu: {
      entries: amounts(
        resources,
        'cpu',
        {
          title: 'CPU request',
          help: each === 'pod' ? 'Guaranteed to each pod.' : 'Guaranteed to each member.',
        },
        {
          title: 'CPU limit',
          help:
            each === 'pod'
              ? 'The pod is throttled above this limit.'
              : 'The member is throttled above this limit.',
        },
      ),
    },
    memory: {
      entries: amounts(
        resources,
        'memory',
        { title: 'Memory request', help: 'If too low, the pod is evicted first on full nodes.' },
        { title: 'Memory limit', help: 'The container is killed if it exceeds this limit.' },
      ),
    },
  },
})

const parts: readonly ComponentRow[] = [
  rowOf({
    id: 'controlPlane',
    title: 'Control plane',
    replicas: {
      path: `${statefulSet}.highAvailability.replicas`,
      title: 'Control-plane replicas',
      help: 'All replicas serve the API. SQLite supports only one.',
      format: 'natural',
      hasStepper: true,
    },
    resources: `${statefulSet}.resources`,
    each: 'pod',
  }),
  rowOf({
    id: 'etcd',
    title: 'etcd',
    when: hasEtcdPods,
    replicas: {
      path: `${etcd}.highAvailability.replicas`,
      title: 'etcd members',
      help: 'A majority must be running. Cannot be changed later.',
      format: 'positive',
      hasStepper: true,
    },
    resources: `${etcd}.resources`,
    each: 'member',
  }),
  rowOf({
    id: 'coredns',
    title: 'CoreDNS',
    when: runsDnsPods,
    replicas: {
      path: `${coredns}.deployment.replicas`,
      title: 'CoreDNS replicas',
      help: 'Two replicas need two nodes.',
      format: 'natural',
      hasStepper: true,
    },
    resources: `${coredns}.deployment.resources`,
    each: 'pod',
  }),
]

const seconds = (key: string, title: string, help: string): FieldEntry => ({
  path: `${statefulSet}.highAvailability.${key}`,
  title,
  help,
  unit: 'seconds',
  format: 'positive',
})

export const highAvailabilityStep: Step = {
  id: 'high-availability',
  groups: [
    {
      title: 'Replicas and resources',
      table: {
        rowTitle: 'Component',
        columns: [
          { id: 'replicas', title: 'Replicas', narrow: 'main' },
          { id: 'cpu', title: 'CPU', note: 'request, limit' },
          { id: 'memory', title: 'Memory', note: 'request, limit' },
        ],
        rows: parts,
      },
    },
    {
      title: 'Leader election',
      decisions: [
        {
          title: 'Leader election',
          entries: [failover],
          note: (_, { effective }) =>
            replicasOf(effective, 'controlPlane') > 1
              ? t`No new pods are created during a failover.`
              : t`Applies only with more than one replica.`,
          more: [
            seconds('leaseDuration', 'Lease duration', 'How long the lease is valid without renewal.'),
            seconds(
              'renewDeadline',
              'Renew deadline',
              'How long the leader tries to renew before stepping down.',
            ),
            seconds('retryPeriod', 'Retry period', 'The time between attempts.'),
          ],
        },
      ],
    },
    {
      title: 'Node drains',
      decisions: [
        {
          title: 'Pod disruption budgets',
          entries: [budgetSwitch],
          note: ({ cluster: { nodes } }, { effective }) => {
            const count = replicasOf(effective, 'controlPlane')
            return nodes !== null && count > 1 && nodes <= count
              ? t`With ${nodes} nodes, an evicted pod stays Pending. Add a node to avoid this.`
              : null
          },
        },
      ],
      folds: [
        {
          title: 'Control-plane budget',
          when: isOn(`${budget}.enabled`),
          summarise: (_, { effective }) => {
            const stay = textWords(valueAt(effective, `${budget}.minAvailable`), '')
            const away = textWords(valueAt(effective, `${budget}.maxUnavailable`), '')
            if (stay !== '') return t`at least ${stay} available`
            return away === '' ? t`not set` : t`at most ${away} unavailable`
          },
          entries: [
            {
              path: `${budget}.maxUnavailable`,
              title: 'Maximum unavailable',
              help: 'Use 1. A value of 0 blocks every drain.',
              example: '1',
            },
            {
              path: `${budget}.minAvailable`,
              title: 'Minimum available',
              help: 'Keep it below the replica count, or drains are blocked.',
              example: '2',
            },
            {
              path: `${budget}.unhealthyPodEvictionPolicy`,
              title: 'Evict unhealthy pods',
              help: 'Always: a crashing pod does not block a drain.',
              options: ['', 'IfHealthyBudget', 'AlwaysAllow'],
              names: { '': 'within budget', IfHealthyBudget: 'within budget', AlwaysAllow: 'always' },
            },
          ],
        },
        {
          title: 'Other budgets and extra host manifests',
          summarise: (_, { effective }) => {
            const text = textWords(valueAt(effective, manifests), '')
            if (text.trim() === '') return t`none`
            const kinds = [...text.matchAll(/^kind:\s*(\S+)/gm)].map(([, kind]) => kind)
            if (kinds.length === 0) return t`set`
            return kinds.every((kind) => kind === 'PodDisruptionBudget')
              ? t`disruption budgets`
              : t`${kinds.length} objects`
          },
          entries: [
            {
              path: manifests,
              title: 'Extra manifests',
              help: 'Created and deleted with the release.',
              example: yamlExamples.etcdBudget,
              templated: always,
            },
          ],
        },
      ],
    },
    {
      title: 'Rarely needed',
      isPlain: true,
      folds: [
        {
          title: 'Ephemeral storage',
          entries: amounts(
            `${statefulSet}.resources`,
            'ephemeral-storage',
            {
              title: 'Ephemeral storage request',
              help: 'If too low, the pod is evicted when the disk fills up.',
            },
            { title: 'Ephemeral storage limit', help: 'The pod is evicted if it exceeds this limit.' },
          ),
        },
        {
          title: 'Where CoreDNS runs',
          summarise: (config, view) => {
            if (runsDnsPods(config, view)) return t`in its own pods`
            return valueAt(view.effective, `${coredns}.enabled`) === true
              ? t`in the control plane`
              : t`not deployed`
          },
          entries: [
            {
              path: `${coredns}.enabled`,
              title: 'CoreDNS',
              help: 'Resolves names inside the virtual cluster.',
            },
            {
              path: `${coredns}.embedded`,
              title: 'CoreDNS inside the control plane',
              help: 'No separate pods. Needs vCluster Platform.',
              when: isOn(`${coredns}.enabled`),
            },
          ],
        },
        {
          title: 'CoreDNS configuration',
          when: isOn(`${coredns}.enabled`),
          entries: [
            {
              path: `${coredns}.overwriteConfig`,
              title: 'Custom Corefile',
              help: 'Replaces the generated Corefile. Keep port 1053.',
            },
          ],
        },
      ],
    },
  ],
}
