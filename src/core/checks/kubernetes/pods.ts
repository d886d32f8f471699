import type * as Core from 'kubernetes-types/core/v1'
import type { LabelSelector, LabelSelectorRequirement } from 'kubernetes-types/meta/v1'
import { t } from '../../../i18n/index.ts'
import { address } from './addresses.ts'
import { checkLabels, type ChecksByType, hasTwice, type ReportFault } from './checks.ts'
import { checkContainers, type DecodedPod } from './containers.ts'
import type { Decoded } from './decode.ts'
import { type FormatContext, labelKey, labelValue, searchDomain, subdomain } from './formats.ts'
import { duplicate, exactlyOneReason, needed, needs, notWith, onlyWith, useOne } from './reasons.ts'
import { checkResources, isHuge } from './resources.ts'

/** The specification of a pod, its scheduling and security. */

function checkDns(
  { dnsPolicy, dnsConfig = {} }: DecodedPod,
  reportFault: ReportFault,
  context: FormatContext,
): void {
  const { nameservers = [], searches = [] } = dnsConfig
  if (dnsPolicy === 'None' && nameservers.length === 0)
    reportFault(needs('dnsConfig.nameservers'), 'dnsPolicy')
  if (nameservers.length > 3)
    reportFault(t`a pod can have at most ${3} name servers`, 'dnsConfig', 'nameservers')
  reportFault(nameservers.map((text) => address(text, context)).find(Boolean), 'dnsConfig', 'nameservers')
  const wrong = searches.map((text) => searchDomain(text, context)).find(Boolean)
  if (wrong) reportFault(wrong, 'dnsConfig', 'searches')
  else if (searches.length > 32 || searches.join(' ').length > 2048)
    reportFault(t`a pod can have at most ${32} search domains`, 'dnsConfig', 'searches')
}

const ofHostNetwork = /^net[./]/
const ofHostIpc = /^(kernel[./](shm|msg|sem)|fs[./]mqueue[./])/

function checkHost(pod: DecodedPod, reportFault: ReportFault): void {
  const sysctls = pod.securityContext?.sysctls ?? []
  if (pod.hostUsers === false)
    for (const key of ['hostNetwork', 'hostPID', 'hostIPC'] as const)
      if (pod[key]) reportFault(notWith('hostUsers: false'), key)
  if (pod.hostPID && pod.shareProcessNamespace) reportFault(notWith('hostPID: true'), 'shareProcessNamespace')
  if (hasTwice(sysctls, ({ name }) => name)) reportFault(duplicate(), 'securityContext', 'sysctls')
  for (const { name = '' } of sysctls) {
    if (pod.hostNetwork && ofHostNetwork.test(name))
      reportFault(notWith('hostNetwork: true'), 'securityContext', 'sysctls')
    if (pod.hostIPC && ofHostIpc.test(name))
      reportFault(notWith('hostIPC: true'), 'securityContext', 'sysctls')
  }
  const all = [...(pod.containers ?? []), ...(pod.initContainers ?? [])]
  if (pod.hostUsers !== false && all.some((one) => one.securityContext?.procMount === 'Unmasked'))
    reportFault(t`procMount: Unmasked is only possible with hostUsers: false`, 'containers')
}

function checkPodResources({ resources = {}, containers = [] }: DecodedPod, reportFault: ReportFault): void {
  const { limits = {}, requests = {} } = resources
  for (const [list, map] of Object.entries({ limits, requests }))
    for (const [name, amount] of Object.entries(map)) {
      if (!['cpu', 'memory'].includes(name) && !isHuge(name))
        reportFault(useOne(['cpu', 'memory']), 'resources', list, name)
      const requested = containers.reduce((sum, one) => sum + (one.resources?.requests?.[name] ?? 0n), 0n)
      const isTooSmall =
        list === 'requests'
          ? requested > amount
          : containers.some((one) => (one.resources?.limits?.[name] ?? 0n) > amount)
      if (isTooSmall) reportFault(t`it is less than what the containers need`, 'resources', list, name)
    }
}

function checkRequirement(
  { operator = '', values = [] }: Decoded<Core.NodeSelectorRequirement>,
  reportFault: ReportFault,
  { isLoose }: FormatContext,
): void {
  if (/^(Not)?In$/.test(operator) && values.length === 0)
    reportFault(t`the operator ${operator} needs values`, 'values')
  else if (/Exist/.test(operator) && values.length > 0)
    reportFault(notWith(`operator: ${operator}`), 'values')
  else if (/^[GL]t$/.test(operator) && values.length !== 1)
    reportFault(t`the operator ${operator} needs one value`, 'values')
  reportFault(isLoose ? '' : values.map(labelValue).find(Boolean), 'values')
}

const checkKeys =
  (isSpread: boolean) =>
  (term: Decoded<Core.PodAffinityTerm>, reportFault: ReportFault, { kube, labels }: FormatContext): void => {
    const { matchLabelKeys = [], mismatchLabelKeys = [], labelSelector } = term
    for (const [field, keys] of Object.entries({ matchLabelKeys, mismatchLabelKeys }))
      if (keys.length > 0)
        reportFault(labelSelector ? keys.map(labelKey).find(Boolean) : onlyWith('labelSelector'), field)
    if (matchLabelKeys.some((key) => mismatchLabelKeys.includes(key)))
      reportFault(notWith('mismatchLabelKeys'), 'matchLabelKeys')
    const own = [
      ...Object.keys(labelSelector?.matchLabels ?? {}),
      ...(labelSelector?.matchExpressions ?? []).map(({ key }) => key),
    ]
    const most = isSpread && kube < 34 ? 0 : 1
    const twice = t`labelSelector contains the same key`
    if (matchLabelKeys.some((key) => own.filter((other) => other === key).length > most))
      reportFault(twice, 'matchLabelKeys')
    else if (matchLabelKeys.some((key) => own.includes(key) && Object.hasOwn(labels, key)))
      reportFault.pod(twice, 'matchLabelKeys')
  }

function checkProfile(
  { type, localhostProfile }: Decoded<Core.SeccompProfile>,
  reportFault: ReportFault,
): void {
  if (type === 'Localhost' && localhostProfile === undefined) reportFault(needs('localhostProfile'), 'type')
  if (type !== 'Localhost' && localhostProfile !== undefined)
    reportFault(onlyWith('type: Localhost'), 'localhostProfile')
}

const isName = ({ key, operator = '', values }: Decoded<Core.NodeSelectorRequirement>): boolean =>
  key === 'metadata.name' && operator.endsWith('In') && values?.length === 1

export const ofPods: ChecksByType = {
  PodSpec(pod: DecodedPod, reportFault, context) {
    checkContainers(pod, reportFault, context)
    checkDns(pod, reportFault, context)
    checkHost(pod, reportFault)
    checkPodResources(pod, reportFault)
    const account = pod.serviceAccountName ? '' : pod.serviceAccount
    if (account) reportFault(subdomain(account), 'serviceAccount')
    const inOverhead = (reason: string | undefined, _list = '', ...path: readonly string[]): void =>
      reportFault(reason, 'overhead', ...path)
    if (pod.overhead)
      checkResources({ limits: pod.overhead }, Object.assign(inOverhead, { pod: inOverhead }), context)
    checkLabels(pod.nodeSelector, reportFault, 'nodeSelector')
    if (hasTwice(pod.volumes ?? [], (volume) => volume?.name)) reportFault(duplicate(), 'volumes')
    if (hasTwice(pod.schedulingGates ?? [], ({ name }) => name)) reportFault(duplicate(), 'schedulingGates')
    const spread = pod.topologySpreadConstraints ?? []
    if (hasTwice(spread, (one) => `${one.topologyKey} ${one.whenUnsatisfiable}`))
      reportFault(duplicate(), 'topologySpreadConstraints')
  },
  SeccompProfile: checkProfile,
  AppArmorProfile(profile: Decoded<Core.AppArmorProfile>, reportFault) {
    checkProfile(profile, reportFault)
    if (profile.type === 'Localhost' && profile.localhostProfile === '')
      reportFault(needed(), 'localhostProfile')
  },
  PodResourceClaim(
    { resourceClaimName, resourceClaimTemplateName }: Readonly<Record<string, string>>,
    reportFault,
    { kube },
  ) {
    // Older versions ignore claims unless a feature gate is on.
    if (kube >= 34 && !resourceClaimName === !resourceClaimTemplateName)
      reportFault(exactlyOneReason(['resourceClaimName', 'resourceClaimTemplateName']))
  },
  LabelSelector({ matchLabels }: Decoded<LabelSelector>, reportFault) {
    checkLabels(matchLabels, reportFault, 'matchLabels')
  },
  LabelSelectorRequirement: (entry: Decoded<LabelSelectorRequirement>, reportFault, context) =>
    checkRequirement(entry, reportFault, { ...context, isLoose: false }),
  NodeSelectorRequirement: checkRequirement,
  NodeSelectorTerm({ matchFields = [] }: Decoded<Core.NodeSelectorTerm>, reportFault) {
    if (!matchFields.every(isName))
      reportFault(t`only metadata.name with one value is possible`, 'matchFields')
    else
      reportFault(
        matchFields.flatMap(({ values = [] }) => values.map(subdomain)).find(Boolean),
        'matchFields',
      )
  },
  PodAffinityTerm: checkKeys(false),
  TopologySpreadConstraint(one: Decoded<Core.TopologySpreadConstraint>, reportFault, context) {
    checkKeys(true)(one, reportFault, context)
    if ((one.maxSkew ?? 0) < 0) reportFault(t`it must not be negative`, 'maxSkew')
    if (one.minDomains !== undefined && one.whenUnsatisfiable !== 'DoNotSchedule')
      reportFault(onlyWith('whenUnsatisfiable: DoNotSchedule'), 'minDomains')
  },
  Toleration(
    { key = '', operator = '', value = '', effect, tolerationSeconds }: Decoded<Core.Toleration>,
    reportFault,
  ) {
    if (operator === 'Exists' && value) reportFault(notWith('operator: Exists'), 'value')
    else reportFault(labelValue(value), 'value')
    if (!key && operator !== 'Exists') reportFault(t`without a key, the operator must be Exists`, 'operator')
    if (tolerationSeconds !== undefined && effect !== 'NoExecute')
      reportFault(onlyWith('effect: NoExecute'), 'tolerationSeconds')
  },
}
