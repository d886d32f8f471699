import { isBlankLine } from '../../text/paste/paste-repair.ts'
import { startsWithPrompt } from '../../text/paste/terminal.ts'

// Splits a pasted terminal session into sections, each of which is a command or one part of Helm's output.

/**
 * `facts`: the lines `NAME: a` of `helm get metadata`, `helm status` and `helm get all`. `rows`: the table of
 * `helm list`. `supplied` and `computed`: values below their heading. `record`: JSON, or YAML that describes
 * releases. `yaml`: any other YAML.
 */
type SectionKind =
  | 'command'
  | 'facts'
  | 'rows'
  | 'supplied'
  | 'computed'
  | 'manifest'
  | 'record'
  | 'yaml'
  | 'other'

/** Consecutive lines of a terminal that belong together. Lines count from 0, and `end` is not included. */
export interface Section {
  readonly kind: SectionKind
  readonly start: number
  end: number
}

const headings: ReadonlyMap<string, SectionKind> = new Map([
  ['USER-SUPPLIED VALUES:', 'supplied'],
  ['COMPUTED VALUES:', 'computed'],
  ['MANIFEST:', 'manifest'],
  ['HOOKS:', 'manifest'],
  ['RESOURCES:', 'other'],
  ['NOTES:', 'other'],
])

const factLine =
  /^(?:NAME|NAMESPACE|CHART|VERSION|APP_VERSION|REVISION|STATUS|LAST DEPLOYED|DEPLOYED_AT|ANNOTATIONS|LABELS|DEPENDENCIES|DESCRIPTION|APPLY_METHOD|TEST SUITE):(?:\s|$)/
const listHeader = /^NAME\s+NAMESPACE\s+(?:REVISION|CHART)\b/
/** Also without the head of the table, as after `grep`. */
const listRow = /^[a-z\d][\w.-]*\s+[a-z\d][\w-]*\s+\d+\s+\d{4}-\d\d-\d\d\s/
/** A command after any prompt, or without one. */
const helmCommand = /^(?:(?:[^\s:#][^:]{0,200})?[$#%>❯➜+] )?(?:sudo )?helm(?:\.exe)?[ \t]+[a-z-]/
const topLevelKey = /^["']?([a-z][\w-]*)["']?:(?:\s|$)/

/**
 * Checks whether a line is a warning or a log line of `--debug`, which a terminal shows between the lines of
 * the output.
 */
export const isHelmLogLine = (line: string): boolean =>
  /^(?:WARNING: |Error: |level=|[IWE]\d{4} \d\d:|\S+\.go:\d+: )/.test(line)

/**
 * Splits what a terminal shows of Helm's commands. Source: helm/helm, pkg/cmd of Helm 4 and cmd/helm of Helm
 * 3.
 */
export function splitTranscript(lines: readonly string[]): readonly Section[] {
  const recordEndByStart = findYamlRecords(lines)
  const sections: Section[] = []
  for (let index = 0; index < lines.length; index++) {
    const lastSection = sections.at(-1)
    const end = recordEndByStart.get(index)
    const kind = end === undefined ? detectSectionStart(lines, index, lastSection) : 'record'
    if (kind !== null) sections.push({ kind, start: index, end: end ?? index + 1 })
    else if (lastSection) lastSection.end = index + 1
    if (end !== undefined) index = end - 1
  }
  return sections
}

/** Returns the kind of section that begins with a line, or null if the line continues the last section. */
function detectSectionStart(
  lines: readonly string[],
  index: number,
  lastSection: Section | undefined,
): SectionKind | null {
  const line = (lines[index] ?? '').slice(0, 500)
  const currentKind = lastSection?.kind
  // A backslash, or a backtick in PowerShell, continues a command.
  if (currentKind === 'command' && /[\\`]$/.test(lines[index - 1] ?? '')) return null
  const needsNewSection = currentKind === undefined || currentKind === 'command'
  if (isBlankLine(line) || isHelmLogLine(line)) return needsNewSection ? 'other' : null
  if (/^\s/.test(line)) return needsNewSection ? 'other' : null
  const isValues = currentKind === 'supplied' || currentKind === 'computed' || currentKind === 'yaml'
  // In values, such a line is a comment unless an output begins below it.
  const isComment = line.startsWith('#') && isValues && topLevelKey.test(lines[index + 1] ?? '')
  if (startsWithPrompt(line) || (helmCommand.test(line) && !isComment)) return 'command'
  const heading = headings.get(line.trimEnd())
  if (heading) return heading
  if (factLine.test(line)) return currentKind === 'facts' && !line.startsWith('NAME:') ? null : 'facts'
  if (listHeader.test(line) || listRow.test(line)) return currentKind === 'rows' ? null : 'rows'
  // The table of `helm history`.
  if (/^REVISION\s+UPDATED\s/.test(line)) return 'other'
  const isFirstLineBelowHeading =
    isValues && currentKind !== 'yaml' && index === (lastSection?.start ?? 0) + 1
  // The start of JSON, or the `null` that Helm prints for no values.
  if (/^(?:[{[]\s*(?:["{}\]]|$)|null\s*$)/.test(line)) return isFirstLineBelowHeading ? null : 'record'
  // An item of `helm list -o yaml`.
  if (line.startsWith('- app_version:'))
    return currentKind === 'record' && !isJsonRecord(lines, lastSection) ? null : 'record'
  // Text that is not understood stays in the values, so that they are rejected instead of cut short.
  if (isValues || currentKind === 'manifest') return null
  if (topLevelKey.test(line)) return 'yaml'
  if (currentKind === 'record') return /^[}\]]/.test(line) ? null : 'other'
  return needsNewSection ? 'other' : null
}

const isJsonRecord = (lines: readonly string[], section: Section | undefined): boolean =>
  lines[section?.start ?? 0]?.startsWith('-') !== true

/**
 * The top-level keys of `helm get metadata` and `helm status` with `-o yaml`. Each is listed under a marker
 * key that values never have.
 */
const recordKeysByMarker: ReadonlyMap<string, RegExp> = new Map([
  [
    'deployedAt',
    /^(?:annotations|appVersion|applyMethod|chart|dependencies|labels|name|namespace|revision|status|version)$/,
  ],
  ['info', /^(?:apply_method|chart|config|hooks|manifest|name|namespace|version)$/],
])

/**
 * Finds these YAML outputs, and maps the first line of each to its end. Nothing separates such an output from
 * values next to it, but Helm sorts its keys, so it ends where the alphabetical order ends.
 */
function findYamlRecords(lines: readonly string[]): ReadonlyMap<number, number> {
  // Indented lines, list items and blank lines belong to the key above them.
  const topLevelLines = lines.flatMap((line, index) =>
    /^(?:[\s-]|$)/.test(line) && !line.startsWith('- app_version:')
      ? []
      : [{ name: topLevelKey.exec(line)?.[1] ?? '', index }],
  )
  const getKey = (position: number): string => topLevelLines[position]?.name ?? ''
  const recordEndByStart = new Map<number, number>()
  for (const [position, { name }] of topLevelLines.entries()) {
    const keyPattern = recordKeysByMarker.get(name)
    if (!keyPattern) continue
    let [first, last] = [position, position]
    while (keyPattern.test(getKey(first - 1)) && getKey(first - 1) < getKey(first)) first--
    while (keyPattern.test(getKey(last + 1)) && getKey(last + 1) > getKey(last)) last++
    if (last > position)
      recordEndByStart.set(topLevelLines[first]?.index ?? 0, topLevelLines[last + 1]?.index ?? lines.length)
  }
  return recordEndByStart
}
