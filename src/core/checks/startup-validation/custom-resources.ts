import { t } from '../../../i18n/index.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { parseCustomResourceGroup } from './grammars.ts'
import { findSyncingIntegration } from './integrations.ts'
import { checkResourceMappings } from './mappings.ts'
import { checkPatchList } from './patches.ts'
import {
  readScalarAtDottedPath,
  readTextEntries,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { missingSettingMessage, notAllowedValueMessage } from './wording.ts'

// Repeats the checks of synced custom resources that the vCluster control plane runs at startup. Each
// rejection is a value that would make it exit. `minor` is the chart's minor version: 36 for 0.36.

const getSyncPath = (side: string): Path => ['sync', side, 'customResources']
const proxyPath: Path = ['experimental', 'proxy', 'customResources']

const listEnabledKeys = (values: JsonObject, mapPath: Path): readonly string[] =>
  Object.entries(read.object(values, mapPath))
    .filter(([, item]) => read.isTrue(item, ['enabled']))
    .map(([key]) => key)

function listAllowedScopes(side: string, minor: number): readonly string[] {
  if (side === 'toHost') return ['Namespaced']
  return minor < 23 ? ['Cluster'] : ['Cluster', 'Namespaced']
}

export function* checkSyncedCustomResources(input: StartupInput): Generator<StartupRejection> {
  const { values, chartMinor } = input
  if (chartMinor < 21) return
  yield* findConflicts(input)
  for (const side of ['toHost', 'fromHost'])
    for (const [key, item] of Object.entries(read.object(values, getSyncPath(side)))) {
      const path = [...getSyncPath(side), key]
      const scope = readScalarAtDottedPath(item, 'scope')
      const allowedScopes = listAllowedScopes(side, chartMinor)
      if (scope !== '' && !allowedScopes.includes(scope))
        yield {
          path: [...path, 'scope'],
          message: notAllowedValueMessage(scope, allowedScopes),
          ...(side === 'toHost' && { pathToRemove: [...path, 'scope'] }),
        }
      else if (side === 'fromHost' && chartMinor >= 23)
        yield* checkMappings(readTextEntries(item, ['mappings', 'byName']), scope, path)
      yield* checkPatchList(values, [...path, 'patches'], chartMinor)
    }
}

/** Mappings are required for namespaced resources, and rejected for others. */
function* checkMappings(
  mappings: readonly (readonly [host: string, tenant: string])[],
  scope: string,
  path: Path,
): Generator<StartupRejection> {
  const isNamespaced = scope === 'Namespaced'
  if (isNamespaced && mappings.length === 0)
    yield { path: [...path, 'mappings'], message: missingSettingMessage('byName') }
  if (!isNamespaced && mappings.length > 0)
    yield {
      path: [...path, 'mappings'],
      message: t`Mappings need the scope Namespaced: set it, or remove them.`,
    }
  if (isNamespaced) yield* checkResourceMappings(path, mappings)
}

/** Finds resources that an integration, the other direction or the proxy already handles. */
function* findConflicts({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const proxiedGroups =
    chartMinor >= 31 ? listEnabledKeys(values, proxyPath).map(parseCustomResourceGroup) : []
  const keysFromHost = listEnabledKeys(values, getSyncPath('fromHost'))
  for (const side of ['toHost', 'fromHost'] as const)
    for (const key of listEnabledKeys(values, getSyncPath(side))) {
      const path = [...getSyncPath(side), key]
      const integration = findSyncingIntegration(values, chartMinor, side, key)
      if (integration !== null)
        yield {
          path,
          pathToRemove: path,
          message: t`The integration ${integration} already syncs ${key}: remove it here.`,
        }
      if (chartMinor >= 31 && side === 'toHost' && keysFromHost.includes(key))
        yield { path, message: t`${key} is synced both to and from the host cluster: remove one of them.` }
      if (proxiedGroups.includes(parseCustomResourceGroup(key)))
        yield { path, message: t`The API group of ${key} is also in experimental.proxy: remove one of them.` }
    }
}
