import type { TrialName, TrialObjectKind } from '../../core/cluster/topology/trial/names.ts'
import {
  type Workload,
  findControlPlaneWorkload,
  listObjectsOfManifests,
} from '../../core/cluster/topology/workloads.ts'
import { listHostPods } from '../../core/cluster/topology/pods/host-pods.ts'
import { parseMinorNumber } from '../../core/text/formats/minor.ts'
import type { Path } from '../../core/text/json.ts'
import { formatPath, read } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'
import type { DiagnosisInput } from '../input.ts'
import { maskSecrets } from '../mask-secrets.ts'
import { type SettingAtFault, type SettingVersionsLookup, buildSettingAtFault } from '../setting.ts'
import type { RepairStep } from '../symptoms/symptom.ts'
import { findAdmissionCause } from './causes.ts'
import { adviseOnMissingRights, type RightsStep } from './missing-rights.ts'
import { claimDemands, podDemands } from './policy-demands.ts'
import {
  type RuleRemedy,
  type RequiredChange,
  type Violation,
  removeNames,
  requireExemption,
  splitViolations,
} from './violation.ts'
import { otherContextDemand } from './security-demands.ts'

// Turns the host's rejections of a release's objects into one step for each setting, in a trial and in a
// real installation alike.

export interface Rejection {
  /** The whole error in one line. */
  readonly text: string
  readonly part: TrialName['part'] | null
  readonly kind: TrialObjectKind | null
  /** Tells the user's own manifests apart. */
  readonly workload?: Workload | undefined
}

export interface AdmissionAdvice {
  readonly steps: readonly RepairStep[]
  readonly setting: SettingAtFault | null
  readonly isOnlyTrialRejected: boolean
}

interface AdviceOptions {
  readonly isTrial: boolean
  readonly findSettingVersions: SettingVersionsLookup
}

type ReleaseFacts = Pick<Violation, 'values' | 'chartMinor'> & AdviceOptions
type OwnedRemedy = RuleRemedy & { readonly owner: string } & Pick<RightsStep, 'settingPath'>

export function adviseOnRejections(
  rejections: readonly Rejection[],
  input: Pick<DiagnosisInput, 'values' | 'valuesAnalysis' | 'chartVersion'>,
  options: AdviceOptions,
): AdmissionAdvice {
  const { manifests = [], effectiveValues: values = input.values ?? {} } = input.valuesAnalysis ?? {}
  const chartLabel = read.string(findControlPlaneWorkload(manifests)?.object, ['metadata', 'labels', 'chart'])
  const chartMinor = parseMinorNumber(input.chartVersion ?? chartLabel.replace('vcluster-', ''))
  const facts = { ...options, values, chartMinor }
  const pods = manifests.length > 0 ? listHostPods(listObjectsOfManifests(manifests), values) : []
  // A real installation creates CoreDNS and the backup job later, in the same namespace.
  const isRestricted =
    !options.isTrial &&
    rejections.some(({ text, part }) => part !== 'coredns' && text.includes('PodSecurity "restricted'))
  const laterRejections = pods
    .filter(
      ({ part, isEstimated }) =>
        isRestricted && !isEstimated && part !== 'other' && rejections.every((other) => other.part !== part),
    )
    .map(({ part }): Rejection => ({ text: restrictedFields, part, kind: 'pod' }))
  const remedies = [...rejections, ...laterRejections].flatMap((rejection): readonly OwnedRemedy[] => {
    const rightsSteps = adviseOnMissingRights(rejection.text, input)
    if (rightsSteps.length > 0) return rightsSteps.map((step) => ({ ...step, owner: '' }))
    const { advice } = findAdmissionCause(rejection.text)
    if (advice) return [{ owner: '', text: advice() }]
    const pod = pods.find(({ part }) => part === rejection.part && part !== 'other')
    const owner = describeOwner(rejection)
    if (pod?.isEstimated)
      return splitViolations(rejection.text).map((text) => ({
        owner,
        text: t`Its pod comes from controlPlane.coredns.overwriteManifests, which must meet this rule: ${quote(text)}`,
      }))
    return listRemedies({ ...rejection, workload: rejection.workload ?? pod?.workload }, facts).map(
      (remedy) => ({ ...remedy, owner }),
    )
  })
  const path =
    remedies.find((remedy) => 'path' in remedy)?.path ??
    remedies.find(({ settingPath }) => settingPath)?.settingPath
  return {
    steps: groupRemedies(remedies).map(buildStep),
    setting: path
      ? buildSettingAtFault(path, isManifest(path) ? null : input.values, options.findSettingVersions)
      : null,
    isOnlyTrialRejected: remedies.length > 0 && remedies.every((remedy) => 'isOnlyTrial' in remedy),
  }
}

const isManifest = (path: Path): boolean => path.at(-1)?.startsWith('manifests') === true

const maxQuoteLength = 400

function quote(violation: string): string {
  // Kyverno repeats a rule for the workload, under another name and path.
  const text = maskSecrets(violation).replaceAll(
    / rule \S+ failed at path [^\s']+|autogen-(?:cronjob-)?/g,
    '',
  )
  return `“${text.slice(0, maxQuoteLength)}${text.length > maxQuoteLength ? '…' : ''}”`
}

/** With the chart's default user, all that "restricted" demands is missing, even if the paste is cut off. */
const defaultUserPattern = /PodSecurity "restricted.{0,2000}"syncer" must not set runAsUser=0/
const restrictedFields = 'runAsNonRoot allowPrivilegeEscalation capabilities seccompProfile'

function listRemedies(
  { text: error, part, kind, workload }: Rejection,
  facts: ReleaseFacts,
): readonly RuleRemedy[] {
  const texts = [...splitViolations(error), ...(defaultUserPattern.test(error) ? [restrictedFields] : [])]
  if (texts.length === 0)
    return [
      { text: t`The message is cut off before the rule. For an event, kubectl describe shows all of it.` },
    ]
  const { demands: exactDemands } = findAdmissionCause(error)
  const policyDemands = [...(kind === 'claim' ? [] : podDemands), ...(kind === 'pod' ? [] : claimDemands)]
  return texts.flatMap((text): readonly RuleRemedy[] => {
    const words = exactDemands ? text : removeNames(text)
    const demands = (exactDemands ?? policyDemands).filter(({ pattern }) => pattern.test(words))
    if (demands.length === 0 && otherContextDemand.pattern.test(text)) demands.push(otherContextDemand)
    if (part === 'role' || part === 'limits')
      return [
        { text: t`No setting is known for this rule. Ask an administrator for an exemption: ${quote(text)}` },
      ]
    if (demands.length === 0)
      return [
        {
          text: t`No setting is known for this rule. If it demands labels, a registry or a security context, try “Policies of the host” in the wizard’s step Pods and images. Otherwise, ask an administrator for an exemption: ${quote(text)}`,
        },
      ]
    if (part === null)
      return [
        {
          text: t`Diagnose the whole answer together with its values file, to find the object that breaks this rule: ${quote(text)}`,
        },
      ]
    const violation = { ...facts, text, part, kind: kind ?? 'pod', workload: workload ?? null }
    const remedies = demands.flatMap((demand) => demand.listRemedies(violation))
    if (remedies.length === 0 && text !== restrictedFields)
      return [
        {
          text: t`These values seem to meet this rule. If they are rejected, ask an administrator whether it demands more, or a webhook has injected a container: ${quote(text)}`,
        },
      ]
    return remedies.map((remedy) =>
      'path' in remedy && !isInChart(remedy.path, facts)
        ? requireExemption(t`This chart has no setting for the rule ${quote(text)}.`)
        : remedy,
    )
  })
}

/** The chart does not list what is inside these. */
const freeFormKeyPattern = /^(?:resources|plugins?|(?:sidecar|init)Containers)$/

function isInChart(path: Path, { chartMinor, findSettingVersions }: ReleaseFacts): boolean {
  if (path.some((key) => freeFormKeyPattern.test(key))) return true
  const lifetime = findSettingVersions(path)
  if (!lifetime || chartMinor === null) return lifetime !== null
  return (
    chartMinor >= (parseMinorNumber(lifetime.first) ?? 0) &&
    chartMinor <= (parseMinorNumber(lifetime.last) ?? Infinity)
  )
}

function describeOwner({ part, workload }: Rejection): string {
  const other = workload ? `${workload.kind} ${workload.name}` : t`Host manifest`
  const owners = {
    'control-plane': t`Control plane`,
    etcd: 'etcd',
    coredns: 'CoreDNS',
    backup: t`Backup job`,
    role: 'Role',
    limits: t`Quota or LimitRange`,
    other,
  }
  return part ? owners[part] : ''
}

type RemedyGroup = [OwnedRemedy, ...OwnedRemedy[]]

/** What no value solves comes first, because it decides whether the rest is worth doing. */
function groupRemedies(remedies: readonly OwnedRemedy[]): readonly RemedyGroup[] {
  const groups = new Map<string, RemedyGroup>()
  for (const remedy of remedies.toSorted((a, b) => Number('path' in a) - Number('path' in b))) {
    const key = 'path' in remedy ? getStepKey(remedy) : remedy.text
    const group = groups.get(key)
    if (group) group.push(remedy)
    else groups.set(key, [remedy])
  }
  return [...groups.values()]
}

/** A manifest is one setting for all of its containers, which need different changes. */
const getStepKey = ({ path, control, content }: RequiredChange): string =>
  [formatPath(path), control, isManifest(path) && content].join(' ')

const listUnique = (texts: readonly (string | null | undefined)[]): readonly string[] => [
  ...new Set(texts.flatMap((text) => text || [])),
]

function buildStep(group: RemedyGroup): RepairStep {
  const owners = listUnique(group.map(({ owner }) => owner)).map((owner) => {
    const names = listUnique(
      group.filter((remedy) => remedy.owner === owner).map(({ container }) => container && `"${container}"`),
    )
    if (names.length === 0) return owner
    return names.length === 1
      ? t`${owner} (container ${names.join('')})`
      : t`${owner} (containers ${names.join(', ')})`
  })
  const prefix = owners.length > 0 ? `${owners.join(', ')}: ` : ''
  const [first] = group
  if (!('path' in first)) return { text: prefix + first.text }
  const changes = group.filter((remedy) => 'path' in remedy)
  const contents = listUnique(changes.map(({ content }) => content)).join(', ')
  const sentences = [
    t`In ${formatPath(first.path)}, set ${contents}.`,
    ...listUnique(changes.map(({ note }) => note)),
  ]
  return {
    text: prefix + sentences.join(' '),
    editsValuesFile: true,
    ...(first.control && { control: first.control }),
  }
}
