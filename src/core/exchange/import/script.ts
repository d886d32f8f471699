import { t } from '../../../i18n/index.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import type { JsonObject } from '../../text/json.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import { readInstallation } from './command.ts'
import { editedFiles } from './command-files.ts'
import { inlineCode } from './command-lines.ts'
import { type FoundCommand, type CommandRelease, installedBy, originOf } from './command-release.ts'
import type { FoundRelease } from './found-release.ts'
import { otherLanguage } from './other-language.ts'
import { fail, type ImportFailure, type ImportNote, noteSkipped } from './result.ts'
import { shellCommands } from './shell.ts'
import { expand, type ShellVariables } from './shell-words.ts'
import { readTemplated } from './templates.ts'
import { plainRelease } from './values-file.ts'
import { valuesFormat } from './values-format.ts'
import { variablesIn } from './variables.ts'
import { type WrittenFile, writtenFiles } from './written-files.ts'

/**
 * The virtual clusters that a script or guide installs with `helm` or `vcluster`, with the values of the files that it writes. Without
 * such a command, each of these files is a candidate of its own. Empty if there is neither.
 * @param isYaml whether the text is YAML, such as a workflow
 */
export function readScript(
  text: string,
  tree: Lifetimes,
  isYaml: boolean,
): { readonly ok: true; readonly releases: readonly FoundRelease[] } | ImportFailure {
  const script = readCommands(text, (file) => formatOf(file, tree), isYaml)
  if (!script.ok) return script
  const { results, ours } = script
  if (results.length === 0)
    return { ok: true, releases: ours.map((file) => alone(file, { text, line: 0 }, ours.length > 1)) }
  // A guide often shows the same command with and without its values file.
  const withFile = new Set(results.filter(({ elsewhere }) => elsewhere).map(keyOf))
  const meant = results.filter(
    (one) => one.elsewhere !== null || Object.keys(one.values).length > 0 || !withFile.has(keyOf(one)),
  )
  const [first] = meant
  if (first?.elsewhere && meant.every(({ elsewhere }) => elsewhere)) return first.elsewhere
  const used = new Set(results.flatMap(({ read }) => read))
  const unused = ours
    .filter((file) => !used.has(file))
    .slice(0, 5)
    .map(noteUnused)
  return { ok: true, releases: meant.map((one) => ({ ...one, notes: [...one.notes, ...unused] })) }
}

/** The releases of the commands that a script runs to install vCluster. A command that changes a release includes the one before it. */
export function releasesOfCommands(text: string, isYaml: boolean): readonly FoundRelease[] {
  // Only the files that the commands name count.
  const read = readCommands(text, () => 'foreign', isYaml)
  if (!read.ok) return []
  const lines = text.split('\n')
  const found: (FoundRelease | null)[] = []
  const latest = new Map<string, number>()
  for (const [index, result] of read.results.entries()) {
    const command = read.commands[index]
    // In a script, `#` is no prompt, and backticks in a message or comment run nothing.
    if (
      !command ||
      (command.isPreview && !isApplied(command, lines)) ||
      read.isMentioned ||
      /^\s*#/.test(lines[command.line] ?? '')
    )
      continue
    const at = command.mode === 'reuse' ? latest.get(keyOf(command)) : undefined
    const before = at === undefined ? null : found.splice(at, 1, null)[0]
    latest.set(keyOf(command), found.length)
    found.push(before ? changed(before, result) : result)
  }
  return found.filter((one) => one !== null)
}

/** Whether what a command prints goes to kubectl. */
const isApplied = ({ lastLine }: FoundCommand, lines: readonly string[]): boolean =>
  /\|[\s\\]*kubectl\b.{0,200}\b(?:apply|create)\b/.test(lines.slice(lastLine, lastLine + 2).join(' '))

function changed(before: FoundRelease, after: FoundRelease): FoundRelease {
  if (!before.sources || !after.sources) return after
  const files = before.sources.layers.filter((layer) => 'file' in layer)
  return {
    ...after,
    notes: [...new Set([...before.notes, ...after.notes])],
    sources: { ...after.sources, layers: [...files, ...after.sources.layers] },
  }
}

interface ScriptCommands {
  readonly ok: true
  readonly commands: readonly FoundCommand[]
  /** What each of the commands installs. */
  readonly results: readonly CommandRelease[]
  /** The files with values for vCluster that the text writes. */
  readonly ours: readonly WrittenFile[]
  /** Whether the commands are only quoted in sentences. */
  readonly isMentioned?: boolean
}

function readCommands(
  text: string,
  format: (file: WrittenFile) => ReturnType<typeof valuesFormat>,
  isYaml: boolean,
): ScriptCommands | ImportFailure {
  const variablesAt = variablesIn(text)
  const files = writtenFiles(text, variablesAt)
  const source = { text, line: 0 }
  const formats = new Map(files.map((file) => [file, format(file)]))
  // Values of another chart may resemble those before 0.20.
  const ours = files.filter((file) => formats.get(file) === 'present' && !file.isEchoed)
  const blocks = files.filter((file) => file.isBlock && !/^(?:foreign|empty)$/.test(formats.get(file) ?? ''))
  const shown = linesOf(files.filter(({ isShown }) => isShown))
  const cliVersion = downloadedVersion(text, variablesAt)
  const commandsIn = (part: string, hasComments: boolean): readonly FoundCommand[] =>
    shellCommands(part, variablesAt, hasComments).flatMap((command) => {
      const installation = shown.has(command.line) ? null : readInstallation(command, cliVersion)
      return installation ? [{ ...command, ...installation }] : []
    })
  const written = commandsIn(text, isYaml || otherLanguage(text) !== null)
  const isGuide = written.length === 0 && (!isYaml || files.some(({ isBlock }) => isBlock))
  // A guide with values may also just mention a command.
  const all = isGuide
    ? commandsIn(inlineCode(text), true).filter((one) => ours.length === 0 || one.files.length > 0)
    : written
  const installed = new Set(all.filter((one) => !one.isPreview).map(keyOf))
  const commands = all.filter((one) => !one.isPreview || !installed.has(keyOf(one)))
  if (commands.length === 0) return { ok: true, commands, results: [], ours }
  if (commands.length > maxCommands)
    return fail('unreadable', t`This text has more than ${maxCommands} commands that install vCluster.`)
  const around = {
    source,
    files,
    blocks: ours.some(({ isBlock }) => isBlock) ? ours.filter(({ isBlock }) => isBlock) : blocks,
    edits: editedFiles(text, variablesAt),
    isYaml,
  }
  const results: CommandRelease[] = []
  const deployed = new Map<string, JsonObject>()
  for (const command of commands) {
    const result = installedBy(command, around, deployed.get(keyOf(command)))
    if (!result.ok) return result
    deployed.set(keyOf(command), result.values)
    results.push({ ...result, ...(command.mode !== 'install' && { revision: results.length + 1 }) })
  }
  return { ok: true, commands, results, ours, isMentioned: isGuide }
}

/** More than in any real script; each is compared with all files. */
const maxCommands = 1000

const keyOf = ({ release }: Pick<FoundCommand, 'release'>): string =>
  `${release.namespace ?? ''}/${release.name ?? ''}`

function formatOf({ text }: WrittenFile, tree: Lifetimes): ReturnType<typeof valuesFormat> {
  const read = readTemplated(text)
  return read.ok ? valuesFormat(read.values, tree) : 'foreign'
}

const linesOf = (files: readonly WrittenFile[]): ReadonlySet<number> =>
  new Set(
    files.flatMap(({ text, line }) =>
      text
        .split('\n')
        .slice(1)
        .map((_, index) => line + index),
    ),
  )

/** The version of the vcluster CLI that a script downloads; null if there is none, or several. */
function downloadedVersion(text: string, variablesAt: (line: number) => ShellVariables): string | null {
  const versions = text.split('\n').flatMap((line, index) => {
    const written = /loft-sh\/vcluster\/releases\/download\/([^/\n]+)\//.exec(line)?.[1]
    return written === undefined ? [] : [expand(written, variablesAt(index))]
  })
  const [first = ''] = versions
  return /^v\d/.test(first) && versions.every((one) => one === first) ? first.slice(1) : null
}

const noteUnused = ({ line }: WrittenFile): ImportNote =>
  noteSkipped(t`The values in line ${line + 1} are not read, because no command in this text installs them.`)

function alone(file: WrittenFile, source: SourceDocument, isNamed: boolean): FoundRelease {
  const read = readTemplated(file.text)
  const found = plainRelease(source, read.ok ? read.values : {}, {
    text: read.text,
    origin: originOf({ ...file, text: read.text }),
  })
  return isNamed ? { ...found, title: file.name ?? t`block in line ${file.line + 1}` } : found
}
