import { t } from '../../../../i18n/index.ts'
import { valuePaths, hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import { type Path, type JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { isReadInNamespace } from '../../../cluster/topology/resources/read-namespaces.ts'

// These rules check the priority classes of the control plane, etcd and CoreDNS. A class must exist on the
// host cluster, and should not be one that Kubernetes reserves for itself.

/** The priority class that one workload names. */
interface PriorityClassUse {
  readonly path: Path
  readonly className: string
  readonly podsDisplayName: string
}

export const systemPriorityClasses = ['system-cluster-critical', 'system-node-critical']
const quotaScopesPath = ['policies', 'resourceQuota', 'scopeSelector', 'matchExpressions']

export const workloadPriorityClassRules: readonly Rule[] = [
  {
    id: 'priorityclass-exists',
    severity: 'info',
    title: 'The priority class must exist on the host cluster',
    why: 'The chart does not create it, and without it no pod is created.',
    docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/'],
    check: (context) =>
      listPriorityClassUses(context)
        .filter((use) => !isSystemClass(use))
        .map(({ path, className, podsDisplayName }) => ({
          paths: [path],
          message: t`The ${podsDisplayName} are not created until the priority class ${className} exists.`,
        })),
    examples: {
      bad: [buildPriorityClassExample('tenants')],
      good: [{}, buildPriorityClassExample('system-node-critical')],
    },
  },
  {
    id: 'priorityclass-system',
    severity: ({ cluster }) => (cluster.platform === 'gke' ? 'warning' : 'info'),
    title: 'Reserved priority class',
    why: 'GKE and some other clusters create such pods only in kube-system. They can preempt pods of the host cluster.',
    docs: ['open-policy-agent/gatekeeper issue 1120', 'NVIDIA/aicr issue 915'],
    check: checkSystemClasses,
    examples: {
      bad: [
        buildPriorityClassExample('system-cluster-critical'),
        {
          chart: '0.36',
          ...ruleExample.controlPlane(
            {
              statefulSet: { scheduling: { priorityClassName: 'system-cluster-critical' } },
              coredns: { priorityClassName: 'system-cluster-critical' },
            },
            { sync: { fromHost: { priorityClasses: { enabled: true } } } },
          ),
        },
      ],
      good: [
        buildPriorityClassExample('tenants'),
        buildPriorityClassExample('system-cluster-critical', { namespace: 'kube-system' }),
      ],
    },
  },
]

export function syncsPriorityClasses(values: JsonObject, direction: 'fromHost' | 'toHost'): boolean {
  return read.isTrue(values, ['sync', direction, 'priorityClasses', 'enabled']) && !hasPrivateNodes(values)
}

function listPriorityClassUses(context: RuleContext): readonly PriorityClassUse[] {
  const uses: PriorityClassUse[] = []
  for (const workload of listWorkloadsWithPaths(context)) {
    // Otherwise, the class of CoreDNS is not one of the host cluster (`dns/coredns-pods.ts`).
    if (workload.name === 'CoreDNS' && !syncsPriorityClasses(context.values, 'fromHost')) continue
    // The class of CoreDNS is not next to its other scheduling settings.
    const sectionPath = workload.name === 'CoreDNS' ? valuePaths.coredns : workload.schedulingPath
    const path = [...sectionPath, 'priorityClassName']
    const className = read.string(context.values, path)
    if (className !== '') uses.push({ path, className, podsDisplayName: workload.podsDisplayName })
  }
  return uses
}

function isSystemClass({ className }: PriorityClassUse): boolean {
  return systemPriorityClasses.includes(className)
}

/** Returns one finding for each system class in use, however many workloads name it. */
function checkSystemClasses(context: RuleContext): readonly RawFinding[] {
  const { namespace } = context.release
  if (namespace === 'kube-system') return []
  const systemClassUses = listPriorityClassUses(context).filter(isSystemClass)
  // The fix removes the class from all workloads, because the reason is the same for each.
  const removeFix = fix.toConfirm(
    t`Remove the priority class`,
    ...systemClassUses.map(({ path }) => editValue.unset(path)),
  )
  const isRejected = isSystemClassRejectedByGke(context)

  const findings: RawFinding[] = []
  for (const className of systemPriorityClasses) {
    const uses = systemClassUses.filter((use) => use.className === className)
    const [firstUse] = uses
    if (!firstUse) continue
    const podsDisplayName = uses.length > 1 ? t`pods` : firstUse.podsDisplayName
    const message = isRejected
      ? t`GKE rejects the ${podsDisplayName}: no quota in ${namespace} allows ${className}.`
      : t`${className} is meant for the host cluster itself, so the ${podsDisplayName} may be rejected in ${namespace}.`
    findings.push({ paths: uses.map(({ path }) => path), message, fix: removeFix, isShownAtField: true })
  }
  return findings
}

/**
 * GKE admits the system classes only in namespaces with a quota for them. This checks whether the namespace
 * of the release certainly has no such quota.
 */
function isSystemClassRejectedByGke({ cluster, host, release, values }: RuleContext): boolean {
  if (cluster.platform !== 'gke') return false
  // If the quotas were not read from the host cluster, there may be one.
  if (!host?.quotas || !isReadInNamespace(host, 'quotas', release.namespace)) return false
  const hasQuotaInNamespace = host.quotas.some((quota) => quota.namespace === release.namespace)
  const hasScopedChartQuota = read.list(values, quotaScopesPath).length > 0
  return !hasQuotaInNamespace && !hasScopedChartQuota
}

function buildPriorityClassExample(
  priorityClassName: string,
  release: RuleExample['release'] = {},
): RuleExample {
  return { ...ruleExample.statefulSet({ scheduling: { priorityClassName } }), release }
}
