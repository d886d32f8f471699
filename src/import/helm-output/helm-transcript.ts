import { isBlankLine } from '../../core/text/paste/paste-repair.ts'
import { startsWithPrompt } from '../../core/text/paste/terminal.ts'

// Splits a pasted terminal session into sections, each of which is a command or one part of Helm's output.
// Source: helm/helm, pkg/cmd of Helm 4 and cmd/helm of Helm 3.

type SectionKind =
  | 'command'
  /** Lines such as `NAME: a`, from `helm get metadata`, `helm status` or `helm get all`. */
  | 'metadataLines'
  /** The table of `helm list`. */
  | 'releaseTable'
  | 'userValues'
  | 'computedValues'
  | 'manifest'
  /** Any JSON, or the YAML that describes releases. */
  | 'structuredOutput'
  | 'otherYaml'
  | 'otherText'

/**
 * Consecutive lines of a terminal that belong together. Lines count from 0, and `endIndex` is not included.
 */
export interface TranscriptSection {
  readonly kind: SectionKind
  readonly startIndex: number
  endIndex: number
}

/** A line either starts a section of some kind, or continues the current one. */
type LineRole = SectionKind | 'continuation'

interface LineInContext {
  readonly line: string
  readonly lineAbove: string
  readonly lineBelow: string
  /** The kind of the section above the line; undefined for the first line. */
  readonly currentKind: SectionKind | undefined
  readonly firstLineOfSection: string
  readonly isSecondLineOfSection: boolean
}

/** A line of YAML that is not indented. `key` is empty if the line has none. */
interface TopLevelLine {
  readonly key: string
  readonly lineIndex: number
}

/** Only the start of a line is examined, which limits the work of the patterns. */
const maxExaminedLineLength = 500

/** Each item of `helm list -o yaml` starts with this. */
const yamlListItemStart = '- app_version:'
/** Matches the `sync:` at the start of a line that is not indented. The key may be quoted. */
const topLevelKeyPattern = /^["']?(?<key>[a-z][\w-]*)["']?:(?:\s|$)/

/**
 * Splits the lines into sections, in two passes:
 * 1. Find the "release YAML", which `helm get metadata -o yaml` and `helm status -o yaml` print. A single
 *    line of it looks like a line of values, so it can only be recognised as a whole.
 * 2. Classify all other lines one by one. Each line starts a section or continues the current one.
 */
export function splitTranscript(lines: readonly string[]): readonly TranscriptSection[] {
  const releaseYamlByStartIndex = findReleaseYamlSections(lines)
  const sections: TranscriptSection[] = []
  let lineIndex = 0
  while (lineIndex < lines.length) {
    const releaseYaml = releaseYamlByStartIndex.get(lineIndex)
    if (releaseYaml) {
      sections.push(releaseYaml)
      lineIndex = releaseYaml.endIndex
    } else {
      addLineToSections(sections, lines, lineIndex)
      lineIndex++
    }
  }
  return sections
}

/** Matches lines such as `WARNING: …`, `level=DEBUG …`, `W0102 10:…` or `install.go:214: …`. */
const logLinePattern = /^(?:WARNING: |Error: |level=|[IWE]\d{4} \d\d:|\S+\.go:\d+: )/

/**
 * Checks whether a line is a warning or a log line of `--debug`, which a terminal shows between the lines of
 * the output.
 */
export function isHelmLogLine(line: string): boolean {
  return logLinePattern.test(line)
}

function addLineToSections(sections: TranscriptSection[], lines: readonly string[], lineIndex: number): void {
  const currentSection = sections.at(-1)
  const sectionStartIndex = currentSection?.startIndex ?? 0
  const role = classifyLine({
    line: (lines[lineIndex] ?? '').slice(0, maxExaminedLineLength),
    lineAbove: lines[lineIndex - 1] ?? '',
    lineBelow: lines[lineIndex + 1] ?? '',
    currentKind: currentSection?.kind,
    firstLineOfSection: lines[sectionStartIndex] ?? '',
    isSecondLineOfSection: lineIndex === sectionStartIndex + 1,
  })
  const endIndex = lineIndex + 1
  if (role !== 'continuation') sections.push({ kind: role, startIndex: lineIndex, endIndex })
  else if (currentSection) currentSection.endIndex = endIndex
}

/** Matches a backslash, or the backtick of PowerShell, at the end of a line. */
const lineContinuationPattern = /[\\`]$/
const indentedLinePattern = /^\s/

/** Decides whether a line starts a section. The checks go from the most certain signs to mere guesses. */
function classifyLine(context: LineInContext): LineRole {
  const { line, lineAbove, currentKind } = context
  if (currentKind === 'command' && lineContinuationPattern.test(lineAbove)) return 'continuation'
  const isNeutralLine = isBlankLine(line) || isHelmLogLine(line) || indentedLinePattern.test(line)
  if (isNeutralLine) return continueOrStartOutput(currentKind)
  if (isCommandLine(context)) return 'command'
  return (
    classifyLabelOrTableLine(context) ?? classifyStructuredStart(context) ?? classifyRemainingLine(context)
  )
}

/** A line without a meaning of its own belongs to the output above it, but never to a command. */
function continueOrStartOutput(currentKind: SectionKind | undefined): LineRole {
  const isInOutput = currentKind !== undefined && currentKind !== 'command'
  return isInOutput ? 'continuation' : 'otherText'
}

/**
 * Matches an optional prompt that ends in a sign and a space, such as `$ ` or `~/work ❯ `, and then a command
 * such as `sudo helm list`.
 */
const helmCommandPattern = /^(?:(?:[^\s:#][^:]{0,200})?[$#%>❯➜+] )?(?:sudo )?helm(?:\.exe)?[ \t]+[a-z-]/

function isCommandLine({ line, lineBelow, currentKind }: LineInContext): boolean {
  if (startsWithPrompt(line)) return true
  // The `#` in `# helm get values` may be the prompt of root. But between the keys of values, it starts a
  // comment.
  const isYamlComment =
    line.startsWith('#') && canContainValues(currentKind) && topLevelKeyPattern.test(lineBelow)
  return helmCommandPattern.test(line) && !isYamlComment
}

function canContainValues(kind: SectionKind | undefined): boolean {
  return hasValuesHeading(kind) || kind === 'otherYaml'
}

function hasValuesHeading(kind: SectionKind | undefined): boolean {
  return kind === 'userValues' || kind === 'computedValues'
}

const sectionKindsByHeading: ReadonlyMap<string, SectionKind> = new Map([
  ['USER-SUPPLIED VALUES:', 'userValues'],
  ['COMPUTED VALUES:', 'computedValues'],
  ['MANIFEST:', 'manifest'],
  ['HOOKS:', 'manifest'],
  ['RESOURCES:', 'otherText'],
  ['NOTES:', 'otherText'],
])
const metadataLinePattern =
  /^(?:NAME|NAMESPACE|CHART|VERSION|APP_VERSION|REVISION|STATUS|LAST DEPLOYED|DEPLOYED_AT|ANNOTATIONS|LABELS|DEPENDENCIES|DESCRIPTION|APPLY_METHOD|TEST SUITE):(?:\s|$)/
const listHeaderPattern = /^NAME\s+NAMESPACE\s+(?:REVISION|CHART)\b/
/**
 * Matches a row such as `team-a teams 3 2026-01-02 …`. Rows also appear without the header, as after `grep`.
 */
const listRowPattern = /^[a-z\d][\w.-]*\s+[a-z\d][\w-]*\s+\d+\s+\d{4}-\d\d-\d\d\s/
const historyHeaderPattern = /^REVISION\s+UPDATED\s/

/** Recognises the headings, labelled lines and tables that Helm prints. Returns null for any other line. */
function classifyLabelOrTableLine({ line, currentKind }: LineInContext): LineRole | null {
  const kindBelowHeading = sectionKindsByHeading.get(line.trimEnd())
  if (kindBelowHeading) return kindBelowHeading
  if (metadataLinePattern.test(line)) {
    // The lines about each release begin with `NAME:`, so that line starts a new section.
    const isAboutSameRelease = currentKind === 'metadataLines' && !line.startsWith('NAME:')
    return isAboutSameRelease ? 'continuation' : 'metadataLines'
  }
  if (listHeaderPattern.test(line) || listRowPattern.test(line)) {
    return currentKind === 'releaseTable' ? 'continuation' : 'releaseTable'
  }
  // The table of `helm history` ends the section above it, but has nothing that we read.
  return historyHeaderPattern.test(line) ? 'otherText' : null
}

/** Matches the start of JSON, or the `null` that Helm prints for no values. */
const jsonStartPattern = /^(?:[{[]\s*(?:["{}\]]|$)|null\s*$)/
const jsonEndPattern = /^[}\]]/

/** Recognises the start of JSON, and an item of `helm list -o yaml`. Returns null for any other line. */
function classifyStructuredStart(context: LineInContext): LineRole | null {
  const { line, currentKind, firstLineOfSection, isSecondLineOfSection } = context
  if (jsonStartPattern.test(line)) {
    // For a release without values, Helm prints `null` right below `USER-SUPPLIED VALUES:`.
    const isRightBelowValuesHeading = hasValuesHeading(currentKind) && isSecondLineOfSection
    return isRightBelowValuesHeading ? 'continuation' : 'structuredOutput'
  }
  if (line.startsWith(yamlListItemStart)) {
    // All releases of one list form one section. A section of JSON does not start with a dash.
    const isInYamlList = currentKind === 'structuredOutput' && firstLineOfSection.startsWith('-')
    return isInYamlList ? 'continuation' : 'structuredOutput'
  }
  return null
}

function classifyRemainingLine({ line, currentKind }: LineInContext): LineRole {
  // Within values or a manifest, any other line continues the section. A broken line thus makes the import
  // fail. If it ended the section instead, the rest of the values would be lost without notice.
  if (canContainValues(currentKind) || currentKind === 'manifest') return 'continuation'
  if (topLevelKeyPattern.test(line)) return 'otherYaml'
  if (currentKind === 'structuredOutput') return jsonEndPattern.test(line) ? 'continuation' : 'otherText'
  return continueOrStartOutput(currentKind)
}

/**
 * Release YAML is recognised by a marker key that values never have: `deployedAt` for `helm get metadata`,
 * and `info` for `helm status`. Each pattern matches the other top-level keys of the same output.
 */
const siblingKeyPatternsByMarkerKey: ReadonlyMap<string, RegExp> = new Map([
  [
    'deployedAt',
    /^(?:annotations|appVersion|applyMethod|chart|dependencies|labels|name|namespace|revision|status|version)$/,
  ],
  ['info', /^(?:apply_method|chart|config|hooks|manifest|name|namespace|version)$/],
])

/**
 * Returns the sections of release YAML by the index of their first line. No separator marks where release
 * YAML ends and pasted values begin. But Helm sorts its keys, so a section extends from a marker key in both
 * directions, as long as the sibling keys are in alphabetical order.
 */
function findReleaseYamlSections(lines: readonly string[]): ReadonlyMap<number, TranscriptSection> {
  const topLevelLines = listTopLevelLines(lines)
  const keys = topLevelLines.map(({ key }) => key)
  const sectionsByStartIndex = new Map<number, TranscriptSection>()
  for (const [keyIndex, key] of keys.entries()) {
    const siblingKeyPattern = siblingKeyPatternsByMarkerKey.get(key)
    if (!siblingKeyPattern) continue
    const { firstKeyIndex, lastKeyIndex } = findSortedRun(keys, keyIndex, siblingKeyPattern)
    // In Helm's output, a marker key is always followed by other keys, such as `name`.
    if (lastKeyIndex === keyIndex) continue
    const startIndex = topLevelLines[firstKeyIndex]?.lineIndex ?? 0
    const endIndex = topLevelLines[lastKeyIndex + 1]?.lineIndex ?? lines.length
    sectionsByStartIndex.set(startIndex, { kind: 'structuredOutput', startIndex, endIndex })
  }
  return sectionsByStartIndex
}

/** Matches an indented line, a list item or an empty line. */
const nestedYamlLinePattern = /^(?:[\s-]|$)/

function listTopLevelLines(lines: readonly string[]): readonly TopLevelLine[] {
  const topLevelLines: TopLevelLine[] = []
  for (const [lineIndex, line] of lines.entries()) {
    // An item of `helm list -o yaml` is a separate output, so it does not belong to the key above it.
    const belongsToKeyAbove = nestedYamlLinePattern.test(line) && !line.startsWith(yamlListItemStart)
    if (belongsToKeyAbove) continue
    topLevelLines.push({ key: topLevelKeyPattern.exec(line)?.groups?.['key'] ?? '', lineIndex })
  }
  return topLevelLines
}

/** Goes up and down from one key for as long as the keys match a pattern and are in alphabetical order. */
function findSortedRun(
  keys: readonly string[],
  middleKeyIndex: number,
  keyPattern: RegExp,
): { firstKeyIndex: number; lastKeyIndex: number } {
  const getKey = (index: number): string => keys[index] ?? ''
  const canExtendUp = (index: number): boolean =>
    keyPattern.test(getKey(index - 1)) && getKey(index - 1) < getKey(index)
  const canExtendDown = (index: number): boolean =>
    keyPattern.test(getKey(index + 1)) && getKey(index + 1) > getKey(index)
  let firstKeyIndex = middleKeyIndex
  while (canExtendUp(firstKeyIndex)) firstKeyIndex--
  let lastKeyIndex = middleKeyIndex
  while (canExtendDown(lastKeyIndex)) lastKeyIndex++
  return { firstKeyIndex, lastKeyIndex }
}
