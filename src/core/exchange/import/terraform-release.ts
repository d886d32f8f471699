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

// Builds a release from the arguments of one `helm_release` in Terraform: its values, chart and names. Our
// HCL parser has already turned `yamlencode({ … })` into a plain map, and each expression that it cannot
// evaluate into a string such as `${var.name}`.

/** A Terraform block that installs a chart. */
export interface ReleaseBlock {
  readonly type: 'helm_release' | 'module'
  readonly label: string
  readonly body: HclBody
  readonly heredocs: readonly Heredoc[]
  readonly span: LineSpan
  /**
   * A block with `for_each` or `count` is copied for each item of the loop. This field says whether the loop
   * could be evaluated, and which item this copy is for.
   */
  readonly iteration?: Pick<ReleaseInputs, 'loopState' | 'loopItem'>
}

/** The result of reading the argument `values`, and `set` with its variants such as `set_sensitive`. */
interface ReleaseValues extends Pick<TerraformValuesList, 'layers' | 'lastHeredoc'> {
  readonly ok: true
  /** The items of `values` before they are parsed. An item such as `local.base` is replaced by its value. */
  readonly unparsedItems: readonly Json[]
  /** The values of all items, merged in order, with the `set` options applied. */
  readonly mergedValues: JsonObject
  readonly valuesNotes: readonly ImportNote[]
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
  // Each function that fills in a variable or a local adds the name to this set. A note then lists the names.
  const usedVariables = new Set<string>()
  const releaseValues = readReleaseValues(block, file, usedVariables)
  if (!releaseValues.ok) return releaseValues
  const { unparsedItems, mergedValues, layers, lastHeredoc, valuesNotes, setOptions, setNotes } =
    releaseValues

  const chartName = readTextArgument(body, 'chart', file, usedVariables)
  const version = readTextArgument(body, 'version', file, usedVariables)
  const name = readTextArgument(body, 'name', file, usedVariables)
  const namespace = readTextArgument(body, 'namespace', file, usedVariables)
  const repository = readTextArgument(body, 'repository', file, usedVariables)
  const unevaluatedExpressions = [
    ...listExpressionLines([name, namespace, version]),
    ...listExpressionLines(unparsedItems),
    ...listExpressionLines(listSetArgumentsAndBlocks(body)),
  ]

  return {
    ok: true,
    kind: 'terraform',
    title: `Terraform helm_release ${label}`.trim(),
    values: mergedValues,
    // The wizard can show and edit only one YAML text: the last one in `values`, if that is a heredoc.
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
      ...setNotes,
    ],
    document: { text: file.text, linesBefore: 0 },
    unmergedInputs: {
      ...span,
      ...iteration,
      tool: 'terraform',
      layers,
      setOptions,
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
  const unparsedItems = toListOfOneOrMany(valuesArgument)
  const parsed = readTerraformValuesList(unparsedItems, heredocs, file)
  if (!parsed.ok) return parsed
  const { layers, lastHeredoc, notes: valuesNotes } = parsed

  // A layer is a parsed item. It has either values, or only the path of a file that we cannot read here.
  const knownValues = layers.filter((layer) => 'values' in layer).map((layer) => layer.values)
  const setOptions = listSetEntries(body).map(convertSetEntry)
  const { values: mergedValues, notes: setNotes } = applySetOptions(
    mergeValuesInOrder(knownValues),
    setOptions,
  )
  return { ok: true, unparsedItems, mergedValues, layers, lastHeredoc, valuesNotes, setOptions, setNotes }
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

/** Checks whether a boolean argument is set and not `false`. An unevaluated expression may be true. */
const mayBeEnabled = (argument: Json | undefined): boolean => (argument ?? false) !== false

function readInstallerSettings({ attributes, blocks }: HclBody): InstalledBy {
  const preventsDestroy = blocks.some(
    ({ name, body }) => name === 'lifecycle' && mayBeEnabled(body.attributes['prevent_destroy']),
  )
  const rollsBackOnFailure = mayBeEnabled(attributes['atomic'])
  return {
    tool: 'terraform',
    // `isAutomatic` means that the installer changes the release without being asked, here by a rollback.
    ...(rollsBackOnFailure && { isAutomatic: true }),
    ...(preventsDestroy && { isProtected: true }),
  }
}

/** Returns where a heredoc is in the file. `valuesPath` is empty, because the whole heredoc is the values. */
function locateHeredoc(heredoc: Heredoc, file: TerraformFile): TextOrigin {
  const linesBeforeHeredoc = file.getLineNumber(heredoc.start) - 1
  return { text: heredoc.text, valuesPath: [], lineOffset: linesBeforeHeredoc, columnOffset: heredoc.indent }
}

/**
 * Creates a function that finds the position of a setting in the file. It searches the maps in `values` and
 * the `set` entries, whose offsets the parser has recorded.
 *
 * A map may have only the start of the path, such as `sync` of `sync.toHost.pods`. The match with the most
 * keys wins. Among equal matches, the last one wins.
 */
function createHclLocator(fileText: string, body: HclBody): Locator {
  const valuesMaps = toListOfOneOrMany(body.attributes['values'] ?? []).filter(isObject)
  const setEntries = listSetEntries(body)
  return (path) => {
    const allMatches = [
      ...valuesMaps.map((map) => findHclEntry(map, path)),
      findSetEntryMatch(setEntries, path),
    ]
    const matches = allMatches.filter((match) => match !== null)
    const bestMatch = matches.toSorted((a, b) => a.foundKeyCount - b.foundKeyCount).at(-1)
    if (!bestMatch) return null
    const textSpan = indexTextPositions(fileText).toSpan(bestMatch.offsets.start, bestMatch.offsets.end)
    return { ...textSpan, foundKeyCount: bestMatch.foundKeyCount }
  }
}

/** Finds the position of the `name` of the last `set` entry that sets a value at or below a path. */
function findSetEntryMatch(setEntries: readonly JsonObject[], path: Path): ReturnType<typeof findHclEntry> {
  if (path.length === 0) return null
  const setEntry = setEntries.findLast((entry) => setsValueWithinPath(entry, path))
  if (!setEntry) return null
  const nameMatch = findHclEntry(setEntry, ['name'])
  // The entry's name, such as `a.b.c`, contains the whole path, so all keys count as found.
  return nameMatch ? { ...nameMatch, foundKeyCount: path.length } : null
}

/** Checks whether the name of a `set` entry, such as `a.b[0].c`, starts with the keys of a path. */
function setsValueWithinPath(setEntry: JsonObject, path: Path): boolean {
  // `parseSetOption` expects `name=value`, as in Helm's `--set`, so the name gets an empty value.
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
