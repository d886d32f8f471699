import { t } from '../../i18n/index.ts'
import type { Path } from '../../core/text/json.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  wordWithShellVariables,
} from '../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../core/text/shell/compose.ts'
import { read } from '../../core/text/values/tree.ts'
import { type RunbookContext, joinAndShortenName, syncsNamespaces } from '../runbook/runbook-context.ts'
import { type RunbookBlock, kubectl, runbookBlock } from '../runbook/write.ts'

// vCluster syncs objects by creating copies of them on the host cluster. If an upgrade turns off the sync of
// a resource type, its copies stay behind. This file writes the commands that list and delete them. Sources:
// loft-sh/vcluster pkg/util/translate/single_namespace.go; `scope` in config/config.go.

interface SyncedResource {
  /** The name for kubectl, such as `ingresses` or `certificates.cert-manager.io`. */
  readonly resourceType: string
  readonly isClusterWide: boolean
}

/** The keys below `sync.toHost` whose resources have no namespace. */
const clusterWideKeys: ReadonlySet<string> = new Set([
  'namespaces',
  'persistentVolumes',
  'priorityClasses',
  'storageClasses',
  'volumeSnapshotContents',
])

/**
 * Matches `/v1` in the key `certificates.cert-manager.io/v1`, which kubectl would read as an object called
 * "v1".
 */
const apiVersionSuffixPattern = /\/.*$/

/**
 * Returns the instructions to delete the copies. `switchPaths` are the settings that were turned off, such as
 * `sync.toHost.ingresses.enabled`.
 */
export function buildDeleteCopiesBlocks(
  context: RunbookContext,
  switchPaths: readonly Path[],
): readonly RunbookBlock[] {
  const resources = switchPaths.map((path) => identifyResource(context, path))
  const blocks: RunbookBlock[] = []
  if (syncsNamespaces(context)) {
    blocks.push(
      runbookBlock.command(
        declarePlaceholderVariable('HOST_NAMESPACE', 'NAME'),
        t`Repeat these steps for each synced namespace.`,
      ),
    )
  }
  const listCommands = resources.map((resource) => buildCopiesCommand(context, 'get', resource))
  const deleteCommands = resources.map((resource) => buildCopiesCommand(context, 'delete', resource))
  return [
    ...blocks,
    runbookBlock.titledCommand(
      t`List the copies`,
      listCommands,
      t`You should see only objects that you no longer need: deleting volumes deletes their data.`,
    ),
    runbookBlock.titledCommand(t`Delete the copies`, deleteCommands),
  ]
}

/** The path has the form `sync.toHost.RESOURCE.enabled`, or `sync.toHost.SECTION.RESOURCE.enabled`. */
function identifyResource({ view }: RunbookContext, switchPath: Path): SyncedResource {
  const resourcePath = switchPath.slice(0, -1)
  const resourceKey = resourcePath.at(-1) ?? ''
  const [_sync, _toHost, sectionOrResourceKey] = switchPath
  const apiGroupSuffix = sectionOrResourceKey === 'gatewayApi' ? '.gateway.networking.k8s.io' : ''
  const scope = read.scalarAsString(view.effectiveValues, [...resourcePath, 'scope'])
  return {
    resourceType: resourceKey.replace(apiVersionSuffixPattern, '').toLowerCase() + apiGroupSuffix,
    isClusterWide: clusterWideKeys.has(resourceKey) || scope === 'Cluster',
  }
}

function buildCopiesCommand(
  context: RunbookContext,
  verb: 'get' | 'delete',
  { resourceType, isClusterWide }: SyncedResource,
): PrintedCommand {
  const { name, namespace } = context.config.release
  // vCluster labels cluster-wide copies with `NAMESPACE-x-NAME`, and all others with the name of the release.
  const ownerLabel = isClusterWide ? joinAndShortenName(namespace, 'x', name) : name
  const selector = ['--selector', `vcluster.loft.sh/managed-by=${ownerLabel}`] as const
  if (isClusterWide) return buildShellCommand(`kubectl ${verb}`, resourceType, selector)
  if (!syncsNamespaces(context)) return kubectl(context, verb, resourceType, selector)
  // The copies are in many host namespaces. A command for all namespaces would match other virtual clusters
  // with this name.
  return buildShellCommand(`kubectl ${verb}`, resourceType, selector, [
    '--namespace',
    wordWithShellVariables('$HOST_NAMESPACE'),
  ])
}
