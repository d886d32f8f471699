import { type Finding, type Locator, type TextSpan, createYamlLocator } from '../../../core/index.ts'

// Finds the lines of the values file that findings are about, so that the editor can underline them.

/** What the editor needs to underline a finding. */
export interface FindingMarker extends TextSpan {
  readonly severity: Finding['severity']
  readonly message: string
}

interface LocatedFinding {
  readonly finding: Finding
  readonly marker: FindingMarker
}

/** A column past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

/**
 * Locates findings in a values text. Those without a line are left out, and appear only on the findings page.
 */
export function locateFindingsInText(text: string, findings: readonly Finding[]): LocatedFinding[] {
  if (findings.length === 0) return []
  const locatePath = createYamlLocator(text)
  const locatedFindings: LocatedFinding[] = []
  for (const finding of findings) {
    const span = locateFinding(locatePath, finding)
    if (!span) continue
    const { severity, teamName } = finding
    const message = teamName === undefined ? finding.message : `${teamName}: ${finding.message}`
    locatedFindings.push({ finding, marker: { severity, message, ...limitToFirstLine(span) } })
  }
  return locatedFindings
}

/**
 * Returns the span of a finding in a values text: the line that the finding names, or else the first of its
 * paths that the text contains. Returns null for findings about the release, the cluster or defaults.
 */
export function locateFinding(locatePath: Locator, { paths, filePosition }: Finding): TextSpan | null {
  if (filePosition) {
    const { line } = filePosition
    return { startLine: line, startColumn: 1, endLine: line, endColumn: endOfLineColumn }
  }
  for (const path of paths) {
    const locatedSpan = locatePath(path)
    if (!locatedSpan) continue
    const { foundKeyCount, ...span } = locatedSpan
    // `foundKeyCount` says how many leading keys of the path the text has. A default has no line of its own,
    // so we also accept the line of its direct parent.
    const isPathOrParent = foundKeyCount >= path.length - 1
    if (isPathOrParent) return span
  }
  return null
}

/** Underlining a whole section would be distracting, so only its first line is marked. */
function limitToFirstLine(span: TextSpan): TextSpan {
  return span.endLine > span.startLine
    ? { ...span, endLine: span.startLine, endColumn: endOfLineColumn }
    : span
}
