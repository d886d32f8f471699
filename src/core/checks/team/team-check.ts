import { t } from '../../../i18n/index.ts'
import { compareSeverity } from '../../cluster/topology/severity.ts'
import type { Path } from '../../text/json.ts'
import { doesRuleIdMatchFinding } from '../engine/renamed.ts'
import type { Finding, Rule } from '../engine/rule.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { parseValuesPath } from '../../text/values/read-path.ts'
import { isPathPrefix } from '../../text/values/tree.ts'
import {
  type AcceptComment,
  findAcceptComments,
  unusedAcceptRuleId,
  getUnusedAcceptTexts,
} from './comments.ts'
import { maxTeamRuleWork, convertTeamRule, type TeamRuleBudget } from './own-rules.ts'
import type { Team } from './team.ts'

// Applies a team's file (`vcluster-wizard.yaml`) to the findings of the rules: it changes their severities,
// and sets aside those that the team or a comment in the values file has accepted.

/** A finding that somebody has accepted, with the reason. */
export interface AcceptedFinding {
  readonly finding: Finding
  readonly reason: string
  /** The last day on which the acceptance applies, or null if it never expires. */
  readonly until: string | null
  /** The line of the comment, from 1; null if the team's file accepts it. */
  readonly line: number | null
}

/** The findings that remain, and those that were accepted. */
export interface TeamFindings {
  readonly findings: readonly Finding[]
  readonly accepted: readonly AcceptedFinding[]
}

/** What a team adds to the rules of a configuration. */
export interface TeamCheck {
  readonly rules: readonly Rule[]
  /**
   * Applies severities and acceptances. `text` is the values file with its comments; `today` is a date such
   * as `2026-12-17`, or empty.
   */
  applyToFindings(findings: readonly Finding[], text: string, today: string): TeamFindings
}

/** A file with the values, if they are not a plain values file. */
export interface FileWithValues {
  readonly text: string
  /** Missing for a single file. */
  readonly name?: string
}

/** Finds settings in the files. */
type LocateSetting = (path: Path) => { readonly startLine: number; readonly file?: string } | null

/** The files from which a command has read its values. */
export interface ValuesOrigin {
  readonly files: readonly FileWithValues[]
  readonly find: LocateSetting
}

/** An accept comment, with the name of its file if there are several. */
type PlacedComment = AcceptComment & Pick<FileWithValues, 'name'>

/** Creates the check for a team's file. Without a team, it still applies the comments in values files. */
export function buildTeamCheck(team: Team | null, origin?: ValuesOrigin): TeamCheck {
  const { title = t`Your team`, rules = [], severities = {}, accept = [], neverAccept = [] } = team ?? {}
  const severityOverrides = Object.entries(severities)
  // A "binding" finding cannot be accepted, because the team lists its rule under `neverAccept`.
  const isBinding = (finding: Finding): boolean =>
    neverAccept.some((id) => doesRuleIdMatchFinding(id, finding))

  const applyTeamSeverity = (finding: Finding): readonly Finding[] => {
    const [, severity] = severityOverrides.find(([id]) => doesRuleIdMatchFinding(id, finding)) ?? []
    if (severity === 'ignore') return []
    const markedFinding = { ...finding, ...(isBinding(finding) && { isEnforcedByTeam: true }) }
    if (!severity) return [markedFinding]
    // A severity set by the team applies even if facts about the host cluster are unknown.
    const { missingFact: _, ...unconditionalFinding } = markedFinding
    const isRaised = severity === 'error' && finding.severity !== 'error'
    return [{ ...unconditionalFinding, severity, ...(isRaised && { teamName: title }) }]
  }

  const findTeamAcceptance = (finding: Finding, today: string): AcceptedFinding | null => {
    const entry = accept.find(
      ({ rule, path, until }) =>
        doesRuleIdMatchFinding(rule, finding) &&
        !hasExpired(until ?? null, today) &&
        (path === undefined ||
          finding.paths.some((findingPath) => isPathPrefix(parseValuesPath(path) ?? [], findingPath))),
    )
    return entry ? { finding, reason: entry.reason, until: entry.until ?? null, line: null } : null
  }

  const ruleBudget: TeamRuleBudget = { left: maxTeamRuleWork }
  return {
    rules: rules.map((rule) => convertTeamRule(rule, title, ruleBudget)),
    applyToFindings(rawFindings, text, today) {
      // The rules have run by now, so renew their budget of work for the next run.
      ruleBudget.left = maxTeamRuleWork
      const { files, find }: ValuesOrigin = origin ?? { files: [{ text }], find: createYamlLocator(text) }
      const comments = files.flatMap((file): readonly PlacedComment[] =>
        findAcceptComments(file.text).map((comment) => ({
          ...comment,
          ...(file.name !== undefined && { name: file.name }),
        })),
      )
      const usedComments = new Set<PlacedComment>()
      const accepted: AcceptedFinding[] = []
      const findings: Finding[] = []
      for (const finding of rawFindings.flatMap(applyTeamSeverity)) {
        if (finding.isEnforcedByTeam) {
          findings.push(finding)
          continue
        }
        const comment = comments.find((candidate) => appliesToFinding(candidate, finding, find))
        if (comment && comment.reason !== '' && !hasExpired(comment.until, today)) {
          usedComments.add(comment)
          accepted.push({ finding, reason: comment.reason, until: comment.until, line: comment.line })
          continue
        }
        const acceptance = findTeamAcceptance(finding, today)
        if (acceptance) accepted.push(acceptance)
        else findings.push(finding)
      }
      const unusedCommentFindings = comments
        .filter((comment) => !usedComments.has(comment))
        .map((comment) =>
          buildUnusedCommentFinding(comment, { today, isBinding: neverAccept.includes(comment.rule) }),
        )
        .flatMap(applyTeamSeverity)
      return { findings: [...findings, ...unusedCommentFindings].toSorted(compareSeverity), accepted }
    },
  }
}

const hasExpired = (until: string | null, today: string): boolean => until !== null && until < today

/**
 * Checks whether a finding is at the setting of a comment. A finding without a line belongs to a comment
 * above the first setting.
 */
function appliesToFinding(comment: PlacedComment, finding: Finding, find: LocateSetting): boolean {
  if (!doesRuleIdMatchFinding(comment.rule, finding)) return false
  const places = finding.paths.map(find).filter((place) => place !== null)
  if (places.length === 0) return comment.isFirst
  return places.some(
    ({ startLine, file }) =>
      startLine === comment.settingLine && (file === undefined || file === comment.name),
  )
}

interface CommentContext {
  readonly today: string
  readonly isBinding: boolean
}

function explainUnusedComment({ rule, reason, until }: PlacedComment, context: CommentContext): string {
  if (hasExpired(until, context.today))
    return t`The acceptance of "${rule}" ended on ${until ?? ''}. Fix the finding, or choose a new date.`
  if (reason === '') return t`The comment that accepts "${rule}" needs a reason: "accept ${rule}: REASON".`
  if (context.isBinding) return t`Your team does not allow accepting "${rule}".`
  return t`"${rule}" finds nothing at the line of this comment. Remove the comment.`
}

/** Builds the warning about a comment that accepts nothing. */
function buildUnusedCommentFinding(comment: PlacedComment, context: CommentContext): Finding {
  const { line, name } = comment
  return {
    rule: unusedAcceptRuleId,
    severity: 'warning',
    ...getUnusedAcceptTexts(),
    docs: [],
    paths: [],
    filePosition: { line, column: 1, ...(name !== undefined && { file: name }) },
    message: explainUnusedComment(comment, context),
  }
}
