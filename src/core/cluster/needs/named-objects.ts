import { t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText, type ShellOption } from '../../text/shell/command.ts'
import { formatEnsureNamespaceCommand } from '../../text/shell/ensure-namespace.ts'
import { hasExternalPlaceholder } from '../../text/values/placeholders.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { findEnabledSleepSection } from '../topology/sleep.ts'
import { type HostCheck, buildClusterObjectCheck, buildNamespacedObjectCheck } from './check.ts'
import { hasPrivateNodes } from '../topology/paths.ts'

// Builds the checks for objects that the values refer to by name, and that must exist in the host cluster (or
// must not): synced Secrets and ConfigMaps, replicated Services, and Helm charts to install.

/**
 * Matches a valid name such as `db-password`. An invalid name gets no check here, because a rule reports it.
 */
const objectNamePattern = /^[a-z0-9](?:[-.a-z0-9]*[a-z0-9])?$/
/** Matches `//user:password@` in a URL. */
const urlCredentialsPattern = /\/\/.*@/s
/** Matches a trailing slash, query and fragment, such as `/?token=abc`. */
const urlSuffixPattern = /\/?(?:[?#].*)?$/s
const chartRepoUrlPattern = /^(?:https?|oci):\/\/\S+$/

const kindsBySyncSection = { secrets: 'Secret', configMaps: 'ConfigMap', gateways: 'Gateway' }

/**
 * Lists the checks for the objects that are synced or replicated from the host cluster, and for the Platform
 * key that licenses sleep mode.
 */
export function listReferencedHostObjectChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  // With private nodes, nothing is synced or replicated between the virtual cluster and the host cluster.
  if (hasPrivateNodes(values)) return []
  const syncedObjectChecks = Object.entries(kindsBySyncSection).flatMap(([key, kind]) => {
    const section = read.object(values, ['sync', 'fromHost', key])
    if (!read.isTrue(section, ['enabled'])) return []
    const references = Object.keys(read.object(section, ['mappings', 'byName']))
    return references.flatMap((reference) => listReferenceChecks(kind, reference, release))
  })
  const services = read.objectList(values, splitDottedPath('networking.replicateServices.fromHost'))
  const serviceChecks = services.flatMap((service) =>
    listReferenceChecks('Service', read.string(service, ['from']), release),
  )
  const platformKeyChecks = findEnabledSleepSection(values) ? listPlatformKeyChecks(values, release) : []
  return [...syncedObjectChecks, ...serviceChecks, ...platformKeyChecks]
}

const unknownNamespace = 'MAPPED_NAMESPACE'

/**
 * From 0.37.9 and 0.38.1, the chart puts a Role and a RoleBinding into each host namespace from which Secrets
 * or ConfigMaps are synced. It does not create these namespaces, so the installation fails without them.
 */
export function listMappedNamespaceChecks(
  manifests: readonly Manifest[],
  release: Release,
): readonly HostCheck[] {
  return manifests
    .filter(({ source, object }) => source === 'templates/fromhost-rbac.yaml' && object?.['kind'] === 'Role')
    .map(({ object }) => read.scalarAsString(object, ['metadata', 'namespace']))
    .filter((namespace) => namespace !== release.namespace)
    // Another tool fills in a variable, so the user must do the same in the commands.
    .map((namespace) => (hasExternalPlaceholder(namespace) ? unknownNamespace : namespace))
    .filter((namespace) => namespace === unknownNamespace || objectNamePattern.test(namespace))
    .map((namespace) => ({
      ...buildClusterObjectCheck('Namespace', namespace),
      // With the ID of the plain check, a plan would assume that the running release needs the same.
      id: `namespace/${namespace}/role`,
      title: t`The namespace ${namespace} exists, so that the chart can create a Role and a RoleBinding in it`,
      help: {
        kind: 'commands',
        label: t`If it is missing, create it. Your installer must be allowed to create Roles and RoleBindings there.`,
        text: formatEnsureNamespaceCommand(namespace),
      },
    }))
}

/**
 * Lists the check for a reference: for the object `namespace/name`, or for the namespace of `namespace/*`. A
 * reference without a namespace means the namespace of the release.
 */
function listReferenceChecks(kind: string, reference: string, release: Release): readonly HostCheck[] {
  const parts = reference.split('/')
  const name = parts.at(-1) ?? ''
  const namespace = parts.at(-2) || release.namespace
  const isReleaseNamespace = namespace === release.namespace
  const hasTooManySlashes = parts.length > 2
  if (hasTooManySlashes || !objectNamePattern.test(namespace)) return []
  if (name === '*') return isReleaseNamespace ? [] : [buildClusterObjectCheck('Namespace', namespace)]
  if (!objectNamePattern.test(name)) return []
  const check =
    kind === 'Gateway'
      ? buildGatewayCheck(name, namespace)
      : buildNamespacedObjectCheck(kind, name, namespace)
  // Objects in different namespaces can have the same name, but need different IDs.
  const id = isReleaseNamespace ? check.id : `${namespace}/${check.id}`
  return [{ ...check, id }]
}

/** The command names the API group, because Istio also has a kind called Gateway. */
function buildGatewayCheck(name: string, namespace: string): HostCheck {
  const command = formatCommandText('kubectl get', `gateways.gateway.networking.k8s.io/${name}`, [
    '--namespace',
    namespace,
  ])
  return { ...buildNamespacedObjectCheck('Gateway', name, namespace), command }
}

function listPlatformKeyChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  const readApiKeySetting = (key: string): string =>
    read.string(values, ['platform', 'apiKey', key]) ||
    read.string(values, ['external', 'platform', 'apiKey', key])
  const name = readApiKeySetting('secretName') || 'vcluster-platform-api-key'
  const namespace = readApiKeySetting('namespace') || release.namespace
  return listReferenceChecks('Secret', `${namespace}/${name}`, release).map((check) => ({
    ...check,
    title: t`The Secret ${name} in ${namespace} contains an access key for vCluster Platform`,
  }))
}

/**
 * Lists one check for each Service that is replicated to the host cluster: its name must still be free there.
 * vCluster does not replace a Service that exists, but may delete it.
 */
export function listServiceNameConflictChecks(
  values: JsonObject,
  { namespace }: Release,
): readonly HostCheck[] {
  if (hasPrivateNodes(values)) return []
  const services = read.objectList(values, splitDottedPath('networking.replicateServices.toHost'))
  const names = services.map((service) => read.string(service, ['to']))
  const validNames = names.filter((name) => objectNamePattern.test(name))
  return validNames.map((name) => ({
    id: `servicename/${name}`,
    requiredObject: { kind: 'ServiceName', namespace, name },
    title: t`No other Service in ${namespace} is called ${name}`,
    command: formatCommandText('kubectl get', 'services', ['--namespace', namespace]),
  }))
}

/**
 * Lists the checks for the charts that the control plane installs. No command shows whether the control plane
 * itself can reach their repositories.
 */
export function listChartDownloadChecks(values: JsonObject): readonly HostCheck[] {
  const helmEntries = read.objectList(values, splitDottedPath('experimental.deploy.vcluster.helm'))
  return helmEntries.map(buildChartDownloadCheck).filter((check) => check !== null)
}

/** Returns null if the entry is invalid or downloads nothing. */
function buildChartDownloadCheck(helmEntry: JsonObject): HostCheck | null {
  const name = read.string(helmEntry, ['chart', 'name'])
  const version = read.scalarAsString(helmEntry, ['chart', 'version'])
  const repoUrl = stripCredentials(read.string(helmEntry, ['chart', 'repo']))
  const isValid = objectNamePattern.test(name) && chartRepoUrlPattern.test(repoUrl)
  const isChartEmbedded = read.string(helmEntry, ['bundle']) !== ''
  if (!isValid || isChartEmbedded) return null
  const chartArguments: (string | ShellOption)[] = repoUrl.startsWith('oci:')
    ? [`${repoUrl}/${name}`]
    : [name, ['--repo', repoUrl]]
  if (version !== '') chartArguments.push(['--version', version])
  return {
    id: `chart/${repoUrl}/${name}`,
    requiredObject: { kind: 'Chart', namespace: null, name },
    title: t`The control plane can download the chart ${name} (the command only tries it from your machine)`,
    command: formatCommandText('helm show chart', ...chartArguments),
  }
}

/**
 * Removes the parts of a URL that can contain credentials, and a trailing slash:
 * `https://me:secret@example.com/charts/?token=abc` becomes `https://example.com/charts`.
 */
function stripCredentials(url: string): string {
  return url.replace(urlCredentialsPattern, '//').replace(urlSuffixPattern, '')
}
