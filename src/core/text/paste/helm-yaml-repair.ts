import { t } from '../../../i18n/index.ts'
import { type Obstacle, findYamlObstacles } from '../go/obstacles.ts'
import type { PasteProblem } from './paste-repair.ts'
import { parseYamlEvents } from '../values/yaml.ts'

// Helm's YAML parser rejects some things that ours accepts, such as tabs in certain places. This file finds
// these obstacles, describes each as a problem for the user, and repairs the text where possible.

const messagesByObstacleKind: Readonly<Record<Obstacle['kind'], () => string>> = {
  tab: () => t`Helm does not accept a tab here. Use spaces.`,
  escape: () => t`Helm does not know the escape sequence "\\/". Write "/".`,
  surrogate: () =>
    t`Helm does not accept the escape sequences "\\ud800" to "\\udfff". Write the character itself.`,
  anchor: () => t`Helm accepts only letters, digits, "-" and "_" in the name of an anchor.`,
  control: () => t`Helm does not accept the invisible control character in this line. Remove it.`,
  directive: () => t`Helm does not accept this directive. Remove the line.`,
}

interface RepairedText {
  /** The repaired text, in which each line keeps its number. */
  readonly text: string
  /** What was wrong with the original text, whether it could be repaired or not. */
  readonly problems: readonly PasteProblem[]
}

/** Matches the marker in `--- a: 1`, but not in `--- # comment`. */
const startMarkerBeforeContentPattern = /^---[ \t]+(?=[^\s#])/
const endMarkerLinePattern = /^\.\.\.\s*$/
/** Matches a line that starts with `---` or `...`. */
const documentMarkerPattern = /^(?:---|\.\.\.)(?:\s|$)/
const blankOrCommentLinePattern = /^\s*(?:#|$)/

/** Repairs valid YAML so that Helm can read it too, as far as that is possible without moving lines. */
export function repairYamlForHelm(originalText: string): RepairedText {
  const { text, problems: markerProblems } = checkAndRepairMarkers(originalText)
  const obstacles = findObstaclesInValidYaml(text)
  const problems = [...markerProblems, ...describeFirstOfEachKind(obstacles, text)]
  return { text: replaceObstacles(text, obstacles), problems: problems.toSorted((a, b) => a.line - b.line) }
}

/**
 * Like `repairYamlForHelm`, but it also moves content after `---` to the next line, because a saved file need
 * not keep its line numbers.
 */
export function repairYamlForSaving(text: string): string {
  const patternForAllLines = new RegExp(startMarkerBeforeContentPattern, 'gm')
  return repairYamlForHelm(text).text.replaceAll(patternForAllLines, '---\n')
}

/** Returns no obstacles for invalid YAML. The import reports that error later, when it parses the text. */
function findObstaclesInValidYaml(text: string): readonly Obstacle[] {
  try {
    return findYamlObstacles(text, parseYamlEvents)
  } catch {
    return []
  }
}

function replaceObstacles(text: string, obstacles: readonly Obstacle[]): string {
  let output = ''
  let unreadOffset = 0
  for (const { start, end, replacement } of obstacles) {
    const overlapsLastReplacement = start < unreadOffset
    if (replacement === null || overlapsLastReplacement) continue
    output += text.slice(unreadOffset, start) + replacement
    unreadOffset = end
  }
  return output + text.slice(unreadOffset)
}

/** Returns only one problem for each kind of obstacle, because a file with one tab often has hundreds. */
function describeFirstOfEachKind(obstacles: readonly Obstacle[], text: string): readonly PasteProblem[] {
  const firstOffsetsByKind = new Map<Obstacle['kind'], number>()
  // The map keeps the offset that is set last. Going backwards, that is the first offset in the text.
  for (const { kind, start } of obstacles.toReversed()) firstOffsetsByKind.set(kind, start)
  return [...firstOffsetsByKind].map(([kind, offset]) => {
    const linesUpToObstacle = text.slice(0, offset).split(/\r\n?|\n/)
    return { message: messagesByObstacleKind[kind](), line: linesUpToObstacle.length }
  })
}

/**
 * Reports content after `---`, and replaces a `...` between two documents with `---`. Helm handles these
 * markers in its own way. Source: `YAMLReader` of k8s.io/apimachinery.
 */
function checkAndRepairMarkers(text: string): RepairedText {
  const problems: PasteProblem[] = []
  const lines = text.split('\n')
  for (const [index, line] of lines.entries()) {
    if (startMarkerBeforeContentPattern.test(line)) {
      const message = t`Helm accepts only a comment after "---". Move the rest to the next line.`
      problems.push({ line: index + 1, message })
    } else if (endMarkerLinePattern.test(line) && hasUnmarkedDocumentBelow(lines, index)) {
      const message = t`Helm ignores everything after "...". Use "---" to start another document.`
      problems.push({ line: index + 1, message })
      lines[index] = line.replace('...', '---')
    }
  }
  return { text: lines.join('\n'), problems }
}

/** Checks whether the next content below the given line starts a document without a marker such as `---`. */
function hasUnmarkedDocumentBelow(lines: readonly string[], lineIndex: number): boolean {
  for (let index = lineIndex + 1; index < lines.length; index++) {
    const line = lines[index] ?? ''
    if (!blankOrCommentLinePattern.test(line)) return !documentMarkerPattern.test(line)
  }
  return false
}
