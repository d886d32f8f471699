import { measureIndent } from '../../core/text/basics.ts'
import { combineAlternatives } from '../regexp-parts.ts'
import { parsePastedCommand } from './pasted-command.ts'

// Pasted output often contains configuration, such as a toleration for `node.kubernetes.io/not-ready`, which
// would look like a fault. This file clears such lines before the text is searched for known error messages.

/** The fields of `kubectl describe` that show the desired state, and not what happened. */
const describedFieldNames = [
  'Tolerations',
  'Node-Selectors',
  'Topology Spread Constraints',
  'Annotations',
  'Labels',
  'Args',
  'Command',
  'Environment',
  'Environment Variables from',
  'Mounts',
  'Volumes',
  'Volume Claims',
  'Limits',
  'Requests',
  'Liveness',
  'Readiness',
  'Startup',
  'Pod Template',
  'Spec',
]

/** Matches such a field. kubectl puts two or more spaces after the colon, or ends the line there. */
const describedFieldPattern = new RegExp(String.raw`^\s*(?:${describedFieldNames.join('|')}):(?:\s\s|\s*$)`)

/**
 * Matches a key that opens a block of configuration in a fragment of a manifest: `tolerations:` or `- args:`
 * in YAML, and `"env": [` or `"spec": {` in JSON.
 */
const manifestKeyPattern =
  /^\s*(?:- )?"?(?:spec|tolerations|affinity|annotations|managedFields|args|command|env|(?:liveness|readiness|startup)Probe)"?:\s*(?:[[{]\s*)?$/

/** Matches a top-level key of vcluster.yaml, such as `controlPlane:`. */
const valuesKeyPattern =
  /^(?:controlPlane|sync|policies|networking|exportKubeConfig|experimental|rbac|integrations|deploy|privateNodes|telemetry|plugins?|external|logging):\s*$/

/** Matches single lines that are configuration wherever they appear. */
const configurationLinePattern = combineAlternatives([
  // A toleration in `kubectl describe`: `node.kubernetes.io/not-ready:NoExecute op=Exists for 300s`.
  /:No(?:Execute|Schedule) (?:op=Exists|for \d+s)/,
  // A toleration in YAML or JSON: `- key: node.kubernetes.io/not-ready`.
  /^\s*(?:- )?"?key"?: "?node\.kubernetes\.io\//,
  // A probe: `Liveness: http-get https://:8443/healthz timeout=3s`.
  /^\s*(?:Liveness|Readiness|Startup): +(?:http-get|exec|tcp-socket|grpc) /,
])

/** Matches a line that no longer belongs to the notes which Helm prints after an installation. */
const afterHelmNotesPattern = combineAlternatives([
  /^(?:Error|error|fatal)/,
  /^(?:Name:\s|NAME\b)/, // the output of `kubectl describe`, or a table
  /^(?:kubectl|helm) /, // a command without a prompt
  /^(?:\d{4}-\d\d-\d\d|\[?\d\d:\d\d:\d\d)/, // a log line that starts with a date or time
  /^[EWF]\d{4} /, // a log line of Kubernetes: `E1222 09:00:00 …`
])

/**
 * Returns a copy of the lines in which configuration and Helm's notes are replaced by empty strings. This
 * also works where only a part of an object was copied.
 */
export function clearConfigurationLines(lines: readonly string[]): string[] {
  const clearedLines = [...lines]
  let lineIndex = 0
  while (lineIndex < lines.length) {
    const end = findEndOfConfiguration(lines, lineIndex)
    if (end === null) {
      lineIndex++
    } else {
      clearedLines.fill('', lineIndex, end)
      lineIndex = end
    }
  }
  return clearedLines
}

/**
 * Returns the index of the line after the configuration or notes that begin at `start`; null if none begin
 * there.
 */
function findEndOfConfiguration(lines: readonly string[], start: number): number | null {
  const line = lines[start] ?? ''
  const isStartOfField =
    describedFieldPattern.test(line) || manifestKeyPattern.test(line) || valuesKeyPattern.test(line)
  if (isStartOfField) return findEndOfField(lines, start)
  if (line === 'NOTES:') return findEndOfHelmNotes(lines, start)
  return configurationLinePattern.test(line) ? start + 1 : null
}

/**
 * Returns the index of the line after a field and all that is nested in it, in YAML or in the output of
 * `kubectl describe`.
 */
export function findEndOfField(lines: readonly string[], start: number): number {
  const firstLine = lines[start] ?? ''
  // The key begins after any spaces and the dash of a list item.
  const keyIndent = firstLine.search(/[^\s-]/)
  // Keys of YAML start in lowercase, and those of `kubectl describe` in uppercase.
  const isYaml = /[a-z]/.test(firstLine.charAt(keyIndent))
  for (let lineIndex = start + 1; lineIndex < lines.length; lineIndex++) {
    const line = lines[lineIndex] ?? ''
    if (line.trim() === '') return lineIndex
    const lineIndent = measureIndent(line)
    // The items of a list in YAML may have the same indentation as their key.
    const isListItem = isYaml && lineIndent === keyIndent && line.startsWith('- ', lineIndent)
    const isNested = lineIndent > keyIndent || isListItem
    if (!isNested) return lineIndex
  }
  return lines.length
}

function findEndOfHelmNotes(lines: readonly string[], start: number): number {
  let end = start + 1
  while (end < lines.length && !isAfterHelmNotes(lines[end] ?? '')) end++
  return end
}

function isAfterHelmNotes(line: string): boolean {
  if (afterHelmNotesPattern.test(line)) return true
  // The notes have their own examples, which are indented, and their own comments.
  const mayBePartOfNotes = /^(?:\s|#(?! (?:kubectl|helm) )|vcluster )/.test(line)
  return !mayBePartOfNotes && parsePastedCommand(line) !== null
}
