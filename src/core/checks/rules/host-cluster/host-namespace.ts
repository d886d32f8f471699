import { findPodSecurityLevel } from '../../../cluster/topology/resources/known-objects.ts'
import { t } from '../../../../i18n/index.ts'
import type { HostFacts } from '../../../cluster/host/host-facts.ts'
import { addRestrictedLevelAdvice, findWorkloadsRejectedByLevel } from './rejected-workloads.ts'
import { ruleExample } from '../../engine/example.ts'
import { formatQuotaAmount, computeQuotaOverhead } from '../isolation/quota-overhead.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import {
  type NamespaceQuota,
  getUsageDefaults,
} from '../../../cluster/topology/resources/namespace-limits.ts'
import type { Path } from '../../../text/json.ts'
import { convertBillionthsToNumber } from '../../../text/kubernetes/exact-quantities.ts'
import {
  countRenderedObjects,
  listQuotaConsumers,
  normaliseQuotaKey,
  sumConsumerUsage,
} from '../../../cluster/topology/resources/quota-usage.ts'
import { findQuotaOutageScope } from '../isolation/quota-outage.ts'
import { findQuotaSetting } from '../../../cluster/topology/resources/host-rejections.ts'
import { formatPath } from '../../../text/values/tree.ts'
import { getNamespaceLimits, listObjectsRenderedWithoutPlaceholders } from '../manifests/rendered-objects.ts'
import { describeLevelRejection } from '../../../cluster/needs/rejected-workloads.ts'

// These rules check whether the namespace of the release would reject its pods, because of a Pod Security
// level or a quota. They need host facts, which are read from the output of kubectl.

/**
 * Matches the quota keys for ConfigMaps and ServiceAccounts, such as `count/configmaps`. Kubernetes
 * automatically creates one of each in every namespace.
 */
const automaticObjectKeyPattern = /^(?:count\/)?(?:configmaps|serviceaccounts)$/

const exampleNamespace = 'vcluster-my-vcluster'

export const hostNamespaceRules: readonly Rule[] = [
  {
    id: 'namespace-rejects-pods',
    severity: 'error',
    requiredHostFacts: ['namespaces'],
    stops: 'api',
    hidesAllFindingsOf: ['namespace-rejects-change'],
    title: 'The namespace rejects these pods',
    why: 'It enforces a Pod Security level. By default, the control plane runs as root, which "baseline" accepts and "restricted" rejects.',
    docs: ['https://kubernetes.io/docs/concepts/security/pod-security-admission/'],
    check: checkPodSecurityLevel,
    examples: {
      bad: [
        buildPodSecurityExample('restricted'),
        { ...buildPodSecurityExample('restricted'), cluster: { platform: 'openshift' } },
      ],
      good: [buildPodSecurityExample('baseline'), buildPodSecurityExample('privileged'), {}],
    },
  },
  {
    id: 'namespace-quota-exceeded',
    traits: { assumesNewInstallation: true },
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores', // With several backing stores, the pods and volumes are unknown.
    requiredHostFacts: ['quotas'],
    title: 'The namespace quota is used up',
    why: 'Kubernetes rejects pods and volumes that exceed the quota.',
    docs: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/'],
    check(context) {
      // The used amounts of a quota already include a virtual cluster that runs.
      if (isReleaseRunning(context)) return []
      return getNamespaceLimits(context)
        .quotas.filter(({ isFromHost }) => isFromHost)
        .flatMap((quota) => checkRoomInQuota(context, quota))
    },
    // With the defaults of chart 0.38, the pods of the virtual cluster request 320Mi of memory.
    examples: {
      bad: [
        { chart: '0.38', host: buildMemoryQuotaFacts({ hard: '16Gi', used: '16Gi' }) },
        { chart: '0.38', host: buildMemoryQuotaFacts({ hard: '319Mi', used: '0' }) },
        {
          chart: '0.38',
          host: {
            quotas: [
              {
                namespace: exampleNamespace,
                name: 'team',
                hard: { pods: '1', 'count/serviceaccounts': '2' },
                used: { 'count/serviceaccounts': '1' },
              },
            ],
          },
        },
      ],
      good: [
        { chart: '0.38', host: buildMemoryQuotaFacts({ hard: '16Gi', used: '12Gi' }) },
        {},
        { chart: '0.38', host: buildMemoryQuotaFacts({ hard: '320Mi', used: '0' }) },
      ],
    },
  },
]

function checkPodSecurityLevel(context: RuleContext): readonly RawFinding[] {
  const { host, release } = context
  const level = findPodSecurityLevel(host, release.namespace) ?? ''
  return findWorkloadsRejectedByLevel(context, level).map((workload) => {
    const finding = reportAtNamespaceField(describeLevelRejection(release.namespace, level, workload))
    return {
      ...(level === 'restricted' ? addRestrictedLevelAdvice(finding, workload, context) : finding),
      stops: workload.stops,
    }
  })
}

export function isReleaseRunning({ release, host }: RuleContext): boolean {
  if (release.isUpgrade) return true
  const runningClusters = host?.virtualClusters ?? []
  return runningClusters.some(
    ({ name, namespace }) => name === release.name && namespace === release.namespace,
  )
}

/** Reports each key of a quota that has less left than the installation would add. */
function checkRoomInQuota(context: RuleContext, quota: NamespaceQuota): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const [key, left] of Object.entries(quota.left)) {
    const remainingAmount = Math.max(0, convertBillionthsToNumber(left))
    const additionalAmount = computeAdditionalAmount(context, key)
    if (additionalAmount <= remainingAmount) continue
    const remainingText = formatQuotaAmount(key, remainingAmount)
    const message = t`The quota ${quota.name} has ${remainingText} of ${key} left, but the virtual cluster needs ${formatQuotaAmount(key, additionalAmount)}.`
    const path = findLargestShare(context, normaliseQuotaKey(key))
    findings.push({
      ...reportAtNamespaceField(
        path ? `${message} ${t`Change ${formatPath(path)}, or ask for a larger quota.`}` : message,
      ),
      stops: findQuotaOutageScope(context, key, remainingAmount),
    })
  }
  return findings
}

/** Returns the setting that takes most of a key, or null if the key counts objects without a setting. */
function findLargestShare(context: RuleContext, key: string): Path | null {
  const { values, release } = context
  if (key.startsWith('services.')) return findQuotaSetting(values, 'control-plane', key)
  const defaults = getUsageDefaults(getNamespaceLimits(context))
  const [largest] = listQuotaConsumers(
    listObjectsRenderedWithoutPlaceholders(context),
    values,
    release.namespace,
  )
    .filter(({ replicas }) => replicas > 1 || !key.startsWith('count/'))
    .map((consumer) => ({ part: consumer.part, amount: sumConsumerUsage([consumer], defaults)[key] ?? 0n }))
    .toSorted((a, b) => Number(b.amount - a.amount))
  return largest?.amount ? findQuotaSetting(values, largest.part, key) : null
}

/**
 * Computes how much the installation adds to the used amount of a quota key.
 *
 * The "overhead" is all that the virtual cluster takes of that key without any workloads. It includes the
 * automatic ConfigMap and ServiceAccount of the namespace. But the namespace exists already, so the quota
 * already counts these two objects. They are therefore subtracted.
 */
function computeAdditionalAmount(context: RuleContext, key: string): number {
  if (key.startsWith('services.')) {
    const counts = countRenderedObjects(
      listObjectsRenderedWithoutPlaceholders(context),
      context.release.namespace,
    )
    return convertBillionthsToNumber(counts[key] ?? 0n)
  }
  const overhead = computeQuotaOverhead(context, key) ?? 0
  const alreadyCountedAmount = automaticObjectKeyPattern.test(key) ? 1 : 0
  return overhead - alreadyCountedAmount
}

/** Builds a finding that concerns no setting, and is shown at the form field for the namespace. */
function reportAtNamespaceField(message: string): RawFinding {
  return { paths: [], configField: 'release.namespace', message }
}

function buildPodSecurityExample(level: string): RuleExample {
  return {
    ...ruleExample.statefulSet({}),
    host: { namespaces: [{ name: exampleNamespace, enforce: level }] },
  }
}

function buildMemoryQuotaFacts({ hard, used }: { hard: string; used: string }): Partial<HostFacts> {
  const key = 'requests.memory'
  return {
    quotas: [{ namespace: exampleNamespace, name: 'team', hard: { [key]: hard }, used: { [key]: used } }],
  }
}
