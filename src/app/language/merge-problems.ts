import { type Finding, type Fix, isPathPrefix, type Path } from '../../core/index.ts'
import type { TextProblem, TextFix } from '../../core/checks/language/index.ts'

// The values editor has two sources of messages: problems in the text, such as syntax errors and unknown
// keys, and findings of the rules. This file merges them, so that nothing is reported or offered twice.

/** A fix that the editor can offer: the text edit for a problem, or the fix of a finding. */
type FixCandidate =
  | { readonly kind: 'text'; readonly title: string; readonly fix: TextFix }
  | { readonly kind: 'finding'; readonly title: string; readonly fix: Fix }

/** Omits each problem about a value that an error or warning of the rules explains better. */
export function omitProblemsCoveredByFindings(
  problems: readonly TextProblem[],
  findings: readonly Finding[],
): readonly TextProblem[] {
  const coveringFindings = findings.filter(
    (finding) => finding.severity !== 'info' && !finding.traits?.isSchemaViolation,
  )
  const coveredPathKeys = new Set(coveringFindings.flatMap(({ paths }) => paths.map(toPathKey)))
  const reportedPaths = findings.flatMap(({ paths }) => paths)
  const isReported = (path: Path): boolean =>
    reportedPaths.some((other) => isPathPrefix(other, path) || isPathPrefix(path, other))
  return problems.filter(({ code, path }) => {
    // The finding marks the later key, and the problem the earlier one.
    if (code === 'duplicate-key') return findings.some(({ rule }) => rule === 'value-key-twice')
    // There is no finding if the value is in a disabled section, which Kubernetes never sees.
    if (code === 'kubernetes' && !isReported(path)) return false
    return !coveredPathKeys.has(toPathKey(path))
  })
}

/**
 * Lists the fixes with the most likely one first: text edits, then safe fixes, then all other fixes. Of two
 * fixes with the same title, the first is kept. That favours a text edit, which changes nothing else.
 */
export function rankFixCandidates(
  problems: readonly TextProblem[],
  findings: readonly Finding[],
): readonly FixCandidate[] {
  const candidatesByTitle = new Map<string, FixCandidate>()
  for (const candidate of [...listTextCandidates(problems), ...listFindingCandidates(findings)]) {
    if (!candidatesByTitle.has(candidate.title)) candidatesByTitle.set(candidate.title, candidate)
  }
  return [...candidatesByTitle.values()]
}

function listTextCandidates(problems: readonly TextProblem[]): readonly FixCandidate[] {
  const candidates: FixCandidate[] = []
  for (const { fix } of problems) {
    if (fix) candidates.push({ kind: 'text', title: fix.title, fix })
  }
  return candidates
}

/** Lists the fixes of the findings and their alternatives, with the safe ones first. */
function listFindingCandidates(findings: readonly Finding[]): readonly FixCandidate[] {
  const fixes: Fix[] = []
  for (const { fix, alternatives = [] } of findings) {
    if (fix) fixes.push(fix, ...alternatives)
  }
  const safeFixes = fixes.filter((fix) => fix.kind === 'safe')
  const fixesToConfirm = fixes.filter((fix) => fix.kind !== 'safe')
  return [...safeFixes, ...fixesToConfirm].map((fix) => ({ kind: 'finding', title: fix.title, fix }))
}

function toPathKey(path: Path): string {
  return JSON.stringify(path)
}
