import { listTerraformDefinitions, collectTerraformDependencies } from '../../core/exchange/import/index.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import type { Json } from '../../core/text/json.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import type { InstallationInFile } from './installer-files.ts'
import type { FileSpan } from './installer-places.ts'

// We cannot fully evaluate Terraform. This module collects everything on which the unevaluated parts of a
// release depend into one text, which is only compared between two versions of a repository.

type Texts = ReadonlyMap<string, string>

/** Something that a Terraform file defines, under a name such as `var.size` or `module.team`. */
interface Definition {
  readonly path: string
  readonly name: string
  readonly value: Json
}

interface TerraformIndex {
  readonly texts: Texts
  readonly definitionsByName: ReadonlyMap<string, readonly Definition[]>
  readonly moduleCalls: readonly Definition[]
  readonly tfvarsPathsByFolder: ReadonlyMap<string, readonly string[]>
}

export function indexTerraform(texts: Texts): TerraformIndex {
  const definitions = [...texts]
    .filter(([path]) => /\.(?:tf|tfvars|hcl)$/.test(path))
    .flatMap(([path, text]) => listTerraformDefinitions(text).map(([name, value]) => ({ path, name, value })))
  const tfvarsPaths = [...texts.keys()].filter((path) => path.endsWith('.tfvars'))
  return {
    texts,
    definitionsByName: groupItems(definitions, ({ name }) => name),
    moduleCalls: definitions.filter(({ name }) => name.startsWith('module.')),
    tfvarsPathsByFolder: groupItems(tfvarsPaths, getFolderPath),
  }
}

/**
 * Returns the text for the release in the lines `span`, whose module may have a `call` with `inputs`. The
 * text is empty if everything was evaluated.
 */
export function describeModuleInputs(
  terraform: TerraformIndex,
  {
    span,
    moduleCallSpan,
    moduleArguments = {},
  }: Pick<InstallationInFile, 'span' | 'moduleCallSpan' | 'moduleArguments'>,
  {
    unevaluatedExpressions = [],
    loopItem,
    loopState,
  }: Partial<InstallationInFile['parsedInstallation']['unmergedInputs']>,
): string {
  const { texts, definitionsByName } = terraform
  const outerSpan = moduleCallSpan ?? span
  const folder = getFolderPath(outerSpan.filePath)
  // Only the nearest call of a module is evaluated, so the calls further out are inputs too.
  const { callNames: outerCalls, callerFolders } = findOuterCalls(terraform, folder)
  const moduleFolders = new Set([folder, ...callerFolders, getFolderPath(span.filePath)])
  const isInModules = (path: string): boolean => moduleFolders.has(getFolderPath(path))
  const loopItems = [loopItem ?? null, moduleArguments['for_each'] ?? null]

  const listDefinedValues = (name: string): Json =>
    (definitionsByName.get(name) ?? []).filter(({ path }) => isInModules(path)).map(({ value }) => value)
  const resolveName = (name: string): Json => {
    if (name.startsWith('each.')) return loopItems
    const inputValue = name.startsWith('var.') ? moduleArguments[name.slice('var.'.length)] : undefined
    const isLiteralInput = inputValue !== undefined && !JSON.stringify(inputValue).includes('${')
    return isLiteralInput ? inputValue : [inputValue ?? null, listDefinedValues(name)]
  }

  const blockTexts = [readSpan(span, texts), readSpan(outerSpan, texts)]
  const usedNames = collectTerraformDependencies(
    [blockTexts, outerCalls, unevaluatedExpressions],
    listDefinedValues,
  ).keys()
  const optionalDefinitions = [...usedNames]
    .flatMap((name) => definitionsByName.get(name) ?? [])
    .filter((definition) => needsVarFileOption(definition) && !isEvaluated(terraform, definition, folder))
  const jsonFiles = [...texts].filter(([path]) => /\.tf(?:vars)?\.json$/.test(path) && isInModules(path))
  const unknownLoopItem = loopState === 'unknown' ? ['each.value'] : []
  // A values file is left out, because it is compared by its values.
  const unresolvedExpressions = [...unevaluatedExpressions, ...outerCalls, ...unknownLoopItem].filter(
    (expression) => !isValuesFile(expression, texts, span.filePath),
  )
  // Under another key or index, Terraform replaces a release, unless its state is moved.
  const instanceKeys = loopItems.flatMap(
    (item) => getAtPath(item, ['each', 'key']) ?? getAtPath(item, ['count', 'index']) ?? [],
  )

  const otherInputs = [instanceKeys, optionalDefinitions, jsonFiles]
  if (unresolvedExpressions.length === 0 && otherInputs.every((list) => list.length === 0)) return ''
  const dependencies = collectTerraformDependencies(unresolvedExpressions, resolveName).values()
  return [...dependencies, JSON.stringify(otherInputs)].join('\n')
}

/** Finds the calls of the module in a folder, the calls of its callers, and so on. */
function findOuterCalls({ moduleCalls }: TerraformIndex, folder: string) {
  const callNames: string[] = []
  const callerFolders = new Set([folder])
  // The set grows during the loop.
  for (const calledFolder of callerFolders) {
    for (const { path, name, value } of moduleCalls) {
      const source = /"source":"(?<source>[^"]*)/.exec(JSON.stringify(value))?.groups?.['source'] ?? '?'
      if (toNormalizedPath(getFolderPath(path), source) !== calledFolder) continue
      callerFolders.add(getFolderPath(path))
      callNames.push(name)
    }
  }
  return { callNames, callerFolders }
}

const readSpan = ({ filePath, firstLine, lastLine }: FileSpan, texts: Texts): string =>
  (texts.get(filePath) ?? '')
    .split('\n')
    .slice(firstLine, lastLine + 1)
    .join(' ')

/** Terraform reads `terraform.tfvars` and `*.auto.tfvars` by itself, and others only with `-var-file`. */
const needsVarFileOption = ({ path }: Definition): boolean => /(?<!\bterraform|\.auto)\.tfvars$/.test(path)

/**
 * We evaluate a definition in a `.tfvars` file if the folder has no other such file, and the variable no
 * default.
 */
function isEvaluated(
  { tfvarsPathsByFolder, definitionsByName }: TerraformIndex,
  { path, name }: Definition,
  folder: string,
): boolean {
  const isOnlyTfvarsFile = tfvarsPathsByFolder.get(folder)?.join() === path
  const otherDefinitions = (definitionsByName.get(name) ?? []).filter((other) => other.path !== path)
  return isOnlyTfvarsFile && otherDefinitions.every(hasEmptyDefault)
}

/** The definition of a variable is a list that starts with its default. */
const hasEmptyDefault = ({ value }: Definition): boolean =>
  /^\[(?:null|\{\}|\[\]),/.test(JSON.stringify(value))

/** Checks for an expression such as `${file("${path.module}/values.yaml")}` whose file exists. */
function isValuesFile(expression: string, texts: Texts, filePath: string): boolean {
  const path = /^\$\{file\("(?:\$\{path\.module\}\/)?([\w./-]+\.ya?ml)"\)\}$/.exec(expression)?.[1]
  return path !== undefined && texts.has(toNormalizedPath(getFolderPath(filePath), path))
}
