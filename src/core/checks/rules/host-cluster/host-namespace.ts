import { t } from '../../../../i18n/index.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { HostFacts } from '../../../cluster/host/host-facts.ts'
import { buildRestrictedLevelFix, findWorkloadsRejectedByLevel } from './rejected-workloads.ts'
import { ruleExample } from '../../engine/example.ts'
import { formatQuotaAmount, computeQuotaOverhead } from '../isolation/quota-overhead.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// These rules check whether the namespace of the release would reject its pods, because of a Pod Security
// level or a quota. They need host facts, which are read from the output of kubectl.

type HostQuota = NonNullable<HostFacts['quotas']>[number]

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
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores', // With several backing stores, the pods and volumes are unknown.
    requiredHostFacts: ['quotas'],
    title: 'The namespace quota is used up',
    why: 'Kubernetes rejects pods and volumes that exceed the quota.',
    docs: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/'],
    check(context) {
      // The used amounts of a quota already include a virtual cluster that runs.
      if (isReleaseRunning(context)) return []
      const quotas = context.host?.quotas ?? []
      return quotas
        .filter((quota) => quota.namespace === context.release.namespace)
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
  const namespace = host?.namespaces?.find(({ name }) => name === release.namespace)
  const level = namespace?.enforce ?? ''
  return findWorkloadsRejectedByLevel(context, level).map(({ podsDisplayName, faults }) => {
    const finding = reportAtNamespaceField(
      t`${release.namespace} enforces the Pod Security level ${level}, which rejects the ${podsDisplayName} (${faults.join(', ')}).`,
    )
    const restrictFix = level === 'restricted' ? buildRestrictedLevelFix(context) : null
    return restrictFix ? { ...finding, fix: restrictFix } : finding
  })
}

function isReleaseRunning({ release, host }: RuleContext): boolean {
  if (release.isUpgrade) return true
  const runningClusters = host?.virtualClusters ?? []
  return runningClusters.some(
    ({ name, namespace }) => name === release.name && namespace === release.namespace,
  )
}

/** Reports each key of a quota that has less left than the installation would add. */
function checkRoomInQuota(context: RuleContext, quota: HostQuota): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const key of Object.keys(quota.hard)) {
    const allowedAmount = quantityToNumber(quota.hard[key])
    if (allowedAmount === null) continue
    const remainingAmount = allowedAmount - (quantityToNumber(quota.used[key]) ?? 0)
    const additionalAmount = computeAdditionalAmount(context, key)
    if (additionalAmount <= remainingAmount) continue
    const remainingText = formatQuotaAmount(key, Math.max(0, remainingAmount))
    const message = t`The quota ${quota.name} has ${remainingText} of ${key} left, but the virtual cluster needs ${formatQuotaAmount(key, additionalAmount)}.`
    findings.push(reportAtNamespaceField(message))
  }
  return findings
}

/**
 * Computes how much the installation adds to the used amount of a quota key.
 *
 * The "overhead" is all that the virtual cluster takes of that key without any workloads. It includes the
 * automatic ConfigMap and ServiceAccount of the namespace. But the namespace exists already, so the quota
 * already counts these two objects. They are therefore subtracted.
 */
function computeAdditionalAmount(context: RuleContext, key: string): number {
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
