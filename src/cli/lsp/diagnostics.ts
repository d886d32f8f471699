import { type Diagnostic, DiagnosticSeverity, type Range, uinteger } from 'vscode-languageserver/node'
import type { Severity, TextSpan } from '../../core/index.ts'
import { readTeamFile } from '../../core/checks/team/index.ts'
import { describeVersionFromHeader } from '../../import/index.ts'
import { getErrorMessage } from '../usage-error.ts'
import type { DocumentFinding } from './check-text.ts'
import { toRuleReferenceUrl } from './rule-reference-url.ts'

// Converts our findings to the diagnostics of the Language Server Protocol.

const toolName = 'vcluster-wizard'

const editorSeverities: Readonly<Record<Severity, DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  info: DiagnosticSeverity.Information,
}

/** Lines and columns start at 1 in the core, and at 0 in editors. */
export const toEditorRange = ({ startLine, startColumn, endLine, endColumn }: TextSpan): Range => ({
  start: { line: startLine - 1, character: startColumn - 1 },
  end: { line: endLine - 1, character: endColumn - 1 },
})

/**
 * Underlines only the first line of a finding about a whole block. The editor cuts the range at the end of
 * that line.
 */
const limitToFirstLine = ({ start, end }: Range): Range =>
  end.line === start.line
    ? { start, end }
    : { start, end: { line: start.line, character: uinteger.MAX_VALUE } }

export function toDiagnostic(documentFinding: DocumentFinding): Diagnostic {
  const { finding, span } = documentFinding
  // If a comment at the top of the file has decided the chart version, the message says so.
  const { headerVersion } = documentFinding.release
  const versionSentence = headerVersion ? describeVersionFromHeader(headerVersion) : ''
  const documentationUrl = finding.docs.map(toRuleReferenceUrl).find((url) => url !== null)
  return {
    range: limitToFirstLine(toEditorRange(span)),
    severity: editorSeverities[finding.severity],
    source: toolName,
    code: finding.rule,
    ...(documentationUrl && { codeDescription: { href: documentationUrl } }),
    message: [finding.message, finding.why, versionSentence].filter((line) => line !== '').join('\n'),
  }
}

/** Creates an error that reaches from a position, counted from 1, to the end of its line. */
const createLineError = (line: number, column: number, message: string): Diagnostic => ({
  range: {
    start: { line: line - 1, character: column - 1 },
    end: { line: line - 1, character: uinteger.MAX_VALUE },
  },
  severity: DiagnosticSeverity.Error,
  source: toolName,
  message,
})

/** Says in the first line why a text was not checked, so that it does not look correct. */
export const toLintFailureDiagnostic = (error: unknown): Diagnostic =>
  createLineError(1, 1, getErrorMessage(error))

/** Returns a diagnostic for each mistake in a team's file. */
export function checkTeamText(text: string): Diagnostic[] {
  const parsed = readTeamFile(text)
  return parsed.ok
    ? []
    : parsed.problems.map(({ line, column, message }) => createLineError(line, column, message))
}
