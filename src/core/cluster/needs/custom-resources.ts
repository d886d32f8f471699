import { t } from '../../../i18n/index.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { HostCheck } from './check.ts'
import { integrationResources } from '../../chart/facts/integration-resources.ts'

// Lists the CustomResourceDefinitions (CRDs) that the host cluster must have for the values to work.

/**
 * Definitions of the custom resources that the chart renders. Sources: the projects' own definitions.
 * @checked 2026-12-23
 */
const crdNames: Readonly<Record<string, string>> = {
  PrometheusRule: 'prometheusrules.monitoring.coreos.com',
  ServiceMonitor: 'servicemonitors.monitoring.coreos.com',
  TLSRoute: 'tlsroutes.gateway.networking.k8s.io',
}

/**
 * Returns the API group and kind of a custom resource, or null for a built-in kind. Built-in groups have no
 * dot or end in `.k8s.io`, except for the Gateway API, which must be installed.
 */
function readCustomKind(object: JsonObject): { readonly group: string; readonly kind: string } | null {
  // The group is the part before the slash in `monitoring.coreos.com/v1`.
  const group = /^(.+)\//.exec(read.string(object, ['apiVersion']))?.[1] ?? ''
  const isBuiltIn = !group.includes('.') || group.endsWith('.k8s.io') !== group.startsWith('gateway.')
  return isBuiltIn ? null : { group, kind: read.string(object, ['kind']) }
}

/**
 * If a rendered object is a custom resource, checks for its CRD. Helm rejects the whole release if the host
 * cluster does not have it.
 */
export function listCustomKindChecks(object: JsonObject): readonly HostCheck[] {
  const customKindInfo = readCustomKind(object)
  if (!customKindInfo) return []
  const { group, kind } = customKindInfo
  const name = Object.hasOwn(crdNames, kind) ? crdNames[kind] : undefined
  // If we know the name of the CRD, the check asks for it. Otherwise, it lists the resources of the API
  // group.
  if (name?.endsWith(`.${group}`)) return [{ ...buildCrdCheck(name), id: `kind/${kind}` }]
  return [
    {
      id: `kind/${kind}`,
      requiredObject: { kind: 'CustomResourceDefinition', namespace: null, name: `${kind}.${group}` },
      title: t`The host cluster supports ${kind} objects`,
      command: formatCommandText('kubectl api-resources', ['--api-group', group]),
    },
  ]
}

export const buildCrdCheck = (name: string): HostCheck => ({
  id: `customresourcedefinition/${name}`,
  requiredObject: { kind: 'CustomResourceDefinition', namespace: null, name },
  title: t`The CustomResourceDefinition ${name} exists`,
  command: formatCommandText('kubectl get', `customresourcedefinition/${name}`),
})

const isOn = (values: JsonObject, path: Path): boolean => read.switchAsString(values, path) === 'true'

/**
 * Checks for the CRDs of the resources that integrations or `sync.*.customResources` sync. With private
 * nodes, nothing is synced.
 */
export function listSyncedKindChecks(values: JsonObject): readonly HostCheck[] {
  if (isOn(values, ['privateNodes', 'enabled'])) return []
  const integrationCrds = integrationResources.filter(({ integration, switches }) => {
    const path = ['integrations', integration]
    // The switches differ between versions; a missing one means off.
    const isSynced = (key: string): boolean => isOn(values, [...path, ...key.split('.'), 'enabled'])
    return isOn(values, [...path, 'enabled']) && switches.some(isSynced)
  })
  const customResourceKeys = ['toHost', 'fromHost'].flatMap((direction) => {
    const path = ['sync', direction, 'customResources']
    return Object.keys(read.object(values, path)).filter((key) => isOn(values, [...path, key, 'enabled']))
  })
  // The part before the slash is the name of the definition, as in `certificates.cert-manager.io/v1`.
  const names = [
    ...integrationCrds.map(({ name }) => name),
    ...customResourceKeys.map((key) => key.split('/', 1)[0] ?? ''),
  ]
  return [...new Set(names)].filter((name) => name !== '').map(buildCrdCheck)
}
