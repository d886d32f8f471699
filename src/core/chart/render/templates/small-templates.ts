import type { PodDisruptionBudget, PodDisruptionBudgetSpec } from 'kubernetes-types/policy/v1'
import { isTruthyInGo, toGoStringOrEmpty } from '../../../text/go/print.ts'
import { fromYaml } from '../../../text/go/read-yaml.ts'
import { HelmError } from '../../../text/go/helm-error.ts'
import { tpl } from '../../../text/go/tpl.ts'
import type { JsonArray } from '../../../text/json.ts'
import type { Template, KubernetesObject, TemplateContext } from '../context.ts'
import { splitManifests } from '../manifests.ts'
import { emulateUnquotedIfSet, emulateUnquotedValue } from './helm-idioms.ts'
import { buildChartServiceAccount } from './rbac.ts'

// Four small Helm templates of the vCluster chart, ported to TypeScript: the user's own manifests, the
// disruption budget and two service accounts. Each returns the objects that Helm would render.
//
// The chart prints some values without quotes, so that YAML reads the text `123` as a number.
// `emulateUnquotedValue` repeats that conversion. `emulateUnquotedIfSet` returns `{ key: convertedValue }`,
// or `{}` if the value is not set.

const hostManifestsPath = 'experimental.deploy.host'
const budgetPath = 'controlPlane.advanced.podDisruptionBudget'

/**
 * Ports templates/manifests.yaml, which creates the user's own objects on the host cluster. They may be any
 * YAML documents.
 */
export const hostManifestsTemplate: Template = (context) => {
  const documents = splitManifests(joinHostManifests(context))
  return documents.map((document) => fromYaml(document) as unknown as KubernetesObject | null)
}

/**
 * Joins the two settings for host manifests: `manifests` is used as it is, and `manifestsTemplate` passes
 * through Helm's `tpl`.
 */
function joinHostManifests(context: TemplateContext): string {
  const literalManifests = context.getValue(`${hostManifestsPath}.manifests`)
  const manifestsTemplate = context.getValue(`${hostManifestsPath}.manifestsTemplate`)
  let text = ''
  if (isTruthyInGo(literalManifests)) {
    // Helm removes `<no value>`, Go's text for a missing value, from all output, and so from the user's text
    // too.
    text += `\n${toGoStringOrEmpty(literalManifests)}`.replaceAll('<no value>', '')
  }
  if (isTruthyInGo(manifestsTemplate)) {
    text += `\n---\n${tpl(toGoStringOrEmpty(manifestsTemplate), context)}`
  }
  return text
}

/** Ports templates/pod-disruption-budget.yaml, the disruption budget of the control plane. */
export const podDisruptionBudgetTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue(`${budgetPath}.enabled`))) return []
  const availabilityField = buildAvailabilityField(context)
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: emulateUnquotedValue<string>(context.release.name) },
    spec: {
      ...availabilityField,
      ...emulateUnquotedIfSet(
        'unhealthyPodEvictionPolicy',
        context.getValue(`${budgetPath}.unhealthyPodEvictionPolicy`),
      ),
      selector: {
        matchLabels: { app: 'vcluster', release: context.versionSpecific.getSelectorReleaseName(context) },
      },
    },
  } satisfies PodDisruptionBudget
  return [budget]
}

/**
 * Returns `minAvailable` if it is set, and otherwise `maxUnavailable` if that is. The number 0 counts as not
 * set.
 */
function buildAvailabilityField(
  context: TemplateContext,
): Pick<PodDisruptionBudgetSpec, 'minAvailable' | 'maxUnavailable'> {
  const minAvailable = context.getValue(`${budgetPath}.minAvailable`)
  const maxUnavailable = context.getValue(`${budgetPath}.maxUnavailable`)
  const minAvailableField = emulateUnquotedIfSet('minAvailable', minAvailable)
  const maxUnavailableField = emulateUnquotedIfSet('maxUnavailable', maxUnavailable)
  return isTruthyInGo(minAvailable) ? minAvailableField : maxUnavailableField
}

/** Ports templates/serviceaccount.yaml, the service account of the control plane. */
export const serviceAccountTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('controlPlane.advanced.serviceAccount.enabled'))) return []
  const pullSecrets = context.getValue('controlPlane.advanced.serviceAccount.imagePullSecrets')
  const defaultName = `vc-${context.release.name}`
  return [buildChartServiceAccount(context, 'serviceAccount', defaultName, pullSecrets)]
}

/**
 * Ports templates/workload-serviceaccount.yaml, the service account of the tenants' pods. It includes the
 * control plane's pull secrets, even if that account is disabled.
 */
export const workloadServiceAccountTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('controlPlane.advanced.workloadServiceAccount.enabled'))) return []
  const pullSecrets = [
    ...requirePullSecretList(context, 'serviceAccount'),
    ...requirePullSecretList(context, 'workloadServiceAccount'),
  ]
  const defaultName = `vc-workload-${context.release.name}`
  return [buildChartServiceAccount(context, 'workloadServiceAccount', defaultName, pullSecrets)]
}

/**
 * Reads the pull secrets of a service account.
 * @throws HelmError if they are not a list, such as null, because the chart joins them with sprig's `concat`
 */
function requirePullSecretList(context: TemplateContext, accountKey: string): JsonArray {
  const path = `controlPlane.advanced.${accountKey}.imagePullSecrets`
  const pullSecrets = context.getValue(path)
  if (Array.isArray(pullSecrets)) return pullSecrets
  throw new HelmError('render', `${path} is not a list`, path.split('.'))
}
