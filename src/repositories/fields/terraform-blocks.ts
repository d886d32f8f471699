import { type Body, parseHclBody, blankHclBlockComments } from '../../core/exchange/import/hcl.ts'
import {
  wrapFileAsPseudoObject,
  listTerraformDefinitions,
  collectTerraformDependencies,
} from '../../core/exchange/import/index.ts'
import type { TerraformDefinition } from '../../core/exchange/import/result.ts'
import {
  fillTerraformVariables,
  collectVariablesAndLocals,
} from '../../core/exchange/import/terraform-defaults.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { memoizePerObject } from '../../core/text/once-for.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { memoize } from '../evaluate/memoize.ts'
import {
  mapScalarsAndKeys,
  getStringOrEmpty,
  type TracedValue,
  type TracedMap,
  createTracedMap,
  traceJson,
} from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { InstallerDefinition, InstallerObject } from './installer-object.ts'
import { terraformTables } from './tables/terraform.ts'
import { findHclEntry } from '../../core/exchange/import/hcl-positions.ts'

// Collects the Terraform blocks that affect one Helm release, so that two versions of them can be compared
// field by field. Values are "traced": the `at` of each is its file and line, from 1.

/** The `module` block that calls the module of a release. `line` starts at 0. */
export interface TerraformCall {
  readonly file: NamedFile
  readonly line: number
  readonly inputs: JsonObject
}

/**
 * Returns the block of a release, the call of its module and its provider, and the addresses that `moved`
 * blocks rename.
 */
export function describeTerraform(
  definition: TerraformDefinition,
  file: NamedFile,
  call: TerraformCall | null,
  files: readonly NamedFile[],
): Pick<InstallerDefinition, 'objects' | 'movedAddresses'> {
  const getModule = indexModules(files)
  const module = getModule(getFolderPath(file.name))
  const caller = call && getModule(getFolderPath(call.file.name))
  const variables =
    call && caller ? passInputs(module.variables, caller.variables, call.inputs) : module.variables
  const { type, label, text, line } = definition
  const isModule = type === 'module'
  const body = isModule
    ? addModuleArguments(definition.body, readModuleBlock(text, line)?.body)
    : definition.body
  const release: InstallerObject = {
    kind: type,
    name: label,
    pairingKey: 'release',
    fieldRoles: isModule ? terraformTables.otherModule : terraformTables.release,
    content: traceBody(body, { file: file.name, text, line, variables }),
  }
  const owner = call && caller && describeCall(call, caller.variables)
  const providerName = selectProvider(release, 'helm')
  const callerProviderName = owner ? selectProvider(owner, providerName) : providerName
  const provider =
    findProvider(module, providerName, release) ??
    (caller && owner && findProvider(caller, callerProviderName, owner))
  return {
    objects: [release, ...(owner ? [owner] : []), ...(provider ? [provider] : [])],
    movedAddresses: [...module.movedAddresses, ...(caller?.movedAddresses ?? [])],
  }
}

type Variables = ReadonlyMap<string, Json>

/** The definitions in the Terraform files of one folder. */
interface TerraformModule {
  readonly variables: Variables
  /** By the name that a resource uses: `helm` or `helm.staging`. */
  readonly providers: ReadonlyMap<string, TracedMap>
  readonly movedAddresses: readonly string[]
}

const indexModules = memoizePerObject((files: readonly NamedFile[]) => {
  const folders = groupItems(files, ({ name }) => getFolderPath(name))
  return memoize((folder) => readModule(folders.get(folder) ?? []))
})

function readModule(files: readonly NamedFile[]): TerraformModule {
  const sources = files.filter(({ name }) => !/\.(?:tfvars|ya?ml|json|md)$/.test(name))
  const variables = readVariables(files, sources)
  const providers = new Map<string, TracedMap>()
  const movedAddresses: string[] = []
  for (const { name, text } of sources)
    // Matches the start of a `provider "helm" {` or `moved {` block.
    for (const { 0: head, index } of blankHclBlockComments(text).matchAll(
      /^[ \t]*(?:provider[ \t]+"?helm"?|moved)[ \t]*\{/gm,
    )) {
      const body = parseHclBody(text, index + head.length)?.body
      if (!body) continue
      const line = findLineIndex(indexTextPositions(text).lineStarts, index)
      const content = traceBody(body, { file: name, text, line, variables })
      const alias = getStringOrEmpty(content, ['alias'])
      if (head.includes('moved')) movedAddresses.push(unwrapExpression(getStringOrEmpty(content, ['from'])))
      else providers.set(alias === '' ? 'helm' : `helm.${alias}`, content)
    }
  return { variables, providers, movedAddresses }
}

/**
 * Reads the variables of a module. One that a file for `-var-file` sets has several possible values, and gets
 * all of them.
 */
function readVariables(files: readonly NamedFile[], sources: readonly NamedFile[]): Variables {
  const [firstSource] = sources
  const fileObjects = files.map(({ name, text }) => wrapFileAsPseudoObject(name, text))
  const variables = new Map(
    collectVariablesAndLocals(firstSource?.text ?? '', firstSource?.name, fileObjects),
  )
  // Terraform reads terraform.tfvars and *.auto.tfvars by itself. All others need `-var-file`.
  for (const { text } of files.filter((file) => /(?<!\bterraform|\.auto)\.tfvars$/.test(file.name)))
    for (const { name: variable, value } of listTerraformDefinitions(text))
      variables.set(variable, [variables.get(variable) ?? null, value])
  return variables
}

/**
 * Returns the variables of a called module. References in its inputs are resolved with the caller's
 * variables.
 */
const passInputs = (moduleVariables: Variables, caller: Variables, inputs: JsonObject): Variables =>
  new Map([
    ...caller,
    ...moduleVariables,
    ...Object.entries(inputs).map(([key, value]) => [`var.${key}`, resolveInput(value, caller)] as const),
  ])

function resolveInput(value: Json, caller: Variables): Json {
  return typeof value === 'string' && value.includes('${') ? resolveExpression(value, caller) : value
}

/** `${helm.staging}` becomes `helm.staging`. */
const unwrapExpression = (expression: string): string => expression.replace(/^\$\{(.*)\}$/, '$1')

/**
 * Fills in variables and locals, so that a change of `var.context` is a change of each field that uses it. If
 * an expression remains, the definitions that it depends on follow on further lines.
 */
function resolveExpression(expression: string, variables: Variables): string {
  const { text } = fillTerraformVariables(expression, variables)
  if (!/\b(?:var|local)\./.test(text)) return text
  return [text, ...collectTerraformDependencies(text, (name) => variables.get(name) ?? null).values()].join(
    '\n',
  )
}

interface BlockPlace {
  readonly file: string
  readonly text: string
  /** From 0. */
  readonly line: number
  readonly variables: Variables
}

/**
 * Turns nested blocks into fields, so that `kubernetes {` of provider 2 equals `kubernetes = {` of provider
 * 3.
 */
function traceBody({ attributes, blocks }: Body, place: BlockPlace): TracedMap {
  const { file, text, line, variables } = place
  const { lineStarts } = indexTextPositions(text)
  const entries = new Map<string, TracedValue>()
  for (const [key, value] of Object.entries(attributes)) {
    const offset = findHclEntry(attributes, [key])?.offsets.start
    const at = { file, line: (offset === undefined ? line : findLineIndex(lineStarts, offset)) + 1 }
    const traced = traceJson(value, at)
    // The values are evaluated elsewhere, and can be long.
    entries.set(
      key,
      key === 'values'
        ? traced
        : mapScalarsAndKeys(traced, (scalar) => ({
            ...scalar,
            value: resolveInput(scalar.value, variables) as string,
          })),
    )
  }
  for (const [name, group] of groupItems(blocks, (block) =>
    block.name === 'dynamic' ? (block.label ?? '') : block.name,
  )) {
    const items = group.map(({ body }) => traceBody(body, place))
    // A single block becomes a map, and several become a list. Both get the line of their first field.
    const [first, second] = items
    const [firstField] = first?.entries.values() ?? []
    const at = firstField?.location ?? { file, line: line + 1 }
    entries.set(name, first && !second ? { ...first, location: at } : { kind: 'list', items, location: at })
  }
  return createTracedMap({ file, line: line + 1 }, entries)
}

const maxHeadLength = 500

/** Parses the block `module "LABEL" {` that starts on a line, from 0. */
function readModuleBlock(text: string, line: number): { readonly label: string; readonly body: Body } | null {
  const start = indexTextPositions(text).lineStarts[line] ?? 0
  const head = /^[ \t]*module[ \t]+"?([^"\s{]*)"?[ \t]*\{/.exec(text.slice(start, start + maxHeadLength))
  const body = head && parseHclBody(text, start + head[0].length)?.body
  return head && body ? { label: head[1] ?? '', body } : null
}

const isRelease = (value: Json): boolean => isObject(value) && ('chart' in value || 'chart_name' in value)

/**
 * Adds the module's own arguments to those of the map with the chart, and leaves out the maps of all
 * releases.
 */
function addModuleArguments({ attributes, blocks }: Body, module: Body | undefined): Body {
  const { source = null, providers = null, version = null } = module?.attributes ?? {}
  const otherAttributes = Object.entries(attributes).filter(([, value]) => !isRelease(value))
  const moduleVersion = version === attributes['version'] ? null : version
  return {
    attributes: { ...Object.fromEntries(otherAttributes), source, providers, module_version: moduleVersion },
    blocks,
  }
}

/** Describes the `module` block of a call. Returns null for the inputs of Terragrunt, which have none. */
function describeCall({ file, line }: TerraformCall, variables: Variables): InstallerObject | null {
  const block = readModuleBlock(file.text, line)
  if (!block) return null
  const content = traceBody(block.body, { file: file.name, text: file.text, line, variables })
  return {
    kind: 'module',
    name: block.label,
    pairingKey: 'module',
    fieldRoles: terraformTables.localModule,
    content,
  }
}

/** Returns the provider that a resource names, or that a module passes for `name`. */
const selectProvider = ({ content }: InstallerObject, name: string): string =>
  unwrapExpression(
    getStringOrEmpty(content, ['provider']) || getStringOrEmpty(content, ['providers', name]),
  ) || name

function findProvider(
  { providers }: TerraformModule,
  name: string,
  referringObject: InstallerObject,
): InstallerObject | null {
  const content = providers.get(name)
  if (!content) return null
  const referrer = {
    key: referringObject.pairingKey,
    field: referringObject.kind === 'module' ? 'providers.helm' : 'provider',
  }
  return {
    kind: 'provider',
    name,
    pairingKey: 'provider',
    fieldRoles: terraformTables.provider,
    content,
    referringField: referrer,
  }
}
