import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json } from '../../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// Before the control plane starts, an init container copies the programs of Kubernetes into its pod. This
// rule reports a CPU limit that slows the copy down.

/** The chart's default, and the only limit for which we know a measurement. */
const slowLimitCores = 0.1

/**
 * Suggests 1 CPU, or the limit of the control plane if that is lower. A quota counts only the higher of the
 * two, so the pod then needs no more of it than before.
 */
function suggestCpuLimit(context: RuleContext): Json {
  const defaultLimit = isPolicyRendered(context, policyEnabledPaths.limitRange)
    ? getAtPath(context.values, splitDottedPath('policies.limitRange.default.cpu'))
    : null
  const limit =
    getAtPath(context.values, [...paths.controlPlaneStatefulSet, 'resources', 'limits', 'cpu']) ??
    defaultLimit ??
    null
  const cores = quantityToNumber(limit) ?? 0
  return cores > 0 && cores < 1 ? limit : '1'
}

const isSlow = (limit: Json | undefined): boolean => {
  const cores = quantityToNumber(limit) ?? 0
  // Kubernetes treats 0 as no limit.
  return cores > 0 && cores <= slowLimitCores
}

const limitExample = (cpu: Json): RuleExample => ({
  chart: '0.36',
  ...ruleExample.k8s({ resources: { limits: { cpu } } }),
})

export const slowStartRule: Rule = {
  id: 'init-container-slow-start',
  severity: 'info',
  skipIfAmbiguous: 'distro',
  skipsFixSimulation: true,
  title: 'Slow start of the control plane',
  why: 'An init container copies Kubernetes at every start of the pod. With the default limit of 100m CPU, one user measured 24 to 53 seconds for that.',
  docs: ['loft-sh/vcluster chart/templates/_init-containers.tpl@v0.36.1'],
  check(context) {
    const distro = resolveDistro(context.values, context.chartMinor)
    const path = splitDottedPath(`controlPlane.distro.${distro}.resources.limits.cpu`)
    const limit = getAtPath(context.values, path)
    if (!isSlow(limit)) return []
    const suggestedLimit = suggestCpuLimit(context)
    return [
      {
        paths: [path],
        message: t`The init container that copies Kubernetes is limited to ${formatValueForMessage(limit)} CPU, which delays every start of the pod.`,
        ...(!isSlow(suggestedLimit) && {
          fix: fix.toConfirm(
            t`Raise the limit to ${formatValueForMessage(suggestedLimit)}`,
            editValue.set(path, suggestedLimit),
          ),
        }),
      },
    ]
  },
  examples: {
    bad: [{}, limitExample('50m'), ruleExample.statefulSet({ resources: { limits: { cpu: '500m' } } })],
    good: [limitExample('101m'), limitExample(null), limitExample(0)],
  },
}
