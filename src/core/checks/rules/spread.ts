import { t } from '../../../i18n/index.ts'
import { type SpreadConstraint, spreadConstraintsOf } from '../../cluster/topology/scheduling.ts'
import { selects } from '../../cluster/topology/selector.ts'
import { type Claim, storageClassesOf } from '../../cluster/topology/volumes.ts'
import { platformFacts } from '../../chart/facts/platform.ts'
import { classifyStorageClass } from '../../chart/facts/storage-classes.ts'
import type { HostStorageClass } from '../../cluster/host/host-facts.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { repeatedIn } from '../../text/values/group-by.ts'
import { read, set, unset } from '../../text/values/tree.ts'
import { nodesFor, nodesIn, zonesFor } from './host-nodes.ts'
import { findClass, isZoneRedundant } from '../../cluster/needs/fitting-class.ts'
import type { Example, Problem, Rule, RuleContext } from './rule.ts'
import { editList, fix } from './fixes.ts'
import { selectorToWrite } from './keep-apart.ts'
import { selectorText } from './wording.ts'
import { pendingSeverity } from './worst-placement.ts'

const docs = ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/']
const zone = 'topology.kubernetes.io/zone'

const isStrict = ({ whenUnsatisfiable }: SpreadConstraint): boolean => whenUnsatisfiable === 'DoNotSchedule'

function change(context: RuleContext, { path, item }: SpreadConstraint, key: string, value: Json) {
  return editList.replace(context, path, isObject(item) ? set(item, [key], value) : item)
}

/** Kubernetes accepts minDomains only with DoNotSchedule. */
function relax(context: RuleContext, constraint: SpreadConstraint) {
  const item = isObject(constraint.item) ? unset(constraint.item, ['minDomains']) : constraint.item
  return fix.confirm(
    t`Use ScheduleAnyway`,
    change(context, { ...constraint, item }, 'whenUnsatisfiable', 'ScheduleAnyway'),
  )
}

function selectOwnPods(context: RuleContext, constraint: SpreadConstraint) {
  const matchLabels = selectorToWrite(context, constraint.workload)
  return fix.safe(
    t`Select ${selectorText(matchLabels)}`,
    change(context, constraint, 'labelSelector', { matchLabels }),
  )
}

const skewOf = (item: Json): number => Math.max(1, read.number(item, ['maxSkew']) ?? 1)
const minDomainsOf = (item: Json): number => read.number(item, ['minDomains']) ?? 1

/** Constraints for nodes whose minDomains the real nodes do not reach. */
const lackingNodes = (context: RuleContext) =>
  spreadConstraintsOf(context).flatMap((constraint) => {
    const { workload, item, topologyKey, path } = constraint
    if (!isStrict(constraint) || topologyKey !== 'kubernetes.io/hostname') return []
    const nodes = nodesFor(context, workload)?.fitting.length ?? 0
    if (nodes === 0 || nodes >= minDomainsOf(item) || workload.replicas <= nodes * skewOf(item)) return []
    const message = t`The ${workload.pods} need ${minDomainsOf(item)} nodes, but only ${nodes} can run them.`
    return [{ paths: [path], message, fix: relax(context, constraint) }]
  })

const own = { matchLabels: { app: 'vcluster', release: 'my-vcluster' } }
function spread(constraint: JsonObject, replicas = 3, etcd = 'deploy'): Example {
  const full = {
    maxSkew: 1,
    topologyKey: zone,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: own,
    ...constraint,
  }
  return {
    overrides: {
      controlPlane: {
        backingStore: { etcd: { [etcd]: { enabled: true } } },
        statefulSet: { highAvailability: { replicas }, scheduling: { topologySpreadConstraints: [full] } },
      },
    },
  }
}

/** Topology spread constraints without effect, or that keep pods Pending. */
export const spreadConstraints: readonly Rule[] = [
  {
    id: 'spread-few-zones',
    severity: 'info',
    title: 'Pods of a failed zone cannot move',
    why: 'The failed zone counts as empty, so that the others would exceed maxSkew.',
    docs,
    check(context) {
      const zones = context.cluster.zones ?? 0
      return spreadConstraintsOf(context)
        .filter((constraint) => isStrict(constraint) && constraint.topologyKey === zone)
        .filter(({ workload, item }) => {
          // A failed zone still counts as empty, which limits the others to maxSkew pods each (kubernetes plugins/podtopologyspread).
          // With minDomains, this is what the user asked for.
          return (
            zones > 1 &&
            minDomainsOf(item) === 1 &&
            // Leaves out the nodes of a failed zone.
            read.text(item, ['nodeTaintsPolicy']) !== 'Honor' &&
            workload.replicas > (zones - 1) * skewOf(item)
          )
        })
        .map((constraint) => ({
          paths: [constraint.path],
          message:
            skewOf(constraint.item) === 1
              ? t`${constraint.workload.replicas} ${constraint.workload.pods} use ${zones} zones: if one fails, its pods stay Pending.`
              : t`${constraint.workload.replicas} ${constraint.workload.pods} use ${zones} zones: if one fails, some of its pods can stay Pending.`,
          fix: relax(context, constraint),
        }))
    },
    examples: {
      bad: [
        { ...spread({}), cluster: { zones: 2 } },
        { ...spread({}), cluster: { zones: 3 } },
      ],
      good: [
        { ...spread({}), cluster: { zones: 4 } },
        { ...spread({ maxSkew: 2 }), cluster: { zones: 3 } },
        { ...spread({ minDomains: 3 }), cluster: { zones: 3 } },
        { ...spread({ nodeTaintsPolicy: 'Honor' }), cluster: { zones: 3 } },
        spread({}),
        { ...spread({}), cluster: { zones: 1 } },
      ],
    },
  },
  {
    id: 'spread-needs-zones',
    severity: pendingSeverity,
    title: 'Too few zones or nodes for minDomains',
    why: 'With fewer zones than minDomains, each zone takes at most maxSkew pods. The other pods stay Pending.',
    docs,
    check(context) {
      return spreadConstraintsOf(context)
        .filter((constraint) => isStrict(constraint) && constraint.topologyKey === zone)
        .map((constraint) => ({ constraint, names: zonesFor(context, constraint.workload) }))
        .map((one) => ({ ...one, zones: one.names?.length ?? context.cluster.zones ?? 0 }))
        .filter(
          ({ constraint: { workload, item }, zones }) =>
            zones > 0 && zones < minDomainsOf(item) && workload.replicas > zones * skewOf(item),
        )
        .map(({ constraint, names, zones }) => ({
          paths: [constraint.path],
          message: t`The ${constraint.workload.pods} need ${minDomainsOf(constraint.item)} zones, but the host cluster has ${names ? `${zones} (${names.join(', ')})` : zones}.`,
          fix: relax(context, constraint),
        }))
        .concat(lackingNodes(context))
    },
    examples: {
      bad: [
        { ...spread({ minDomains: 3 }), cluster: { zones: 2 } },
        { ...spread({ minDomains: 3 }), cluster: { zones: 1 } },
        {
          ...spread({ topologyKey: 'kubernetes.io/hostname', minDomains: 3 }),
          host: { nodes: nodesIn('a', 'b') },
        },
        { ...spread({ minDomains: 3 }, 3, 'embedded'), cluster: { zones: 1 } },
      ],
      good: [
        { ...spread({ minDomains: 3 }), cluster: { zones: 3 } },
        { ...spread({ minDomains: 3 }, 2), cluster: { zones: 2 } },
        spread({ minDomains: 3 }),
        { ...spread({ minDomains: 2 }), cluster: { zones: 2 } },
        {
          ...spread({ topologyKey: 'kubernetes.io/hostname', minDomains: 2 }),
          host: { nodes: nodesIn('a', 'b') },
        },
        {
          ...spread({ topologyKey: 'kubernetes.io/hostname', minDomains: 3 }, 2),
          host: { nodes: nodesIn('a', 'b') },
        },
      ],
    },
  },
  {
    id: 'spread-selector-mismatch',
    severity: 'warning',
    title: 'Spread constraint does not match its own pods',
    why: 'The selector must match the labels of the pods. Otherwise every node counts as empty, and the constraint has no effect.',
    docs,
    check: (context) =>
      spreadConstraintsOf(context)
        .filter(
          ({ item, workload }) =>
            !selects(isObject(item) ? item['labelSelector'] : undefined, workload.labels),
        )
        .map((constraint) => ({
          paths: [[...constraint.path, 'labelSelector']],
          message: t`The constraint for ${constraint.topologyKey || t`no key`} does not match the ${constraint.workload.pods} (${selectorText(constraint.workload.selector)}).`,
          ...(constraint.workload.replicas <= 1 && { severity: 'info' }),
          fix: selectOwnPods(context, constraint),
        })),
    examples: {
      bad: [
        spread({ labelSelector: null }),
        spread({ labelSelector: { matchLabels: { app: 'vcluster-etcd' } } }),
        {
          overrides: {
            controlPlane: {
              coredns: {
                deployment: {
                  topologySpreadConstraints: [
                    {
                      maxSkew: 1,
                      topologyKey: zone,
                      whenUnsatisfiable: 'ScheduleAnyway',
                      labelSelector: own,
                    },
                  ],
                },
              },
            },
          },
        },
        spread({ labelSelector: null }, 2),
      ],
      good: [{}, spread({}), spread({ labelSelector: { matchLabels: { app: 'vcluster' } } })],
    },
  },
  {
    id: 'spread-values',
    severity: 'error',
    title: 'Invalid topology spread constraint',
    why: 'It needs a topologyKey, maxSkew of 1 or more, and DoNotSchedule or ScheduleAnyway. minDomains works only with DoNotSchedule.',
    docs,
    check: (context) =>
      spreadConstraintsOf(context).flatMap((constraint) => rejectionProblems(context, constraint)),
    examples: {
      bad: [
        spread({ maxSkew: 0 }),
        spread({ whenUnsatisfiable: 'Never' }),
        spread({ topologyKey: '' }),
        spread({ whenUnsatisfiable: 'ScheduleAnyway', minDomains: 2 }),
        spread({ whenUnsatisfiable: 'DoNotSched' }),
      ],
      good: [{}, spread({}), spread({ minDomains: 3 })],
    },
  },
  {
    id: 'spread-zone-label-missing',
    severity: 'warning',
    title: 'Without zone labels the pods stay Pending',
    why: 'DoNotSchedule excludes nodes without the label. kind, k3s and many self-managed clusters have no zone labels.',
    docs,
    check(context) {
      return spreadConstraintsOf(context)
        .filter((constraint) => isStrict(constraint) && constraint.topologyKey === zone)
        .flatMap((constraint): readonly Problem[] => {
          const { workload, path } = constraint
          // Pods without any node have a finding of their own.
          if (nodesFor(context, workload)?.fitting.length === 0) return []
          const zones = zonesFor(context, workload)?.length ?? context.cluster.zones
          if (zones === null)
            return [
              {
                paths: [path],
                message: t`Without the label topology.kubernetes.io/zone on the nodes, the scheduler cannot place the ${workload.pods}.`,
                fact: 'zones',
              },
            ]
          const message = t`No node has the label topology.kubernetes.io/zone, so the scheduler cannot place the ${workload.pods}.`
          return zones > 0
            ? []
            : [
                {
                  paths: [path],
                  message,
                  severity: pendingSeverity(context),
                  fix: relax(context, constraint),
                },
              ]
        })
    },
    examples: {
      bad: [spread({}), { ...spread({}), cluster: { zones: 0 } }],
      good: [
        { ...spread({}), cluster: { zones: 3 } },
        spread({ whenUnsatisfiable: 'ScheduleAnyway' }),
        { ...spread({}), cluster: { zones: 1 } },
      ],
    },
  },
]

function rejectionProblems(context: RuleContext, constraint: SpreadConstraint): readonly Problem[] {
  const { item, path, topologyKey, whenUnsatisfiable } = constraint
  if (!isObject(item)) return []
  const maxSkew = read.number(item, ['maxSkew'])
  const isKnown = whenUnsatisfiable === 'DoNotSchedule' || whenUnsatisfiable === 'ScheduleAnyway'
  const hasDomains = Object.hasOwn(item, 'minDomains') && whenUnsatisfiable === 'ScheduleAnyway'
  const wrong = [
    ...(maxSkew === null || maxSkew < 1 ? [t`maxSkew must be 1 or more`] : []),
    ...(isKnown ? [] : [t`whenUnsatisfiable must be DoNotSchedule or ScheduleAnyway`]),
    ...(topologyKey === '' ? [t`topologyKey is empty`] : []),
    ...(hasDomains ? [t`minDomains needs DoNotSchedule`] : []),
  ]
  if (wrong.length === 0) return []
  const meant = /^do/i.test(whenUnsatisfiable) ? 'DoNotSchedule' : 'ScheduleAnyway'
  const sane = {
    ...(hasDomains ? unset(item, ['minDomains']) : item),
    maxSkew: maxSkew === null || maxSkew < 1 ? 1 : maxSkew,
    whenUnsatisfiable: isKnown ? whenUnsatisfiable : meant,
    topologyKey: topologyKey === '' ? 'kubernetes.io/hostname' : topologyKey,
  }
  // Both decide where pods may run.
  const kind = isKnown && topologyKey !== '' ? fix.safe : fix.confirm
  return [
    {
      paths: [path],
      message: t`Kubernetes rejects this constraint: ${wrong.join('; ')}.`,
      fix: kind(t`Correct the constraint`, editList.replace(context, path, sane)),
    },
  ]
}

const perNode = (whenUnsatisfiable: string, maxSkew = 1): JsonObject => ({
  maxSkew,
  topologyKey: 'kubernetes.io/hostname',
  whenUnsatisfiable,
  labelSelector: { matchLabels: { app: 'vcluster' } },
})
const withConstraints = (...topologySpreadConstraints: readonly JsonObject[]): Example => ({
  overrides: { controlPlane: { statefulSet: { scheduling: { topologySpreadConstraints } } } },
})

export const spreadDuplicate: Rule = {
  id: 'spread-duplicate',
  severity: 'error',
  title: 'Duplicate topology spread constraint',
  why: 'A pod can have only one constraint for each combination of topologyKey and whenUnsatisfiable.',
  docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/'],
  check(context) {
    const all = spreadConstraintsOf(context)
    const repeated = repeatedIn(all, (one) =>
      JSON.stringify([one.workload.name, one.topologyKey, one.whenUnsatisfiable]),
    )
    return all
      .filter((_, index) => repeated.has(index))
      .map(({ path, topologyKey, whenUnsatisfiable }) => ({
        paths: [path],
        message: t`A constraint for ${topologyKey || t`no key`} with ${whenUnsatisfiable || t`nothing`} already exists.`,
        fix: {
          ...fix.safe(t`Remove the second constraint`, editList.remove(context, path)),
          kind: 'confirm' as const,
        },
      }))
  },
  examples: {
    bad: [withConstraints(perNode('DoNotSchedule'), perNode('DoNotSchedule', 2))],
    good: [withConstraints(perNode('DoNotSchedule'), perNode('ScheduleAnyway')), {}],
  },
}

/** Storage types whose volumes cannot leave their zone. */
const zonal: readonly string[] = ['ssd', 'ssd-burst', 'hdd']

const withZonalVolumes = (claim: JsonObject, zoneKey = zone): Example => ({
  overrides: {
    controlPlane: {
      backingStore: { etcd: { embedded: { enabled: true } } },
      statefulSet: {
        highAvailability: { replicas: 3 },
        persistence: { volumeClaim: claim },
        scheduling: {
          topologySpreadConstraints: [
            {
              topologyKey: zoneKey,
              maxSkew: 1,
              whenUnsatisfiable: 'ScheduleAnyway',
              labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
            },
          ],
        },
      },
    },
  },
})
const gke = { platform: 'gke', zones: 3 } as const
const aks = { platform: 'aks', zones: 3 } as const

/** Whether the volumes follow the pods into their zones depends on the binding mode of the class. */
function zonalText(workload: Claim['name'], found: HostStorageClass | null): string {
  const isEtcd = workload === 'etcd'
  if (found?.binding === 'WaitForFirstConsumer')
    return isEtcd
      ? t`Each etcd member stays in the zone where its volume is created.`
      : t`Each control-plane pod stays in the zone where its volume is created.`
  if (found?.binding === 'Immediate')
    return t`${found.name} creates the volumes before the pods have a zone, so it decides their spread: use a storage class with WaitForFirstConsumer.`
  return isEtcd
    ? t`Each etcd volume ties its pod to one zone: use a storage class with WaitForFirstConsumer.`
    : t`Each control-plane volume ties its pod to one zone: use a storage class with WaitForFirstConsumer.`
}

export const spreadZonalVolumes: Rule = {
  id: 'spread-zonal-volumes',
  severity: 'info',
  needs: 'store',
  title: 'Each volume stays in the zone where it was created',
  why: 'Its pod can run only there. With WaitForFirstConsumer, the pods are spread before the volumes are created; later, they cannot move.',
  docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode'],
  check(context) {
    const { platform } = context.cluster
    if (!platformFacts(platform).isCloud) return []
    return storageClassesOf(context).flatMap(({ claim, path, name }) => {
      const constraint = spreadConstraintsOf(context).find(
        ({ workload, topologyKey }) => workload.name === claim.name && topologyKey === zone,
      )
      const kind = name === '' ? 'ssd' : classifyStorageClass(name, platform)?.kind
      if (!constraint || kind === undefined || !zonal.includes(kind) || isZoneRedundant(name, context))
        return []
      const message = zonalText(claim.name, findClass(name, context.host))
      return [{ paths: [[...constraint.path, 'topologyKey'], path], message }]
    })
  },
  examples: {
    bad: [
      { ...withZonalVolumes({ storageClass: 'premium-rwo' }), cluster: gke },
      { ...withZonalVolumes({}), cluster: gke },
      { ...withZonalVolumes({ storageClass: 'managed-csi-premium-v2' }), cluster: aks },
    ],
    good: [
      {
        ...withZonalVolumes({ storageClass: 'premium-rwo' }, 'kubernetes.io/hostname'),
        cluster: gke,
      },
      { ...withZonalVolumes({ storageClass: 'premium-rwo' }) },
      { ...withZonalVolumes({ storageClass: 'managed-csi-premium' }), cluster: aks },
      {},
    ],
  },
}
