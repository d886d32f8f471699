import { create } from 'zustand'
import {
  type Finding,
  type LocatedSpan,
  type Locator,
  type Path,
  type TextSpan,
  createYamlLocator,
} from '../../../core/index.ts'
import { navigate } from './route.ts'
import { isNarrowScreen, openOutputTab } from '../state/output-view.ts'

// Finds the lines of the values file that findings are about, and passes requests to scroll to a line to the
// output pane.

/** A column past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

/**
 * Returns the position of a finding in a values text: that of the first of its paths that the text contains.
 * Returns null for findings about the release, the cluster or defaults.
 */
export function locateFinding(
  locate: Locator,
  { paths, filePosition: explicitPlace }: Finding,
): TextSpan | null {
  if (explicitPlace)
    return {
      startLine: explicitPlace.line,
      startColumn: 1,
      endLine: explicitPlace.line,
      endColumn: endOfLineColumn,
    }
  const location = paths.map((path) => keepIfCloseEnough(path, locate(path))).find((place) => place !== null)
  if (!location) return null
  const { depth: _, ...span } = location
  return span
}

/**
 * A default has no line of its own, so its direct parent is marked if the text contains it. `depth` is the
 * number of keys of the path that were found in the text.
 */
const keepIfCloseEnough = (path: Path, location: LocatedSpan | null): LocatedSpan | null =>
  location && location.depth >= path.length - 1 ? location : null

/** A finding with its position in the values text. */
export interface FindingMarker extends TextSpan {
  readonly severity: Finding['severity']
  readonly message: string
}

interface PlacedFinding {
  readonly finding: Finding
  readonly marker: FindingMarker
}

/** Locates findings in a values text. Those without a line appear only on the findings page. */
export function findMarkers(text: string, findings: readonly Finding[]): PlacedFinding[] {
  if (findings.length === 0) return []
  const locate = createYamlLocator(text)
  return findings.flatMap((finding) => {
    const span = locateFinding(locate, finding)
    if (!span) return []
    const { severity, teamName } = finding
    const message = teamName === undefined ? finding.message : `${teamName}: ${finding.message}`
    return [{ finding, marker: { severity, message, ...limitToFirstLine(span) } }]
  })
}

/** Underlining a whole section would be distracting, so only its first line is marked. */
const limitToFirstLine = (span: TextSpan): TextSpan =>
  span.endLine > span.startLine ? { ...span, endLine: span.startLine, endColumn: endOfLineColumn } : span

/**
 * A request to scroll to a line (starting at 1) or a setting in the values file. Each request is a new
 * object, so it can be repeated.
 */
interface RevealRequest {
  readonly target: Path | number
}

const store = create<{ readonly request: RevealRequest | null }>()(() => ({ request: null }))

/** Scrolls to a line or setting in the values file and, on narrow screens, switches to the output. */
export function revealLine(target: Path | number): void {
  store.setState({ request: { target } })
  openOutputTab('values')
  if (isNarrowScreen()) navigate('output')
}

/** The last request; null before the first one. */
export const useRevealRequest = (): RevealRequest | null => store((state) => state.request)

/** The setting to scroll to when the Manifests tab opens; null for the default position. */
export const useRevealedSetting = create<{ readonly path: Path | null }>()(() => ({ path: null }))

export function revealInManifests(path: Path): void {
  useRevealedSetting.setState({ path })
  openOutputTab('manifests')
}
