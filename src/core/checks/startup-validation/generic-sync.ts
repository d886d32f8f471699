import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import {
  isSectionEnabled,
  findSettingEntries,
  readScalarAtDottedPath,
  convertScalarToText,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { missingSettingMessage, notAllowedValueMessage, usedTwiceMessage } from './wording.ts'

// Repeats the checks of `experimental.genericSync` that the vCluster control plane runs at startup. Each
// rejection is a value that would make it exit.
//
// In a dotted path, `[]` stands for every item of a list, and `*` for every key of a map.

const genericSyncPath = 'experimental.genericSync'

/** The lists below `experimental.genericSync`, in which each item describes one kind of resource. */
const resourceLists = ['export', 'import', 'hooks.hostToVirtual', 'hooks.virtualToHost']
const hookVerbs = ['get', 'list', 'create', 'update', 'patch', 'watch', 'delete', 'deletecollection']

/** The operations of a patch, and whether each takes the field `fromPath`. */
const fromPathUsageByOperation: ReadonlyMap<string, 'required' | 'forbidden' | 'optional'> = new Map([
  ['remove', 'forbidden'],
  ['replace', 'forbidden'],
  ['add', 'forbidden'],
  ['copyFromObject', 'required'],
  ['rewriteName', 'optional'],
  ['rewriteLabelKey', 'optional'],
  ['rewriteLabelSelector', 'optional'],
  ['rewriteLabelExpressionsSelector', 'optional'],
])

/** Chart 0.28 removed the generic sync. */
const lastMinorWithGenericSync = 27
const lastMinorWithImports = 25
const firstMinorRejectingCustomResources = 23
const firstMinorRejectingNamespaceSync = 26

export function* checkGenericSync(input: StartupInput): Generator<StartupRejection> {
  const { values, chartMinor } = input
  if (chartMinor > lastMinorWithGenericSync || !usesGenericSync(values)) return
  yield* checkConflictingSyncs(input)
  yield* checkResourceKinds(values)
  for (const listName of resourceLists) {
    yield* checkPatches(values, `${genericSyncPath}.${listName}.[].patches.[]`)
    yield* checkPatches(values, `${genericSyncPath}.${listName}.[].reversePatches.[]`)
  }
  yield* checkHookVerbs(values)
  yield* checkImports(input)
}

function usesGenericSync(values: JsonObject): boolean {
  return resourceLists.some(
    (listName) => read.list(values, splitDottedPath(`${genericSyncPath}.${listName}`)).length > 0,
  )
}

function* checkConflictingSyncs({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const path = splitDottedPath(genericSyncPath)
  if (chartMinor >= firstMinorRejectingCustomResources && hasCustomResources(values)) {
    yield { path, message: describeConflict('sync.*.customResources') }
  }
  if (chartMinor >= firstMinorRejectingNamespaceSync && isSectionEnabled(values, 'sync.toHost.namespaces')) {
    yield { path, message: describeConflict('sync.toHost.namespaces') }
  }
}

function hasCustomResources(values: JsonObject): boolean {
  return ['toHost', 'fromHost'].some((direction) => {
    const customResources = read.object(values, splitDottedPath(`sync.${direction}.customResources`))
    return Object.keys(customResources).length > 0
  })
}

function describeConflict(otherSetting: string): string {
  return t`The generic sync cannot be combined with ${otherSetting}: remove one of them.`
}

/** Each export and import needs an API version and a kind, which may occur only once in its list. */
function* checkResourceKinds(values: JsonObject): Generator<StartupRejection> {
  for (const listName of ['export', 'import']) {
    const seenKinds = new Set<string>()
    for (const [path, resource] of findSettingEntries(values, `${genericSyncPath}.${listName}.[]`)) {
      const apiVersion = readScalarAtDottedPath(resource, 'apiVersion')
      const kind = readScalarAtDottedPath(resource, 'kind')
      const versionedKind = `${apiVersion} ${kind}`
      if (apiVersion === '') yield { path, message: missingSettingMessage('apiVersion') }
      else if (kind === '') yield { path, message: missingSettingMessage('kind') }
      else if (seenKinds.has(versionedKind)) yield { path, message: usedTwiceMessage(versionedKind) }
      seenKinds.add(versionedKind)
    }
  }
}

function* checkPatches(values: JsonObject, pathPattern: string): Generator<StartupRejection> {
  for (const [path, patch] of findSettingEntries(values, pathPattern)) {
    const message = describeInvalidPatch(patch)
    if (message !== null) yield { path, message }
  }
}

/** Returns null if the patch is valid. */
function describeInvalidPatch(patch: Json): string | null {
  const operation = readScalarAtDottedPath(patch, 'op')
  const fromPathUsage = fromPathUsageByOperation.get(operation)
  if (fromPathUsage === undefined)
    return notAllowedValueMessage(operation, [...fromPathUsageByOperation.keys()])
  const hasFromPath = readScalarAtDottedPath(patch, 'fromPath') !== ''
  if (fromPathUsage === 'required' && !hasFromPath) return missingSettingMessage('fromPath')
  if (fromPathUsage === 'forbidden' && hasFromPath) {
    return t`Remove fromPath: the operation ${operation} does not use it.`
  }
  return null
}

function* checkHookVerbs(values: JsonObject): Generator<StartupRejection> {
  for (const [path, value] of findSettingEntries(values, `${genericSyncPath}.hooks.*.[].verbs.[]`)) {
    const verb = convertScalarToText(value)
    if (!hookVerbs.includes(verb)) yield { path, message: notAllowedValueMessage(verb, hookVerbs) }
  }
}

/**
 * The control plane skips this check with private nodes. It also runs it later than the other checks, once
 * its API is available.
 */
function* checkImports({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const path = splitDottedPath(`${genericSyncPath}.import`)
  const hasImports = read.list(values, path).length > 0
  if (!hasImports || isSectionEnabled(values, 'privateNodes')) return
  if (chartMinor > lastMinorWithImports) {
    yield { path, message: t`Imports do not work in this version: remove them.` }
  } else if (!isSectionEnabled(values, 'experimental.multiNamespaceMode')) {
    const relatedPaths = [splitDottedPath('experimental.multiNamespaceMode')]
    yield { path, relatedPaths, message: t`Imports need experimental.multiNamespaceMode: enable it.` }
  }
}
