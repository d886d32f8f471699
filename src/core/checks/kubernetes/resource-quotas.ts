import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import type { ChecksByKubernetesType } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { checkLabelKeyFormat } from './formats.ts'
import { explainNotAllowedWith, explainOnlyAllowedWith, type Reason } from './reasons.ts'
import { checkResourceAmount, computeResourceNames, objectCountResourceNames } from './resources.ts'

// Repeats the Kubernetes API server's validation of ResourceQuotas. The functions named `check…` return the
// reason why something is invalid, or '' if it is valid.

type ScopeRequirement = ApiServerDecoded<Core.ScopedResourceSelectorRequirement>

const standardQuotaResources = [
  ...objectCountResourceNames,
  ...computeResourceNames,
  ...computeResourceNames.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
  'requests.storage',
]

/** Matches `hugepages-2Mi` and `requests.hugepages-2Mi`. */
const hugePagesQuotaPattern = /^(requests\.)?hugepages-/

const resourcesOfPodScopes = [
  'pods',
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
]

/** The standard resources that a quota with each scope can limit. */
const allowedResourcesByScope: ReadonlyMap<string, readonly string[]> = new Map([
  ['BestEffort', ['pods']],
  ['VolumeAttributesClass', ['persistentvolumeclaims', 'requests.storage']],
  ['Terminating', resourcesOfPodScopes],
  ['NotTerminating', resourcesOfPodScopes],
  ['NotBestEffort', resourcesOfPodScopes],
  ['PriorityClass', resourcesOfPodScopes],
  ['CrossNamespacePodAffinity', resourcesOfPodScopes],
])
const scopesWithValues = ['PriorityClass', 'VolumeAttributesClass']
const maxResourcesInMessage = 3

export const quotaChecksByType: ChecksByKubernetesType = { ResourceQuotaSpec: validateQuotaSpec }

function validateQuotaSpec(
  { hard = {}, scopes = [], scopeSelector }: ApiServerDecoded<Core.ResourceQuotaSpec>,
  reporter: FaultReporter,
): void {
  for (const [resourceName, amount] of Object.entries(hard)) {
    reporter.rejectIfInvalid(checkQuotaEntry(resourceName, amount), 'hard', resourceName)
  }
  const limitedResources = Object.keys(hard)
  // An item of `scopes` means the same as a requirement with the operator Exists.
  const scopesAsRequirements = scopes.map((scopeName) => ({ scopeName, operator: 'Exists' }))
  validateScopes(scopesAsRequirements, limitedResources, reporter.forField('scopes'))
  validateScopes(scopeSelector?.matchExpressions ?? [], limitedResources, reporter.forField('scopeSelector'))
}

function checkQuotaEntry(resourceName: string, amount: bigint): Reason {
  const formatFault = checkLabelKeyFormat(resourceName)
  if (formatFault) return formatFault
  const hasDomain = resourceName.includes('/')
  const canBeLimited =
    hasDomain || standardQuotaResources.includes(resourceName) || hugePagesQuotaPattern.test(resourceName)
  if (!canBeLimited) return t`a quota cannot limit "${resourceName}"`
  return checkResourceAmount(resourceName, amount)
}

function validateScopes(
  requirements: readonly ScopeRequirement[],
  limitedResources: readonly string[],
  reporter: FaultReporter,
): void {
  for (const requirement of requirements) {
    reporter.rejectIfInvalid(checkScope(requirement, limitedResources))
  }
  const scopeNames = new Set(requirements.map(({ scopeName }) => scopeName))
  for (const scopeName of ['BestEffort', 'Terminating']) {
    const oppositeName = `Not${scopeName}`
    if (scopeNames.has(scopeName) && scopeNames.has(oppositeName))
      reporter.reject(explainNotAllowedWith(oppositeName))
  }
}

function checkScope(
  { scopeName = '', operator = '', values = [] }: ScopeRequirement,
  limitedResources: readonly string[],
): Reason {
  const allowedResources = allowedResourcesByScope.get(scopeName)
  // Only the known scopes are checked here.
  if (!allowedResources) return ''
  const forbiddenResources = limitedResources.filter(
    (name) => standardQuotaResources.includes(name) && !allowedResources.includes(name),
  )
  if (forbiddenResources.length > 0) {
    const resourceList = forbiddenResources.slice(0, maxResourcesInMessage).join(', ')
    return t`a quota with the scope ${scopeName} cannot limit ${resourceList}`
  }
  const allowsOnlyExists = !scopesWithValues.includes(scopeName)
  if (allowsOnlyExists && operator !== 'Exists') return explainOnlyAllowedWith('operator: Exists')
  const needsValues = operator.endsWith('In') // The operators In and NotIn.
  const hasValues = values.length > 0
  return needsValues === hasValues ? '' : t`only In and NotIn need values`
}
