import { t } from '../../../i18n/index.ts'
import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText, type ShellOption } from '../../text/shell/command.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { findSleepSection } from '../topology/sleep.ts'
import { type HostCheck, buildClusterObjectCheck, buildNamespacedObjectCheck } from './check.ts'

// Builds the checks for objects that the values refer to by name, and that must exist in the host cluster (or
// must not): synced Secrets and ConfigMaps, replicated Services, and Helm charts to install.

/** An invalid name gets no check here, because a rule reports it. */
const isObjectName = (text: string): boolean => /^[a-z0-9](?:[-.a-z0-9]*[a-z0-9])?$/.test(text)

const hasPrivateNodes = (values: JsonObject): boolean =>
  read.switchAsString(values, ['privateNodes', 'enabled']) === 'true'

/**
 * Checks for the object `namespace/name`, or for the namespace of `namespace/*`. The namespace of the release
 * may be left out.
 */
function listSourceChecks(kind: string, source: string, release: Release): readonly HostCheck[] {
  const parts = source.split('/')
  const name = parts.at(-1) ?? ''
  const namespace = parts.at(-2) || release.namespace
  const isReleaseNamespace = namespace === release.namespace
  if (parts.length > 2 || !isObjectName(namespace)) return []
  if (name === '*') return isReleaseNamespace ? [] : [buildClusterObjectCheck('Namespace', namespace)]
  if (!isObjectName(name)) return []
  const check = buildNamespacedObjectCheck(kind, name, namespace)
  return [
    {
      ...check,
      ...(!isReleaseNamespace && { id: `${namespace}/${check.id}` }),
      // Istio has a kind with the same name.
      ...(kind === 'Gateway' && {
        command: formatCommandText('kubectl get', `gateways.gateway.networking.k8s.io/${name}`, [
          '--namespace',
          namespace,
        ]),
      }),
    },
  ]
}

const kindPerSyncSection = { secrets: 'Secret', configMaps: 'ConfigMap', gateways: 'Gateway' }

/**
 * Checks for the objects that are synced or replicated from the host cluster, and for the Platform key that
 * licenses sleep mode.
 */
export function listSourceObjectChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  if (hasPrivateNodes(values)) return []
  const syncedObjectChecks = Object.entries(kindPerSyncSection).flatMap(([key, kind]) => {
    const section = read.object(values, ['sync', 'fromHost', key])
    const sources = read.isTrue(section, ['enabled']) ? read.object(section, ['mappings', 'byName']) : {}
    return Object.keys(sources).flatMap((source) => listSourceChecks(kind, source, release))
  })
  const serviceChecks = read
    .objectList(values, splitDottedPath('networking.replicateServices.fromHost'))
    .flatMap((service) => listSourceChecks('Service', read.string(service, ['from']), release))
  return [
    ...syncedObjectChecks,
    ...serviceChecks,
    ...(findSleepSection(values) ? listPlatformKeyChecks(values, release) : []),
  ]
}

function listPlatformKeyChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  const readApiKeySetting = (key: string): string =>
    read.string(values, ['platform', 'apiKey', key]) ||
    read.string(values, ['external', 'platform', 'apiKey', key])
  const name = readApiKeySetting('secretName') || 'vcluster-platform-api-key'
  const namespace = readApiKeySetting('namespace') || release.namespace
  return listSourceChecks('Secret', `${namespace}/${name}`, release).map((check) => ({
    ...check,
    title: t`The Secret ${name} in ${namespace} contains an access key for vCluster Platform`,
  }))
}

/**
 * Checks that the names of Services replicated to the host cluster are free. vCluster does not replace a
 * Service that exists, but may delete it.
 */
export const listFreeServiceNameChecks = (values: JsonObject, { namespace }: Release): readonly HostCheck[] =>
  (hasPrivateNodes(values)
    ? []
    : read.objectList(values, splitDottedPath('networking.replicateServices.toHost'))
  )
    .map((service) => read.string(service, ['to']))
    .filter(isObjectName)
    .map((name) => ({
      id: `servicename/${name}`,
      requiredObject: { kind: 'ServiceName', namespace, name },
      title: t`No other Service in ${namespace} is called ${name}`,
      command: formatCommandText('kubectl get', 'services', ['--namespace', namespace]),
    }))

/**
 * Checks for the charts that the control plane installs. No command shows whether the control plane itself
 * can reach their repositories.
 */
export const listChartDownloadChecks = (values: JsonObject): readonly HostCheck[] =>
  read.objectList(values, splitDottedPath('experimental.deploy.vcluster.helm')).flatMap((entry) => {
    const name = read.string(entry, ['chart', 'name'])
    const version = read.scalarAsString(entry, ['chart', 'version'])
    // An address can contain credentials, so everything up to an `@` is removed, and so are the query and a
    // trailing slash.
    const repo = read
      .string(entry, ['chart', 'repo'])
      .replace(/\/\/.*@/s, '//')
      .replace(/\/?(?:[?#].*)?$/s, '')
    const isRepoUrl = /^(?:https?|oci):\/\/\S+$/.test(repo)
    // A `bundle` contains the chart itself, so nothing is downloaded.
    if (!isObjectName(name) || !isRepoUrl || read.string(entry, ['bundle'])) return []
    const source: readonly (string | ShellOption)[] = repo.startsWith('oci:')
      ? [`${repo}/${name}`]
      : [name, ['--repo', repo]]
    return [
      {
        id: `chart/${repo}/${name}`,
        requiredObject: { kind: 'Chart', namespace: null, name },
        title: t`The control plane can download the chart ${name} (the command only tries it from your machine)`,
        command: formatCommandText(
          'helm show chart',
          ...source,
          ...(version ? [['--version', version] as const] : []),
        ),
      },
    ]
  })
