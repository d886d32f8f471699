import { t } from '../../i18n/index.ts'
import { type Json, type JsonObject, toListOfOneOrMany } from '../../core/text/json.ts'
import { mergeValuesInOrder } from '../../core/text/values/coalesce.ts'
import type { TextOrigin } from '../embedded-text.ts'
import {
  type FoundRelease,
  type LineSpan,
  buildPostRendererNote,
  buildReusedValuesNote,
  readNonEmptyText,
  keepLiteralNameAndNamespace,
  type ReleaseInputs,
} from '../found-release.ts'
import { type HclBody } from './hcl.ts'
import type { SetOption } from '../helm-set.ts'
import { type ImportFailure, type ImportNote, type InstalledBy, createCautionNote } from '../result.ts'
import { applySetOptions } from '../set-options.ts'
import { resolveTopLevelReferences, fillTerraformVariables } from './terraform-defaults.ts'
import { createHclLocator } from './terraform-locator.ts'
import {
  convertSetEntry,
  listSetEntries,
  listDynamicSetNotes,
  listSetExpressionNotes,
  setArgumentNames,
} from './terraform-set.ts'
import {
  readTerraformValuesList,
  type ParsedTerraformFile,
  type TerraformValuesList,
} from './terraform-values.ts'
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
interface ReleaseValues {
  readonly ok: true
  /** The items of `values` before they are parsed. An item such as `local.base` is replaced by its value. */
  readonly unparsedItems: readonly Json[]
  /**
   * One layer for each parsed item. A layer has either values, or the path of a file that we cannot read
   * here.
   */
  readonly layers: TerraformValuesList['layers']
  /** The last YAML text in `values`, if it is a heredoc. The wizard can show and edit only this one text. */
  readonly lastHeredoc: Heredoc | null
  /** The variables and locals that were filled in. */
  readonly usedVariables: ReadonlySet<string>
  /** The values of all items, merged in order, with the `set` options applied. */
  readonly mergedValues: JsonObject
  readonly valuesNotes: readonly ImportNote[]
  readonly setOptions: readonly SetOption[]
  readonly setNotes: readonly ImportNote[]
}

/** Builds the release that a block installs. Fails if `values` has invalid YAML. */
export function buildTerraformRelease(
  block: ReleaseBlock,
  file: ParsedTerraformFile,
): FoundRelease | ImportFailure {
  const { type, label, body, span, iteration } = block
  const releaseValues = readReleaseValues(block, file)
  if (!releaseValues.ok) return releaseValues
  const { unparsedItems, mergedValues, layers, lastHeredoc, valuesNotes, setOptions, setNotes } =
    releaseValues

  const { texts, usedVariables: variablesInTexts } = readTextArguments(body, file)
  const { chartName, version, name, namespace, repository } = texts
  const usedVariables = new Set([...releaseValues.usedVariables, ...variablesInTexts])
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
    valuesText: lastHeredoc?.text ?? null,
    chart: { name: chartName, version, repository, versionSource: t`version of the helm_release` },
    installer: readInstallerSettings(body),
    // This is the block as it is written.
    definition: { format: 'hcl', type, label, body, text: file.text, line: span.firstLine },
    release: keepLiteralNameAndNamespace(name, namespace),
    valuesOrigin: lastHeredoc ? locateHeredoc(lastHeredoc, file) : null,
    // Values outside the heredoc are written in HCL, and need their own way to find their lines.
    locateNonYamlValue: createHclLocator(file.text, body),
    notes: [
      ...valuesNotes,
      ...listUnknownInputNotes(body),
      ...listUsedVariableNotes(usedVariables),
      ...setNotes,
    ],
    // A YAML file may have several documents. A Terraform file counts as one document, with no lines before
    // it.
    document: { text: file.text, linesBefore: 0 },
    // These are the separate sources of the values, for code that can also read the files that they name.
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
  file: ParsedTerraformFile,
): ReleaseValues | ImportFailure {
  // The next call looks up the variables only if it meets a reference, and adds the names to `usedVariables`.
  const usedVariables = new Set<string>()
  const valuesArgument = resolveTopLevelReferences(
    body.attributes['values'] ?? [],
    file.getVariablesAndLocals,
    usedVariables,
  )
  const unparsedItems = toListOfOneOrMany(valuesArgument)
  const parsed = readTerraformValuesList(unparsedItems, heredocs, file)
  if (!parsed.ok) return parsed
  const { layers, lastHeredoc, notes: valuesNotes } = parsed

  const knownValues = layers.filter((layer) => 'values' in layer).map((layer) => layer.values)
  const setOptions = listSetEntries(body).map(convertSetEntry)
  const { values: mergedValues, notes: setNotes } = applySetOptions(
    mergeValuesInOrder(knownValues),
    setOptions,
  )
  return {
    ok: true,
    unparsedItems,
    mergedValues,
    layers,
    lastHeredoc,
    usedVariables,
    valuesNotes,
    setOptions,
    setNotes,
  }
}

/**
 * Reads the chart and the names of the release, with the known variables filled in. Also lists those
 * variables.
 */
function readTextArguments(body: HclBody, file: ParsedTerraformFile) {
  const usedVariables: string[] = []
  const readArgument = (argumentName: string): string | null => {
    const writtenText = readNonEmptyText(body.attributes, [argumentName])
    if (writtenText === null || !writtenText.includes('${')) return writtenText
    const { text, names } = fillTerraformVariables(writtenText, file.getVariablesAndLocals())
    for (const name of names) usedVariables.push(name)
    return text
  }
  const texts = {
    chartName: readArgument('chart'),
    version: readArgument('version'),
    name: readArgument('name'),
    namespace: readArgument('namespace'),
    repository: readArgument('repository'),
  }
  return { texts, usedVariables }
}

/** Lists what can change a release besides its names and `values`: `set`, its variants, and nested blocks. */
function listSetArgumentsAndBlocks({ attributes, blocks }: HclBody): readonly unknown[] {
  const setArguments = setArgumentNames.map((name) => attributes[name])
  return [...setArguments, ...blocks.filter((block) => block.name !== 'lifecycle')]
}

/** Matches the start of `${…}` or `%{…}`. */
const expressionStartPattern = /[$%]\{/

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
  const timeoutMinutes = Number(attributes['timeout']) / 60
  return {
    tool: 'terraform',
    // `isAutomatic` means that the installer changes the release without being asked, here by a rollback.
    ...(rollsBackOnFailure && { isAutomatic: true }),
    ...(preventsDestroy && { isProtected: true }),
    // A shorter timeout is left out, so that plans still ask for a longer one.
    ...(timeoutMinutes >= 10 && { timeoutMinutes: Math.ceil(timeoutMinutes) }),
  }
}

/** Returns where a heredoc is in the file. `valuesPath` is empty, because the whole heredoc is the values. */
function locateHeredoc(heredoc: Heredoc, file: ParsedTerraformFile): TextOrigin {
  const linesBeforeHeredoc = file.getLineNumber(heredoc.start) - 1
  return { text: heredoc.text, valuesPath: [], lineOffset: linesBeforeHeredoc, columnOffset: heredoc.indent }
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
