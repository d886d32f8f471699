import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json } from '../../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { toShortText } from '../../engine/wording.ts'

// Before the control plane starts, an init container copies the programs of Kubernetes into its pod. This
// rule reports a CPU limit that slows the copy down.

/**
 * A limit of at most this many cores is slow. It is the chart's default, and the only limit for which we know
 * a measurement.
 */
const slowLimitCores = 0.1

export const slowStartRule: Rule = {
  id: 'init-container-slow-start',
  traits: { isOnlyFact: true, isPrinted: 'if-written' },
  severity: 'info',
  // The path of the limit depends on the distribution, so the finding is hidden if several are enabled.
  hiddenIfSeveralEnabled: 'distributions',
  // The fix at most restarts the pod, so it need not be simulated on a running virtual cluster.
  skipsFixSimulation: true,
  title: 'Slow start of the control plane',
  why: 'An init container copies Kubernetes at every start of the pod. With the default limit of 100m CPU, one user measured 24 to 53 seconds for that.',
  docs: ['loft-sh/vcluster chart/templates/_init-containers.tpl@v0.36.1'],
  check: checkInitContainerCpu,
  examples: {
    bad: [{}, buildLimitExample('50m'), ruleExample.statefulSet({ resources: { limits: { cpu: '500m' } } })],
    good: [buildLimitExample('101m'), buildLimitExample(null), buildLimitExample(0)],
  },
}

function checkInitContainerCpu(context: RuleContext): readonly RawFinding[] {
  const distro = resolveDistro(context.values, context.chartMinor)
  const limitPath = splitDottedPath(`controlPlane.distro.${distro}.resources.limits.cpu`)
  const limit = getAtPath(context.values, limitPath)
  if (!isSlowLimit(limit)) return []
  const message = t`The init container that copies Kubernetes is limited to ${toShortText(limit)} CPU, which delays every start of the pod.`
  const suggestedLimit = suggestCpuLimit(context)
  // The suggestion never exceeds the limit of the main container. If that is only 100m too, there is no fix.
  const wouldFixHelp = !isSlowLimit(suggestedLimit)
  if (!wouldFixHelp) return [{ paths: [limitPath], message }]
  const title = t`Raise the limit to ${toShortText(suggestedLimit)}`
  return [
    { paths: [limitPath], message, fix: fix.toConfirm(title, editValue.set(limitPath, suggestedLimit)) },
  ]
}

function isSlowLimit(limit: Json | undefined): boolean {
  const cores = quantityToNumber(limit) ?? 0
  // Kubernetes treats 0 as no limit.
  return cores > 0 && cores <= slowLimitCores
}

/**
 * Suggests 1 CPU for the init container, but no more than the main container has. A ResourceQuota counts only
 * the higher of those two limits, so the pod then needs no more quota than before.
 */
function suggestCpuLimit(context: RuleContext): Json {
  const mainContainerLimit = findMainContainerCpuLimit(context) ?? null
  const cores = quantityToNumber(mainContainerLimit) ?? 0
  const isBelowOneCore = cores > 0 && cores < 1
  return isBelowOneCore ? mainContainerLimit : '1'
}

/** A container without a limit of its own gets the default of the chart's LimitRange, if there is one. */
function findMainContainerCpuLimit(context: RuleContext): Json | undefined {
  const ownLimit = getAtPath(context.values, [
    ...valuePaths.controlPlaneStatefulSet,
    'resources',
    'limits',
    'cpu',
  ])
  if (!isPolicyRendered(context, policyEnabledPaths.limitRange)) return ownLimit
  return ownLimit ?? getAtPath(context.values, splitDottedPath('policies.limitRange.default.cpu'))
}

function buildLimitExample(cpu: Json): RuleExample {
  return { chart: '0.36', ...ruleExample.k8s({ resources: { limits: { cpu } } }) }
}
