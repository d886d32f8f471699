import type * as Core from 'kubernetes-types/core/v1'
import type { LabelSelector, LabelSelectorRequirement } from 'kubernetes-types/meta/v1'
import { t } from '../../../i18n/index.ts'
import { checkIpAddressFormat } from './addresses.ts'
import { checkLabels, type ChecksByType, hasDuplicateKeys, type ReportFault } from './checks.ts'
import { checkContainers, type DecodedPod } from './containers.ts'
import type { ApiServerDecoded } from './decode.ts'
import {
  type ValidationContext,
  checkLabelKeyFormat,
  checkLabelValueFormat,
  checkSearchDomain,
  checkDnsSubdomain,
} from './formats.ts'
import {
  duplicateValueReason,
  exactlyOneReason,
  requiredValueReason,
  missingCompanionReason,
  conflictsReason,
  requiresConditionReason,
  allowedValuesReason,
} from './reasons.ts'
import { checkResources, isHugePagesResource } from './resources.ts'

// Repeats the API server's validation of a pod's spec, including its DNS, scheduling and security. Each
// method of the table at the end is named after the Kubernetes type that it checks. `reportFault` ignores an
// empty reason, which means that the value is valid. `kube` is the Kubernetes minor version: 34 for 1.34.

function checkDns(
  { dnsPolicy, dnsConfig = {} }: DecodedPod,
  reportFault: ReportFault,
  context: ValidationContext,
): void {
  const { nameservers = [], searches = [] } = dnsConfig
  if (dnsPolicy === 'None' && nameservers.length === 0)
    reportFault(missingCompanionReason('dnsConfig.nameservers'), 'dnsPolicy')
  if (nameservers.length > 3)
    reportFault(t`a pod can have at most ${3} name servers`, 'dnsConfig', 'nameservers')
  reportFault(
    nameservers.map((text) => checkIpAddressFormat(text, context)).find(Boolean),
    'dnsConfig',
    'nameservers',
  )
  const searchDomainFault = searches.map((text) => checkSearchDomain(text, context)).find(Boolean)
  if (searchDomainFault) reportFault(searchDomainFault, 'dnsConfig', 'searches')
  else if (searches.length > 32 || searches.join(' ').length > 2048)
    reportFault(t`a pod can have at most ${32} search domains`, 'dnsConfig', 'searches')
}

const networkSysctl = /^net[./]/
const ipcSysctl = /^(kernel[./](shm|msg|sem)|fs[./]mqueue[./])/

function checkHostNamespaces(pod: DecodedPod, reportFault: ReportFault): void {
  const sysctls = pod.securityContext?.sysctls ?? []
  if (pod.hostUsers === false)
    for (const key of ['hostNetwork', 'hostPID', 'hostIPC'] as const)
      if (pod[key]) reportFault(conflictsReason('hostUsers: false'), key)
  if (pod.hostPID && pod.shareProcessNamespace)
    reportFault(conflictsReason('hostPID: true'), 'shareProcessNamespace')
  if (hasDuplicateKeys(sysctls, ({ name }) => name))
    reportFault(duplicateValueReason(), 'securityContext', 'sysctls')
  for (const { name = '' } of sysctls) {
    if (pod.hostNetwork && networkSysctl.test(name))
      reportFault(conflictsReason('hostNetwork: true'), 'securityContext', 'sysctls')
    if (pod.hostIPC && ipcSysctl.test(name))
      reportFault(conflictsReason('hostIPC: true'), 'securityContext', 'sysctls')
  }
  const allContainers = [...(pod.containers ?? []), ...(pod.initContainers ?? [])]
  if (
    pod.hostUsers !== false &&
    allContainers.some((container) => container.securityContext?.procMount === 'Unmasked')
  )
    reportFault(t`procMount: Unmasked is only possible with hostUsers: false`, 'containers')
}

function checkPodResources({ resources = {}, containers = [] }: DecodedPod, reportFault: ReportFault): void {
  const { limits = {}, requests = {} } = resources
  for (const [list, map] of Object.entries({ limits, requests }))
    for (const [name, amount] of Object.entries(map)) {
      if (!['cpu', 'memory'].includes(name) && !isHugePagesResource(name))
        reportFault(allowedValuesReason(['cpu', 'memory']), 'resources', list, name)
      const totalRequest = containers.reduce(
        (sum, container) => sum + (container.resources?.requests?.[name] ?? 0n),
        0n,
      )
      const isTooSmall =
        list === 'requests'
          ? totalRequest > amount
          : containers.some((container) => (container.resources?.limits?.[name] ?? 0n) > amount)
      if (isTooSmall) reportFault(t`it is less than what the containers need`, 'resources', list, name)
    }
}

function checkRequirement(
  { operator = '', values = [] }: ApiServerDecoded<Core.NodeSelectorRequirement>,
  reportFault: ReportFault,
  { allowsFreeTextAffinityValues }: ValidationContext,
): void {
  if (['In', 'NotIn'].includes(operator) && values.length === 0)
    reportFault(t`the operator ${operator} needs values`, 'values')
  else if (operator.includes('Exist') && values.length > 0)
    reportFault(conflictsReason(`operator: ${operator}`), 'values')
  else if (['Gt', 'Lt'].includes(operator) && values.length !== 1)
    reportFault(t`the operator ${operator} needs one value`, 'values')
  reportFault(allowsFreeTextAffinityValues ? '' : values.map(checkLabelValueFormat).find(Boolean), 'values')
}

/**
 * Creates the check of `matchLabelKeys` and `mismatchLabelKeys`, for a spread constraint or an affinity term.
 */
const createLabelKeysCheck =
  ({ isSpread }: { readonly isSpread: boolean }) =>
  (
    term: ApiServerDecoded<Core.PodAffinityTerm>,
    reportFault: ReportFault,
    { kubeMinor, podTemplateLabels }: ValidationContext,
  ): void => {
    const { matchLabelKeys = [], mismatchLabelKeys = [], labelSelector } = term
    for (const [field, keys] of Object.entries({ matchLabelKeys, mismatchLabelKeys }))
      if (keys.length > 0)
        reportFault(
          labelSelector
            ? keys.map(checkLabelKeyFormat).find(Boolean)
            : requiresConditionReason('labelSelector'),
          field,
        )
    if (matchLabelKeys.some((key) => mismatchLabelKeys.includes(key)))
      reportFault(conflictsReason('mismatchLabelKeys'), 'matchLabelKeys')
    const selectorKeys = [
      ...Object.keys(labelSelector?.matchLabels ?? {}),
      ...(labelSelector?.matchExpressions ?? []).map(({ key }) => key),
    ]
    // The selector may have such a key once, except in a spread constraint before 1.34. If the pods also have
    // that label, the workload is accepted, but its pods are not created.
    const maxOccurrences = isSpread && kubeMinor < 34 ? 0 : 1
    const duplicateReason = t`labelSelector contains the same key`
    if (matchLabelKeys.some((key) => selectorKeys.filter((other) => other === key).length > maxOccurrences))
      reportFault(duplicateReason, 'matchLabelKeys')
    else if (
      matchLabelKeys.some((key) => selectorKeys.includes(key) && Object.hasOwn(podTemplateLabels, key))
    )
      reportFault.pod(duplicateReason, 'matchLabelKeys')
  }

function checkProfile(
  { type, localhostProfile }: ApiServerDecoded<Core.SeccompProfile>,
  reportFault: ReportFault,
): void {
  if (type === 'Localhost' && localhostProfile === undefined)
    reportFault(missingCompanionReason('localhostProfile'), 'type')
  if (type !== 'Localhost' && localhostProfile !== undefined)
    reportFault(requiresConditionReason('type: Localhost'), 'localhostProfile')
}

const isNodeNameRequirement = ({
  key,
  operator = '',
  values,
}: ApiServerDecoded<Core.NodeSelectorRequirement>): boolean =>
  key === 'metadata.name' && operator.endsWith('In') && values?.length === 1

export const podChecksByType: ChecksByType = {
  PodSpec(pod: DecodedPod, reportFault, context) {
    checkContainers(pod, reportFault, context)
    checkDns(pod, reportFault, context)
    checkHostNamespaces(pod, reportFault)
    checkPodResources(pod, reportFault)
    // `serviceAccount` is the old name of `serviceAccountName`, and counts only without it.
    const account = pod.serviceAccountName ? '' : pod.serviceAccount
    if (account) reportFault(checkDnsSubdomain(account), 'serviceAccount')
    // The overhead is checked like limits. This reporter replaces `limits` in the path with `overhead`.
    const reportInOverhead = (reason: string | undefined, _list = '', ...path: readonly string[]): void =>
      reportFault(reason, 'overhead', ...path)
    if (pod.overhead)
      checkResources(
        { limits: pod.overhead },
        Object.assign(reportInOverhead, { pod: reportInOverhead }),
        context,
      )
    checkLabels(pod.nodeSelector, reportFault, 'nodeSelector')
    if (hasDuplicateKeys(pod.volumes ?? [], (volume) => volume?.name))
      reportFault(duplicateValueReason(), 'volumes')
    if (hasDuplicateKeys(pod.schedulingGates ?? [], ({ name }) => name))
      reportFault(duplicateValueReason(), 'schedulingGates')
    const spreadConstraints = pod.topologySpreadConstraints ?? []
    if (
      hasDuplicateKeys(
        spreadConstraints,
        (constraint) => `${constraint.topologyKey} ${constraint.whenUnsatisfiable}`,
      )
    )
      reportFault(duplicateValueReason(), 'topologySpreadConstraints')
  },
  SeccompProfile: checkProfile,
  AppArmorProfile(profile: ApiServerDecoded<Core.AppArmorProfile>, reportFault) {
    checkProfile(profile, reportFault)
    if (profile.type === 'Localhost' && profile.localhostProfile === '')
      reportFault(requiredValueReason(), 'localhostProfile')
  },
  PodResourceClaim(
    { resourceClaimName, resourceClaimTemplateName }: Readonly<Record<string, string>>,
    reportFault,
    { kubeMinor },
  ) {
    // Older versions ignore claims unless a feature gate is on.
    if (kubeMinor >= 34 && Boolean(resourceClaimName) === Boolean(resourceClaimTemplateName))
      reportFault(exactlyOneReason(['resourceClaimName', 'resourceClaimTemplateName']))
  },
  LabelSelector({ matchLabels }: ApiServerDecoded<LabelSelector>, reportFault) {
    checkLabels(matchLabels, reportFault, 'matchLabels')
  },
  LabelSelectorRequirement: (entry: ApiServerDecoded<LabelSelectorRequirement>, reportFault, context) =>
    checkRequirement(entry, reportFault, { ...context, allowsFreeTextAffinityValues: false }),
  NodeSelectorRequirement: checkRequirement,
  NodeSelectorTerm({ matchFields = [] }: ApiServerDecoded<Core.NodeSelectorTerm>, reportFault) {
    if (!matchFields.every(isNodeNameRequirement))
      reportFault(t`only metadata.name with one value is possible`, 'matchFields')
    else
      reportFault(
        matchFields.flatMap(({ values = [] }) => values.map(checkDnsSubdomain)).find(Boolean),
        'matchFields',
      )
  },
  PodAffinityTerm: createLabelKeysCheck({ isSpread: false }),
  TopologySpreadConstraint(
    constraint: ApiServerDecoded<Core.TopologySpreadConstraint>,
    reportFault,
    context,
  ) {
    createLabelKeysCheck({ isSpread: true })(constraint, reportFault, context)
    if ((constraint.maxSkew ?? 0) < 0) reportFault(t`it must not be negative`, 'maxSkew')
    if (constraint.minDomains !== undefined && constraint.whenUnsatisfiable !== 'DoNotSchedule')
      reportFault(requiresConditionReason('whenUnsatisfiable: DoNotSchedule'), 'minDomains')
  },
  Toleration(
    { key = '', operator = '', value = '', effect, tolerationSeconds }: ApiServerDecoded<Core.Toleration>,
    reportFault,
  ) {
    if (operator === 'Exists' && value) reportFault(conflictsReason('operator: Exists'), 'value')
    else reportFault(checkLabelValueFormat(value), 'value')
    if (!key && operator !== 'Exists') reportFault(t`without a key, the operator must be Exists`, 'operator')
    if (tolerationSeconds !== undefined && effect !== 'NoExecute')
      reportFault(requiresConditionReason('effect: NoExecute'), 'tolerationSeconds')
  },
}
