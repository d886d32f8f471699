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
// rejection is a value that would make it exit. `minor` is the chart's minor version: 27 for 0.27.

const root = 'experimental.genericSync'
const sections = ['export', 'import', 'hooks.hostToVirtual', 'hooks.virtualToHost']
const verbs = ['get', 'list', 'create', 'update', 'patch', 'watch', 'delete', 'deletecollection']

/** Operations of a patch, and whether they need `fromPath` (true), reject it (false) or allow both (null). */
const operations: ReadonlyMap<string, boolean | null> = new Map([
  ['remove', false],
  ['replace', false],
  ['add', false],
  ['copyFromObject', true],
  ['rewriteName', null],
  ['rewriteLabelKey', null],
  ['rewriteLabelSelector', null],
  ['rewriteLabelExpressionsSelector', null],
])

const isUsed = (values: JsonObject): boolean =>
  sections.some((section) => read.list(values, splitDottedPath(`${root}.${section}`)).length > 0)

/** Checks the generic sync, which 0.28 removed. */
export function* checkGenericSync({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor > 27 || !isUsed(values)) return
  const path = splitDottedPath(root)
  const customResourcePaths = ['toHost', 'fromHost'].map((side) =>
    splitDottedPath(`sync.${side}.customResources`),
  )
  if (
    chartMinor >= 23 &&
    customResourcePaths.some((resourcePath) => Object.keys(read.object(values, resourcePath)).length > 0)
  )
    yield { path, message: describeConflict('sync.*.customResources') }
  if (chartMinor >= 26 && isSectionEnabled(values, 'sync.toHost.namespaces'))
    yield { path, message: describeConflict('sync.toHost.namespaces') }
  yield* checkResources(values)
  for (const section of sections)
    for (const [patchPath, patch] of ['patches', 'reversePatches'].flatMap((key) =>
      findSettingEntries(values, `${root}.${section}.[].${key}.[]`),
    )) {
      const message = findPatchFault(patch)
      if (message !== null) yield { path: patchPath, message }
    }
  for (const [verbPath, verb] of findSettingEntries(values, `${root}.hooks.*.[].verbs.[]`))
    if (!verbs.includes(convertScalarToText(verb)))
      yield { path: verbPath, message: notAllowedValueMessage(convertScalarToText(verb), verbs) }
  yield* checkImports({ values, chartMinor })
}

const describeConflict = (other: string): string =>
  t`The generic sync cannot be combined with ${other}: remove one of them.`

function* checkResources(values: JsonObject): Generator<StartupRejection> {
  for (const section of ['export', 'import']) {
    const seenKinds = new Set<string>()
    for (const [path, item] of findSettingEntries(values, `${root}.${section}.[]`)) {
      const missingKey = ['apiVersion', 'kind'].find((key) => readScalarAtDottedPath(item, key) === '')
      const name = `${readScalarAtDottedPath(item, 'apiVersion')} ${readScalarAtDottedPath(item, 'kind')}`
      if (missingKey !== undefined) yield { path, message: missingSettingMessage(missingKey) }
      else if (seenKinds.has(name)) yield { path, message: usedTwiceMessage(name) }
      seenKinds.add(name)
    }
  }
}

function findPatchFault(patch: Json): string | null {
  const operation = readScalarAtDottedPath(patch, 'op')
  const needsFromPath = operations.get(operation)
  if (needsFromPath === undefined) return notAllowedValueMessage(operation, [...operations.keys()])
  if (needsFromPath === null || needsFromPath === (readScalarAtDottedPath(patch, 'fromPath') !== ''))
    return null
  return needsFromPath
    ? missingSettingMessage('fromPath')
    : t`Remove fromPath: the operation ${operation} does not use it.`
}

/** The control plane checks imports only after its API is available, and not with private nodes. */
function* checkImports({
  values,
  chartMinor,
}: Pick<StartupInput, 'values' | 'chartMinor'>): Generator<StartupRejection> {
  const path = splitDottedPath(`${root}.import`)
  if (read.list(values, path).length === 0 || isSectionEnabled(values, 'privateNodes')) return
  const needs = [splitDottedPath('experimental.multiNamespaceMode')]
  if (chartMinor > 25) yield { path, message: t`Imports do not work in this version: remove them.` }
  else if (!isSectionEnabled(values, 'experimental.multiNamespaceMode'))
    yield { path, relatedPaths: needs, message: t`Imports need experimental.multiNamespaceMode: enable it.` }
}
