import { nonRootUserId } from '../../core/chart/facts/restricted-contexts.ts'
import { valuePaths } from '../../core/cluster/topology/paths.ts'
import {
  corednsCapability,
  describePrivilegedLevel,
  firstMinorWithCorednsContexts,
  hasOwnCorednsContext,
} from '../../core/cluster/topology/pods/coredns-pod.ts'
import { findContextSetting, getContextPaths } from '../../core/cluster/topology/pods/host-pods.ts'
import { findPartSetting } from '../../core/cluster/topology/resources/part-settings.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { read } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'
import type { PolicyControl } from '../symptoms/symptom.ts'
import {
  type Demand,
  type RuleRemedy,
  type RequiredChange,
  type Violation,
  isChartContainer,
  remedyContainers,
  requireExemption,
} from './violation.ts'

// What policies demand of security contexts.

/** @param isMet gets the context of a container, with what it inherits from its pod */
const defineContextDemand = (
  pattern: RegExp,
  isMet: (context: JsonObject, violation: Violation) => boolean,
  buildRemedy: (violation: Violation, container: string | null) => RuleRemedy | readonly RuleRemedy[],
): Demand => ({
  pattern,
  listRemedies: (violation) =>
    remedyContainers(
      violation,
      (container, { podSpec }) =>
        isMet(
          { ...read.object(podSpec, ['securityContext']), ...read.object(container, ['securityContext']) },
          violation,
        ),
      (name) => buildRemedy(violation, name),
    ),
})

const setInContainer =
  (content: string, control?: PolicyControl) =>
  ({ part, values }: Violation, name: string | null): RequiredChange => ({
    path: findContextSetting(values, part, name),
    content,
    control: isChartContainer(part, name) ? control : undefined,
    ...(part === 'coredns' &&
      !hasOwnCorednsContext(values, 'containerSecurityContext') && {
        note: t`This replaces its whole default context, so repeat the other fields of the trial’s pod.`,
      }),
  })

const setInPod = ({ part, values }: Violation, content: string, control?: PolicyControl): RequiredChange =>
  part === 'backup' || part === 'other'
    ? { path: findPartSetting(values, part), content: `securityContext: {${content}}`, container: null }
    : { path: getContextPaths(part).pod, content, container: null, control }

const idRangePattern = /\branges?\b|security context constraint|between \d|(?:than|above|least|>=?) [1-9]\d/i

const describeId = (): string => t`ID is a number that the message allows.`

function changeUser(violation: Violation, name: string | null): readonly RuleRemedy[] {
  const { text, part } = violation
  // Without fsGroup, the new user cannot write to the volumes.
  const hasVolumes = part !== 'coredns' && isChartContainer(part, name)
  const [id, control] = idRangePattern.test(text) ? ['ID', undefined] : [nonRootUserId, 'non-root' as const]
  const change = setInContainer(`runAsNonRoot: true, runAsUser: ${id}, runAsGroup: ${id}`, control)(
    violation,
    name,
  )
  return [
    control ? change : { ...change, note: `${describeId()} ${change.note ?? ''}`.trim() },
    ...(hasVolumes ? [setInPod(violation, `fsGroup: ${id}`, control)] : []),
  ]
}

function changeSeccomp(violation: Violation, name: string | null): RuleRemedy {
  const { part, values, chartMinor } = violation
  const content = 'seccompProfile: {type: RuntimeDefault}'
  if ('seccompProfile' in read.object(values, findContextSetting(values, part, name)))
    return setInContainer(content, 'non-root')(violation, name)
  const change = { ...setInPod(violation, content, 'non-root'), container: name }
  if (part !== 'coredns' || (chartMinor ?? 0) >= firstMinorWithCorednsContexts) return change
  const note = describePrivilegedLevel()
  return chartMinor === null
    ? { ...change, note }
    : { ...change, note, path: valuePaths.podSecurityStandard, content: '"privileged"' }
}

const addedCapabilityPattern = /\badd(?:ed|ing)?\b|disallowed capabilit|non-default capabilit/i

function meetsCapabilities(context: JsonObject, { text, part }: Violation): boolean {
  const added = read.list(context, ['capabilities', 'add'])
  const allowed = part === 'coredns' || text.includes(corednsCapability) ? corednsCapability : null
  if (addedCapabilityPattern.test(text) && !/drop/i.test(text)) return added.length === 0
  return (
    read.list(context, ['capabilities', 'drop']).includes('ALL') && added.every((name) => name === allowed)
  )
}

function changeCapabilities(violation: Violation, name: string | null): RuleRemedy {
  const { part, values, text } = violation
  const forbidsAdded = addedCapabilityPattern.test(text)
  if (part !== 'coredns')
    return setInContainer(`capabilities: {drop: [ALL]${forbidsAdded ? ', add: []' : ''}}`, 'non-root')(
      violation,
      name,
    )
  return forbidsAdded && !hasOwnCorednsContext(values, 'containerSecurityContext')
    ? requireExemption(t`It does not start without ${corednsCapability}.`)
    : setInContainer(`capabilities: {drop: [ALL], add: [${corednsCapability}]}`, 'non-root')(violation, name)
}

const definePodIdDemand = (field: string, pattern: RegExp): Demand => ({
  pattern,
  listRemedies: (violation) => [{ ...setInPod(violation, field), note: describeId() }],
})

export const securityDemands: readonly Demand[] = [
  defineContextDemand(
    /runAs(?:NonRoot|User|Group)|\bnon[- ]?root|\bas (?:the )?root|\broot (?:user|group|is)|disallowed user|\bUID 0|security context constraint/i,
    ({ runAsNonRoot, runAsUser, runAsGroup }, { text }) =>
      runAsNonRoot === true &&
      runAsUser !== 0 &&
      !idRangePattern.test(text) &&
      (Boolean(runAsGroup) || !/group/i.test(text)),
    changeUser,
  ),
  definePodIdDemand('fsGroup: ID', /fsGroup/),
  definePodIdDemand('supplementalGroups: [ID]', /supplementalGroup/),
  defineContextDemand(
    /privilege.?escalation|escalat\w+ (?:of |their )?privileges/i,
    (context) => context['allowPrivilegeEscalation'] === false,
    setInContainer('allowPrivilegeEscalation: false', 'non-root'),
  ),
  defineContextDemand(
    /\bprivileged (?:mode|containers?|pods?|\()|[./]privileged\b|\b(?:be|run|as) privileged/i,
    (context) => context['privileged'] !== true,
    setInContainer('privileged: false', 'non-root'),
  ),
  defineContextDemand(/capabilit(?:y|ies)|\bdrop \W?ALL\b/i, meetsCapabilities, changeCapabilities),
  defineContextDemand(
    /seccomp/i,
    (context) => ['RuntimeDefault', 'Localhost'].includes(read.string(context, ['seccompProfile', 'type'])),
    changeSeccomp,
  ),
  defineContextDemand(
    /read.?only.?root|root ?(?:file ?system|fs)|(?:read.?only|mutable|writable) (?:container )?file ?system|writable root/i,
    (context) => context['readOnlyRootFilesystem'] === true,
    setInContainer('readOnlyRootFilesystem: true', 'read-only-root'),
  ),
]

/** Pod Security also judges rarer fields of a context, such as `procMount`. */
export const otherContextDemand = defineContextDemand(
  /\(containers? "[^)]{1,300}must (?:not )?set/,
  () => false,
  (violation, name) => setInContainer(t`what the message asks for`)(violation, name),
)
