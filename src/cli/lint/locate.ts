import { type Finding, groupBy, type HostCheck, isBackgroundNote, type TextSpan } from '../../core/index.ts'
import type { ValueLocator } from '../../core/exchange/import/index.ts'
import { withoutPosition } from '../command.ts'

export interface LocatedFinding {
  readonly finding: Finding
  /** The start of the file if the finding is about a default, the release or the host cluster. */
  readonly span: TextSpan
  readonly file: string
  /** The labels of the virtual clusters that have it, if the file does not tell. */
  readonly clusters?: readonly string[]
}

/** Adds positions to findings: that of the first path found in the files, else that of its nearest parent, else the start of `name`. */
export const locate = (
  name: string,
  findings: readonly Finding[],
  find: ValueLocator,
): readonly LocatedFinding[] =>
  findings.map((finding) => {
    const { file = name, ...span } = spanOf(finding, find)
    const message = finding.place ? withoutPosition(finding.message) : finding.message
    return { finding: { ...finding, message }, span, file }
  })

/** Notes that Helm does not install the file. The page has steps for that instead. */
const installNotes: ReadonlySet<string> = new Set(['docker-driver', 'standalone-install'])

/** Whether a finding is shown without asking: every error and warning, and a note about something that the user wrote. */
export function isProminent(finding: Finding, checks: readonly HostCheck[], find: ValueLocator): boolean {
  const { severity, place, paths, fact } = finding
  if (severity !== 'info' || installNotes.has(finding.rule)) return true
  // A note that depends on an unknown fact is about the host cluster.
  if (fact !== undefined || isBackgroundNote(finding, checks)) return false
  return place !== undefined || paths.some((path) => path.length > 0 && find(path)?.depth === path.length)
}

function spanOf({ place, paths }: Finding, find: ValueLocator): TextSpan & { readonly file?: string } {
  if (place)
    return { ...point(place.line, place.column), ...(place.file !== undefined && { file: place.file }) }
  const places = paths.map((path) => ({ wanted: path.length, found: find(path) }))
  const exact = places.find(({ wanted, found }) => found?.depth === wanted)?.found
  if (exact) {
    const { depth: _, ...span } = exact
    return span
  }
  const near = places.find(({ found }) => found)?.found
  if (!near) return point(1, 1)
  return { ...point(near.startLine, near.startColumn), ...(near.file !== undefined && { file: near.file }) }
}

const point = (line: number, column: number): TextSpan => ({
  startLine: line,
  startColumn: column,
  endLine: line,
  endColumn: column,
})

/** More labels are only counted. */
const maxLabels = 5

/** Findings that are equal in place and text become one, whose message names the virtual clusters. */
export function mergeEqual(found: readonly LocatedFinding[]): readonly LocatedFinding[] {
  const groups = groupBy(found, ({ file, span, finding: { rule, severity, message } }) =>
    JSON.stringify([file, span.startLine, span.startColumn, rule, severity, message]),
  )
  return [...groups.values()].flatMap((group) => {
    const [first] = group
    if (!first) return []
    const labels = [...new Set(group.flatMap(({ clusters = [] }) => clusters))]
    if (labels.length === 0) return [first]
    const more = labels.length > maxLabels ? ` and ${labels.length - maxLabels} more` : ''
    const message = `${first.finding.message} [${labels.slice(0, maxLabels).join(', ')}${more}]`
    return [{ ...first, finding: { ...first.finding, message } }]
  })
}
