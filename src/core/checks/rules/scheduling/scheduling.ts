import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import { type Path, isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// These rules check scheduling settings of the control plane, etcd and CoreDNS: pod management policies, node
// selectors, labels, priority classes and tolerations. Of a workload, `scheduling` is the path of these
// settings, and `pods` names its pods in messages. `written` in the context returns a number as the file
// spells it: `1.10`, not `1.1`.

const maxShownValueLength = 40
const podManagementPath = [...paths.controlPlaneStatefulSet, 'scheduling', 'podManagementPolicy']
const etcdPodManagementPath = [...paths.etcdStatefulSet, 'scheduling', 'podManagementPolicy']
const buildUseParallelFix = (path: Path) => fix.safe(t`Use Parallel`, editValue.set(path, 'Parallel'))

const podManagementExample = (
  etcd: 'embedded' | 'deploy' | null,
  podManagementPolicy = 'OrderedReady',
): RuleExample =>
  ruleExample.controlPlane({
    ...(etcd ? { backingStore: { etcd: { [etcd]: { enabled: true } } } } : {}),
    statefulSet: { scheduling: { podManagementPolicy } },
  })
const etcdPodManagementExample = (replicas: number, podManagementPolicy = 'OrderedReady'): RuleExample =>
  ruleExample.etcdStatefulSet({ highAvailability: { replicas }, scheduling: { podManagementPolicy } })

const listPodManagementPaths = ({ topology }: RuleContext): readonly Path[] => [
  ...(topology.controlPlaneKind === 'StatefulSet' ? [podManagementPath] : []),
  ...(topology.hasEtcdStatefulSet ? [etcdPodManagementPath] : []),
]

/** The pod management policy decides in which order the pods of a StatefulSet start. */
export const podManagementRules: readonly Rule[] = [
  {
    id: 'embedded-ordered-ready',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'etcd may not recover after a failure',
    why: 'If several members are down, OrderedReady starts only the first, which waits for a quorum. This cannot be changed on a running StatefulSet.',
    docs: [
      'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/etcd/embedded.mdx',
    ],
    check: ({ topology, values }) =>
      topology.store === 'embedded-etcd' && read.string(values, podManagementPath) === 'OrderedReady'
        ? [
            {
              paths: [podManagementPath],
              message: t`With OrderedReady, embedded etcd cannot recover if several members are down.`,
              fix: fix.safe(t`Use Parallel`, editValue.unset(podManagementPath)),
            },
          ]
        : [],
    examples: {
      bad: [podManagementExample('embedded')],
      good: [podManagementExample('embedded', 'Parallel'), podManagementExample(null)],
    },
  },
  {
    id: 'etcd-ordered-ready',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'etcd will not start',
    why: 'OrderedReady starts the second member only when the first is ready, but the first waits for a quorum.',
    docs: ['loft-sh/vcluster PR 229', 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'],
    check: ({ topology, values }) =>
      topology.hasEtcdStatefulSet &&
      topology.etcdReplicas > 1 &&
      read.string(values, etcdPodManagementPath) === 'OrderedReady'
        ? [
            {
              paths: [etcdPodManagementPath, paths.etcdReplicas],
              message: t`With OrderedReady, none of the ${topology.etcdReplicas} etcd members becomes ready.`,
              fix: buildUseParallelFix(etcdPodManagementPath),
            },
          ]
        : [],
    examples: {
      bad: [etcdPodManagementExample(3), etcdPodManagementExample(2)],
      good: [etcdPodManagementExample(1), etcdPodManagementExample(3, 'Parallel')],
    },
  },
  {
    id: 'podmanagement-invalid',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Invalid pod management policy',
    why: 'A StatefulSet supports Parallel and OrderedReady.',
    docs: ['kubernetes/kubernetes pkg/apis/apps/validation/validation.go'],
    check: (context) =>
      listPodManagementPaths(context).flatMap((path) => {
        const configured = getAtPath(context.values, path)
        if (configured === undefined || configured === '') return []
        if (configured === 'Parallel' || configured === 'OrderedReady') return []
        const message = t`${JSON.stringify(configured).slice(0, maxShownValueLength)} is not a valid pod management policy: use Parallel or OrderedReady.`
        return [{ paths: [path], message, fix: buildUseParallelFix(path) }]
      }),
    examples: {
      bad: [podManagementExample(null, 'parallel'), etcdPodManagementExample(1, 'Ordered')],
      good: [{}, podManagementExample(null)],
    },
  },
  {
    id: 'podmanagement-no-effect',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'Pod management policy has no effect',
    why: 'Only a StatefulSet has one, and the control plane is a Deployment.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check: ({ topology, overrides }) =>
      topology.controlPlaneKind === 'Deployment' && getAtPath(overrides, podManagementPath) !== undefined
        ? [
            {
              paths: [podManagementPath],
              message: t`The control plane is a Deployment, which has no podManagementPolicy.`,
              fix: fix.safe(t`Remove the setting`, editValue.unset(podManagementPath)),
            },
          ]
        : [],
    examples: { bad: [podManagementExample('deploy')], good: [podManagementExample(null), {}] },
  },
]

const schedulingDocs = 'https://kubernetes.io/docs/concepts/scheduling-eviction/'
const systemPriorityClasses = ['system-cluster-critical', 'system-node-critical']
const taintEffects: readonly Json[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

/**
 * Lists the priority class of each workload that has one. That of CoreDNS is not part of its deployment
 * settings.
 */
function listPriorityClasses(context: RuleContext): readonly { path: Path; name: string; pods: string }[] {
  return listWorkloadsWithPaths(context)
    .map(({ name, schedulingPath, podsDisplayName }) => {
      const path = [...(name === 'CoreDNS' ? paths.coredns : schedulingPath), 'priorityClassName']
      return { path, name: read.string(context.values, path), pods: podsDisplayName }
    })
    .filter(({ name }) => name !== '')
}

function listTolerations(context: RuleContext): readonly { path: Path; item: Json; pods: string }[] {
  return listWorkloadsWithPaths(context).flatMap(({ schedulingPath, podsDisplayName }) =>
    read.list(context.values, [...schedulingPath, 'tolerations']).map((item, index) => ({
      path: [...schedulingPath, 'tolerations', String(index)],
      item,
      pods: podsDisplayName,
    })),
  )
}

/** Lists the reasons for which the API server rejects a toleration. The list is empty for a valid one. */
function listTolerationFaults(item: Json): readonly string[] {
  if (!isObject(item)) return [t`it is not a map`]
  const { key = '', operator = 'Equal', value = '', effect = '', tolerationSeconds } = item
  const faults: string[] = []
  for (const name of ['key', 'value'] as const) {
    if (!isText(item[name])) faults.push(t`the ${name} ${formatValueForMessage(item[name])} needs quotes`)
  }
  if (!['', 'Equal', 'Exists'].includes(formatValueForMessage(operator)))
    faults.push(t`operator must be Exists or Equal`)
  if (operator === 'Exists' && formatValueForMessage(value) !== '') faults.push(t`Exists takes no value`)
  if (key === '' && operator !== 'Exists') faults.push(t`without a key the operator must be Exists`)
  if (effect !== '' && !taintEffects.includes(effect))
    faults.push(t`${formatValueForMessage(effect)} is not a valid effect`)
  if (tolerationSeconds !== undefined && effect !== 'NoExecute')
    faults.push(t`tolerationSeconds needs NoExecute`)
  return faults
}

/** A missing value counts as an empty text. */
const isText = (value: Json | undefined): boolean => typeof (value ?? '') === 'string'

/**
 * Returns the toleration with its key and value as strings, if that makes it valid. Otherwise it returns
 * null.
 */
function quoteToleration({ findScalarSpelling }: RuleContext, path: Path, item: Json): JsonObject | null {
  if (!isObject(item)) return null
  const unquotedKeys = (['key', 'value'] as const).filter((name) => !isText(item[name]))
  const toQuotedEntry = (name: string) => [
    name,
    findScalarSpelling?.([...path, name], item[name] ?? null) ?? formatValueForMessage(item[name]),
  ]
  const quotedToleration = { ...item, ...Object.fromEntries(unquotedKeys.map(toQuotedEntry)) }
  return unquotedKeys.length > 0 && listTolerationFaults(quotedToleration).length === 0
    ? quotedToleration
    : null
}

const schedulingExample = (scheduling: JsonObject, release: RuleExample['release'] = {}): RuleExample => ({
  ...ruleExample.statefulSet({ scheduling }),
  release,
})
const podLabelsExample = (labels: JsonObject): RuleExample => ruleExample.statefulSet({ pods: { labels } })

export const schedulingRules: readonly Rule[] = [
  {
    id: 'label-values-string',
    severity: 'error',
    title: 'Value must be a string',
    why: 'Node selectors and environment variables must be strings, but the chart passes numbers and booleans on unchanged.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check(context) {
      const selectorPaths = listWorkloadsWithPaths(context).map((workload) => [
        ...workload.schedulingPath,
        'nodeSelector',
      ])
      const nodeLabelPaths = selectorPaths.flatMap((path) =>
        Object.keys(read.object(context.values, path)).map((key) => [...path, key]),
      )
      const envPaths = [paths.controlPlaneStatefulSet, paths.etcdStatefulSet].map((path) => [...path, 'env'])
      const variablePaths = envPaths.flatMap((path) =>
        read.list(context.values, path).map((_, index) => [...path, String(index), 'value']),
      )
      return [...nodeLabelPaths, ...variablePaths].flatMap((path) => {
        const configured = getAtPath(context.values, path)
        if (typeof configured !== 'number' && typeof configured !== 'boolean') return []
        const text = context.findScalarSpelling?.(path, configured) ?? formatValueForMessage(configured)
        // The message does not repeat the value of a variable, which may be a password.
        const message =
          path.at(-1) === 'value'
            ? t`Kubernetes accepts only strings here: put the value in quotes.`
            : t`Kubernetes accepts only strings here: put ${text} in quotes.`
        return [{ paths: [path], message, fix: fix.safe(t`Add quotes`, editValue.set(path, text)) }]
      })
    },
    examples: {
      bad: [
        schedulingExample({ nodeSelector: { dedicated: true } }),
        ruleExample.env({ name: 'GOGC', value: 200 }),
      ],
      good: [
        schedulingExample({ nodeSelector: { dedicated: 'true' } }),
        ruleExample.env({ name: 'GOGC', value: '200' }),
      ],
    },
  },
  {
    id: 'pod-labels-reserved',
    severity: 'error',
    title: 'Reserved pod label',
    why: 'The labels app and release connect the pods to their StatefulSet and Services. If you override one, Kubernetes rejects the pods.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check({ values, topology, release }) {
      const apps = [
        [paths.controlPlaneStatefulSet, 'vcluster', t`control-plane pods`],
        ...(topology.hasEtcdStatefulSet
          ? ([[paths.etcdStatefulSet, 'vcluster-etcd', t`etcd members`]] as const)
          : []),
      ] as const
      return apps.flatMap(([workloadPath, app, pods]) =>
        Object.entries({ app, release: release.name }).flatMap(([key, chartValue]) => {
          const path = [...workloadPath, 'pods', 'labels', key]
          const value = getAtPath(values, path)
          if (value === undefined || value === chartValue) return []
          return {
            paths: [path],
            message: t`The chart selects the ${pods} by the label "${key}", so you cannot override it.`,
            fix: fix.safe(t`Remove the label`, editValue.unset(path)),
          }
        }),
      )
    },
    examples: { bad: [podLabelsExample({ app: 'mine' })], good: [podLabelsExample({ team: 'mine' })] },
  },
  {
    id: 'priorityclass-exists',
    severity: 'info',
    title: 'The priority class must exist on the host cluster',
    why: 'The chart does not create it, and without it no pod is created.',
    docs: [`${schedulingDocs}pod-priority-preemption/`],
    check: (context) =>
      listPriorityClasses(context)
        .filter(({ name }) => !systemPriorityClasses.includes(name))
        .map(({ path, name, pods }) => ({
          paths: [path],
          message: t`The ${pods} are not created until the priority class ${name} exists.`,
        })),
    examples: {
      bad: [schedulingExample({ priorityClassName: 'tenants' })],
      good: [{}, schedulingExample({ priorityClassName: 'system-node-critical' })],
    },
  },
  {
    id: 'priorityclass-system',
    severity: ({ cluster }) => (cluster.platform === 'gke' ? 'warning' : 'info'),
    title: 'Reserved priority class',
    why: 'GKE and some other clusters create such pods only in kube-system. They can preempt pods of the host cluster.',
    docs: ['open-policy-agent/gatekeeper issue 1120', 'NVIDIA/aicr issue 915'],
    check(context) {
      const { namespace } = context.release
      if (namespace === 'kube-system') return []
      const systemClassUses = listPriorityClasses(context).filter(({ name }) =>
        systemPriorityClasses.includes(name),
      )
      // The fix removes the class from all workloads, because the reason is the same for each.
      const removeFix = fix.toConfirm(
        t`Remove the priority class`,
        ...systemClassUses.map(({ path }) => editValue.unset(path)),
      )
      // GKE admits these classes only in namespaces with a quota for them. The chart's own quota can be one.
      const isRejected =
        context.cluster.platform === 'gke' &&
        context.host?.quotas?.every((quota) => quota.namespace !== namespace) &&
        read.list(context.values, ['policies', 'resourceQuota', 'scopeSelector', 'matchExpressions'])
          .length === 0
      return systemPriorityClasses.flatMap((name) => {
        const uses = systemClassUses.filter((priority) => priority.name === name)
        const [firstUse] = uses
        if (!firstUse) return []
        const pods = uses.length > 1 ? t`pods` : firstUse.pods
        const message = isRejected
          ? t`GKE rejects the ${pods}: no quota in ${namespace} allows ${name}.`
          : t`${name} is meant for the host cluster itself, so the ${pods} may be rejected in ${namespace}.`
        return [{ paths: uses.map(({ path }) => path), message, fix: removeFix }]
      })
    },
    examples: {
      bad: [
        schedulingExample({ priorityClassName: 'system-cluster-critical' }),
        {
          chart: '0.36',
          ...ruleExample.controlPlane({
            statefulSet: { scheduling: { priorityClassName: 'system-cluster-critical' } },
            coredns: { priorityClassName: 'system-cluster-critical' },
          }),
        },
      ],
      good: [
        schedulingExample({ priorityClassName: 'tenants' }),
        schedulingExample({ priorityClassName: 'system-cluster-critical' }, { namespace: 'kube-system' }),
      ],
    },
  },
  {
    id: 'toleration-invalid',
    severity: 'error',
    title: 'Invalid toleration',
    why: 'Key, operator, value and effect must match each other. The chart passes them on unchanged.',
    docs: [`${schedulingDocs}taint-and-toleration/`],
    check: (context) =>
      listTolerations(context).flatMap(({ path, item }) => {
        const faults = listTolerationFaults(item)
        if (faults.length === 0) return []
        const message = t`Kubernetes rejects this toleration: ${faults.join('; ')}.`
        const quotedToleration = quoteToleration(context, path, item)
        const suggestedFix =
          quotedToleration && fix.safe(t`Add quotes`, editList.replace(context, path, quotedToleration))
        return [{ paths: [path], message, ...(suggestedFix && { fix: suggestedFix }) }]
      }),
    examples: {
      bad: [
        schedulingExample({ tolerations: [{ key: 'dedicated', operator: 'In', value: 'a' }] }),
        schedulingExample({ tolerations: [{ key: 'dedicated', operator: 'Exists', value: 'a' }] }),
        schedulingExample({ tolerations: [{ key: 'dedicated', value: 'a', effect: 'NoStart' }] }),
        schedulingExample({ tolerations: [{ key: 'dedicated', value: true, effect: 'NoSchedule' }] }),
        schedulingExample({ tolerations: [{ key: 1, operator: 'Exists' }] }),
      ],
      good: [
        schedulingExample({
          tolerations: [{ key: 'dedicated', value: 'a', effect: 'NoSchedule' }, { operator: 'Exists' }],
        }),
      ],
    },
  },
  {
    id: 'toleration-wildcard',
    severity: 'info',
    title: 'Pods are not evicted from failed nodes',
    why: 'Exists without a key also tolerates the taints of unreachable nodes, without a time limit. The pods are not recreated elsewhere.',
    docs: [`${schedulingDocs}taint-and-toleration/`],
    check: (context) =>
      listTolerations(context)
        .filter(
          ({ item }) => read.string(item, ['operator']) === 'Exists' && read.string(item, ['key']) === '',
        )
        .map(({ path, pods }) => ({
          paths: [path],
          message: t`This toleration matches every taint, so the ${pods} stay on a failed node: add a key.`,
        })),
    examples: {
      bad: [schedulingExample({ tolerations: [{ operator: 'Exists' }] })],
      good: [schedulingExample({ tolerations: [{ key: 'gpu', operator: 'Exists' }] })],
    },
  },
]
