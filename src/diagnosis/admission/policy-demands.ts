import { defaultRegistrySettingPath } from '../../core/cluster/topology/images/images.ts'
import { firstMinorWithPlainLabels } from '../../core/cluster/topology/pods/host-pods.ts'
import { findImageSetting, findMetadataSetting } from '../../core/cluster/topology/pods/pod-field-settings.ts'
import { findQuotaSetting } from '../../core/cluster/topology/resources/host-rejections.ts'
import {
  findClaimSetting,
  findContainerSetting,
  findPartSetting,
} from '../../core/cluster/topology/resources/part-settings.ts'
import { listAllContainers } from '../../core/cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'
import { securityDemands } from './security-demands.ts'
import { sysctlDemand } from './sysctl-demand.ts'
import {
  type Demand,
  type RuleRemedy,
  type Violation,
  isChartContainer,
  remedyContainers,
  removeNames,
  requireExemption,
} from './violation.ts'

// What admission policies commonly demand. Their authors word the messages, so a pattern needs a field or a
// whole phrase: a rule that mentions an image may be about its signature.

const allow = (field: string): string => t`a value for ${field} that the host allows`

const readImage = (container: JsonObject): string => read.string(container, ['image'])

const defineImageDemand = (pattern: RegExp, allowedImagePattern: RegExp, describe: () => string): Demand => ({
  pattern,
  listRemedies: (violation) =>
    remedyContainers(
      violation,
      (container) => allowedImagePattern.test(readImage(container)),
      (name) => ({
        path: findImageSetting(violation.values, violation.part, name, 'image'),
        content: describe(),
      }),
    ),
})

function changeRegistry(violation: Violation): readonly RuleRemedy[] {
  const { part, values } = violation
  const content = t`an allowed registry`
  const note = t`It must have copies of the images.`
  return remedyContainers(
    violation,
    () => false,
    (name) =>
      part === 'backup' || isChartContainer(part, name)
        ? { path: defaultRegistrySettingPath, content, note, control: 'registry' }
        : { path: findImageSetting(values, part, name, 'image'), content },
  )
}

function changeResources(violation: Violation): readonly RuleRemedy[] {
  const { part, values, workload } = violation
  const text = removeNames(violation.text).toLowerCase()
  const pickNamed = (words: readonly string[], fallback = words): readonly string[] => {
    const named = words.filter((word) => text.includes(word.replace(/s$|-storage/, '')))
    return named.length > 0 ? named : fallback
  }
  const fields = pickNamed(['requests', 'limits']).flatMap((field) =>
    pickNamed(['cpu', 'memory', 'ephemeral-storage'], ['cpu', 'memory']).map((resource) => [field, resource]),
  )
  const hasFields = (container: JsonObject): boolean =>
    fields.every((field) => getAtPath(container, ['resources', ...field]))
  if (noCpuLimitPattern.test(text))
    return remedyContainers(
      violation,
      (container) => !getAtPath(container, ['resources', 'limits', 'cpu']),
      (name) => ({
        path: findContainerSetting(values, part, name, 'resources'),
        content: 'limits.cpu: null',
      }),
    )
  const isAboutAmount = amountPattern.test(text) || (workload && listAllContainers(workload).every(hasFields))
  return remedyContainers(
    violation,
    (container) => !isAboutAmount && hasFields(container),
    (name) =>
      fields.map((field) => ({
        path: findContainerSetting(values, part, name, 'resources'),
        content: field.join('.'),
        note: t`Follow the message for the amounts.`,
      })),
  )
}

function changeMetadata(key: 'labels' | 'annotations', violation: Violation): readonly RuleRemedy[] {
  const { text, part, kind, values, chartMinor } = violation
  if (key === 'labels' && part === 'coredns' && (chartMinor ?? Infinity) < firstMinorWithPlainLabels)
    return [requireExemption(t`vCluster 0.20 cannot label its pod on the host.`)]
  // Kyverno also applies its rules for pods to the templates of workloads.
  const isOnPod =
    kind === 'pod' || (/template|autogen|\bpods?\b/i.test(text) && !text.includes('path /metadata/'))
  return [
    {
      path: findMetadataSetting(values, part, isOnPod ? 'pod' : 'workload', key),
      content: isOnPod ? t`the pod’s required ${key}` : t`the workload’s required ${key}`,
      control: key === 'labels' && part !== 'other' ? 'labels' : undefined,
    },
  ]
}

function defineMetadataDemand(key: 'labels' | 'annotations'): Demand {
  const noun = String.raw`\b${key}?\b`
  const need =
    'missing|requir|mandatory|must (?:have|provide|set|carry|contain|include|define|specify)|needs?\\b|lacks|\\badd\\b|\\bgive\\b|without|has no'
  const state = 'missing|required|mandatory|must be (?:set|present|specified|defined)|does not satisfy'
  return {
    pattern: new RegExp(`metadata[./]${key}|(?:${need}).{0,60}${noun}|${noun}.{0,80}(?:${state})`, 'i'),
    listRemedies: (violation) => changeMetadata(key, violation),
  }
}

function changeProbes(violation: Violation): readonly RuleRemedy[] {
  const { text, part, values } = violation
  const named = ['liveness', 'readiness', 'startup'].filter((word) => text.toLowerCase().includes(word))
  // etcd has a liveness probe, so a rule that rejects it asks for more.
  const isOneEnough = part !== 'etcd' && /\bor\b/.test(text)
  const probes = (named.length > 0 ? named : ['liveness', 'readiness'])
    .slice(0, isOneEnough ? 1 : undefined)
    .map((word) => `${word}Probe`)
  return remedyContainers(
    violation,
    (container, { initContainers }) =>
      initContainers.includes(container) || probes.every((probe) => container[probe]),
    (name) => {
      if (part === 'etcd' && probes.includes('readinessProbe'))
        return requireExemption(t`vCluster gives etcd no readiness probe.`)
      const isFromChart = isChartContainer(part, name)
      // The chart's init containers cannot have probes, and policies do not ask for them.
      if (part === 'control-plane' && isFromChart && name !== 'syncer') return []
      const path = findContainerSetting(values, part, name, ...(isFromChart ? ['probes'] : []))
      return probes.map((probe) => ({ path, content: name === 'syncer' ? `${probe}.enabled: true` : probe }))
    },
  )
}

/** @param corednsSection where CoreDNS has the field, if not in the settings of its Deployment */
const definePodFieldDemand = (pattern: RegExp, keys: Path, corednsSection?: Path): Demand => ({
  pattern,
  listRemedies({ part, values }) {
    const field = keys.at(-1) ?? ''
    const content = allow(field)
    if (part !== 'coredns') return [{ path: findPartSetting(values, part, ...keys), content }]
    return corednsSection
      ? [{ path: [...corednsSection, field], content, note: t`It also applies to the pods of tenants.` }]
      : [{ path: findPartSetting(values, part, field), content }]
  },
})

const syncedPodsPath = ['sync', 'toHost', 'pods']

const blameTrial = (reason: string): RuleRemedy => ({
  text: `${reason} ${t`Keep your values. Policies that come after this one are not checked.`}`,
  isOnlyTrial: true,
})

const amountPattern = /exceed|higher|lower|maximum|minimum|at most|equal|\bratio\b/
const noCpuLimitPattern =
  /(?:may|must|should|do) not \w+ (?:a )?cpu limit|cpu limits? (?:is|are) (?:not allowed|forbidden)/

/** Checks whether a rule only demands that requests or limits are set. */
export const demandsAnyResources = (rule: string): boolean =>
  resourcesDemand.pattern.test(rule) &&
  ![amountPattern, noCpuLimitPattern].some((pattern) => pattern.test(rule.toLowerCase()))

const resourcesDemand: Demand = {
  pattern:
    /\b(?:cpu|memory|ephemeral|resources?)\b.{0,30}\b(?:limit|request)s?\b|\b(?:limit|request)s?\b.{0,30}\b(?:cpu|memory|ephemeral)|requests and limits|(?:limits|requests) defined/i,
  listRemedies: changeResources,
}

export const podDemands: readonly Demand[] = [
  ...securityDemands,
  sysctlDemand,
  defineImageDemand(
    /\bdigests?\b|@sha256|checksums?\b/i,
    /@sha256:/,
    () => t`a tag with its digest (TAG@sha256:…)`,
  ),
  defineImageDemand(
    /latest\W{0,3}(?:image )?tag|\btag\b.{0,20}\blatest|:latest|image tag is required|specify an image tag|disallowed tag <latest/i,
    /:(?!latest$)[^/]+$/,
    () => t`a fixed tag`,
  ),
  {
    pattern:
      /\bregistr(?:y|ies)\b(?<!secret.{0,80})|\bimage repo|\b(?:allowed|approved|trusted) repo|images? .{0,30}(?:come|pulled|be) from|allowed images|image\.startsWith|image .{0,100}not been allowed/i,
    listRemedies: changeRegistry,
  },
  {
    pattern: /pull.?policy/i,
    listRemedies: (violation) =>
      remedyContainers(
        violation,
        () => false,
        (name) => ({
          path: findImageSetting(violation.values, violation.part, name, 'imagePullPolicy'),
          content: allow('imagePullPolicy'),
        }),
      ),
  },
  resourcesDemand,
  defineMetadataDemand('labels'),
  defineMetadataDemand('annotations'),
  {
    pattern:
      /(?:\bno|without|missing|lacks|needs?|requires?|define|have|add|set|specify|has\()\b.{0,50}probe|probes?\b.{0,50}(?:required|missing|needed|mandatory|must be (?:set|defined|configured|specified))|\/\w+Probe\//i,
    listRemedies: changeProbes,
  },
  definePodFieldDemand(/priority ?class/i, ['scheduling', 'priorityClassName'], syncedPodsPath),
  definePodFieldDemand(/runtime ?class/i, ['runtimeClassName'], syncedPodsPath),
  definePodFieldDemand(/node ?selector/i, ['scheduling', 'nodeSelector']),
  definePodFieldDemand(/anti.?affinity/i, ['scheduling', 'affinity']),
  definePodFieldDemand(/topology ?spread/i, ['scheduling', 'topologySpreadConstraints']),
  {
    pattern:
      /spec[./]replicas|number of replicas|replica count (?:for|must|may)|(?:have|needs?|run|requires?) (?:at (?:least|most)|more than) \w+ replica|replicas must be/i,
    listRemedies: ({ part, values }) => [
      {
        path: findQuotaSetting(values, part, 'pods'),
        content: allow('replicas'),
        note: t`Then check the file again: not every store allows this.`,
      },
    ],
  },
  {
    pattern: /auto.?mount|mount.{0,40}\b(?:account|API) (?:token|credential)|account tokens?\b.{0,40}mount/i,
    listRemedies({ part, values }) {
      if (part === 'control-plane') return [requireExemption(t`It needs the token of its service account.`)]
      const field = 'automountServiceAccountToken'
      return [{ path: findPartSetting(values, part, field), content: `${field}: false` }]
    },
  },
  {
    pattern:
      /default\W{0,3}service ?account(?! token)|service ?account(?:Name)?\W{1,6}(?:must not be |other than |is )?\W{0,2}default|serviceAccountName\W+(?:must be set|is required)|(?:dedicated|own) service ?account/i,
    listRemedies({ part, kind, values, workload, isTrial }) {
      const path =
        part === 'other'
          ? findPartSetting(values, part)
          : [
              'controlPlane',
              'advanced',
              part === 'coredns' ? 'workloadServiceAccount' : 'serviceAccount',
              'name',
            ]
      const account =
        part === 'other'
          ? read.string(workload?.podSpec, ['serviceAccountName']) || 'default'
          : read.string(values, path)
      return isTrial && kind === 'pod' && account !== 'default'
        ? [blameTrial(t`Only the trial uses the default service account. The real pods have their own.`)]
        : [{ path, content: allow('serviceAccountName') }]
    },
  },
  {
    pattern: /\b(?:naked|bare|standalone|unmanaged) pods?\b|owner ?references?|scheduling ?gates?/i,
    listRemedies: ({ isTrial, part }) =>
      isTrial && part !== 'other'
        ? [blameTrial(t`Only the trial is rejected: the real pods have an owner and no gate.`)]
        : [],
  },
  {
    pattern:
      /(?:matching|corresponding|\bno|without|needs|requires) (?:an? )?(?:pod ?disruption ?budget|PDB|network ?policy)/i,
    listRemedies: ({ isTrial }) => [
      {
        text: isTrial
          ? t`The trial has no disruption budgets or network policies, so it cannot check whether yours meet this rule.`
          : t`Give it the disruption budget or network policy that the message asks for.`,
      },
    ],
  },
]

export const claimDemands: readonly Demand[] = [
  {
    pattern: /storage.?class|(?<!priority |runtime |ingress |QoS )\bclass/i,
    listRemedies: ({ part, values }) => [
      { path: findClaimSetting(values, part, 'storageClass'), content: allow('storageClassName') },
    ],
  },
]
