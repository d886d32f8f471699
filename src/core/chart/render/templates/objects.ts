import type { ResourceQuota } from 'kubernetes-types/core/v1'
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1'
import { isTruthyInGo, toGoStringOrEmpty } from '../../../text/go/print.ts'
import { fromYaml } from '../../../text/go/read-yaml.ts'
import { HelmError } from '../../../text/go/helm-error.ts'
import { tpl } from '../../../text/go/tpl.ts'
import type { JsonArray } from '../../../text/json.ts'
import type { Template, KubernetesObject, TemplateContext } from '../context.ts'
import { splitManifests } from '../manifests.ts'
import { isLimitPolicyEnabled } from './policies.ts'
import {
  emulateQuotedMapValues,
  emulateToYaml,
  emulateUnquotedIfSet,
  emulateUnquotedValue,
  emulateToYamlIfSet,
} from './helm-idioms.ts'
import { buildChartServiceAccount } from './rbac.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'

// The smaller templates of the vCluster chart, ported to TypeScript. Each section below names the template
// file that it reproduces, and each function returns the objects that Helm would render from that file.
//
// Helm prints text and parses it as YAML. `emulateUnquotedValue` returns what that gives for `{{ value }}`,
// and the `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the
// value is empty.

// templates/limitrange.yaml

const limitRangeSection = 'policies.limitRange'

/** Default requests and limits of workload containers, and their bounds. */
export const limitRangeTemplate: Template = (context) => {
  if (!isLimitPolicyEnabled(context, 'limitRange', 'resourceQuota')) return []
  const bounds = context.versionSpecific.limitRangeBounds
    .map((name) => [name, context.getValue(`${limitRangeSection}.${name}`)] as const)
    .filter(([, bound]) => isTruthyInGo(bound))
    .map(([name, bound]) => [name, emulateQuotedMapValues(bound)] as const)
  const limits = {
    default: emulateQuotedMapValues(context.getValue(`${limitRangeSection}.default`)),
    defaultRequest: emulateQuotedMapValues(context.getValue(`${limitRangeSection}.defaultRequest`)),
    ...Object.fromEntries(bounds),
    type: 'Container',
  }
  return [
    {
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: buildChartMetadata(context, {
        name: `vc-${context.release.name}`,
        namespace: context.versionSpecific.getPolicyNamespace(context),
        labels: context.getValue(`${limitRangeSection}.labels`),
        annotations: mergeAnnotations.preferGlobal(context, `${limitRangeSection}.annotations`),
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
  const literalManifests = context.getValue(`${hostSection}.manifests`)
  const template = context.getValue(`${hostSection}.manifestsTemplate`)
  // Helm removes `<no value>`, Go's text for a missing value, from all output, and so from the user's text
  // too.
  const literalText = isTruthyInGo(literalManifests)
    ? `\n${toGoStringOrEmpty(literalManifests)}`.replaceAll('<no value>', '')
    : ''
  return isTruthyInGo(template)
    ? `${literalText}\n---\n${tpl(toGoStringOrEmpty(template), context)}`
    : literalText
}

// templates/pod-disruption-budget.yaml

const podDisruptionBudgetSection = 'controlPlane.advanced.podDisruptionBudget'

/** The disruption budget. A minimum overrides a maximum, and 0 counts as not set. */
export const podDisruptionBudgetTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue(`${podDisruptionBudgetSection}.enabled`))) return []
  const minimum = emulateUnquotedIfSet(
    'minAvailable',
    context.getValue(`${podDisruptionBudgetSection}.minAvailable`),
  )
  const maximum = emulateUnquotedIfSet(
    'maxUnavailable',
    context.getValue(`${podDisruptionBudgetSection}.maxUnavailable`),
  )
  const object = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: emulateUnquotedValue<string>(context.release.name) },
    spec: {
      ...('minAvailable' in minimum ? minimum : maximum),
      ...emulateUnquotedIfSet(
        'unhealthyPodEvictionPolicy',
        context.getValue(`${podDisruptionBudgetSection}.unhealthyPodEvictionPolicy`),
      ),
      selector: {
        matchLabels: { app: 'vcluster', release: context.versionSpecific.getSelectorReleaseName(context) },
      },
    },
  } satisfies PodDisruptionBudget
  return [object]
}

// templates/resourcequota.yaml

const resourceQuotaSection = 'policies.resourceQuota'

/** The total resources that workloads may use on the host. */
export const resourceQuotaTemplate: Template = (context) => {
  if (!isLimitPolicyEnabled(context, 'resourceQuota', 'limitRange')) return []
  const quota = context.getValue(`${resourceQuotaSection}.quota`)
  const expressions = context.getValue(`${resourceQuotaSection}.scopeSelector.matchExpressions`)
  const spec = {
    ...(isTruthyInGo(quota) && {
      hard: emulateToYaml<Record<string, string>>(emulateQuotedMapValues(quota)),
    }),
    ...(isTruthyInGo(expressions) && {
      scopeSelector: { matchExpressions: emulateToYaml<never[]>(expressions) },
    }),
    ...emulateToYamlIfSet('scopes', context.getValue(`${resourceQuotaSection}.scopes`)),
  }
  const object = {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: buildChartMetadata(context, {
      name: `vc-${context.release.name}`,
      namespace: context.versionSpecific.getPolicyNamespace(context),
      labels: context.getValue(`${resourceQuotaSection}.labels`),
      annotations: mergeAnnotations.preferGlobal(context, `${resourceQuotaSection}.annotations`),
    }),
  } satisfies ResourceQuota
  return [{ ...object, spec: Object.keys(spec).length > 0 ? spec : null }]
}

// templates/serviceaccount.yaml

/** The control plane's service account. */
export const serviceAccountTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('controlPlane.advanced.serviceAccount.enabled'))) return []
  const pullSecrets = context.getValue('controlPlane.advanced.serviceAccount.imagePullSecrets')
  return [buildChartServiceAccount(context, 'serviceAccount', `vc-${context.release.name}`, pullSecrets)]
}

// templates/workload-serviceaccount.yaml

/** sprig's `concat` accepts only lists and fails if the user set a list to null. */
function readPullSecrets(context: TemplateContext, section: string): JsonArray {
  const path = `controlPlane.advanced.${section}.imagePullSecrets`
  const secrets = context.getValue(path)
  if (Array.isArray(secrets)) return secrets
  throw new HelmError('render', `${path} is not a list`, path.split('.'))
}

/**
 * The service account of synced pods. It includes the control plane's pull secrets, even if that account is
 * disabled.
 */
export const workloadServiceAccountTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('controlPlane.advanced.workloadServiceAccount.enabled'))) return []
  const secrets = [
    ...readPullSecrets(context, 'serviceAccount'),
    ...readPullSecrets(context, 'workloadServiceAccount'),
  ]
  const name = `vc-workload-${context.release.name}`
  return [buildChartServiceAccount(context, 'workloadServiceAccount', name, secrets)]
}
