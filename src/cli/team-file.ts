import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { type Finding, locator, type Path } from '../core/index.ts'
import { readTeam, type Team, teamCheck } from '../core/checks/team/index.ts'
import { type Input, type InputIo, inputName, type Io, nodeEnvironment, readSource } from './command.ts'
import { type HostOptions, teamFileName } from './options/common.ts'
import { flagOf, optionName } from './options/table.ts'
import { UsageError } from './usage-error.ts'
import { columns, logText } from './print.ts'

/** Whether a file contains rules instead of values. */
export const isTeamFile = (name: string): boolean => basename(name) === teamFileName

/** A team's rules and defaults, and the file that they are from. */
export interface TeamFile {
  readonly name: string
  readonly text: string
  readonly team: Team
}

/**
 * The file that `--config` names, else the nearest one beside the given file or in a folder above it.
 * @throws UsageError if it is not valid
 */
export async function teamFor(
  io: InputIo,
  { config }: { readonly config?: Input | undefined },
  file: Input | undefined,
): Promise<TeamFile | null> {
  const input = config ?? (await nearest(io, inputName(file ?? '-')))
  if (input === null) return null
  const { name, text } = await readSource(io, input)
  const read = readTeam(text)
  if (read.ok) return { name, text, team: read.team }
  const places = read.problems.map(({ message, line, column }) => `${name}:${line}:${column}: ${message}`)
  throw new UsageError(`${places.join('\n')}\nNothing was checked.`)
}

async function nearest(io: InputIo, file: string): Promise<string | null> {
  const { folder } = io
  if (folder === undefined || !io.readFile) return null
  let at = file === '-' ? folder : dirname(resolve(folder, file))
  for (;;) {
    const name = relative(folder, join(at, teamFileName))
    if (await isThere(io, name)) return name
    const above = dirname(at)
    if (above === at) return null
    at = above
  }
}

async function isThere(io: InputIo, name: string): Promise<boolean> {
  try {
    await io.readFile?.(name)
    return true
  } catch (error) {
    // Any other failure is reported when the file is read.
    return !/ENOENT|ENOTDIR/.test(String(error))
  }
}

/** Applies the team's severities and accepted findings to findings about files, which the core does not see. */
export const withTeamRules = (findings: readonly Finding[], team: Team | null): readonly Finding[] =>
  team && findings.length > 0
    ? teamCheck(team).settle(findings, '', nodeEnvironment().today ?? '').findings
    : findings

/** The options that the file can set, by their place in it. */
const places: Readonly<Record<string, Path>> = {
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

const facts = ['purpose', 'platform', 'nodes', 'zones', 'kubeVersion', 'licence'] as const

const ofCommand = {
  lint: [...facts, 'cluster', 'failOn'],
  plan: [...facts, 'cluster', 'chart'],
  whatif: [...facts, 'cluster', 'tainted'],
  diagnose: facts,
} as const

type CommandName = keyof typeof ofCommand

/** Former names, which are printed as they were passed. */
const formerNames: Readonly<Record<string, string>> = { purpose: 'intent', failOn: 'maxSeverity' }

type Fields = Readonly<Record<string, unknown>>

/** All of these settings are words or numbers. The name of a file is relative to that of the team. */
const settingAt = ({ name, team }: TeamFile, [section = '', key = '']: Path): string | number | undefined => {
  const value = (team as Readonly<Record<string, Fields | undefined>>)[section]?.[key]
  if (value === undefined) return undefined
  if (typeof value === 'number' && key !== 'kubeVersion' && key !== 'chart') return value
  const text = `${value as string | number}`
  return key === 'facts' && !isAbsolute(text) ? join(dirname(name), text) : text
}

/** The options of a command line, completed by those of the file. */
export function withTeam<Options extends object>(
  options: Options,
  command: CommandName,
  file: TeamFile | null,
): Options & HostOptions {
  if (!file) return options
  const added = ofCommand[command].flatMap((option) => {
    const value = settingAt(file, places[option] ?? [])
    if (value === undefined || (options as Fields)[option] !== undefined) return []
    return [[option, option === 'cluster' ? [value] : value] as const]
  })
  return { ...options, ...Object.fromEntries(added) }
}

/** Lists everything that applies, one line each: what, its value, and where it is from. */
export async function printConfig(
  io: Io,
  command: CommandName,
  options: object,
  file: TeamFile | null,
): Promise<void> {
  const find = locator(file?.text ?? '')
  const lineOf = (path: Path): string => `${file?.name}:${find(path)?.startLine ?? 1}`
  const applied = ofCommand[command].flatMap((option): Row[] => {
    const name = [formerNames[option] ?? option, option].find((one) => (options as Fields)[one] !== undefined)
    if (name !== undefined) return [[optionName(option), String((options as Fields)[name]), flagOf(name)]]
    const path = places[option] ?? []
    const value = file && settingAt(file, path)
    return value === undefined || value === null ? [] : [[optionName(option), String(value), lineOf(path)]]
  })
  const { severities = {}, accept = [], neverAccept = [], rules = [] } = file?.team ?? {}
  const rows: readonly Row[] = [
    ['file', file?.name ?? 'none', file ? '' : `no ${teamFileName} found`],
    ...applied,
    ...Object.entries(severities).map(([rule, severity]): Row => [
      'severity',
      `${rule}: ${severity}`,
      lineOf(['severities', rule]),
    ]),
    ...accept.map(({ rule, path, until }, index): Row => [
      'accept',
      [rule, path && `at ${path}`, until && `until ${until}`].filter(Boolean).join(' '),
      lineOf(['accept', String(index)]),
    ]),
    ...neverAccept.map((rule, index): Row => ['never accept', rule, lineOf(['neverAccept', String(index)])]),
    ...rules.map(({ id, severity = 'error' }, index): Row => [
      'rule',
      `${id}: ${severity}`,
      lineOf(['rules', String(index)]),
    ]),
  ]
  await io.out(logText(columns(rows)))
}

type Row = readonly [what: string, value: string, from: string]
