import type { Fix, RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import {
  type HostRejection,
  findHostRejections,
} from '../../../cluster/topology/resources/host-rejections.ts'
import type { LimitRangeItem } from '../../../cluster/host/host-facts.ts'
import type { LimitViolation } from '../../../text/kubernetes/limit-range.ts'
import type { Path } from '../../../text/json.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { findPartSetting } from '../../../cluster/topology/resources/part-settings.ts'
import { findPodOutageScope } from '../../engine/pod-outage.ts'
import { formatExactQuantity, parseQuantityToBillionths } from '../../../text/kubernetes/exact-quantities.ts'
import { formatQuotaAmount } from '../isolation/quota-overhead.ts'
import { getNamespaceLimits, listObjectsRenderedWithoutPlaceholders } from '../manifests/rendered-objects.ts'
import { isPathPrefix } from '../../../text/values/tree.ts'
import { isReleaseRunning } from './host-namespace.ts'
import { memoizePerObject } from '../../../text/memoize-per-object.ts'
import { recommendedLimits } from '../isolation/limit-checks.ts'
import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'

// These rules report the pods and claims that the LimitRanges and quotas of the host's namespace reject.

const limitRangeDocs = ['https://kubernetes.io/docs/concepts/policy/limit-range/']
const quotaDocs = ['https://kubernetes.io/docs/concepts/policy/resource-quotas/']
const exampleNames = { namespace: 'vcluster-my-vcluster', name: 'team' }
const cpuQuota = { ...exampleNames, hard: { 'limits.cpu': '20' }, used: {} }
const withCpuDefault = (cpu: string) => ({ type: 'Container', default: { cpu } })

export const hostLimitRules: readonly Rule[] = [
  {
    id: 'namespace-limitrange-rejects',
    traits: { assumesNewInstallation: true },
    severity: 'error',
    requiredHostFacts: ['limitRanges'],
    hiddenIfSeveralEnabled: 'backing-stores',
    offersOnlyCleanFixes: true,
    title: 'The LimitRange of the namespace rejects this',
    why: 'Helm reports success, but Kubernetes does not create the pod or its volume. The reason appears only in the events.',
    docs: limitRangeDocs,
    check: (context) =>
      listRejections(context)
        .filter(({ violation }) => violation)
        .map((rejection) => reportRejection(context, rejection)),
    examples: {
      bad: [
        rangesExample({ type: 'Container', max: { memory: '2Gi' } }),
        rangesExample({ type: 'Container', max: { memory: '300Mi' } }),
        rangesExample({ type: 'Container', min: { cpu: '30m' } }),
        rangesExample({ type: 'Container', maxLimitRequestRatio: { memory: '4' } }),
        rangesExample(withCpuDefault('100m')),
        rangesExample({ type: 'Pod', max: { memory: '3Gi' } }),
        rangesExample({ type: 'PersistentVolumeClaim', min: { storage: '8Gi' } }),
      ],
      good: [
        rangesExample({ type: 'Container', max: { memory: '4Gi' } }),
        rangesExample(withCpuDefault('100m'), withCpuDefault('2')),
        { ...rangesExample(withCpuDefault('100m')), release: { namespace: 'other' } },
      ],
    },
  },
  {
    id: 'namespace-quota-needs-limits',
    traits: { assumesNewInstallation: true },
    severity: 'error',
    requiredHostFacts: ['quotas', 'limitRanges'],
    hiddenIfSeveralEnabled: 'backing-stores',
    offersOnlyCleanFixes: true,
    title: 'The namespace quota requires a request or limit',
    why: 'A quota for CPU or memory rejects a pod unless each container has that amount, or gets it from a LimitRange.',
    docs: quotaDocs,
    check: (context) =>
      listRejections(context)
        .filter(({ violation }) => !violation)
        .map((rejection) => reportRejection(context, rejection)),
    examples: {
      bad: [{ chart: '0.36', host: { quotas: [cpuQuota], limitRanges: [] } }],
      good: [
        { host: { ...rangesExample(withCpuDefault('2')).host, quotas: [cpuQuota] } },
        { host: { quotas: [{ ...cpuQuota, scopes: ['Terminating'] }], limitRanges: [] } },
        { host: { quotas: [cpuQuota] } },
      ],
    },
  },
  {
    id: 'namespace-limits-not-checked',
    // Without this note, the limits in the user's host facts would seem to have passed.
    traits: { isPrinted: 'always' },
    severity: 'info',
    title: 'Limits of the namespace are not checked',
    why: 'The facts do not show whether they accept the pods. For a new virtual cluster, the trial in Install asks the host cluster itself.',
    docs: [...limitRangeDocs, ...quotaDocs],
    check: (context) =>
      context.host
        ? getNamespaceLimits(context).uncheckedNotes.map((message) => ({
            paths: [],
            configField: 'release.namespace',
            message,
          }))
        : [],
    examples: {
      bad: [
        { chart: '0.36', host: { quotas: [{ ...cpuQuota, scopes: ['Terminating'] }], limitRanges: [] } },
        { chart: '0.36', host: { quotas: [cpuQuota] } },
        rangesExample(withCpuDefault('100m'), withCpuDefault('2')),
      ],
      good: [{}, rangesExample(withCpuDefault('2'), withCpuDefault('2'))],
    },
  },
]

const listRejections = memoizePerObject((context: RuleContext): readonly HostRejection[] => {
  // For a change, its effects say which pods are replaced, and so meet the limits again.
  if (context.changes) return []
  return findHostRejections(
    listObjectsRenderedWithoutPlaceholders(context),
    context.values,
    getNamespaceLimits(context),
  )
})

function reportRejection(context: RuleContext, rejection: HostRejection): RawFinding {
  const { path, message, isClaim, consumer } = rejection
  const finding = { paths: [path], message }
  // Existing pods and claims may be older than the limit. Only the pods are ever replaced.
  const isRunning = isReleaseRunning(context)
  if (isRunning && isClaim) return { ...finding, severity: 'warning' }
  const stops = isRunning
    ? 'nothing'
    : findPodOutageScope(context, findPartSetting(context.values, consumer.part))
  const suggestedFix = suggestFix(rejection)
  return { ...finding, stops, ...(suggestedFix && { fix: suggestedFix }) }
}

function suggestFix({ path, violation, isClaim }: HostRejection): Fix | null {
  const isPlainSetting = isClaim
    ? path.at(-1) === 'size'
    : path.includes('resources') && !/^\d+$/.test(path.at(-4) ?? '')
  if (!isPlainSetting) return null
  const isUnsetLimit = !violation || violation.bound === 'default'
  const quantity =
    (isUnsetLimit ? findRecommendedLimit(path, violation?.request) : null) ??
    (violation && chooseQuantity(violation))
  return quantity ? fix.toConfirm(t`Use ${quantity}`, editValue.set(path, quantity)) : null
}

function findRecommendedLimit(path: Path, request = 0n): string | null {
  const isEtcd = isPathPrefix(valuePaths.etcdStatefulSet, path)
  if (path.at(-2) !== 'limits' || !(isEtcd || isPathPrefix(valuePaths.controlPlaneStatefulSet, path)))
    return null
  const limit = recommendedLimits[isEtcd ? 'etcd' : 'control plane']?.[path.at(-1) ?? ''] ?? ''
  return (parseQuantityToBillionths(limit) ?? -1n) >= request ? limit : null
}

function chooseQuantity({ bound, resource, allowed, request = 0n, limit }: LimitViolation): string | null {
  if (bound !== 'maxLimitRequestRatio')
    return formatExactQuantity(resource, bound === 'default' ? request : allowed)
  if (!limit || allowed <= 0n) return null
  return formatQuotaAmount(resource, Number(limit) / Number(allowed))
}

/** Gives the namespace one LimitRange for each item. */
function rangesExample(...items: readonly LimitRangeItem[]): RuleExample {
  const limitRanges = items.map((item, index) => ({
    ...exampleNames,
    name: `team-${index + 1}`,
    limits: [item],
  }))
  return { chart: '0.36', host: { limitRanges } }
}
