import type { ResourceQuota } from 'kubernetes-types/core/v1'
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1'
import { isTruthyInGo, printValue } from '../../../text/go/print.ts'
import { fromYaml } from '../../../text/go/read-yaml.ts'
import { TemplateError } from '../../../text/go/template-error.ts'
import { tpl } from '../../../text/go/tpl.ts'
import type { JsonArray } from '../../../text/json.ts'
import type { Template, KubernetesObject, TemplateContext } from '../context.ts'
import { splitManifests } from '../manifests.ts'
import { isLimitPolicyEnabled } from './policies.ts'
import {
  renderQuotedEntries,
  renderYamlValue,
  renderUnquotedIfSet,
  renderUnquoted,
  renderYamlIfSet,
} from './raw.ts'
import { buildChartServiceAccount } from './rbac.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'

// The smaller templates of the vCluster chart, ported to TypeScript. Each section below names the template
// file that it reproduces, and each function returns the objects that Helm would render from that file.
//
// Helm prints text and parses it as YAML. `renderUnquoted` returns what that gives for `{{ value }}`, and the
// `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the value is
// empty.

// templates/limitrange.yaml

const limitRangeSection = 'policies.limitRange'

/** Default requests and limits of workload containers, and their bounds. */
export const limitRangeTemplate: Template = (context) => {
  if (!isLimitPolicyEnabled(context, 'limitRange', 'resourceQuota')) return []
  const bounds = context.parts.limitRangeBounds
    .map((name) => [name, context.value(`${limitRangeSection}.${name}`)] as const)
    .filter(([, bound]) => isTruthyInGo(bound))
    .map(([name, bound]) => [name, renderQuotedEntries(bound)] as const)
  const limits = {
    default: renderQuotedEntries(context.value(`${limitRangeSection}.default`)),
    defaultRequest: renderQuotedEntries(context.value(`${limitRangeSection}.defaultRequest`)),
    ...Object.fromEntries(bounds),
    type: 'Container',
  }
  return [
    {
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: buildChartMetadata(context, {
        name: `vc-${context.release.name}`,
        namespace: context.parts.policyNamespace(context),
        labels: context.value(`${limitRangeSection}.labels`),
        annotations: mergeAnnotations.globalFirst(context, `${limitRangeSection}.annotations`),
      }),
      spec: { limits: [limits] },
    },
  ]
}

// templates/manifests.yaml

const hostSection = 'experimental.deploy.host'

/**
 * The user's own objects for the host: one string as it is, and one that is a template. Both may contain any
 * YAML documents.
 */
export const extraManifestsTemplate: Template = (context) =>
  splitManifests(joinHostManifests(context)).map(
    (document) => fromYaml(document) as unknown as KubernetesObject | null,
  )

function joinHostManifests(context: TemplateContext): string {
  const literalManifests = context.value(`${hostSection}.manifests`)
  const template = context.value(`${hostSection}.manifestsTemplate`)
  // Helm removes `<no value>`, Go's text for a missing value, from all output, and so from the user's text
  // too.
  const literalText = isTruthyInGo(literalManifests)
    ? `\n${printValue(literalManifests)}`.replaceAll('<no value>', '')
    : ''
  return isTruthyInGo(template) ? `${literalText}\n---\n${tpl(printValue(template), context)}` : literalText
}

// templates/pod-disruption-budget.yaml

const podDisruptionBudgetSection = 'controlPlane.advanced.podDisruptionBudget'

/** The disruption budget. A minimum overrides a maximum, and 0 counts as not set. */
export const podDisruptionBudgetTemplate: Template = (context) => {
  if (!isTruthyInGo(context.value(`${podDisruptionBudgetSection}.enabled`))) return []
  const minimum = renderUnquotedIfSet(
    'minAvailable',
    context.value(`${podDisruptionBudgetSection}.minAvailable`),
  )
  const maximum = renderUnquotedIfSet(
    'maxUnavailable',
    context.value(`${podDisruptionBudgetSection}.maxUnavailable`),
  )
  const object = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: renderUnquoted<string>(context.release.name) },
    spec: {
      ...('minAvailable' in minimum ? minimum : maximum),
      ...renderUnquotedIfSet(
        'unhealthyPodEvictionPolicy',
        context.value(`${podDisruptionBudgetSection}.unhealthyPodEvictionPolicy`),
      ),
      selector: { matchLabels: { app: 'vcluster', release: context.parts.releaseSelector(context) } },
    },
  } satisfies PodDisruptionBudget
  return [object]
}

// templates/resourcequota.yaml

const resourceQuotaSection = 'policies.resourceQuota'

/** The total resources that workloads may use on the host. */
export const resourceQuotaTemplate: Template = (context) => {
  if (!isLimitPolicyEnabled(context, 'resourceQuota', 'limitRange')) return []
  const quota = context.value(`${resourceQuotaSection}.quota`)
  const expressions = context.value(`${resourceQuotaSection}.scopeSelector.matchExpressions`)
  const spec = {
    ...(isTruthyInGo(quota) && { hard: renderYamlValue<Record<string, string>>(renderQuotedEntries(quota)) }),
    ...(isTruthyInGo(expressions) && {
      scopeSelector: { matchExpressions: renderYamlValue<never[]>(expressions) },
    }),
    ...renderYamlIfSet('scopes', context.value(`${resourceQuotaSection}.scopes`)),
  }
  const object = {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: buildChartMetadata(context, {
      name: `vc-${context.release.name}`,
      namespace: context.parts.policyNamespace(context),
      labels: context.value(`${resourceQuotaSection}.labels`),
      annotations: mergeAnnotations.globalFirst(context, `${resourceQuotaSection}.annotations`),
    }),
  } satisfies ResourceQuota
  return [{ ...object, spec: Object.keys(spec).length > 0 ? spec : null }]
}

// templates/serviceaccount.yaml

/** The control plane's service account. */
export const serviceAccountTemplate: Template = (context) => {
  if (!isTruthyInGo(context.value('controlPlane.advanced.serviceAccount.enabled'))) return []
  const pullSecrets = context.value('controlPlane.advanced.serviceAccount.imagePullSecrets')
  return [buildChartServiceAccount(context, 'serviceAccount', `vc-${context.release.name}`, pullSecrets)]
}

// templates/workload-serviceaccount.yaml

/** sprig's `concat` accepts only lists and fails if the user set a list to null. */
function readPullSecrets(context: TemplateContext, section: string): JsonArray {
  const path = `controlPlane.advanced.${section}.imagePullSecrets`
  const secrets = context.value(path)
  if (Array.isArray(secrets)) return secrets
  throw new TemplateError('render', `${path} is not a list`, path.split('.'))
}

/**
 * The service account of synced pods. It includes the control plane's pull secrets, even if that account is
 * disabled.
 */
export const workloadServiceAccountTemplate: Template = (context) => {
  if (!isTruthyInGo(context.value('controlPlane.advanced.workloadServiceAccount.enabled'))) return []
  const secrets = [
    ...readPullSecrets(context, 'serviceAccount'),
    ...readPullSecrets(context, 'workloadServiceAccount'),
  ]
  const name = `vc-workload-${context.release.name}`
  return [buildChartServiceAccount(context, 'workloadServiceAccount', name, secrets)]
}
