import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { type Finding, createYamlLocator, type Path } from '../core/index.ts'
import { readTeamFile, type Team, buildTeamCheck } from '../core/checks/team/index.ts'
import { type ReadingIo, type Io, createCliEnvironment } from './command.ts'
import { type HostOptions, teamFileName } from './options/common.ts'
import { toFlag, toOptionName } from './options/table.ts'
import { UsageError } from './usage-error.ts'
import { formatColumns, toLogSafeText } from './safe-text.ts'
import type { PathOrText } from './read-input.ts'
import { readPathOrText, getInputName } from './read-input.ts'

// A team can keep its own rules and its default options in one YAML file, which applies to all folders below
// it. This module finds that file, and completes the options of a command with it.

/** Whether a file contains rules instead of values. */
export const isTeamFile = (name: string): boolean => basename(name) === teamFileName

/** A team's rules and defaults, and the file that they are from. */
export interface TeamFile {
  readonly name: string
  readonly text: string
  readonly team: Team
}

/**
 * Loads the file that `--config` names, or else the nearest one in the folder of `file` or above it.
 * @throws UsageError if it is not valid
 */
export async function loadTeamFile(
  io: ReadingIo,
  { config }: { readonly config?: PathOrText | undefined },
  file: PathOrText | undefined,
): Promise<TeamFile | null> {
  const input = config ?? (await findNearestTeamFile(io, getInputName(file ?? '-')))
  if (input === null) return null
  const { name, text } = await readPathOrText(io, input)
  const parsed = readTeamFile(text)
  if (parsed.ok) return { name, text, team: parsed.team }
  const messages = parsed.problems.map(({ message, line, column }) => `${name}:${line}:${column}: ${message}`)
  throw new UsageError(`${messages.join('\n')}\nNothing was checked.`)
}

async function findNearestTeamFile(io: ReadingIo, file: string): Promise<string | null> {
  const { folder } = io
  if (folder === undefined || !io.readFile) return null
  let currentFolder = file === '-' ? folder : dirname(resolve(folder, file))
  for (;;) {
    const name = relative(folder, join(currentFolder, teamFileName))
    if (await fileExists(io, name)) return name
    const parentFolder = dirname(currentFolder)
    if (parentFolder === currentFolder) return null
    currentFolder = parentFolder
  }
}

async function fileExists(io: ReadingIo, name: string): Promise<boolean> {
  try {
    await io.readFile?.(name)
    return true
  } catch (error) {
    // Any other failure is reported when the file is read.
    return !/ENOENT|ENOTDIR/.test(String(error))
  }
}

/**
 * Applies the team's severities and accepted findings to findings about files, which the core does not see.
 */
export const applyTeamRules = (findings: readonly Finding[], team: Team | null): readonly Finding[] =>
  team && findings.length > 0
    ? buildTeamCheck(team).applyToFindings(findings, '', createCliEnvironment().today ?? '').findings
    : findings

/** The options that the team's file can set, each with the path of its setting in that file. */
const optionPaths: Readonly<Record<string, Path>> = {
  purpose: ['cluster', 'purpose'],
  platform: ['cluster', 'platform'],
  nodes: ['cluster', 'nodes'],
  zones: ['cluster', 'zones'],
  kubeVersion: ['cluster', 'kubeVersion'],
  licence: ['cluster', 'licence'],
  cluster: ['cluster', 'facts'],
  failOn: ['lint', 'failOn'],
  chart: ['plan', 'chart'],
  tainted: ['whatif', 'tainted'],
}

const hostOptionNames = ['purpose', 'platform', 'nodes', 'zones', 'kubeVersion', 'licence'] as const

const optionsByCommand = {
  lint: [...hostOptionNames, 'cluster', 'failOn'],
  plan: [...hostOptionNames, 'cluster', 'chart'],
  whatif: [...hostOptionNames, 'cluster', 'tainted'],
  diagnose: hostOptionNames,
} as const

type CommandName = keyof typeof optionsByCommand

/** Former names, which are printed as they were passed. */
const formerNames: Readonly<Record<string, string>> = { purpose: 'intent', failOn: 'maxSeverity' }

type Fields = Readonly<Record<string, unknown>>

/**
 * Reads a setting of the team's file as an option's value. A path to host facts is relative to the team's
 * file.
 */
const readTeamSetting = (
  { name, team }: TeamFile,
  [section = '', key = '']: Path,
): string | number | undefined => {
  const value = (team as Readonly<Record<string, Fields | undefined>>)[section]?.[key]
  if (value === undefined) return undefined
  // Numbers stay numbers, except versions: YAML reads `1.35` as a number, but the option is a text.
  if (typeof value === 'number' && key !== 'kubeVersion' && key !== 'chart') return value
  const text = `${value as string | number}`
  return key === 'facts' && !isAbsolute(text) ? join(dirname(name), text) : text
}

/** Completes the options of a command line with those of the team's file. The command line wins. */
export function addTeamDefaults<Options extends object>(
  options: Options,
  command: CommandName,
  file: TeamFile | null,
): Options & HostOptions {
  if (!file) return options
  const added = optionsByCommand[command].flatMap((option) => {
    const value = readTeamSetting(file, optionPaths[option] ?? [])
    const isPassed = (options as Fields)[option] !== undefined
    if (value === undefined || isPassed) return []
    // `--cluster` takes a list of files.
    return [[option, option === 'cluster' ? [value] : value] as const]
  })
  return { ...options, ...Object.fromEntries(added) }
}

/** A line of `--print-config`. */
type Row = readonly [what: string, value: string, from: string]

/**
 * Implements `--print-config`: prints each option and rule that applies, with its value and where it is set.
 */
export async function printConfig(
  io: Io,
  command: CommandName,
  options: object,
  file: TeamFile | null,
): Promise<void> {
  const find = createYamlLocator(file?.text ?? '')
  const formatLocation = (path: Path): string => `${file?.name}:${find(path)?.startLine ?? 1}`
  const applied = optionsByCommand[command].flatMap((option): Row[] => {
    // An option on the command line wins, under its former or its current name.
    const name = [formerNames[option] ?? option, option].find(
      (spelling) => (options as Fields)[spelling] !== undefined,
    )
    if (name !== undefined) return [[toOptionName(option), String((options as Fields)[name]), toFlag(name)]]
    const path = optionPaths[option] ?? []
    const value = file && readTeamSetting(file, path)
    return value === undefined || value === null
      ? []
      : [[toOptionName(option), String(value), formatLocation(path)]]
  })
  const { severities = {}, accept = [], neverAccept = [], rules = [] } = file?.team ?? {}
  const rows: readonly Row[] = [
    ['file', file?.name ?? 'none', file ? '' : `no ${teamFileName} found`],
    ...applied,
    ...Object.entries(severities).map(([rule, severity]): Row => [
      'severity',
      `${rule}: ${severity}`,
      formatLocation(['severities', rule]),
    ]),
    ...accept.map(({ rule, path, until }, index): Row => [
      'accept',
      [rule, path && `at ${path}`, until && `until ${until}`].filter(Boolean).join(' '),
      formatLocation(['accept', String(index)]),
    ]),
    ...neverAccept.map((rule, index): Row => [
      'never accept',
      rule,
      formatLocation(['neverAccept', String(index)]),
    ]),
    ...rules.map(({ id, severity = 'error' }, index): Row => [
      'rule',
      `${id}: ${severity}`,
      formatLocation(['rules', String(index)]),
    ]),
  ]
  await io.out(toLogSafeText(formatColumns(rows)))
}
