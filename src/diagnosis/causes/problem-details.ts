import type { JsonObject, Path } from '../../core/text/json.ts'
import type { DiagnosisReferenceData } from '../reference-data.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { findClusterMembership } from '../evidence/owner.ts'
import type { ObservedProblem, OutputWithClusters } from './problems.ts'
import { findPathOfUnknownField, findSettingInMessage, describeVersionsWithSetting } from '../setting.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import { isRankedBefore } from '../symptoms/precedence-groups.ts'

// A symptom in the pasted text can have several causes. This file collects the details from the text that
// help to choose between the causes.

export interface ProblemDetails {
  /** A symptom, together with its `subject`: the Kubernetes object that has the symptom. */
  readonly problem: ObservedProblem
  /** The text in which clues are searched: the whole pasted text, or only a part of a very long log. */
  readonly searchText: string
  /** The setting that the error message names. */
  readonly settingPath: Path | null
  /** The chart versions that have this setting, if only some do: "from 0.24 on". */
  readonly settingVersionRange: string | null
  readonly failedDnsLookup: FailedDnsLookup | null
  /** Whether the pasted text links the problem to a virtual cluster. */
  readonly involvesVirtualCluster: boolean
}

/** A name that DNS could not resolve. */
interface FailedDnsLookup {
  readonly hostname: string
  /**
   * For the name of a Kubernetes Service, whether the lookup came from inside or outside a cluster. Null for
   * any other hostname.
   */
  readonly origin: 'inside' | 'outside' | null
}

interface PodName {
  readonly name: string
  readonly namespace: string | undefined
}

const schemaErrorPattern = /[Aa]dditional propert/

export function collectProblemDetails(
  foundProblem: ObservedProblem,
  outputWithClusters: OutputWithClusters,
  values: JsonObject | null,
  { findSettingVersions, settingVersionTree }: DiagnosisReferenceData,
): ProblemDetails {
  const { evidence } = outputWithClusters
  const problem = { ...foundProblem, subject: completeSubject(foundProblem, outputWithClusters) }
  const { symptom, logSources, lineIndex } = problem
  const message = evidence.messageLines[lineIndex] ?? ''
  const searchText = extractSearchText(evidence, lineIndex)
  // Helm's schema errors span several lines, so the setting may be on another line than the message.
  const textWithSetting = schemaErrorPattern.test(searchText) ? searchText : message
  const settingPath =
    symptom.id === 'config-unknown-field'
      ? findPathOfUnknownField(message, values, settingVersionTree)
      : findSettingInMessage(textWithSetting, findSettingVersions)
  const mayBeVersionMismatch = symptom.causes?.some((cause) => cause.isVersionMismatch)
  return {
    problem,
    searchText,
    settingPath,
    settingVersionRange:
      settingPath && mayBeVersionMismatch
        ? describeVersionsWithSetting(settingPath, findSettingVersions)
        : null,
    failedDnsLookup: symptom.id === 'address-unknown' ? parseFailedLookup(message, logSources) : null,
    involvesVirtualCluster: hasLinkToVirtualCluster(problem, outputWithClusters, searchText),
  }
}

const maxFullySearchedLines = 3000
const nearbyLineCount = 60

/** Returns the whole pasted text. Of a very long log, it returns only the lines around the given line. */
function extractSearchText({ allLines }: ParsedOutput, lineIndex: number): string {
  const isLongLog = allLines.length > maxFullySearchedLines
  if (!isLongLog) return allLines.join('\n')
  return allLines.slice(Math.max(0, lineIndex - nearbyLineCount), lineIndex + nearbyLineCount).join('\n')
}

/**
 * Matches the names of vCluster and its vendor, or one of its roles and service accounts, such as
 * `role "vc-a"`.
 */
const vclusterMentionPattern = /vcluster|loft\.sh|(?:roles?|accounts?)\S* "vc-/i

function hasLinkToVirtualCluster(
  { subject, logSources }: ObservedProblem,
  { knownClusters, deploymentMode }: OutputWithClusters,
  searchText: string,
): boolean {
  if (subject.cluster !== undefined || logSources.has('syncer')) return true
  // A subject that has a name but no cluster is not linked, whatever the rest of the text mentions.
  if (subject.name !== undefined) return false
  return knownClusters.size > 0 || deploymentMode !== null || vclusterMentionPattern.test(searchText)
}

/**
 * Returns the subject of a problem. The subject has no name if the user pasted a log without the name of its
 * pod. In that case, the pod is guessed from the rest of the text.
 */
function completeSubject(
  { symptom, subject }: ObservedProblem,
  { evidence, knownClusters }: OutputWithClusters,
): SubjectOfLine {
  if (subject.name !== undefined) return subject
  const buildSubject = (name: string, namespace: string | undefined): SubjectOfLine => {
    const membership = findClusterMembership(name, namespace, evidence, knownClusters)
    return { ...subject, name, namespace: namespace ?? membership.cluster?.namespace, ...membership }
  }

  // Helm does not say which release is locked, but `helm history` and `helm list` do.
  if (symptom.id === 'helm-operation-pending') {
    const locked = evidence.objects.filter(
      ({ kind, status }) => kind === 'release' && status?.startsWith('pending-'),
    )
    const release = locked.find(({ name }) => knownClusters.has(name)) ?? locked[0]
    if (release) return { ...buildSubject(release.name, release.namespace), kind: 'release' }
  }

  // The first guess is the only pod that is not ready.
  const unreadyPod = occursAfterPodCreation(symptom) ? findOnlyUnreadyPod(evidence) : undefined
  if (unreadyPod) return buildSubject(unreadyPod.name, unreadyPod.namespace)

  // Some symptoms can occur in any pod, so only the pod's name shows whether vCluster is involved. For these
  // symptoms, we make a second guess: the only pod that the user mentions.
  if (symptom.alsoOccursWithoutVcluster) {
    const mentionedPod = findOnlyMentionedPod(evidence.messageLines)
    if (mentionedPod) return buildSubject(mentionedPod.name, mentionedPod.namespace ?? subject.namespace)
  }
  return subject
}

/**
 * Checks whether a symptom occurs only once pods exist. Symptoms are ranked in the order in which they can
 * occur while a virtual cluster starts. The last rank before any pod exists is that the host cluster rejects
 * an object.
 */
function occursAfterPodCreation(symptom: ObservedProblem['symptom']): boolean {
  const lastRankWithoutPods = 'rejected-object'
  return isRankedBefore(lastRankWithoutPods, symptom.rankedAs)
}

function findOnlyUnreadyPod({ objects }: ParsedOutput): ParsedOutput['objects'][number] | undefined {
  const unreadyPods = objects.filter((object) => object.kind === 'pod' && object.isReady === false)
  return unreadyPods.length === 1 ? unreadyPods[0] : undefined
}

/** A text with this many lines or more is too long to be the user's own description of the problem. */
const handwrittenTextLineLimit = 200
/** Matches "pod web-0 in namespace shop", also without the namespace. */
const podMentionPattern =
  /\b[Pp]od (?:is |called )?"?(?<name>[a-z0-9][a-z0-9-]*-\d+)\b(?:.*\bnamespace "?(?<namespace>[a-z0-9-]+))?/

/** Finds the pod that the user's own description mentions, if all mentions name the same pod. */
function findOnlyMentionedPod(lines: readonly string[]): PodName | undefined {
  if (lines.length >= handwrittenTextLineLimit) return undefined
  let firstMention: PodName | undefined
  for (const line of lines) {
    const { name, namespace } = podMentionPattern.exec(line)?.groups ?? {}
    if (name === undefined) continue
    firstMention ??= { name, namespace }
    if (name !== firstMention.name) return undefined
  }
  return firstMention
}

/** Matches `lookup a.b.svc on 10.96.0.10:53: no such host`. */
const failedLookupPattern = /lookup (?<hostname>[^\s:]+?)\.?(?: on (?<server>\S+?):53)?: no such host/
/** Matches the DNS name of a Service, such as `a.b.svc` or `a.vcluster-a`. */
const serviceHostnamePattern = /\.svc(?:\.|$)|\.cluster\.local$|^[a-z0-9-]+\.vcluster-[a-z0-9-]+$/

function parseFailedLookup(line: string, logSources: ObservedProblem['logSources']): FailedDnsLookup | null {
  const { hostname, server } = failedLookupPattern.exec(line)?.groups ?? {}
  if (hostname === undefined) return null
  if (!serviceHostnamePattern.test(hostname)) return { hostname, origin: null }
  const isFromInside = server !== undefined && isLookupFromCluster(server, logSources)
  return { hostname, origin: isFromInside ? 'inside' : 'outside' }
}

/** Matches the usual addresses of a cluster's DNS server, such as `10.96.0.10`. */
const clusterDnsServerPattern = /\.0\.10$|^169\.254\.20\.10$/
/** Matches an address of the computer itself or of a home network. */
const localAddressPattern = /^(?:127|192\.168)\./
/**
 * Programs whose lookups are assumed to come from inside a cluster, unless the DNS server shows otherwise.
 */
const inClusterLogSources = ['argo-cd', 'flux', 'unknown'] as const

function isLookupFromCluster(dnsServer: string, logSources: ObservedProblem['logSources']): boolean {
  if (clusterDnsServerPattern.test(dnsServer)) return true
  if (localAddressPattern.test(dnsServer)) return false
  return inClusterLogSources.some((logSource) => logSources.has(logSource))
}
