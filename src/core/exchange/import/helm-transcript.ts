import { isBlank } from '../../text/paste/step.ts'
import { startsWithPrompt } from '../../text/paste/terminal.ts'

/**
 * `facts`: the lines `NAME: a` of `helm get metadata`, `helm status` and `helm get all`. `rows`: the table of `helm list`. `supplied` and
 * `computed`: values below their heading. `record`: JSON, or YAML that describes releases. `yaml`: any other YAML.
 */
type Kind = 'command' | 'facts' | 'rows' | 'supplied' | 'computed' | 'manifest' | 'record' | 'yaml' | 'other'

/** Consecutive lines of a terminal that belong together. Lines count from 0, and `end` is not included. */
export interface Section {
  readonly kind: Kind
  readonly start: number
  end: number
}

const headings: ReadonlyMap<string, Kind> = new Map([
  ['USER-SUPPLIED VALUES:', 'supplied'],
  ['COMPUTED VALUES:', 'computed'],
  ['MANIFEST:', 'manifest'],
  ['HOOKS:', 'manifest'],
  ['RESOURCES:', 'other'],
  ['NOTES:', 'other'],
])

const fact =
  /^(?:NAME|NAMESPACE|CHART|VERSION|APP_VERSION|REVISION|STATUS|LAST DEPLOYED|DEPLOYED_AT|ANNOTATIONS|LABELS|DEPENDENCIES|DESCRIPTION|APPLY_METHOD|TEST SUITE):(?:\s|$)/
const listHead = /^NAME\s+NAMESPACE\s+(?:REVISION|CHART)\b/
/** Also without the head of the table, as after `grep`. */
const listRow = /^[a-z\d][\w.-]*\s+[a-z\d][\w-]*\s+\d+\s+\d{4}-\d\d-\d\d\s/
/** A command after any prompt, or without one. */
const helmCommand = /^(?:(?:[^\s:#][^:]{0,200})?[$#%>❯➜+] )?(?:sudo )?helm(?:\.exe)?[ \t]+[a-z-]/
const key = /^["']?([a-z][\w-]*)["']?:(?:\s|$)/

/** Warnings and the log of `--debug`, which a terminal shows between the lines of the output. */
export const isLog = (line: string): boolean =>
  /^(?:WARNING: |Error: |level=|[IWE]\d{4} \d\d:|\S+\.go:\d+: )/.test(line)

/** Splits what a terminal shows of Helm's commands. Source: helm/helm, pkg/cmd of Helm 4 and cmd/helm of Helm 3. */
export function splitTranscript(lines: readonly string[]): readonly Section[] {
  const records = yamlRecords(lines)
  const sections: Section[] = []
  for (let index = 0; index < lines.length; index++) {
    const last = sections.at(-1)
    const end = records.get(index)
    const kind = end === undefined ? startedBy(lines, index, last) : 'record'
    if (kind !== null) sections.push({ kind, start: index, end: end ?? index + 1 })
    else if (last) last.end = index + 1
    if (end !== undefined) index = end - 1
  }
  return sections
}

/** The kind of section that begins with a line; null if the line continues the last one. */
function startedBy(lines: readonly string[], index: number, last: Section | undefined): Kind | null {
  const line = (lines[index] ?? '').slice(0, 500)
  const open = last?.kind
  if (open === 'command' && /[\\`]$/.test(lines[index - 1] ?? '')) return null
  const isClosed = open === undefined || open === 'command'
  if (isBlank(line) || isLog(line)) return isClosed ? 'other' : null
  if (/^\s/.test(line)) return isClosed ? 'other' : null
  const isValues = open === 'supplied' || open === 'computed' || open === 'yaml'
  // In values, such a line is a comment unless an output begins below it.
  const isComment = line.startsWith('#') && isValues && key.test(lines[index + 1] ?? '')
  if (startsWithPrompt(line) || (helmCommand.test(line) && !isComment)) return 'command'
  const heading = headings.get(line.trimEnd())
  if (heading) return heading
  if (fact.test(line)) return open === 'facts' && !line.startsWith('NAME:') ? null : 'facts'
  if (listHead.test(line) || listRow.test(line)) return open === 'rows' ? null : 'rows'
  if (/^REVISION\s+UPDATED\s/.test(line)) return 'other'
  const isFirst = isValues && open !== 'yaml' && index === (last?.start ?? 0) + 1
  if (/^(?:[{[]\s*(?:["{}\]]|$)|null\s*$)/.test(line)) return isFirst ? null : 'record'
  if (line.startsWith('- app_version:')) return open === 'record' && !isJson(lines, last) ? null : 'record'
  // Text that is not understood stays in the values, so that they are rejected instead of cut short.
  if (isValues || open === 'manifest') return null
  if (key.test(line)) return 'yaml'
  if (open === 'record') return /^[}\]]/.test(line) ? null : 'other'
  return isClosed ? 'other' : null
}

const isJson = (lines: readonly string[], section: Section | undefined): boolean =>
  lines[section?.start ?? 0]?.startsWith('-') !== true

/** The top-level keys of `helm get metadata` and `helm status` with `-o yaml`, by one that no values have. */
const recordKeys: ReadonlyMap<string, RegExp> = new Map([
  [
    'deployedAt',
    /^(?:annotations|appVersion|applyMethod|chart|dependencies|labels|name|namespace|revision|status|version)$/,
  ],
  ['info', /^(?:apply_method|chart|config|hooks|manifest|name|namespace|version)$/],
])

/** The end of each such output by its start. Nothing separates it from values next to it, but Helm sorts its keys. */
function yamlRecords(lines: readonly string[]): ReadonlyMap<number, number> {
  const tops = lines.flatMap((line, index) =>
    /^(?:[\s-]|$)/.test(line) && !line.startsWith('- app_version:')
      ? []
      : [{ name: key.exec(line)?.[1] ?? '', index }],
  )
  const nameAt = (at: number): string => tops[at]?.name ?? ''
  const records = new Map<number, number>()
  for (const [at, { name }] of tops.entries()) {
    const own = recordKeys.get(name)
    if (!own) continue
    let [first, last] = [at, at]
    while (own.test(nameAt(first - 1)) && nameAt(first - 1) < nameAt(first)) first--
    while (own.test(nameAt(last + 1)) && nameAt(last + 1) > nameAt(last)) last++
    if (last > at) records.set(tops[first]?.index ?? 0, tops[last + 1]?.index ?? lines.length)
  }
  return records
}
