import { plural, t } from '../../../i18n/index.ts'
import { hasHostBudget } from '../../cluster/topology/host-manifests.ts'
import { paths } from '../../cluster/topology/paths.ts'
import { budgetManifest } from '../../chart/facts/disruption-budget.ts'
import { minorOf } from '../../text/formats/minor.ts'
import { type Json, type JsonObject, type Path, isObject } from '../../text/json.ts'
import { read, get } from '../../text/values/tree.ts'
import type { Example, Rule, Problem, RuleContext } from './rule.ts'
import { editFix, fix, addHostManifest } from './fixes.ts'
import { listed, shown } from './wording.ts'

const path = paths.podDisruptionBudget
const budgetPaths = {
  enabled: [...path, 'enabled'],
  min: [...path, 'minAvailable'],
  max: [...path, 'maxUnavailable'],
  policy: [...path, 'unhealthyPodEvictionPolicy'],
  spec: [...path, 'spec'],
}
const { enabled, min, max } = budgetPaths
const docs = ['loft-sh/vcluster chart/templates/pod-disruption-budget.yaml@v0.36.1']
const controller = 'kubernetes/kubernetes pkg/controller/disruption/disruption.go'

const oneAtATime = () => fix.safe(t`Allow one eviction at a time`, editFix.unset(min), editFix.set(max, 1))

const base = { backingStore: { etcd: { deploy: { enabled: true } } } }
function withBudget(podDisruptionBudget: JsonObject, replicas = 3, rest: JsonObject = base): Example {
  const statefulSet = { highAvailability: { replicas } }
  return { overrides: { controlPlane: { ...rest, statefulSet, advanced: { podDisruptionBudget } } } }
}
const embedded = { backingStore: { etcd: { embedded: { enabled: true } } } }

/** Limits of the control plane's disruption budget. */
interface Budget {
  readonly min: Json | undefined
  readonly max: Json | undefined
}

/** The configured disruption budget; null if it is disabled, or has a `spec` key, which the schema rejects. */
function budgetOf({ values }: RuleContext): Budget | null {
  const budget = read.map(values, path)
  if (budget['enabled'] !== true || Object.hasOwn(budget, 'spec')) return null
  return { min: limitOf(budget['minAvailable']), max: limitOf(budget['maxUnavailable']) }
}

/** The chart treats an empty limit as not set. */
const limitOf = (amount: Json | undefined): Json | undefined =>
  amount === null || amount === '' ? undefined : amount

/** Whether the chart treats a limit as set. It ignores 0. */
const isSet = (amount: Json | undefined): boolean => amount !== undefined && amount !== 0

/** Converts a number or percentage to a number of pods, rounded up like in the disruption controller; null if invalid. */
function podsOf(amount: Json | undefined, replicas: number): number | null {
  if (typeof amount === 'number') return amount
  if (typeof amount !== 'string' || !/^\d+%?$/.test(amount)) return null
  return amount.endsWith('%') ? Math.ceil((replicas * Number(amount.slice(0, -1))) / 100) : Number(amount)
}

/** Valid disruption budgets that block node drains or protect nothing, and missing ones. */
export const budgetEffect: readonly Rule[] = [
  {
    id: 'pdb-empty-blocks-all',
    severity: 'warning',
    versions: { from: '0.31' },
    replaces: ['pdb-single-replica'],
    title: 'Node drains hang: empty disruption budget',
    why: 'A disruption budget without minAvailable or maxUnavailable blocks every eviction, which also stalls the cluster autoscaler.',
    docs: [...docs, controller],
    check(context) {
      const budget = budgetOf(context)
      if (!budget || budget.min !== undefined || budget.max !== undefined) return []
      const message = t`The disruption budget sets neither minAvailable nor maxUnavailable, so it blocks every eviction.`
      return [{ paths: [enabled, min, max], message, fix: oneAtATime() }]
    },
    examples: {
      bad: [withBudget({ enabled: true }), withBudget({ enabled: true, maxUnavailable: '' })],
      good: [withBudget({ enabled: true, maxUnavailable: 1 }), withBudget({ enabled: false })],
    },
  },
  {
    id: 'pdb-max-ge-quorum',
    severity: 'warning',
    versions: { from: '0.31' },
    needs: 'store',
    title: 'Node drains can break the etcd quorum',
    why: 'With embedded etcd, each control-plane pod is an etcd member. Without a quorum, the virtual cluster stops.',
    docs: ['etcd-io/website content/en/docs/v3.6/faq.md'],
    check(context) {
      const { store, replicas } = context.topology
      const budget = budgetOf(context)
      if (!budget || store !== 'embedded-etcd' || replicas < 1) return []
      const tolerated = Math.floor((replicas - 1) / 2)
      const evicted = isSet(budget.max)
        ? podsOf(budget.max, replicas)
        : isSet(budget.min)
          ? replicas - (podsOf(budget.min, replicas) ?? replicas)
          : null
      if (evicted === null || evicted <= tolerated) return []
      const message = t`The disruption budget allows evicting ${evicted} of ${replicas} etcd members at once; etcd tolerates the loss of ${tolerated}.`
      const where = isSet(budget.max) ? max : min
      const limited = oneAtATime()
      // With fewer than 3 members, no budget keeps the quorum.
      const three = fix.confirm(
        t`Use ${3} replica${plural(3)}`,
        editFix.set(paths.replicas, 3),
        ...(limited.patch.edits ?? []),
      )
      return [{ paths: [where, paths.replicas], message, fix: tolerated >= 1 ? limited : three }]
    },
    examples: {
      bad: [
        withBudget({ enabled: true, maxUnavailable: 2 }, 3, embedded),
        withBudget({ enabled: true, minAvailable: 1 }, 3, embedded),
        withBudget({ enabled: true, maxUnavailable: 1 }, 1, embedded),
      ],
      good: [
        withBudget({ enabled: true, maxUnavailable: 1 }, 3, embedded),
        withBudget({ enabled: true, maxUnavailable: 2 }),
      ],
    },
  },
  {
    id: 'pdb-min-ge-replicas',
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Node drains hang: disruption budget allows no evictions',
    why: 'minAvailable is as high as the number of replicas. Percentages are rounded up.',
    docs: [controller],
    check(context) {
      const { replicas } = context.topology
      const amount = budgetOf(context)?.min
      const needed = isSet(amount) ? podsOf(amount, replicas) : null
      if (needed === null || replicas < 1 || needed < replicas) return []
      const share = typeof amount === 'string' && amount.endsWith('%') ? ` (${amount})` : ''
      const message = t`The disruption budget requires ${needed} of ${replicas} pods${share}, so node drains hang.`
      return [{ paths: [min, paths.replicas], message, fix: oneAtATime() }]
    },
    examples: {
      bad: [
        withBudget({ enabled: true, minAvailable: 3 }),
        withBudget({ enabled: true, minAvailable: '67%' }),
        withBudget({ enabled: true, minAvailable: '100%' }),
        withBudget({ enabled: true, minAvailable: 1 }, 1),
      ],
      good: [
        withBudget({ enabled: true, minAvailable: 2 }),
        withBudget({ enabled: true, minAvailable: '66%' }),
      ],
    },
  },
  {
    id: 'pdb-missing',
    severity: 'info',
    title: 'Node drains can evict all replicas at once',
    why: 'A disruption budget prevents this. Charts before 0.31 have no setting for it and need a host manifest.',
    docs,
    check(context) {
      const { topology, minor, values } = context
      if (topology.replicas < 2 || hasHostBudget(values, 'vcluster')) return []
      const isNative = minor >= 31
      if (isNative ? read.word(values, enabled) === 'true' : get(values, path) !== undefined) return []
      const edits = isNative
        ? [editFix.set(enabled, true), editFix.unset(min), editFix.set(max, 1)]
        : [addHostManifest(values, budgetManifest('vcluster'))]
      const message = t`The ${topology.replicas} control-plane replicas have no disruption budget, so the API may go down during maintenance.`
      return [{ paths: [paths.replicas], message, fix: fix.safe(t`Add a disruption budget`, ...edits) }]
    },
    examples: {
      bad: [
        { overrides: { controlPlane: { ...base, statefulSet: { highAvailability: { replicas: 3 } } } } },
        {
          overrides: {
            controlPlane: { ...base, statefulSet: { highAvailability: { replicas: 3 } } },
            experimental: { deploy: { host: { manifestsTemplate: 'apiVersion: v1\nkind: ConfigMap' } } },
          },
        },
        { overrides: { controlPlane: { ...base, statefulSet: { highAvailability: { replicas: 2 } } } } },
      ],
      good: [{}, { chart: '0.36', ...withBudget({ enabled: true, maxUnavailable: 1 }) }],
    },
  },
  {
    id: 'pdb-single-replica',
    // Other rules warn about a budget that blocks drains.
    severity: 'info',
    versions: { from: '0.31' },
    title: 'Disruption budget for a single replica',
    why: 'With minAvailable: 1, no node drain can evict the pod. With maxUnavailable: 1, every node drain can.',
    docs: ['loft-sh/vcluster issue 1466'],
    check(context) {
      if (budgetOf(context) === null || context.topology.replicas !== 1) return []
      const message = t`With one control-plane pod, the disruption budget either blocks node drains or protects nothing.`
      return [
        {
          paths: [enabled, paths.replicas],
          message,
          fix: fix.safe(t`Remove the disruption budget`, editFix.unset(path)),
        },
      ]
    },
    examples: {
      bad: [withBudget({ enabled: true, maxUnavailable: 1 }, 1)],
      good: [withBudget({ enabled: true, maxUnavailable: 1 })],
    },
  },
  {
    id: 'pdb-zero-ignored',
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Node drains hang: the chart ignores a limit of 0',
    why: 'The chart treats 0 as "not set", and a disruption budget without a limit blocks every eviction.',
    docs,
    check(context) {
      const budget = budgetOf(context)
      const zeros = [...(budget?.min === 0 ? [min] : []), ...(budget?.max === 0 ? [max] : [])]
      if (zeros.length === 0) return []
      const names = listed(zeros.map((zero) => zero.at(-1) ?? ''))
      const message = t`With ${names} set to 0, the disruption budget blocks every eviction.`
      return [{ paths: zeros, message, fix: oneAtATime() }]
    },
    examples: {
      bad: [withBudget({ enabled: true, minAvailable: 0 }), withBudget({ enabled: true, maxUnavailable: 0 })],
      good: [withBudget({ enabled: true, maxUnavailable: 1 })],
    },
  },
]

const { policy, spec: specPath } = budgetPaths
/** Disruption budgets that Helm, Kubernetes or the control plane rejects. */
export const budgetValues: readonly Rule[] = [
  {
    id: 'pdb-both',
    severity: 'error',
    versions: { from: '0.31' },
    title: 'Both minAvailable and maxUnavailable are set',
    why: 'A disruption budget takes only one of them. With both, the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check(context) {
      const budget = budgetOf(context)
      if (!isSet(budget?.min) || !isSet(budget?.max)) return []
      const message = t`The disruption budget sets both minAvailable and maxUnavailable, so the control plane will not start.`
      return [
        {
          paths: [min, max],
          message,
          fix: fix.safe(t`Remove minAvailable`, editFix.unset(min)),
        },
      ]
    },
    examples: {
      bad: [withBudget({ enabled: true, minAvailable: 2, maxUnavailable: 1 })],
      good: [withBudget({ enabled: true, maxUnavailable: 1 })],
    },
  },
  {
    id: 'pdb-policy',
    severity: 'error',
    versions: { from: '0.31' },
    title: 'Invalid eviction policy',
    why: 'The policy decides whether pods that are not ready may be evicted: IfHealthyBudget or AlwaysAllow. Kubernetes before 1.27 does not support it.',
    docs: ['https://kubernetes.io/docs/tasks/run-application/configure-pdb/'],
    check(context) {
      const configured = read.map(context.values, path)['unhealthyPodEvictionPolicy']
      if (budgetOf(context) === null || configured === undefined || configured === null || configured === '')
        return []
      const host = minorOf(context.cluster.kubeVersion)
      const isKnown = configured === 'IfHealthyBudget' || configured === 'AlwaysAllow'
      if (host !== null && host < 27) {
        const message = t`Kubernetes 1.${host} on the host cluster does not support unhealthyPodEvictionPolicy.`
        return [{ paths: [policy], message, fix: fix.safe(t`Remove the policy`, editFix.unset(policy)) }]
      }
      if (isKnown) return []
      const message = t`${JSON.stringify(configured)} is not a valid eviction policy: use AlwaysAllow or IfHealthyBudget.`
      return [
        {
          paths: [policy],
          message,
          fix: fix.confirm(t`Use AlwaysAllow`, editFix.set(policy, 'AlwaysAllow')),
        },
      ]
    },
    examples: {
      bad: [
        withBudget({ enabled: true, maxUnavailable: 1, unhealthyPodEvictionPolicy: 'Never' }),
        {
          ...withBudget({
            enabled: true,
            maxUnavailable: 1,
            unhealthyPodEvictionPolicy: 'AlwaysAllow',
          }),
          cluster: { kubeVersion: '1.26' },
        },
      ],
      good: [
        withBudget({
          enabled: true,
          maxUnavailable: 1,
          unhealthyPodEvictionPolicy: 'AlwaysAllow',
        }),
        {
          ...withBudget({ enabled: true, maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
          cluster: { kubeVersion: '1.27' },
        },
      ],
    },
  },
  {
    id: 'pdb-spec-key',
    severity: 'error',
    versions: { from: '0.31' },
    replaces: ['value-key-unknown'],
    title: 'Unknown key podDisruptionBudget.spec',
    why: 'minAvailable, maxUnavailable and unhealthyPodEvictionPolicy belong directly below podDisruptionBudget.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.31.0'],
    check({ values }) {
      const spec = read.map(values, path)['spec']
      if (spec === undefined) return []
      const keys = ['minAvailable', 'maxUnavailable', 'unhealthyPodEvictionPolicy']
      const lifted = keys.filter((key) => isObject(spec) && spec[key] !== undefined && spec[key] !== null)
      const edits = lifted.map((key) =>
        editFix.set([...path, key], read.map(values, [...path, 'spec'])[key] ?? null),
      )
      const message = t`Helm rejects podDisruptionBudget.spec: its settings belong one level up.`
      return [
        {
          paths: [specPath],
          message,
          fix: fix.safe(t`Move the settings up`, editFix.unset(specPath), ...edits),
        },
      ]
    },
    examples: {
      bad: [
        withBudget({ enabled: true, spec: { minAvailable: 2 } }),
        withBudget({ enabled: true, spec: {} }),
      ],
      good: [withBudget({ enabled: true, minAvailable: 2 })],
    },
  },
  {
    id: 'pdb-unsupported',
    severity: 'error',
    versions: { to: '0.30' },
    replaces: ['value-key-unknown'],
    title: 'Charts before 0.31 have no podDisruptionBudget',
    why: 'Helm rejects the setting. A PodDisruptionBudget in a host manifest has the same effect.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.30.5', ...docs],
    check({ values }) {
      if (get(values, path) === undefined) return []
      const manifest = hasHostBudget(values, 'vcluster')
        ? []
        : [addHostManifest(values, budgetManifest('vcluster'))]
      const message = t`This chart has no podDisruptionBudget: use 0.31 or later, or a host manifest.`
      const suggestedFix =
        read.word(values, enabled) === 'false'
          ? fix.safe(t`Remove the settings`, editFix.unset(path))
          : fix.safe(t`Use a host manifest`, editFix.unset(path), ...manifest)
      return [{ paths: [path], message, fix: suggestedFix }]
    },
    examples: {
      bad: [
        withBudget({ enabled: true, maxUnavailable: 1 }),
        withBudget({ enabled: true, spec: { minAvailable: 2 } }),
        withBudget({ enabled: false }),
      ],
      good: [{}],
    },
  },
  {
    id: 'pdb-value-type',
    severity: 'error',
    versions: { from: '0.31' },
    title: 'Invalid disruption budget limit',
    why: 'minAvailable and maxUnavailable take a whole number or a percentage.',
    docs: ['https://kubernetes.io/docs/tasks/run-application/configure-pdb/'],
    check(context) {
      const budget = budgetOf(context)
      return budget ? [...invalid(budget.min, min), ...invalid(budget.max, max)] : []
    },
    examples: {
      bad: [
        withBudget({ enabled: true, maxUnavailable: 'one' }),
        withBudget({ enabled: true, minAvailable: -1 }),
      ],
      good: [
        withBudget({ enabled: true, maxUnavailable: '1' }),
        withBudget({ enabled: true, minAvailable: '50%' }),
        withBudget({ enabled: true, minAvailable: 0 }),
      ],
    },
  },
]

function invalid(amount: Json | undefined, at: Path): readonly Problem[] {
  if (amount === undefined) return []
  const isCount = typeof amount === 'number' && Number.isInteger(amount) && amount >= 0
  const isText = typeof amount === 'string' && /^\d+%?$/.test(amount)
  if (isCount || isText) return []
  const message = t`${at.at(-1) ?? ''} takes a whole number or a percentage, not ${shown(amount)}.`
  return [{ paths: [at], message, fix: oneAtATime() }]
}
