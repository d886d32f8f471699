import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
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
// rejection is a value that would make it exit.

const directions = ['toHost', 'fromHost'] as const
type Direction = (typeof directions)[number]

const proxyPath: Path = ['experimental', 'proxy', 'customResources']
const firstMinorWithCustomResources = 21
const firstMinorWithNamespacedFromHost = 23
/** From this chart on, a resource must not also be proxied, or be synced in the other direction. */
const firstMinorWithOverlapChecks = 31

export function* checkSyncedCustomResources(input: StartupInput): Generator<StartupRejection> {
  const { values, chartMinor } = input
  if (chartMinor < firstMinorWithCustomResources) return
  yield* findConflicts(input)
  for (const direction of directions) {
    const sectionPath = getSyncPath(direction)
    for (const [resourceName, settings] of Object.entries(read.object(values, sectionPath))) {
      const path = [...sectionPath, resourceName]
      if (direction === 'toHost') yield* checkScopeToHost(settings, path)
      else yield* checkScopeFromHost(settings, path, chartMinor)
      yield* checkPatchList(values, [...path, 'patches'], chartMinor)
    }
  }
}

function getSyncPath(direction: Direction): Path {
  return ['sync', direction, 'customResources']
}

/** Only namespaced resources can be synced to the host cluster. */
function* checkScopeToHost(settings: Json, path: Path): Generator<StartupRejection> {
  const scope = readScalarAtDottedPath(settings, 'scope')
  if (scope === '' || scope === 'Namespaced') return
  const scopePath = [...path, 'scope']
  yield { path: scopePath, message: notAllowedValueMessage(scope, ['Namespaced']), pathToRemove: scopePath }
}

/** Checks the scope of a resource from the host cluster, and then the mappings that depend on it. */
function* checkScopeFromHost(settings: Json, path: Path, chartMinor: number): Generator<StartupRejection> {
  const scope = readScalarAtDottedPath(settings, 'scope')
  const supportsNamespaced = chartMinor >= firstMinorWithNamespacedFromHost
  const allowedScopes = supportsNamespaced ? ['Cluster', 'Namespaced'] : ['Cluster']
  if (scope !== '' && !allowedScopes.includes(scope)) {
    yield { path: [...path, 'scope'], message: notAllowedValueMessage(scope, allowedScopes) }
  } else if (supportsNamespaced) {
    yield* checkMappings(readTextEntries(settings, ['mappings', 'byName']), scope, path)
  }
}

/** Mappings are required for namespaced resources, and rejected for others. */
function* checkMappings(
  mappings: readonly (readonly [host: string, tenant: string])[],
  scope: string,
  path: Path,
): Generator<StartupRejection> {
  const isNamespaced = scope === 'Namespaced'
  if (isNamespaced && mappings.length === 0) {
    yield { path: [...path, 'mappings'], message: missingSettingMessage('byName') }
  }
  if (!isNamespaced && mappings.length > 0) {
    yield {
      path: [...path, 'mappings'],
      message: t`Mappings need the scope Namespaced: set it, or remove them.`,
    }
  }
  if (isNamespaced) yield* checkResourceMappings(path, mappings)
}

/** Finds resources that an integration, the other direction or the proxy already handles. */
function* findConflicts({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const hasOverlapChecks = chartMinor >= firstMinorWithOverlapChecks
  const proxiedGroups = listEnabledResourceNames(values, proxyPath).map(parseCustomResourceGroup)
  const resourceNamesFromHost = listEnabledResourceNames(values, getSyncPath('fromHost'))
  for (const direction of directions) {
    for (const resourceName of listEnabledResourceNames(values, getSyncPath(direction))) {
      const path = [...getSyncPath(direction), resourceName]
      const integration = findSyncingIntegration(values, chartMinor, direction, resourceName)
      if (integration !== null) {
        yield {
          path,
          pathToRemove: path,
          message: t`The integration ${integration} already syncs ${resourceName}: remove it here.`,
        }
      }
      const isSyncedBothWays = direction === 'toHost' && resourceNamesFromHost.includes(resourceName)
      if (hasOverlapChecks && isSyncedBothWays) {
        yield {
          path,
          message: t`${resourceName} is synced both to and from the host cluster: remove one of them.`,
        }
      }
      if (hasOverlapChecks && proxiedGroups.includes(parseCustomResourceGroup(resourceName))) {
        yield {
          path,
          message: t`The API group of ${resourceName} is also in experimental.proxy: remove one of them.`,
        }
      }
    }
  }
}

function listEnabledResourceNames(values: JsonObject, mapPath: Path): readonly string[] {
  return Object.entries(read.object(values, mapPath))
    .filter(([, settings]) => read.isTrue(settings, ['enabled']))
    .map(([resourceName]) => resourceName)
}
