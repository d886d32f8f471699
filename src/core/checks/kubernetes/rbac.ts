import type { ClusterRole, PolicyRule, RoleRef, Subject } from 'kubernetes-types/rbac/v1'
import { t } from '../../../i18n/index.ts'
import type { ChecksByKubernetesType } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { type ValidationContext, checkPathSegmentName, checkDnsSubdomain } from './formats.ts'
import {
  explainValueIsRequired,
  explainNotAllowedWith,
  explainOnlyAllowedWith,
  explainAllowedValues,
} from './reasons.ts'

// Repeats the Kubernetes API server's validation of Roles, ClusterRoles and their bindings.

const rbacApiGroup = 'rbac.authorization.k8s.io'

export const rbacChecksByType: ChecksByKubernetesType = {
  PolicyRule: validatePolicyRule,
  ClusterRole: validateAggregationRule,
  RoleRef: validateRoleRef,
  Subject: validateSubject,
}

/** A rule is about either resources or, only in a ClusterRole, URLs such as `/healthz`. */
function validatePolicyRule(
  rule: ApiServerDecoded<PolicyRule>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  if (nonResourceURLs.length > 0) {
    if (context.isNamespaced) reporter.reject(explainOnlyAllowedWith('kind: ClusterRole'), 'nonResourceURLs')
    const isAlsoAboutResources = apiGroups.length > 0 || resources.length > 0 || resourceNames.length > 0
    if (isAlsoAboutResources) reporter.reject(explainNotAllowedWith('resources'), 'nonResourceURLs')
  } else if (apiGroups.length === 0) {
    reporter.reject(t`a value is required, "" for the core API`, 'apiGroups')
  } else if (resources.length === 0) {
    reporter.reject(explainValueIsRequired(), 'resources')
  }
}

function validateAggregationRule(
  { aggregationRule }: ApiServerDecoded<ClusterRole>,
  reporter: FaultReporter,
): void {
  if (!aggregationRule) return
  const selectors = aggregationRule.clusterRoleSelectors ?? []
  if (selectors.length === 0) reporter.reject(explainValueIsRequired(), 'aggregationRule')
}

function validateRoleRef({ apiGroup, name = '' }: ApiServerDecoded<RoleRef>, reporter: FaultReporter): void {
  validateRbacApiGroup(apiGroup, reporter)
  reporter.rejectIfInvalid(checkPathSegmentName(name), 'name')
}

function validateSubject(
  subject: ApiServerDecoded<Subject>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  if (subject.kind === 'ServiceAccount') {
    validateServiceAccountSubject(subject, reporter, context)
  } else {
    validateRbacApiGroup(subject.apiGroup, reporter)
  }
}

function validateServiceAccountSubject(
  { apiGroup, name = '', namespace }: ApiServerDecoded<Subject>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  const nameFault = checkDnsSubdomain(name)
  const isInClusterRoleBinding = !context.isNamespaced
  if (apiGroup) {
    reporter.reject(explainNotAllowedWith('kind: ServiceAccount'), 'apiGroup')
  } else if (nameFault) {
    reporter.reject(nameFault, 'name')
  } else if (isInClusterRoleBinding && !namespace) {
    reporter.reject(explainValueIsRequired(), 'namespace')
  }
}

function validateRbacApiGroup(apiGroup: string | undefined, reporter: FaultReporter): void {
  if (apiGroup && apiGroup !== rbacApiGroup) reporter.reject(explainAllowedValues([rbacApiGroup]), 'apiGroup')
}
