import type { ReleasePart } from '../../core/cluster/topology/resources/part-settings.ts'
import type { TrialObjectKind } from '../../core/cluster/topology/trial/names.ts'
import { type Workload, listAllContainers } from '../../core/cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { read } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'
import type { PolicyControl } from '../symptoms/symptom.ts'

// A violation is one rule that one object breaks. This file splits an error into them, and finds the
// containers that each is about.

export interface Violation {
  readonly text: string
  readonly part: ReleasePart
  readonly kind: TrialObjectKind
  /** Null without a values file. */
  readonly workload: Workload | null
  readonly values: JsonObject
  readonly chartMinor: number | null
  readonly isTrial: boolean
}

export interface RequiredChange {
  readonly path: Path
  /** Completes "set … in PATH". */
  readonly content: string
  readonly container?: string | null
  readonly control?: PolicyControl | undefined
  readonly note?: string | undefined
}

/** Says why no value helps. */
export interface Remark {
  readonly text: string
  readonly container?: string | null
  readonly isOnlyTrial?: true
}

export type RuleRemedy = RequiredChange | Remark

/** Something that hosts require of objects. */
export interface Demand {
  readonly pattern: RegExp
  /** Empty if the values already meet it. */
  readonly listRemedies: (violation: Violation) => readonly RuleRemedy[]
}

const maxViolations = 100

/** The first format that fits decides. `start` matches up to the first violation. */
const errorFormats: readonly { readonly start: RegExp; readonly separator: RegExp | null }[] = [
  // Kyverno: `policy: rule: 'message' rule: 'message'`
  {
    start: /following policies|for resource violations?:/,
    separator: /(?<!validation) (?=[a-z][\w.-]*: [a-z][\w.-]*: )|(?<=[.'/]) (?=[a-z][\w.-]*: )/,
  },
  // Gatekeeper: `[constraint] message [constraint] message`
  { start: /denied the request: ?(?=\[)/, separator: /(?=\[(?:denied by )?[a-z][\w.-]*\] [^[])/ },
  { start: /denied (?:the )?request:?/, separator: null },
  { start: /violates PodSecurity "[^"]*":/, separator: /(?<=\)), / },
  {
    start: /is (?:forbidden|invalid):/,
    separator: /, (?=m(?:ax|in)imum |\S+ max limit|spec\.\S+requests)|; /,
  },
]

export function splitViolations(error: string): readonly string[] {
  for (const { start, separator } of errorFormats) {
    const match = start.exec(error)
    if (!match) continue
    const rest = error.slice(match.index + match[0].length)
    const texts = separator ? rest.split(separator, maxViolations) : [rest]
    return texts.map((text) => text.trim()).filter((text) => /\p{L}/u.test(text))
  }
  return [error]
}

/** Names of policies, rules, images and labels can contain any word, so they say nothing about a demand. */
const namePatterns: readonly RegExp[] = [
  /^\[(?:denied by )?[\w.-]+\]|^(?:[a-z][a-z\d.-]*: ){1,2}|\b(?:rule|Policy) \S+ failed/g,
  /https?:\/\/\S+|(?<![\w./:-])[\w.:-]+\/[\w./-]+[:@][\w.:@-]+|\{"[^{}:]*"\}/g,
]

export const removeNames = (text: string): string =>
  namePatterns.reduce((rest, pattern) => rest.replaceAll(pattern, ' '), text)

/** The containers of all chart versions. */
const chartContainerPatterns: Partial<Record<ReleasePart, RegExp>> = {
  'control-plane':
    /^(?:syncer|kubernetes|vcluster(?:-copy)?|kube-(?:apiserver|controller-manager|scheduler(?:-manager)?))$/,
  etcd: /^etcd$/,
  coredns: /^coredns$/,
}

export const isChartContainer = (part: ReleasePart, name: string | null): boolean =>
  name === null ? part in chartContainerPatterns : chartContainerPatterns[part]?.test(name) === true

/** Forms in which the word can only be a name, such as `container <web>` or `containers "a", "b"`. */
const containerNamePatterns: readonly RegExp[] = [
  /[Cc]ontainers?:? ((?:[<"'`]{1,2}[a-z\d-]+[>"'`]{1,2}(?:, )?)+)/g,
  /(?:[Cc]ontainers?|[Cc]ontainer is not allowed|\.[\w-]+ for): ([a-z\d-]+(?:, ?[a-z\d-]+)*)(?=$|[,.'"])/g,
  /[Cc]ontainer ([a-z\d]+(?:-[a-z\d]+)+|[a-z\d]+(?= is attempting)) (?:is|has|must|does|needs|in)\b/g,
]

/** The words of a policy that stand where a name could. */
const fieldNamePattern =
  /^(?:cpu|memory|ephemeral-storage|limits|requests|resources|image|capabilities|privileged)$/

export function findNamedContainers(text: string, isKnown: (name: string) => boolean): readonly string[] {
  const findWords = (pattern: RegExp): readonly string[] =>
    [...text.matchAll(pattern)].flatMap(([, names = '']) => names.match(/[a-z\d-]+/g) ?? [])
  const names = [
    ...containerNamePatterns.flatMap(findWords).filter((name) => !fieldNamePattern.test(name)),
    ...findWords(/[Cc]ontainers?:? \[?([a-z\d-]+(?:(?:, | and )[a-z\d-]+)*)/g).filter(isKnown),
  ]
  return [...new Set(names)]
}

/** For an error that names no object. Images prove nothing: the backup job has that of etcd. */
export function findPartByContainer(error: string): ReleasePart | null {
  const parts = (['control-plane', 'etcd', 'coredns'] as const).filter((part) => {
    const isOwn = (name: string): boolean => isChartContainer(part, name)
    return findNamedContainers(error, isOwn).some(isOwn)
  })
  return parts.length === 1 ? (parts[0] ?? null) : null
}

const getName = (container: JsonObject): string => read.string(container, ['name'])

/**
 * Builds the remedies for each container at fault: those that the message names, or else those that fail the
 * test. The name is null for a manifest whose containers are unknown.
 */
export function remedyContainers(
  { text, part, workload }: Violation,
  isMet: (container: JsonObject, workload: Workload) => boolean,
  buildRemedy: (name: string | null) => RuleRemedy | readonly RuleRemedy[],
): readonly RuleRemedy[] {
  const containers = workload ? listAllContainers(workload) : []
  const isOwn = (name: string): boolean =>
    isChartContainer(part, name) || containers.some((container) => getName(container) === name)
  const named = findNamedContainers(text, isOwn)
  const isUnknownManifest = !workload && !isChartContainer(part, null)
  const usualNames = part === 'control-plane' ? ['syncer', 'kubernetes'] : [isUnknownManifest ? null : part]
  const failing: readonly (string | null)[] = workload
    ? containers.filter((container) => !isMet(container, workload)).map(getName)
    : usualNames
  // Kyverno names no container, but gives the position of the first that fails.
  const index = Number(/\/containers\/(\d+)\//.exec(text)?.[1])
  const isBeyondOwn = !isUnknownManifest && index >= (workload?.containers.length ?? 1)
  if (isBeyondOwn && !workload) return [blameInjection(workload)]
  const remedies = (named.length > 0 ? named : failing).flatMap(
    (container): RuleRemedy | readonly RuleRemedy[] => {
      if (container !== null && !isOwn(container) && !isUnknownManifest)
        return { ...blameInjection(workload), container }
      const isSetAlready = containers.map(getName).includes(container ?? '') && !failing.includes(container)
      const note = isSetAlready
        ? t`If your values have this already, ask an administrator what else the rule demands.`
        : undefined
      return [buildRemedy(container)].flat().map((remedy) => Object.assign({ container, note }, remedy))
    },
  )
  return isBeyondOwn ? [blameInjection(workload), ...remedies] : remedies
}

function blameInjection(workload: Workload | null): Remark {
  const origin = workload
    ? t`A webhook of the host has injected the rejected container.`
    : t`Unless your values add the rejected container, a webhook of the host has injected it.`
  return { text: `${origin} ${t`Ask an administrator to correct that webhook, or for an exemption.`}` }
}

export const requireExemption = (reason: string): Remark => ({
  text: `${reason} ${t`No value helps: ask an administrator for an exemption.`}`,
})
