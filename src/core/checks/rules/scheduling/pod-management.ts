import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { type Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The pod management policy decides whether the pods of a StatefulSet start together (Parallel) or one after
// the other (OrderedReady). These rules check it for the control plane and for deployed etcd. They need to
// know the backing store, so they do not apply if several stores are enabled (`hiddenIfSeveralEnabled`).

const maxShownValueLength = 40
const etcdPolicyPath = [...valuePaths.etcdStatefulSet, 'scheduling', 'podManagementPolicy']

export const podManagementRules: readonly Rule[] = [
  {
    id: 'embedded-ordered-ready',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'etcd may not recover after a failure',
    why: 'If several members are down, OrderedReady starts only the first, which waits for a quorum. This cannot be changed on a running StatefulSet.',
    docs: [
      'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/etcd/embedded.mdx',
    ],
    check: checkEmbeddedEtcdPolicy,
    examples: {
      bad: [controlPlaneWithEtcdExample('embedded', 'OrderedReady')],
      good: [controlPlaneWithEtcdExample('embedded', 'Parallel'), sqliteExample('OrderedReady')],
    },
  },
  {
    id: 'etcd-ordered-ready',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'etcd will not start',
    why: 'OrderedReady starts the second member only when the first is ready, but the first waits for a quorum.',
    docs: ['loft-sh/vcluster PR 229', 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'],
    check: checkDeployedEtcdPolicy,
    examples: {
      bad: [3, 2].map((replicas) => etcdStatefulSetExample('OrderedReady', { replicas })),
      good: [
        etcdStatefulSetExample('OrderedReady', { replicas: 1 }),
        etcdStatefulSetExample('Parallel', { replicas: 3 }),
      ],
    },
  },
  {
    id: 'podmanagement-invalid',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'Invalid pod management policy',
    why: 'A StatefulSet supports Parallel and OrderedReady.',
    docs: ['kubernetes/kubernetes pkg/apis/apps/validation/validation.go'],
    check: (context) => listRenderedPolicyPaths(context).flatMap((path) => checkPolicyName(context, path)),
    examples: {
      bad: [sqliteExample('parallel'), etcdStatefulSetExample('Ordered', { replicas: 1 })],
      good: [{}, sqliteExample('OrderedReady')],
    },
  },
  {
    id: 'podmanagement-no-effect',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Pod management policy has no effect',
    why: 'Only a StatefulSet has one, and the control plane is a Deployment.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check: checkPolicyOnDeployment,
    examples: {
      bad: [controlPlaneWithEtcdExample('deploy', 'OrderedReady')],
      good: [sqliteExample('OrderedReady'), {}],
    },
  },
]

function checkEmbeddedEtcdPolicy({ topology, values }: RuleContext): readonly RawFinding[] {
  if (topology.store !== 'embedded-etcd') return []
  if (read.string(values, valuePaths.controlPlanePodManagement) !== 'OrderedReady') return []
  return [
    {
      paths: [valuePaths.controlPlanePodManagement],
      message: t`With OrderedReady, embedded etcd cannot recover if several members are down.`,
      // Parallel is the chart default, so removing the setting is enough.
      fix: fix.safe(t`Use Parallel`, editValue.unset(valuePaths.controlPlanePodManagement)),
    },
  ]
}

function checkDeployedEtcdPolicy({ topology, values }: RuleContext): readonly RawFinding[] {
  const hasSeveralMembers = topology.hasEtcdStatefulSet && topology.etcdReplicas > 1
  if (!hasSeveralMembers || read.string(values, etcdPolicyPath) !== 'OrderedReady') return []
  return [
    {
      paths: [etcdPolicyPath, valuePaths.etcdReplicas],
      message: t`With OrderedReady, none of the ${topology.etcdReplicas} etcd members becomes ready.`,
      fix: buildUseParallelFix(etcdPolicyPath),
    },
  ]
}

/** Lists the path of the policy for each StatefulSet that the chart creates. */
function listRenderedPolicyPaths({ topology }: RuleContext): readonly Path[] {
  const policyPaths: Path[] = []
  if (topology.controlPlaneKind === 'StatefulSet') policyPaths.push(valuePaths.controlPlanePodManagement)
  if (topology.hasEtcdStatefulSet) policyPaths.push(etcdPolicyPath)
  return policyPaths
}

function checkPolicyName({ values }: RuleContext, path: Path): readonly RawFinding[] {
  const policy = getAtPath(values, path)
  if (policy === undefined || policy === '') return []
  if (policy === 'Parallel' || policy === 'OrderedReady') return []
  const shownPolicy = JSON.stringify(policy).slice(0, maxShownValueLength)
  const message = t`${shownPolicy} is not a valid pod management policy: use Parallel or OrderedReady.`
  return [{ paths: [path], message, fix: buildUseParallelFix(path) }]
}

function checkPolicyOnDeployment({ topology, overrides }: RuleContext): readonly RawFinding[] {
  if (topology.controlPlaneKind !== 'Deployment') return []
  if (getAtPath(overrides, valuePaths.controlPlanePodManagement) === undefined) return []
  return [
    {
      paths: [valuePaths.controlPlanePodManagement],
      message: t`The control plane is a Deployment, which has no podManagementPolicy.`,
      fix: fix.safe(t`Remove the setting`, editValue.unset(valuePaths.controlPlanePodManagement)),
    },
  ]
}

function buildUseParallelFix(policyPath: Path): Fix {
  return fix.safe(t`Use Parallel`, editValue.set(policyPath, 'Parallel'))
}

// Builders for the examples of the rules.

/** Sets the policy of a control plane that uses SQLite. */
function sqliteExample(podManagementPolicy: string): RuleExample {
  return ruleExample.statefulSet({ scheduling: { podManagementPolicy } })
}

/** Sets the policy of a control plane that uses embedded or deployed etcd. */
function controlPlaneWithEtcdExample(
  etcdKey: 'embedded' | 'deploy',
  podManagementPolicy: string,
): RuleExample {
  return ruleExample.controlPlane({
    backingStore: { etcd: { [etcdKey]: { enabled: true } } },
    statefulSet: { scheduling: { podManagementPolicy } },
  })
}

/** Sets the policy of deployed etcd itself. */
function etcdStatefulSetExample(
  podManagementPolicy: string,
  { replicas }: { replicas: number },
): RuleExample {
  return ruleExample.etcdStatefulSet({ highAvailability: { replicas }, scheduling: { podManagementPolicy } })
}
