import { t } from '../../../i18n/index.ts'
import { type Obstacle, findYamlObstacles } from '../../text/go/obstacles.ts'
import type { PasteProblem } from '../../text/paste/paste-repair.ts'
import { parseYamlEvents } from '../../text/values/yaml.ts'

// Helm's YAML parser rejects some things that ours accepts, such as tabs in certain places. This file finds
// them ("damage"), explains each, and repairs the text where possible.

const messages: Readonly<Record<Obstacle['kind'], () => string>> = {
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
  readonly damage: readonly PasteProblem[]
}

/** Repairs valid YAML so that Helm can read it too. Other text is returned unchanged. */
export function repairForHelm(input: string): RepairedText {
  const { text, damage } = repairDocumentMarkers(input)
  const obstacles = findObstacles(text)
  let repaired = ''
  let copiedLength = 0
  for (const { start, end, replacement } of obstacles) {
    if (replacement === null || start < copiedLength) continue
    repaired += text.slice(copiedLength, start) + replacement
    copiedLength = end
  }
  const getLineNumber = (offset: number): number => text.slice(0, offset).split(/\r\n?|\n/).length
  // One message for each kind: a file with one tab often has hundreds.
  // In reverse order, the first obstacle of a kind is stored last and so stays in the map.
  const firstObstacleByKind = new Map(obstacles.toReversed().map((obstacle) => [obstacle.kind, obstacle]))
  const obstacleDamage = [...firstObstacleByKind.values()].map(({ kind, start }) => ({
    message: messages[kind](),
    line: getLineNumber(start),
  }))
  return {
    text: repaired + text.slice(copiedLength),
    damage: [...damage, ...obstacleDamage].toSorted((a, b) => a.line - b.line),
  }
}

/**
 * Repairs a text that will be saved. Line numbers may change, so content after `---` moves to the next line.
 */
export const repairFileForHelm = (text: string): string =>
  repairForHelm(text).text.replaceAll(/^---[ \t]+(?=[^\s#])/gm, '---\n')

function findObstacles(text: string): readonly Obstacle[] {
  try {
    return findYamlObstacles(text, parseYamlEvents)
  } catch {
    // Whoever reads the text reports the error.
    return []
  }
}

/**
 * Checks the markers `---` and `...`, which Helm handles in its own way. Source: `YAMLReader` of
 * k8s.io/apimachinery.
 */
function repairDocumentMarkers(text: string): RepairedText {
  const damage: PasteProblem[] = []
  const lines = text.split('\n')
  const report = (index: number, message: string): void => {
    damage.push({ line: index + 1, message })
  }
  const repairedLines = lines.map((line, index) => {
    if (/^---[ \t]+[^\s#]/.test(line))
      report(index, t`Helm accepts only a comment after "---". Move the rest to the next line.`)
    if (!/^\.\.\.\s*$/.test(line) || !hasUnmarkedDocumentBelow(lines, index)) return line
    report(index, t`Helm ignores everything after "...". Use "---" to start another document.`)
    return line.replace('...', '---')
  })
  return { text: repairedLines.join('\n'), damage }
}

/** Checks whether a document without a marker follows. */
function hasUnmarkedDocumentBelow(lines: readonly string[], index: number): boolean {
  // Skip blank lines and comments.
  let next = index + 1
  while (next < lines.length && /^\s*(?:#|$)/.test(lines[next] ?? '')) next++
  return next < lines.length && !/^(?:---|\.\.\.)(?:\s|$)/.test(lines[next] ?? '')
}
