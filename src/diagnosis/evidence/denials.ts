import type { TrialObjectKind } from '../../core/cluster/topology/trial/names.ts'
import { startsWithPrompt } from '../../core/text/paste/terminal.ts'

// Finds the extent and the object of an error in which an API server rejects something. Policy engines write
// several lines, and Kyverno names the object only in the third.

export const denialPattern =
  /denied (?:the )?request|violates PodSecurity|m(?:ax|in)imum \S{1,30} usage per|limit to request ratio per/

/** Enough for a bundle of policies in a narrow terminal. */
const maxErrorLines = 300
export const maxErrorLength = 20_000

export const rejectionStartPattern =
  /Error from server|error when creating "|The \w+ "[^"]{1,100}" is invalid/

const otherOutputPatterns: readonly RegExp[] = [
  rejectionStartPattern,
  /server-side apply failed/,
  /^\s*(?:\* (?!spec|metadata)|Error: |Warning: |\{"(?:level|ts)"|\d{4}-\d\d-\d\d[ T]|[EIW]\d{4} )/,
  /(?:^|\s)(?:Warning|Normal)\s+[A-Z]\w+\s/,
  /^(?:NAME|NAMESPACE|LAST SEEN|Name:|Resources) {2}/,
  /\dof\d+ created/,
]

/** Only Kyverno's and Gatekeeper's own lines continue an error after an empty line. */
const continuationPattern = /^(?:\s|$|resource |policy |\[|[a-z][\w.-]*:)/

const ciTimestampPattern = /^\d{4}-[\d-]{5}T[\d:.]+Z /

export function takeErrorLines(lines: readonly string[], lineIndex: number): readonly string[] {
  const errorLines: string[] = []
  for (const rawLine of lines.slice(lineIndex, lineIndex + maxErrorLines)) {
    const line = rawLine.slice(0, maxErrorLength).replace(ciTimestampPattern, '')
    const isOtherOutput =
      startsWithPrompt(line) ||
      otherOutputPatterns.some((pattern) => pattern.test(line)) ||
      (errorLines.at(-1)?.trim() === '' && !continuationPattern.test(line))
    if (isOtherOutput && errorLines.length > 0) break
    // A log has the error as a JSON string.
    errorLines.push(line.replaceAll('\\"', '"').replaceAll('\\n', ' '))
  }
  return errorLines
}

const deniedObjectPatterns: readonly RegExp[] = [
  /(?:resource|policy) (?<kind>[A-Z]\w+)\/(?<namespace>[a-z\d-]*)\/(?<name>[a-z\d.-]*) (?:was|for)/,
  /object (?<namespace>[a-z\d-]*)\/(?<name>[a-z\d.-]+) \S+ Kind=(?<kind>\w+)/,
  /(?<![\w.])(?<kind>\w+)(?:\.[\w.]+)? "(?<name>[a-z\d.-]+)" is (?:forbidden|invalid)/,
  /\b(?<kind>Pod)[/ <]{1,2}(?<name>coredns-[a-z\d-]+)/,
  /cannot patch "(?<name>[a-z\d.-]+)" with kind (?<kind>\w+)/,
  /[Cc]reate (?<kind>Pod|Claim) (?<name>[a-z\d.-]+) /,
  /"controller": ?"(?<kind>pod)".{0,300}"namespace": ?"kube-system", ?"name": ?"(?<name>coredns-[a-z\d-]+)"/,
]

export interface DeniedObject {
  readonly kind: string | undefined
  readonly name: string | undefined
  readonly namespace: string | undefined
}

export function findDeniedObject(error: string): DeniedObject {
  const { kind, name, namespace } =
    deniedObjectPatterns.map((pattern) => pattern.exec(error)).find(Boolean)?.groups ?? {}
  // A pod that was never created lacks the last part of its name.
  return { kind, name: name?.replace(/-$/, '') || undefined, namespace: namespace || undefined }
}

/** Takes a kind or a resource, such as `Pod` or `pods`. */
export function classifyKind(kind = ''): TrialObjectKind | null {
  if (/^pods?$/i.test(kind)) return 'pod'
  if (/^(?:persistentvolume)?claims?$/i.test(kind)) return 'claim'
  if (/^(?:cluster)?roles?$/i.test(kind)) return 'role'
  if (/^(?:resourcequota|limitrange)s?$/i.test(kind)) return 'limits'
  return /^(?:deployment|(?:stateful|daemon|replica)set|(?:cron)?job)s?$/i.test(kind) ? 'workload' : null
}
