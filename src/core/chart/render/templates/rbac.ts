import type { ServiceAccount } from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import type { Subject, PolicyRule } from 'kubernetes-types/rbac/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import {
  toGoString,
  isTruthyInGo,
  printValue,
  quote,
  printDoubleQuoted,
  trunc,
} from '../../../text/go/print.ts'
import { type Json } from '../../../text/json.ts'
import type {
  TemplateCondition,
  TemplateContext,
  RuleSource,
  PlatformKey,
  KubernetesObject,
} from '../context.ts'
import { renderYamlValue, renderYamlAtDocumentEnd, renderUnquoted } from './raw.ts'
import { renderServiceAccountName } from './statefulset.ts'
import { digValue } from './conditions.ts'

// Building blocks for the chart's roles, bindings and service accounts, ported to TypeScript from
// `templates/_rbac.tpl` and the templates that use it.

/** The API group of pods, Services and the other core resources has no name. */
export const coreApiGroup = ''

/** Common sets of verbs, in the chart's order. */
export const rbacVerbs = {
  all: ['create', 'delete', 'patch', 'update', 'get', 'list', 'watch'],
  read: ['get', 'list', 'watch'],
  /** The same permissions, in the order in which the chart's cluster rules list them. */
  readCluster: ['get', 'watch', 'list'],
  change: ['patch', 'update'],
} as const

const maxNameLength = 63

/** Names that must not conflict with those of other releases (`_rbac.tpl`). */
export const rbacNames = {
  /** `vcluster.clusterRoleName` */
  clusterRole: (context: TemplateContext) => buildUniqueName('vc', context),
  /** `vcluster.clusterRoleNameMultinamespace` */
  multiNamespaceRole: (context: TemplateContext) => buildUniqueName('vc-mn', context),
  /** `vcluster.rbac.platformRoleName` */
  platformRole: (context: TemplateContext) => buildUniqueName('vc', context, '-platform-role'),
  /**
   * `vcluster.rbac.platformRoleBindingName`; for a long release name, the suffix is cut off, and the name
   * equals the role's.
   */
  platformRoleBinding: (context: TemplateContext) => buildUniqueName('vc', context, '-platform-role-binding'),
}

/**
 * Builds a name such as `vc-shop-v-team-a` for the prefix `vc`, the release `shop` and the namespace
 * `team-a`. If the name is cut, sprig's `trimSuffix` removes only one trailing hyphen.
 */
function buildUniqueName(prefix: string, { release }: TemplateContext, suffix = ''): string {
  const name = trunc(maxNameLength, `${prefix}-${release.name}-v-${release.namespace}${suffix}`)
  return name.endsWith('-') ? name.slice(0, -1) : name
}

/** Builds a rule for one API group. The lists are copied, so that rules never share one. */
export const buildPolicyRule = (
  apiGroup: string,
  resources: readonly string[],
  ruleVerbs: readonly string[],
): PolicyRule => ({ apiGroups: [apiGroup], resources: [...resources], verbs: [...ruleVerbs] })

/** Creates a source that returns the rules only if the condition holds. */
export const grantRulesWhen =
  (condition: TemplateCondition, ...rules: readonly PolicyRule[]): RuleSource =>
  (context) =>
    condition(context) ? rules : []

/**
 * Returns the user's own rules. The chart prints each as JSON on one line, which YAML reads back unchanged.
 */
export const renderUserRules = (rules: Json | undefined): readonly PolicyRule[] =>
  Array.isArray(rules) ? renderYamlValue(rules) : []

/** Creates a source of the user's own rules at a dotted path. */
export const createExtraRuleSource =
  (path: string): RuleSource =>
  (context) =>
    renderUserRules(context.value(path))

/**
 * Ports `vcluster.createClusterRole`. With `enabled: auto`, the ClusterRole and its binding are created if a
 * feature needs them. With `true`, they are created even without rules.
 */
export const createsClusterRole: TemplateCondition = (context) => {
  const enabled = toGoString(context.value('rbac.clusterRole.enabled'))
  if (enabled !== 'auto') return enabled === 'true'
  return Object.values(context.parts.clusterRoleTriggers).some((isNeeded) => isNeeded(context))
}

/**
 * Reads where the API key of vCluster Platform is stored: `platform.apiKey`, by default in the release's
 * namespace. Ports `vcluster.rbac.createPlatformSecretRole`, `platformSecretNamespace` and
 * `platformSecretName`.
 */
export function readPlatformKeyLocation(context: TemplateContext): PlatformKey {
  const platform = context.value('platform') ?? {}
  const namespace = digValue(platform, ['apiKey', 'namespace'], null)
  const name = digValue(platform, ['apiKey', 'secretName'], null)
  return {
    createsRbac: isTruthyInGo(digValue(platform, ['apiKey', 'createRBAC'], true)),
    namespace: printValue(isTruthyInGo(namespace) ? namespace : context.release.namespace),
    secretName: quote(isTruthyInGo(name) ? name : 'vcluster-platform-api-key'),
  }
}

/** Builds the control plane's service account as the subject of a binding. */
export const buildControlPlaneSubject = (
  context: TemplateContext,
  namespace = context.release.namespace,
): Subject => ({
  kind: 'ServiceAccount',
  name: renderServiceAccountName(context),
  namespace: renderUnquoted(namespace),
})

/** Builds the labels of every role, binding and service account. */
const buildRbacLabels = (context: TemplateContext): Record<string, string> => ({
  app: 'vcluster',
  chart: context.parts.chartLabel(context),
  release: printDoubleQuoted(context.release.name),
  heritage: 'Helm',
})

/**
 * Builds the metadata of a role or binding, with only the global annotations. Cluster-wide objects have no
 * namespace.
 */
export function buildRbacMetadata(context: TemplateContext, name: string, namespace?: string): ObjectMeta {
  const annotations = context.value('controlPlane.advanced.globalMetadata.annotations')
  return {
    name: renderUnquoted(name),
    ...(namespace !== undefined && { namespace: renderUnquoted(namespace) }),
    labels: buildRbacLabels(context),
    ...(isTruthyInGo(annotations) && { annotations: renderYamlValue(annotations) }),
  }
}

/**
 * Builds a service account as in `serviceaccount.yaml` and `workload-serviceaccount.yaml`. Its own
 * annotations override the global ones, and its own labels the built-in ones.
 * @param sectionKey the key of its settings below `controlPlane.advanced`
 */
export function buildChartServiceAccount(
  context: TemplateContext,
  sectionKey: 'serviceAccount' | 'workloadServiceAccount',
  defaultName: string,
  pullSecrets: Json | undefined,
): ServiceAccount & KubernetesObject {
  const path = `controlPlane.advanced.${sectionKey}`
  const name = context.value(`${path}.name`)
  const labels = context.value(`${path}.labels`)
  const annotations = mergeLikeSprig(
    {},
    context.value(`${path}.annotations`),
    context.value('controlPlane.advanced.globalMetadata.annotations'),
  )
  // Without pull secrets, the annotations end the document, where Helm trims white space.
  const emulateAnnotations = isTruthyInGo(pullSecrets) ? renderYamlValue : renderYamlAtDocumentEnd
  return {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: {
      name: isTruthyInGo(name) ? (quote(name) ?? '') : renderUnquoted(defaultName),
      namespace: renderUnquoted(context.release.namespace),
      labels: {
        ...buildRbacLabels(context),
        ...(isTruthyInGo(labels) && renderYamlValue<Record<string, string>>(labels)),
      },
      ...(isTruthyInGo(annotations) && {
        annotations: emulateAnnotations<Record<string, string>>(annotations),
      }),
    },
    ...(isTruthyInGo(pullSecrets) && { imagePullSecrets: renderYamlValue(pullSecrets) }),
  }
}
