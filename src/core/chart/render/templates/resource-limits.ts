import type { ResourceQuotaSpec, ScopedResourceSelectorRequirement } from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { isTruthyInGo, toGoString } from '../../../text/go/print.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { Template, TemplateContext } from '../context.ts'
import { emulateQuotedMapValues, emulateToYaml, emulateToYamlIfSet } from './helm-idioms.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'

// The LimitRange and the ResourceQuota that limit a virtual cluster's workloads on the host cluster, ported
// from the vCluster chart. The `emulate…` functions return the value that YAML would read from the text that
// the chart prints.

/** The key of a policy below `policies` in the values. */
type PolicyKey = 'resourceQuota' | 'limitRange'

const limitRangePath = 'policies.limitRange'
const resourceQuotaPath = 'policies.resourceQuota'

/**
 * Ports templates/limitrange.yaml, which sets the default requests and limits of containers, and their
 * bounds.
 */
export const limitRangeTemplate: Template = (context) => {
  if (!isPolicyEnabled(context, 'limitRange')) return []
  const bounds = readMinAndMax(context)
  const containerLimits = {
    default: emulateQuotedMapValues(context.getValue(`${limitRangePath}.default`)),
    defaultRequest: emulateQuotedMapValues(context.getValue(`${limitRangePath}.defaultRequest`)),
    ...bounds,
    type: 'Container',
  }
  const metadata = buildMetadata(context, limitRangePath)
  return [{ apiVersion: 'v1', kind: 'LimitRange', metadata, spec: { limits: [containerLimits] } }]
}

/** Ports templates/resourcequota.yaml, which sets the total resources that the workloads may use. */
export const resourceQuotaTemplate: Template = (context) => {
  if (!isPolicyEnabled(context, 'resourceQuota')) return []
  const spec = buildQuotaSpec(context)
  const metadata = buildMetadata(context, resourceQuotaPath)
  // YAML reads an empty `spec:` as null.
  const isSpecEmpty = Object.keys(spec).length === 0
  return [{ apiVersion: 'v1', kind: 'ResourceQuota', metadata, spec: isSpecEmpty ? null : spec }]
}

/**
 * Checks whether a policy is rendered. Enabling one of the two also enables the other, unless that is
 * explicitly `false`.
 */
function isPolicyEnabled(context: TemplateContext, policyKey: PolicyKey): boolean {
  const readSwitch = (key: PolicyKey): string => toGoString(context.getValue(`policies.${key}.enabled`))
  const switchValue = readSwitch(policyKey)
  if (switchValue === 'true') return true
  const otherPolicyKey = policyKey === 'limitRange' ? 'resourceQuota' : 'limitRange'
  const isOtherPolicyEnabled = readSwitch(otherPolicyKey) === 'true'
  return isOtherPolicyEnabled && switchValue !== 'false'
}

/**
 * Returns the fields `min` and `max` of the LimitRange, if they are set and the chart version supports them.
 */
function readMinAndMax(context: TemplateContext): Record<string, JsonObject | null> {
  const bounds: Record<string, JsonObject | null> = {}
  const supportedBoundKeys = context.versionSpecific.limitRangeBounds
  for (const boundKey of supportedBoundKeys) {
    const quantities = context.getValue(`${limitRangePath}.${boundKey}`)
    if (isTruthyInGo(quantities)) bounds[boundKey] = emulateQuotedMapValues(quantities)
  }
  return bounds
}

function buildQuotaSpec(context: TemplateContext): ResourceQuotaSpec {
  const quota = context.getValue(`${resourceQuotaPath}.quota`)
  const matchExpressions = context.getValue(`${resourceQuotaPath}.scopeSelector.matchExpressions`)
  const spec: ResourceQuotaSpec = {}
  if (isTruthyInGo(quota)) {
    const quotaAsStrings = emulateQuotedMapValues(quota)
    spec.hard = emulateToYaml<Record<string, string>>(quotaAsStrings)
  }
  if (isTruthyInGo(matchExpressions)) {
    spec.scopeSelector = {
      matchExpressions: emulateToYaml<ScopedResourceSelectorRequirement[]>(matchExpressions),
    }
  }
  return { ...spec, ...emulateToYamlIfSet('scopes', context.getValue(`${resourceQuotaPath}.scopes`)) }
}

function buildMetadata(context: TemplateContext, policyPath: string): ObjectMeta {
  return buildChartMetadata(context, {
    name: `vc-${context.release.name}`,
    namespace: context.versionSpecific.getPolicyNamespace(context),
    labels: context.getValue(`${policyPath}.labels`),
    annotations: mergeAnnotations.preferGlobal(context, `${policyPath}.annotations`),
  })
}
