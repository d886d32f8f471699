import { t } from '../../../i18n/index.ts'
import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { commandText, type Option } from '../../text/shell/command.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { sleepSectionOf } from '../topology/sleep.ts'
import { type HostCheck, clusterObject, namespacedObject } from './check.ts'

/** Other text names no object, and rules report it. */
const isName = (text: string): boolean => /^[a-z0-9](?:[-.a-z0-9]*[a-z0-9])?$/.test(text)

const hasPrivateNodes = (values: JsonObject): boolean =>
  read.word(values, ['privateNodes', 'enabled']) === 'true'

/** Asks for `namespace/name`, or for the namespace of `namespace/*`. The namespace of the release may be left out. */
function sourceChecks(kind: string, source: string, release: Release): readonly HostCheck[] {
  const parts = source.split('/')
  const name = parts.at(-1) ?? ''
  const namespace = parts.at(-2) || release.namespace
  const isOwn = namespace === release.namespace
  if (parts.length > 2 || !isName(namespace)) return []
  if (name === '*') return isOwn ? [] : [clusterObject('Namespace', namespace)]
  if (!isName(name)) return []
  const check = namespacedObject(kind, name, namespace)
  return [
    {
      ...check,
      ...(!isOwn && { id: `${namespace}/${check.id}` }),
      // Istio has a kind with the same name.
      ...(kind === 'Gateway' && {
        command: commandText('kubectl get', `gateways.gateway.networking.k8s.io/${name}`, [
          '--namespace',
          namespace,
        ]),
      }),
    },
  ]
}

const mapped = { secrets: 'Secret', configMaps: 'ConfigMap', gateways: 'Gateway' }

/** The objects that are synced or replicated from the host cluster, and the key with which sleep gets its licence. */
export function sourceObjectChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  if (hasPrivateNodes(values)) return []
  const synced = Object.entries(mapped).flatMap(([key, kind]) => {
    const section = read.map(values, ['sync', 'fromHost', key])
    const sources = read.flag(section, ['enabled']) ? read.map(section, ['mappings', 'byName']) : {}
    return Object.keys(sources).flatMap((source) => sourceChecks(kind, source, release))
  })
  const services = read
    .maps(values, pathOf('networking.replicateServices.fromHost'))
    .flatMap((service) => sourceChecks('Service', read.text(service, ['from']), release))
  return [...synced, ...services, ...(sleepSectionOf(values) ? platformKeyChecks(values, release) : [])]
}

function platformKeyChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  const setting = (key: string): string =>
    read.text(values, ['platform', 'apiKey', key]) ||
    read.text(values, ['external', 'platform', 'apiKey', key])
  const name = setting('secretName') || 'vcluster-platform-api-key'
  const namespace = setting('namespace') || release.namespace
  return sourceChecks('Secret', `${namespace}/${name}`, release).map((check) => ({
    ...check,
    title: t`The Secret ${name} in ${namespace} contains an access key for vCluster Platform`,
  }))
}

/** The names of Services that are replicated to the host cluster. vCluster does not replace a Service that exists, but may delete it. */
export const freeNameChecks = (values: JsonObject, { namespace }: Release): readonly HostCheck[] =>
  (hasPrivateNodes(values) ? [] : read.maps(values, pathOf('networking.replicateServices.toHost')))
    .map((service) => read.text(service, ['to']))
    .filter(isName)
    .map((name) => ({
      id: `servicename/${name}`,
      needs: { kind: 'ServiceName', namespace, name },
      title: t`No other Service in ${namespace} is called ${name}`,
      command: commandText('kubectl get', 'services', ['--namespace', namespace]),
    }))

/** The charts that the control plane installs. No command shows whether it can reach their repositories. */
export const chartChecks = (values: JsonObject): readonly HostCheck[] =>
  read.maps(values, pathOf('experimental.deploy.vcluster.helm')).flatMap((entry) => {
    const name = read.text(entry, ['chart', 'name'])
    const version = read.scalar(entry, ['chart', 'version'])
    // An address can contain credentials, before its host and in its query.
    const repo = read
      .text(entry, ['chart', 'repo'])
      .replace(/\/\/.*@/s, '//')
      .replace(/\/?(?:[?#].*)?$/s, '')
    if (!isName(name) || !/^(?:https?|oci):\/\/\S+$/.test(repo) || read.text(entry, ['bundle'])) return []
    const source: readonly (string | Option)[] = repo.startsWith('oci:')
      ? [`${repo}/${name}`]
      : [name, ['--repo', repo]]
    return [
      {
        id: `chart/${repo}/${name}`,
        needs: { kind: 'Chart', namespace: null, name },
        title: t`The control plane can download the chart ${name} (the command only tries it from your machine)`,
        command: commandText(
          'helm show chart',
          ...source,
          ...(version ? [['--version', version] as const] : []),
        ),
      },
    ]
  })
