import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path, toListOfOneOrMany } from '../../text/json.ts'
import { mergeValuesFiles } from '../../text/values/coalesce.ts'
import type { Locator } from '../../text/values/locate.ts'
import { indexTextPositions } from '../../text/values/positions.ts'
import type { TextOrigin } from './embedded-text.ts'
import {
  type FoundRelease,
  type LineSpan,
  buildPostRendererNote,
  buildReusedValuesNote,
  readNonEmptyText,
  toNameAndNamespace,
  type ReleaseInputs,
} from './found-release.ts'
import { type Body } from './hcl.ts'
import { parseSetOption } from './helm-set.ts'
import { type ImportFailure, type ImportNote, type InstalledBy, createCautionNote } from './result.ts'
import { applySetOptions } from './set-options.ts'
import { resolveWholeValueReferences, fillTerraformVariables } from './terraform-defaults.ts'
import {
  convertSetEntry,
  listSetEntries,
  noteUnevaluatedSetBlock,
  noteUnevaluatedSetLists,
  setArgumentNames,
} from './terraform-set.ts'
import { readTerraformValuesList, type TerraformFile } from './terraform-values.ts'
import { findHclEntry } from './hcl-positions.ts'
import type { Heredoc } from './hcl-scanner.ts'

// Builds a release from the arguments of one `helm_release` in Terraform: its values, chart and names.

/** A Terraform block that installs a chart. */
export interface ReleaseBlock {
  readonly type: 'helm_release' | 'module'
  readonly label: string
  readonly body: Body
  readonly heredocs: readonly Heredoc[]
  readonly span: LineSpan
  /** Which item of a `for_each` or `count` loop this copy of the block stands for. */
  readonly iteration?: Pick<ReleaseInputs, 'loopState' | 'loopItem'>
}

/** Builds the release that a block installs. Fails if `values` has invalid YAML. */
export function buildTerraformRelease(
  { type, label, body, heredocs, span, iteration }: ReleaseBlock,
  file: TerraformFile,
): FoundRelease | ImportFailure {
  const { text } = file
  // Collects the variables and locals that get filled in, for a note.
  const usedVariables = new Set<string>()

  const valuesArgument = body.attributes['values'] ?? []
  const valuesItems = toListOfOneOrMany(
    resolveWholeValueReferences(valuesArgument, file.getDefaults, usedVariables),
  )
  const valuesList = readTerraformValuesList(valuesItems, heredocs, file)
  if (!valuesList.ok) return valuesList
  const { layers, lastHeredoc } = valuesList
  const valuesMaps = layers.flatMap((layer) => ('values' in layer ? [layer.values] : []))
  const setEntries = listSetEntries(body)
  const setOptions = setEntries.map(convertSetEntry)
  const { values, notes: setNotes } = applySetOptions(mergeValuesFiles(valuesMaps), setOptions)

  const chart = readTextArgument(body, 'chart', file, usedVariables)
  const version = readTextArgument(body, 'version', file, usedVariables)
  const name = readTextArgument(body, 'name', file, usedVariables)
  const namespace = readTextArgument(body, 'namespace', file, usedVariables)
  const repository = readTextArgument(body, 'repository', file, usedVariables)
  const unevaluatedLines = listExpressionLines([name, namespace, version, valuesItems, listOtherInputs(body)])

  return {
    ok: true,
    kind: 'terraform',
    title: `Terraform helm_release ${label}`.trim(),
    values,
    valuesText: lastHeredoc?.text ?? null,
    chart: { name: chart, version, repository, versionSource: t`version of the helm_release` },
    installer: describeInstaller(body),
    definition: { format: 'hcl', type, label, body, text, line: span.firstLine },
    release: toNameAndNamespace(name, namespace),
    valuesOrigin: lastHeredoc && locateHeredoc(lastHeredoc, file),
    locateNonYamlValue: createHclLocator(
      text,
      toListOfOneOrMany(valuesArgument).filter(isObject),
      setEntries,
    ),
    notes: [
      ...valuesList.notes,
      ...noteUnknownInputs(body),
      ...noteUsedVariables(usedVariables),
      ...setNotes,
    ],
    document: { text, linesBefore: 0 },
    unmergedInputs: {
      ...span,
      ...iteration,
      tool: 'terraform',
      layers,
      setOptions,
      unevaluatedExpressions: unevaluatedLines,
    },
  }
}

/** Reads an argument with its known variables filled in, and adds their names to `usedVariables`. */
function readTextArgument(
  body: Body,
  argumentName: string,
  file: TerraformFile,
  usedVariables: Set<string>,
): string | null {
  const writtenText = readNonEmptyText(body.attributes, [argumentName])
  if (writtenText === null || !writtenText.includes('${')) return writtenText
  const { text, names } = fillTerraformVariables(writtenText, file.getDefaults())
  for (const name of names) usedVariables.add(name)
  return text
}

/** Lists what can change a release besides its names and `values`: `set`, its variants, and nested blocks. */
const listOtherInputs = ({ attributes, blocks }: Body): readonly unknown[] => [
  ...setArgumentNames.map((name) => attributes[name]),
  ...blocks.filter((block) => block.name !== 'lifecycle'),
]

/** Lists the lines with `${` or `%{` in all strings of a value, however deeply they are nested. */
function listExpressionLines(value: unknown): readonly string[] {
  if (typeof value === 'string') return value.split('\n').filter((line) => /[$%]\{/.test(line))
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listExpressionLines) : []
}

/** An expression counts as enabled, because it may be true. */
const mayBeEnabled = (argument: Json | undefined): boolean => (argument ?? false) !== false

function describeInstaller({ attributes, blocks }: Body): InstalledBy {
  const preventsDestroy = blocks.some(
    ({ name, body }) => name === 'lifecycle' && mayBeEnabled(body.attributes['prevent_destroy']),
  )
  return {
    tool: 'terraform',
    ...(mayBeEnabled(attributes['atomic']) && { isAutomatic: true }),
    ...(preventsDestroy && { isProtected: true }),
  }
}

const locateHeredoc = (heredoc: Heredoc, file: TerraformFile): TextOrigin => ({
  text: heredoc.text,
  valuesPath: [],
  lineOffset: file.getLineNumber(heredoc.start) - 1,
  columnOffset: heredoc.indent,
})

/**
 * Creates a function that finds where a setting is written: in a map of `yamlencode`, or in an entry of
 * `set`. The match with the most keys of the path (`depth`) wins, and among equals the last one.
 */
function createHclLocator(
  text: string,
  valuesMaps: readonly JsonObject[],
  setEntries: readonly JsonObject[],
): Locator {
  return (path) => {
    const matches = valuesMaps.flatMap((map) => findHclEntry(map, path) ?? [])
    const setEntry = setEntries.findLast((entry) => setsValueWithinPath(entry, path))
    const setMatch = setEntry && path.length > 0 ? findHclEntry(setEntry, ['name']) : null
    if (setMatch) matches.push({ ...setMatch, depth: path.length })
    const bestMatch = matches.toSorted((a, b) => a.depth - b.depth).at(-1)
    if (!bestMatch) return null
    return {
      ...indexTextPositions(text).span(bestMatch.offsets.start, bestMatch.offsets.end),
      depth: bestMatch.depth,
    }
  }
}

/** Checks whether the name of a `set` entry, such as `a.b[0].c`, starts with the keys of a path. */
function setsValueWithinPath(setEntry: JsonObject, path: Path): boolean {
  const [assignment] = parseSetOption(`${readNonEmptyText(setEntry, ['name'])}=`).assignments
  return path.every((key, index) => key === assignment?.pathSegments[index]?.toString())
}

/** Returns notes about the arguments and nested blocks whose effect on the release we cannot know. */
function noteUnknownInputs({ attributes, blocks }: Body): readonly ImportNote[] {
  const blockNotes = blocks.flatMap((block) =>
    block.name === 'postrender' ? [buildPostRendererNote([block.name])] : noteUnevaluatedSetBlock(block),
  )
  const reusesValues = attributes['reuse_values'] === true && attributes['reset_values'] !== true
  return [
    ...noteUnevaluatedSetLists(attributes),
    ...blockNotes,
    ...(reusesValues ? [buildReusedValuesNote(['reuse_values'])] : []),
  ]
}

function noteUsedVariables(names: ReadonlySet<string>): readonly ImportNote[] {
  if (names.size === 0) return []
  const nameList = [...names].join(', ')
  return [
    createCautionNote(
      t`Terraform can override these variables, of which the defaults are used: ${nameList}.`,
    ),
  ]
}
