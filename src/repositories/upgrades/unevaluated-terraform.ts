import { listTerraformDefinitions, collectDependencyJsonByName } from '../../core/exchange/import/index.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import { asList, type Json, type JsonObject } from '../../core/text/json.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import type { LocatedInstallation } from './installer-files.ts'
import type { FileSpan } from './installer-places.ts'

// We cannot fully evaluate Terraform. This file collects everything on which the unevaluated parts of a
// release depend into one text, its fingerprint. If the fingerprint differs between two versions of a
// repository, the release may have changed in a way that we cannot see.
//
// A release is defined by a block, such as a `helm_release`. If that block is in a module, we also evaluate
// the `module` block that calls the module: the "direct call". The direct call may itself be in a module. The
// calls further up are "outer calls", which we do not evaluate.

type TextsByFilePath = ReadonlyMap<string, string>

/** Something that a Terraform file defines, under a name such as `var.size` or `module.team`. */
interface Definition {
  /** The path of the file. */
  readonly path: string
  readonly name: string
  /** For a `variable` block, this is the pair `[default, type]`, with null for a missing part. */
  readonly value: Json
}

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
  readonly unevaluatedExpressions: readonly string[]
  readonly loopItems: LoopItems
  /** The block has a loop whose items we cannot list. */
  readonly hasUnknownLoop: boolean
}

/** Looks up what may decide the value of a name such as `var.size`. The result may have any shape. */
type ValueLookup = (name: string) => Json

const terraformFilePattern = /\.(?:tf|tfvars|hcl)$/

export function indexTerraform(textsByFilePath: TextsByFilePath): TerraformIndex {
  const definitions = [...textsByFilePath]
    .filter(([path]) => terraformFilePattern.test(path))
    .flatMap(([path, text]) =>
      listTerraformDefinitions(text).map(({ name, value }) => ({ path, name, value })),
    )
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
  // When we evaluate the direct call, we replace its `for_each` argument with the current loop item.
  const callLoopItem = moduleArguments['for_each'] ?? null
  const blockLoopItem = loopItem ?? null
  return createFingerprint(terraform, {
    filePath: span.filePath,
    callerFolder: getFolderPath(outermostSpan.filePath),
    blockTexts: [readSpan(terraform, span), readSpan(terraform, outermostSpan)],
    moduleArguments,
    unevaluatedExpressions,
    loopItems: [blockLoopItem, callLoopItem],
    hasUnknownLoop: loopState === 'unknown',
  })
}

/**
 * Returns the fingerprint of some loops in a file. It is for loops whose items we do not list.
 * @param loopNames names such as `loop.kubernetes_manifest.team`. Each name is an expression that refers to
 *   the `for_each` or `count` of a block.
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
    unevaluatedExpressions: loopNames,
    loopItems: noLoopItems,
    hasUnknownLoop: false,
  })
}

/**
 * Builds a fingerprint from the unevaluated expressions, all definitions that they depend on, and three more
 * inputs that can change a release without our seeing it:
 * - the keys of the current loop items
 * - variables from a `.tfvars` file that we have not used
 * - files in JSON syntax, which we do not read
 */
function createFingerprint(terraform: TerraformIndex, code: PartlyEvaluatedCode): string {
  const outerCalls = findOuterCalls(terraform, code.callerFolder)
  const moduleFolders = new Set([...outerCalls.folders, getFolderPath(code.filePath)])
  const lookUpInFiles: ValueLookup = (name) => {
    const definitions = terraform.definitionsByName.get(name) ?? []
    return definitions.filter(({ path }) => moduleFolders.has(getFolderPath(path))).map(({ value }) => value)
  }

  const expressions = listAllUnevaluatedExpressions(terraform, code, outerCalls.names)
  const otherInputs = [
    listInstanceKeys(code.loopItems),
    listUnreadVarFileDefinitions(terraform, code, outerCalls.names, lookUpInFiles),
    listJsonSyntaxFiles(terraform, moduleFolders),
  ]
  const isFullyEvaluated = expressions.length === 0 && otherInputs.every((list) => list.length === 0)
  if (isFullyEvaluated) return ''

  // The result has the JSON text of the expressions, of the definitions that they refer to, and so on.
  const jsonTextsByName = collectDependencyJsonByName(expressions, (name) =>
    lookUpAnywhere(name, code, lookUpInFiles),
  )
  return [...jsonTextsByName.values(), JSON.stringify(otherInputs)].join('\n')
}

/** Matches `"source":"../vcluster` in the JSON text of a module call. */
const moduleSourcePattern = /"source":"(?<source>[^"]*)/

/**
 * Finds the calls of the module in `moduleFolder`, the calls of its callers, and so on. Returns the names of
 * the calls, such as `module.team`, and their folders together with `moduleFolder`.
 */
function findOuterCalls({ moduleCalls }: TerraformIndex, moduleFolder: string) {
  const names: string[] = []
  const folders = new Set([moduleFolder])
  // The loop also visits the folders that it adds.
  for (const calledFolder of folders) {
    for (const { path, name, value } of moduleCalls) {
      const source = moduleSourcePattern.exec(JSON.stringify(value))?.groups?.['source']
      if (source === undefined) continue
      const callerFolder = getFolderPath(path)
      if (toNormalizedPath(callerFolder, source) !== calledFolder) continue
      folders.add(callerFolder)
      names.push(name)
    }
  }
  return { names, folders }
}

/**
 * Lists the expressions whose values we do not know. The name of an outer call, such as `module.team`, counts
 * as an expression that refers to that call.
 */
function listAllUnevaluatedExpressions(
  terraform: TerraformIndex,
  code: PartlyEvaluatedCode,
  outerCallNames: readonly string[],
): readonly string[] {
  const expressions = [...code.unevaluatedExpressions, ...outerCallNames]
  // If we cannot list the items of a loop, the current item is unevaluated too.
  if (code.hasUnknownLoop) expressions.push('each.value')
  // A values file is left out, because it is compared by its values.
  return expressions.filter((expression) => !readsExistingValuesFile(terraform, expression, code.filePath))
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
 * Matches `prod.tfvars`, which needs `-var-file`, but not `terraform.tfvars` or `prod.auto.tfvars`, which
 * Terraform reads by itself.
 */
const explicitVarFilePattern = /(?<!\bterraform|\.auto)\.tfvars$/

/**
 * Lists the variables that the code uses and that a file such as `prod.tfvars` sets, except those whose value
 * we have already evaluated.
 */
function listUnreadVarFileDefinitions(
  terraform: TerraformIndex,
  code: PartlyEvaluatedCode,
  outerCallNames: readonly string[],
  lookUpInFiles: ValueLookup,
): readonly Definition[] {
  const textsToSearch = [...code.blockTexts, ...outerCallNames, ...code.unevaluatedExpressions]
  // These are all names that the texts refer to, directly or through other definitions.
  const usedNames = [...collectDependencyJsonByName(textsToSearch, lookUpInFiles).keys()]
  return usedNames
    .flatMap((name) => terraform.definitionsByName.get(name) ?? [])
    .filter((definition) => explicitVarFilePattern.test(definition.path))
    .filter((definition) => !isEvaluatedDefinition(terraform, definition, code.callerFolder))
}

/**
 * Checks whether our evaluation has used the value that a `.tfvars` file gives to a variable. It uses that
 * value only if the file is the only `.tfvars` file in `folder`, and the variable has no default or an empty
 * one.
 */
function isEvaluatedDefinition(
  { tfvarsPathsByFolder, definitionsByName }: TerraformIndex,
  { path, name }: Definition,
  folder: string,
): boolean {
  const tfvarsPaths = tfvarsPathsByFolder.get(folder) ?? []
  const isOnlyTfvarsFile = tfvarsPaths.length === 1 && tfvarsPaths[0] === path
  const otherDefinitions = (definitionsByName.get(name) ?? []).filter((other) => other.path !== path)
  return isOnlyTfvarsFile && otherDefinitions.every(hasEmptyDefault)
}

/** Checks whether a definition is a `variable` block that has no default, or an empty one. */
function hasEmptyDefault({ value }: Definition): boolean {
  const isVariableBlock = Array.isArray(value) && value.length >= 2
  if (!isVariableBlock) return false
  const [defaultValue] = asList(value)
  return ['null', '{}', '[]'].includes(JSON.stringify(defaultValue))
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

/** Looks up a name in the loop items, in the arguments of the direct call, and in the files. */
function lookUpAnywhere(
  name: string,
  { loopItems, moduleArguments }: PartlyEvaluatedCode,
  lookUpInFiles: ValueLookup,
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
  const lines = (textsByFilePath.get(filePath) ?? '').split('\n')
  return lines.slice(firstLine, lastLine + 1).join(' ')
}
