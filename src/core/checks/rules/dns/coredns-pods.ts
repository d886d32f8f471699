import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { findSelectedPool } from '../../../cluster/needs/node-labels.ts'
import { buildExampleNode, computeHostNodeFit, describeUnfitNodes } from '../host-cluster/host-nodes.ts'
import {
  buildInitManifestExample,
  initManifestPaths,
  listInitManifests,
  mayCreateObject,
} from '../manifests/parse-init-manifests.ts'
import { syncsPriorityClasses, systemPriorityClasses } from '../scheduling/priority-classes.ts'
import { corednsExample, usesDefaultDeployment } from './coredns.ts'
import { fitPods } from '../../../cluster/failures/choose-nodes.ts'
import { modelInstallation } from '../host-cluster/node-room.ts'

// The pods of CoreDNS are workloads of the virtual cluster: its API server admits them, and the syncer then
// copies them to the host cluster. These rules report what stops them on that way.

const classPath = [...valuePaths.coredns, 'priorityClassName']
const docs = ['loft-sh/vcluster pkg/controllers/resources/pods/translate/translator.go@v0.36.1']
const classManifest =
  'apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {name: dns}\nvalue: 1\n'
const syncedClasses = { priorityClasses: { enabled: true } }

export const corednsPodRules: readonly Rule[] = [
  {
    id: 'coredns-priorityclass',
    severity: 'warning',
    alsoInDeploymentModes: ['standalone', 'docker'],
    hidesSameSettingFindingsOf: ['priorityclass-missing'],
    stops: 'dns',
    title: 'This priority class stops DNS',
    why: 'The virtual cluster admits the CoreDNS pods, and has only the two system classes. Syncing the classes of the host cluster also offers them to tenants.',
    docs,
    check(context) {
      const className = readClassName(context)
      if (className === '' || mayExistInside(context, className)) return []
      const message = t`The virtual cluster has no priority class ${className}, so no CoreDNS pod is created. A class on the host cluster does not count.`
      return [{ paths: [classPath], message, fix: buildRemoveFix() }]
    },
    examples: {
      bad: [
        classExample('dns'),
        classExample('dns', { sync: { toHost: syncedClasses } }),
        classExample('other', buildInitManifestExample({ manifests: classManifest }).overrides),
      ],
      good: [
        {},
        classExample('system-cluster-critical'),
        classExample('dns', { sync: { fromHost: syncedClasses } }),
        classExample('dns', buildInitManifestExample({ manifests: classManifest }).overrides),
      ],
    },
  },
  {
    id: 'coredns-priorityclass-ignored',
    severity: 'info',
    title: 'The priority class of CoreDNS has no effect',
    why: 'Unless priority classes are synced, the syncer removes the class from each pod that it creates on the host cluster.',
    docs,
    check(context) {
      const { values } = context
      const className = readClassName(context)
      if (className === '' || !mayExistInside(context, className) || getDnsLocation(values) !== 'pods')
        return []
      if (syncsPriorityClasses(values, 'fromHost') || syncsPriorityClasses(values, 'toHost')) return []
      const message = t`For CoreDNS, ${className} has no effect on the host cluster, because priority classes are not synced.`
      return [{ paths: [classPath], message, fix: buildRemoveFix() }]
    },
    examples: {
      bad: [classExample('system-cluster-critical')],
      good: [
        classExample('dns'),
        classExample('system-cluster-critical', { sync: { toHost: syncedClasses } }),
      ],
    },
  },
  {
    id: 'coredns-pending',
    severity: 'warning',
    requiredHostFacts: ['nodes'],
    stops: 'pods',
    title: 'Some CoreDNS pods stay Pending',
    why: 'A required topology spread counts a tainted node as empty, so each other node takes only one pod.',
    docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/'],
    check: checkPendingPods,
    examples: {
      bad: [taintedNodeExample(3)],
      good: [taintedNodeExample(2), taintedNodeExample(3, { 'kubernetes.io/arch': 'arm64' })],
    },
  },
]

/** Empty unless the default Deployment of CoreDNS gets a class. */
function readClassName({ values }: RuleContext): string {
  return usesDefaultDeployment(values) ? read.string(values, classPath) : ''
}

function mayExistInside({ values }: RuleContext, className: string): boolean {
  return (
    systemPriorityClasses.includes(className) ||
    syncsPriorityClasses(values, 'fromHost') ||
    mayCreateObject(listInitManifests(values), { kind: 'PriorityClass', name: className }) ||
    // We cannot render these charts, but their values would name the class.
    read
      .list(values, initManifestPaths.helm)
      .some((chart) => read.string(chart, ['values']).includes(className))
  )
}

const buildRemoveFix = (): Fix => fix.toConfirm(t`Remove the priority class`, editValue.unset(classPath))

/** Uses the same placement as What if. */
function checkPendingPods(context: RuleContext): readonly RawFinding[] {
  const coredns = listWorkloadsWithPaths(context).find(({ name }) => name === 'CoreDNS')
  const fit = coredns && computeHostNodeFit(context, coredns)
  if (!fit || fit.fitting.length === 0) return []
  // The spread ignores nodes that the selector excludes, so only those count that a taint alone rules out.
  const podSpec = { ...coredns.podSpec, tolerations: [{ operator: 'Exists' }] }
  const taintedNodeCount =
    (computeHostNodeFit(context, { ...coredns, podSpec }) ?? fit).fitting.length - fit.fitting.length
  if (taintedNodeCount === 0) return []
  const model = modelInstallation(context, taintedNodeCount)
  const pods = model ? fitPods(model.nodes, model.workloads).podsIgnoringRoom : []
  const pendingCount = pods.filter(({ node, workload }) => !node && workload.component === 'coredns').length
  if (pendingCount === 0) return []
  const runningCount = coredns.replicas - pendingCount
  const finding = {
    paths: [valuePaths.corednsReplicas],
    message: t`${pendingCount} of ${coredns.replicas} CoreDNS pods will stay Pending (${describeUnfitNodes(fit, findSelectedPool(context, coredns))}).`,
  }
  if (runningCount <= 0) return [finding]
  return [
    {
      ...finding,
      fix: fix.toConfirm(t`Use ${runningCount}`, editValue.set(valuePaths.corednsReplicas, runningCount)),
    },
  ]
}

function classExample(priorityClassName: string, otherSections: JsonObject = {}): RuleExample {
  return { chart: '0.36', ...ruleExample.controlPlane({ coredns: { priorityClassName } }, otherSections) }
}

function taintedNodeExample(replicas: number, nodeSelector: JsonObject = {}): RuleExample {
  const nodes = [
    buildExampleNode({ name: 'worker-1' }),
    buildExampleNode({ name: 'worker-2' }),
    buildExampleNode({ name: 'gpu', arch: 'amd64', taints: [{ key: 'dedicated', effect: 'NoSchedule' }] }),
  ]
  return { chart: '0.36', ...corednsExample({ deployment: { replicas, nodeSelector } }), host: { nodes } }
}
