import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path, toListOfOneOrMany } from '../../text/json.ts'
import { mergeValuesInOrder } from '../../text/values/coalesce.ts'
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
import { type HclBody } from './hcl.ts'
import { parseSetOption, type SetOption } from './helm-set.ts'
import { type ImportFailure, type ImportNote, type InstalledBy, createCautionNote } from './result.ts'
import { applySetOptions } from './set-options.ts'
import { resolveWholeValueReferences, fillTerraformVariables } from './terraform-defaults.ts'
import {
  convertSetEntry,
  listSetEntries,
  listDynamicSetNotes,
  listSetExpressionNotes,
  setArgumentNames,
} from './terraform-set.ts'
import { readTerraformValuesList, type TerraformFile, type TerraformValuesList } from './terraform-values.ts'
import { findHclEntry } from './hcl-positions.ts'
import type { Heredoc } from './hcl-scanner.ts'

// Builds a release from the arguments of one `helm_release` in Terraform: its values, chart and names.

/** A Terraform block that installs a chart. */
export interface ReleaseBlock {
  readonly type: 'helm_release' | 'module'
  readonly label: string
  readonly body: HclBody
  readonly heredocs: readonly Heredoc[]
  readonly span: LineSpan
  /** Which item of a `for_each` or `count` loop this copy of the block stands for. */
  readonly iteration?: Pick<ReleaseInputs, 'loopState' | 'loopItem'>
}

/** The values of a release: its `values` list, with `set` and its variants applied. */
interface ReleaseValues {
  readonly ok: true
  readonly mergedValues: JsonObject
  /** The items of the argument `values` as written, with references to whole variables resolved. */
  readonly listItems: readonly Json[]
  /** The result of reading those items: the layers of values that Helm merges, and notes about them. */
  readonly valuesList: TerraformValuesList
  readonly setOptions: readonly SetOption[]
  readonly setNotes: readonly ImportNote[]
}

/** Matches the start of `${…}` or `%{…}`. */
const expressionStartPattern = /[$%]\{/

/** Builds the release that a block installs. Fails if `values` has invalid YAML. */
export function buildTerraformRelease(
  block: ReleaseBlock,
  file: TerraformFile,
): FoundRelease | ImportFailure {
  const { type, label, body, span, iteration } = block
  // The readers below add to this set the names of the variables and locals that they fill in. A note lists
  // them.
  const usedVariables = new Set<string>()
  const releaseValues = readReleaseValues(block, file, usedVariables)
  if (!releaseValues.ok) return releaseValues
  // A release has only one text to show and edit. It is the last YAML text in `values`, if that is a heredoc.
  const { layers, lastHeredoc, notes: valuesNotes } = releaseValues.valuesList

  const chartName = readTextArgument(body, 'chart', file, usedVariables)
  const version = readTextArgument(body, 'version', file, usedVariables)
  const name = readTextArgument(body, 'name', file, usedVariables)
  const namespace = readTextArgument(body, 'namespace', file, usedVariables)
  const repository = readTextArgument(body, 'repository', file, usedVariables)
  const unevaluatedExpressions = [
    ...listExpressionLines([name, namespace, version]),
    ...listExpressionLines(releaseValues.listItems),
    ...listExpressionLines(listSetArgumentsAndBlocks(body)),
  ]

  return {
    ok: true,
    kind: 'terraform',
    title: `Terraform helm_release ${label}`.trim(),
    values: releaseValues.mergedValues,
    valuesText: lastHeredoc?.text ?? null,
    chart: { name: chartName, version, repository, versionSource: t`version of the helm_release` },
    installer: readInstallerSettings(body),
    definition: { format: 'hcl', type, label, body, text: file.text, line: span.firstLine },
    release: toNameAndNamespace(name, namespace),
    valuesOrigin: lastHeredoc ? locateHeredoc(lastHeredoc, file) : null,
    locateNonYamlValue: createHclLocator(file.text, body),
    notes: [
      ...valuesNotes,
      ...listUnknownInputNotes(body),
      ...listUsedVariableNotes(usedVariables),
      ...releaseValues.setNotes,
    ],
    document: { text: file.text, linesBefore: 0 },
    unmergedInputs: {
      ...span,
      ...iteration,
      tool: 'terraform',
      layers,
      setOptions: releaseValues.setOptions,
      unevaluatedExpressions,
    },
  }
}

function readReleaseValues(
  { body, heredocs }: ReleaseBlock,
  file: TerraformFile,
  usedVariables: Set<string>,
): ReleaseValues | ImportFailure {
  const valuesArgument = resolveWholeValueReferences(
    body.attributes['values'] ?? [],
    file.getVariablesAndLocals,
    usedVariables,
  )
  const listItems = toListOfOneOrMany(valuesArgument)
  const valuesList = readTerraformValuesList(listItems, heredocs, file)
  if (!valuesList.ok) return valuesList

  const inlineValues = valuesList.layers.filter((layer) => 'values' in layer).map((layer) => layer.values)
  const setOptions = listSetEntries(body).map(convertSetEntry)
  const { values: mergedValues, notes: setNotes } = applySetOptions(
    mergeValuesInOrder(inlineValues),
    setOptions,
  )
  return { ok: true, mergedValues, listItems, valuesList, setOptions, setNotes }
}

/** Reads an argument with its known variables filled in, and adds their names to `usedVariables`. */
function readTextArgument(
  body: HclBody,
  argumentName: string,
  file: TerraformFile,
  usedVariables: Set<string>,
): string | null {
  const writtenText = readNonEmptyText(body.attributes, [argumentName])
  if (writtenText === null || !writtenText.includes('${')) return writtenText
  const { text, names } = fillTerraformVariables(writtenText, file.getVariablesAndLocals())
  for (const name of names) usedVariables.add(name)
  return text
}

/** Lists what can change a release besides its names and `values`: `set`, its variants, and nested blocks. */
function listSetArgumentsAndBlocks({ attributes, blocks }: HclBody): readonly unknown[] {
  const setArguments = setArgumentNames.map((name) => attributes[name])
  return [...setArguments, ...blocks.filter((block) => block.name !== 'lifecycle')]
}

/** Lists the lines that have an expression, in all strings of a value, however deeply they are nested. */
function listExpressionLines(value: unknown): readonly string[] {
  if (typeof value === 'string') return value.split('\n').filter((line) => expressionStartPattern.test(line))
  if (typeof value !== 'object' || value === null) return []
  return Object.values(value).flatMap(listExpressionLines)
}

/** An expression counts as enabled, because it may be true. */
const mayBeEnabled = (argument: Json | undefined): boolean => (argument ?? false) !== false

function readInstallerSettings({ attributes, blocks }: HclBody): InstalledBy {
  const preventsDestroy = blocks.some(
    ({ name, body }) => name === 'lifecycle' && mayBeEnabled(body.attributes['prevent_destroy']),
  )
  const rollsBackOnFailure = mayBeEnabled(attributes['atomic'])
  return {
    tool: 'terraform',
    // Automatic rollbacks are Terraform's only automation.
    ...(rollsBackOnFailure && { isAutomatic: true }),
    ...(preventsDestroy && { isProtected: true }),
  }
}

/** The whole heredoc consists of values, so their path in it is empty. */
function locateHeredoc(heredoc: Heredoc, file: TerraformFile): TextOrigin {
  const linesBeforeHeredoc = file.getLineNumber(heredoc.start) - 1
  return { text: heredoc.text, valuesPath: [], lineOffset: linesBeforeHeredoc, columnOffset: heredoc.indent }
}

/**
 * Creates a function that finds where a setting is written: in a map of `yamlencode`, or in an entry of
 * `set`. The match with the most keys of the path wins, and among equals the last one.
 */
function createHclLocator(fileText: string, body: HclBody): Locator {
  const yamlencodeMaps = toListOfOneOrMany(body.attributes['values'] ?? []).filter(isObject)
  const setEntries = listSetEntries(body)
  return (path) => {
    const allMatches = [
      ...yamlencodeMaps.map((map) => findHclEntry(map, path)),
      findSetEntryMatch(setEntries, path),
    ]
    const matches = allMatches.filter((match) => match !== null)
    const bestMatch = matches.toSorted((a, b) => a.matchedKeyCount - b.matchedKeyCount).at(-1)
    if (!bestMatch) return null
    const textSpan = indexTextPositions(fileText).toSpan(bestMatch.offsets.start, bestMatch.offsets.end)
    return { ...textSpan, foundKeyCount: bestMatch.matchedKeyCount }
  }
}

/**
 * Finds the `name` of the last entry that sets a value at or below a path. Such a match has all keys of the
 * path.
 */
function findSetEntryMatch(setEntries: readonly JsonObject[], path: Path): ReturnType<typeof findHclEntry> {
  if (path.length === 0) return null
  const setEntry = setEntries.findLast((entry) => setsValueWithinPath(entry, path))
  if (!setEntry) return null
  const nameMatch = findHclEntry(setEntry, ['name'])
  return nameMatch ? { ...nameMatch, matchedKeyCount: path.length } : null
}

/** Checks whether the name of a `set` entry, such as `a.b[0].c`, starts with the keys of a path. */
function setsValueWithinPath(setEntry: JsonObject, path: Path): boolean {
  // The parser only reads whole options, so the name gets an empty value.
  const optionText = `${readNonEmptyText(setEntry, ['name'])}=`
  const [assignment] = parseSetOption(optionText).assignments
  return path.every((key, index) => key === assignment?.pathSegments[index]?.toString())
}

/** Returns notes about the arguments and nested blocks whose effect on the release we cannot know. */
function listUnknownInputNotes({ attributes, blocks }: HclBody): readonly ImportNote[] {
  const blockNotes = blocks.flatMap((block) =>
    block.name === 'postrender' ? [buildPostRendererNote([block.name])] : listDynamicSetNotes(block),
  )
  const reusesValues = attributes['reuse_values'] === true && attributes['reset_values'] !== true
  const notes = [...listSetExpressionNotes(attributes), ...blockNotes]
  if (reusesValues) notes.push(buildReusedValuesNote(['reuse_values']))
  return notes
}

function listUsedVariableNotes(names: ReadonlySet<string>): readonly ImportNote[] {
  if (names.size === 0) return []
  const nameList = [...names].join(', ')
  return [
    createCautionNote(
      t`Terraform can override these variables, of which the defaults are used: ${nameList}.`,
    ),
  ]
}
