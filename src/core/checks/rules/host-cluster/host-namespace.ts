import { t } from '../../../../i18n/index.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { HostFacts } from '../../../cluster/host/host-facts.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildRestrictedLevelFix, findPodsRejectedByLevel } from './admission.ts'
import { ruleExample } from '../../engine/example.ts'
import { formatQuotaAmount, computeChartQuotaUse } from '../isolation/quota-use.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// These rules check whether the namespace of the release would reject its pods, because of a Pod Security
// level or a quota. They need host facts, which are read from the output of kubectl.

/** Checks whether the pods already run. The quota then counts them already. */
const isRunning = ({ release, host }: RuleContext): boolean =>
  release.isUpgrade ||
  host?.virtualClusters?.some(
    ({ name, namespace }) => name === release.name && namespace === release.namespace,
  ) === true

/** Kubernetes creates one object of these kinds in every namespace, so the quota counts it already. */
const preexistingKindPattern = /^(?:count\/)?(?:configmaps|serviceaccounts)$/

const sampleNamespace = 'vcluster-my-vcluster'
const podSecurityExample = (enforce: string, statefulSet: JsonObject = {}): RuleExample => ({
  ...ruleExample.statefulSet(statefulSet),
  host: { namespaces: [{ name: sampleNamespace, enforce }] },
})
const buildMemoryQuotaFacts = (hard: string, used: string): Partial<HostFacts> => ({
  quotas: [
    {
      namespace: sampleNamespace,
      name: 'team',
      hard: { 'requests.memory': hard },
      used: { 'requests.memory': used },
    },
  ],
})

export const hostNamespaceRules: readonly Rule[] = [
  {
    id: 'namespace-rejects-pods',
    severity: 'error',
    requiredHostFacts: ['namespaces'],
    title: 'The namespace rejects these pods',
    why: 'It enforces a Pod Security level. By default, the control plane runs as root, which "baseline" accepts and "restricted" rejects.',
    docs: ['https://kubernetes.io/docs/concepts/security/pod-security-admission/'],
    check(context) {
      const { host, release } = context
      const level = host?.namespaces?.find(({ name }) => name === release.namespace)?.enforce ?? ''
      return findPodsRejectedByLevel(context, level).map(({ pods, faults }) => ({
        paths: [],
        configField: 'release.namespace' as const,
        message: t`${release.namespace} enforces the Pod Security level ${level}, which rejects the ${pods} (${faults.join(', ')}).`,
        ...(level === 'restricted' && buildRestrictedLevelFix(context)),
      }))
    },
    examples: {
      bad: [
        podSecurityExample('restricted'),
        { ...podSecurityExample('restricted'), cluster: { platform: 'openshift' } },
      ],
      good: [podSecurityExample('baseline'), podSecurityExample('privileged'), {}],
    },
  },
  {
    id: 'namespace-quota-exceeded',
    severity: 'error',
    skipIfAmbiguous: 'store',
    requiredHostFacts: ['quotas'],
    title: 'The namespace quota is used up',
    why: 'Kubernetes rejects pods and volumes that exceed the quota.',
    docs: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/'],
    check(context) {
      if (isRunning(context)) return []
      const quotas =
        context.host?.quotas?.filter((quota) => quota.namespace === context.release.namespace) ?? []
      // As in a ResourceQuota, `hard` has the limits, and `used` the amounts that are already taken.
      return quotas.flatMap(({ name, hard, used }) =>
        Object.keys(hard).flatMap((key) => {
          const neededAmount =
            (computeChartQuotaUse(context, key) ?? 0) - (preexistingKindPattern.test(key) ? 1 : 0)
          const remainingAmount =
            (quantityToNumber(hard[key]) ?? Infinity) - (quantityToNumber(used[key]) ?? 0)
          if (neededAmount <= remainingAmount) return []
          const remainingText = formatQuotaAmount(key, Math.max(0, remainingAmount))
          const message = t`The quota ${name} has ${remainingText} of ${key} left, but the virtual cluster needs ${formatQuotaAmount(key, neededAmount)}.`
          return [{ paths: [], configField: 'release.namespace' as const, message }]
        }),
      )
    },
    examples: {
      bad: [
        { chart: '0.38', host: buildMemoryQuotaFacts('16Gi', '16Gi') },
        { chart: '0.38', host: buildMemoryQuotaFacts('319Mi', '0') },
        {
          chart: '0.38',
          host: {
            quotas: [
              {
                namespace: sampleNamespace,
                name: 'team',
                hard: { pods: '1', 'count/serviceaccounts': '2' },
                used: { 'count/serviceaccounts': '1' },
              },
            ],
          },
        },
      ],
      good: [
        { chart: '0.38', host: buildMemoryQuotaFacts('16Gi', '12Gi') },
        {},
        { chart: '0.38', host: buildMemoryQuotaFacts('320Mi', '0') },
      ],
    },
  },
]
