import { collectDependencyJsonByName } from '../../import/index.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import type { Json, JsonObject } from '../../core/text/json.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { toNormalizedPath } from '../trace/index.ts'
import type { LocatedInstallation } from '../trace/installers/installer-files.ts'
import type { FileSpan } from '../trace/installers/installer-places.ts'
import { type Definition, findModuleSource, listDefinitions } from './terraform-definitions.ts'
import { listIgnoredVarFileDefinitions } from './terraform-var-files.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// We cannot fully evaluate Terraform. This file collects everything on which the unevaluated parts of a
// release depend into one text, its fingerprint. If the fingerprint differs between two versions of a
// repository, the release may have changed in a way that we cannot see.
//
// A release is defined by a block, such as a `helm_release`. If that block is in a module, we also evaluate
// the `module` block that calls the module: the "direct call". The direct call may itself be in a module. The
// calls further up are "outer calls", which we do not evaluate.
//
// A "definition" is a variable, local value or block, under a name such as `var.size` or `module.team`. To
// "follow the references" of a text means to find such names in it, look up their definitions, find the names
// in those definitions, and so on.

type TextsByFilePath = ReadonlyMap<string, string>

export interface TerraformIndex {
  readonly textsByFilePath: TextsByFilePath
  readonly definitionsByName: ReadonlyMap<string, readonly Definition[]>
  readonly moduleCalls: readonly Definition[]
  readonly tfvarsPathsByFolder: ReadonlyMap<string, readonly string[]>
}

/**
 * The current items of the loops (`for_each` or `count`) of the release's block and of the direct call. An
 * item looks like `{ each: { key, value } }` or `{ count: { index } }`, and is null if there is no loop.
 */
type LoopItems = readonly [blockItem: Json, directCallItem: Json]

const noLoopItems: LoopItems = [null, null]

/** The Terraform code for which a fingerprint is made. */
interface PartlyEvaluatedCode {
  /** The file with the release's block. */
  readonly filePath: string
  /** The folder of the direct call. Without a direct call, it is the folder of `filePath`. */
  readonly callerFolder: string
  /** The source texts of the release's block and of the direct call. */
  readonly blockTexts: readonly string[]
  /** The arguments of the direct call. */
  readonly moduleArguments: JsonObject
  /**
   * The things whose values we do not know. Each is a text whose references we can follow: an expression such
   * as `${data.x.y}`, or just a name such as `module.team`.
   */
  readonly unknowns: readonly string[]
  readonly loopItems: LoopItems
  /** The block has a loop whose items we cannot list. */
  readonly hasUnknownLoop: boolean
}

export function indexTerraform(textsByFilePath: TextsByFilePath): TerraformIndex {
  const definitions = listDefinitions(textsByFilePath)
  const tfvarsPaths = [...textsByFilePath.keys()].filter((path) => path.endsWith('.tfvars'))
  return {
    textsByFilePath,
    definitionsByName: groupItems(definitions, ({ name }) => name),
    moduleCalls: definitions.filter(({ name }) => name.startsWith('module.')),
    tfvarsPathsByFolder: groupItems(tfvarsPaths, getFolderPath),
  }
}

/** Returns the fingerprint of a release, which is empty if everything was evaluated. */
export function fingerprintTerraformRelease(
  terraform: TerraformIndex,
  installation: LocatedInstallation,
): string {
  const { span, moduleCallSpan, moduleArguments = {} } = installation
  const { unevaluatedExpressions = [], loopItem, loopState } = installation.parsedInstallation.unmergedInputs
  const outermostSpan = moduleCallSpan ?? span
  // A call with a loop was split into one call for each item. Each such call has its item as the extra
  // argument `for_each`.
  const callLoopItem = moduleArguments['for_each'] ?? null
  const blockLoopItem = loopItem ?? null
  return createFingerprint(terraform, {
    filePath: span.filePath,
    callerFolder: getFolderPath(outermostSpan.filePath),
    blockTexts: [readSpan(terraform, span), readSpan(terraform, outermostSpan)],
    moduleArguments,
    unknowns: unevaluatedExpressions,
    loopItems: [blockLoopItem, callLoopItem],
    hasUnknownLoop: loopState === 'unknown' || loopState === 'too-long',
  })
}

/**
 * Returns the fingerprint of some loops in a file. It is for loops whose items we do not list.
 * @param loopNames the names of the loops. We treat each loop as a definition of its own. For example,
 *   `loop.module.team` names the `for_each` or `count` of the block `module.team`.
 */
export function fingerprintTerraformLoops(
  terraform: TerraformIndex,
  filePath: string,
  loopNames: readonly string[],
): string {
  return createFingerprint(terraform, {
    filePath,
    callerFolder: getFolderPath(filePath),
    blockTexts: [],
    moduleArguments: {},
    unknowns: loopNames,
    loopItems: noLoopItems,
    hasUnknownLoop: false,
  })
}

/** The modules whose files can affect a release. */
interface ModuleScope {
  readonly outerCallNames: readonly string[]
  /** The folders of the release's block, of the direct call and of all outer calls. */
  readonly folders: ReadonlySet<string>
  /** Returns the values of all definitions of a name in these folders. */
  readonly lookUpInFiles: (name: string) => Json
}

/**
 * Builds a fingerprint from the unknowns, all definitions that they depend on, and three more inputs that can
 * change a release without our seeing it:
 * - the keys of the current loop items
 * - values in a file such as `prod.tfvars`, which our evaluation has ignored
 * - files in JSON syntax, which we do not read
 */
function createFingerprint(terraform: TerraformIndex, code: PartlyEvaluatedCode): string {
  const scope = findModuleScope(terraform, code)
  const unknowns = listAllUnknowns(terraform, code, scope.outerCallNames)
  const otherInputs = [
    listInstanceKeys(code.loopItems),
    listIgnoredVarFileDefinitions(terraform, listUsedNames(code, scope), code.callerFolder),
    listJsonSyntaxFiles(terraform, scope.folders),
  ]
  const isFullyEvaluated = unknowns.length === 0 && otherInputs.every((list) => list.length === 0)
  if (isFullyEvaluated) return ''

  const jsonTextsByName = collectDependencyJsonByName(unknowns, (name) =>
    getSourcesOfValue(name, code, scope),
  )
  return [...jsonTextsByName.values(), JSON.stringify(otherInputs)].join('\n')
}

function findModuleScope(terraform: TerraformIndex, code: PartlyEvaluatedCode): ModuleScope {
  const outerCalls = findOuterCalls(terraform, code.callerFolder)
  const folders = new Set([...outerCalls.folders, getFolderPath(code.filePath)])
  const lookUpInFiles = (name: string): Json => {
    const definitions = terraform.definitionsByName.get(name) ?? []
    return definitions.filter(({ path }) => folders.has(getFolderPath(path))).map(({ value }) => value)
  }
  return { outerCallNames: outerCalls.names, folders, lookUpInFiles }
}

/**
 * Finds the calls of the module in `moduleFolder`, the calls of its callers, and so on. Returns the names of
 * the calls, such as `module.team`, and their folders together with `moduleFolder`.
 */
function findOuterCalls({ moduleCalls }: TerraformIndex, moduleFolder: string) {
  const names: string[] = []
  const folders = new Set([moduleFolder])
  // The loop also visits the folders that it adds.
  for (const calledFolder of folders) {
    for (const call of moduleCalls) {
      const source = findModuleSource(call)
      if (source === undefined) continue
      const callerFolder = getFolderPath(call.path)
      if (toNormalizedPath(callerFolder, source) !== calledFolder) continue
      folders.add(callerFolder)
      names.push(call.name)
    }
  }
  return { names, folders }
}

/** Completes the unknowns of the code. The outer calls are unknowns too, because we do not evaluate them. */
function listAllUnknowns(
  terraform: TerraformIndex,
  code: PartlyEvaluatedCode,
  outerCallNames: readonly string[],
): readonly string[] {
  const unknowns = [...code.unknowns, ...outerCallNames]
  // If we cannot list the items of a loop, we do not know the current item either.
  if (code.hasUnknownLoop) unknowns.push('each.value')
  // A values file is left out, because it is compared by its values.
  return unknowns.filter((text) => !readsExistingValuesFile(terraform, text, code.filePath))
}

/** Matches `${file("${path.module}/values.yaml")}`. */
const yamlFileCallPattern = /^\$\{file\("(?:\$\{path\.module\}\/)?(?<relativePath>[\w./-]+\.ya?ml)"\)\}$/

function readsExistingValuesFile(
  { textsByFilePath }: TerraformIndex,
  expression: string,
  filePath: string,
): boolean {
  const relativePath = yamlFileCallPattern.exec(expression)?.groups?.['relativePath']
  if (relativePath === undefined) return false
  return textsByFilePath.has(toNormalizedPath(getFolderPath(filePath), relativePath))
}

/**
 * Lists the `each.key` or `count.index` of each loop. If this key changes, Terraform replaces the release,
 * unless its state is moved.
 */
function listInstanceKeys(loopItems: readonly Json[]): readonly Json[] {
  return loopItems.flatMap(
    (item) => getAtPath(item, ['each', 'key']) ?? getAtPath(item, ['count', 'index']) ?? [],
  )
}

/**
 * Lists all names that the release uses, directly or indirectly. The evaluated parts count too, because a
 * `.tfvars` file can override a default with which we have evaluated them.
 */
function listUsedNames(code: PartlyEvaluatedCode, scope: ModuleScope): readonly string[] {
  const allTexts = [...code.blockTexts, ...scope.outerCallNames, ...code.unknowns]
  const jsonTextsByName = collectDependencyJsonByName(allTexts, scope.lookUpInFiles)
  return [...jsonTextsByName.keys()]
}

/** Matches `main.tf.json` and `prod.tfvars.json`. */
const jsonSyntaxFilePattern = /\.tf(?:vars)?\.json$/

function listJsonSyntaxFiles(
  { textsByFilePath }: TerraformIndex,
  folders: ReadonlySet<string>,
): readonly (readonly [path: string, text: string])[] {
  return [...textsByFilePath].filter(
    ([path]) => jsonSyntaxFilePattern.test(path) && folders.has(getFolderPath(path)),
  )
}

/**
 * Returns everything that may decide the value of a name: the loop items, an argument of the direct call, or
 * the definitions in the files. The result is only compared as text, so its shape does not matter.
 */
function getSourcesOfValue(
  name: string,
  { loopItems, moduleArguments }: PartlyEvaluatedCode,
  { lookUpInFiles }: ModuleScope,
): Json {
  if (name.startsWith('each.')) return loopItems
  const argument = name.startsWith('var.') ? moduleArguments[name.slice('var.'.length)] : undefined
  // An argument without expressions decides the variable alone.
  const isLiteralArgument = argument !== undefined && !JSON.stringify(argument).includes('${')
  if (isLiteralArgument) return argument
  const possibleSources = [argument ?? null, lookUpInFiles(name)]
  return possibleSources
}

function readSpan({ textsByFilePath }: TerraformIndex, { filePath, firstLine, lastLine }: FileSpan): string {
  const lines = splitNumberedLines(textsByFilePath.get(filePath) ?? '')
  return lines.slice(firstLine, lastLine + 1).join(' ')
}
