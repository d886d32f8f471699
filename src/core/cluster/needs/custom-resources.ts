import { t } from '../../../i18n/index.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { HostCheck } from './check.ts'
import { integrationResources } from '../../chart/facts/integration-resources.ts'
import { hasPrivateNodes } from '../topology/paths.ts'

// Lists the CustomResourceDefinitions (CRDs) that the host cluster must have for the values to work.

/**
 * Definitions of the custom resources that the chart renders. Sources: the projects' own definitions.
 * @checked 2026-12-23
 */
const crdNamesByKind: Readonly<Record<string, string>> = {
  PrometheusRule: 'prometheusrules.monitoring.coreos.com',
  ServiceMonitor: 'servicemonitors.monitoring.coreos.com',
  TLSRoute: 'tlsroutes.gateway.networking.k8s.io',
}

/** Matches the API group in an `apiVersion` such as `monitoring.coreos.com/v1`. */
const apiGroupPattern = /^(?<group>.+)\//

/**
 * Checks whether the objects of an API group get a check for their CRD. Built-in groups need none: they have
 * no dot, as in `apps`, or end in `.k8s.io`.
 */
function shouldCheckGroup(group: string): boolean {
  if (!group.includes('.')) return false
  // The Gateway API ends in `.k8s.io` too, but must be installed.
  return !group.endsWith('.k8s.io') || group.startsWith('gateway.')
}

/**
 * Lists the check for the CRD of a rendered object, if that is a custom resource. Helm rejects the whole
 * release if the host cluster does not have the CRD.
 */
export function listCustomKindChecks(object: JsonObject): readonly HostCheck[] {
  const group = apiGroupPattern.exec(read.string(object, ['apiVersion']))?.groups?.['group'] ?? ''
  if (!shouldCheckGroup(group)) return []
  const kind = read.string(object, ['kind'])
  const crdName = Object.hasOwn(crdNamesByKind, kind) ? crdNamesByKind[kind] : undefined
  // Another project may have a kind with the same name, so the group must match as well.
  if (crdName?.endsWith(`.${group}`)) return [{ ...buildCrdCheck(crdName), id: `kind/${kind}` }]
  // The name of the CRD is not known, so the command lists the resources of the API group.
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

const isSwitchOn = (values: JsonObject, path: Path): boolean => read.switchAsString(values, path) === 'true'

/**
 * Lists the checks for the CRDs of the resources that integrations or `sync.*.customResources` sync. With
 * private nodes, nothing is synced.
 */
export function listSyncedKindChecks(values: JsonObject): readonly HostCheck[] {
  if (hasPrivateNodes(values)) return []
  const syncedCrdNames = new Set([...listIntegrationCrdNames(values), ...listCustomSyncCrdNames(values)])
  return [...syncedCrdNames].map(buildCrdCheck)
}

function listIntegrationCrdNames(values: JsonObject): readonly string[] {
  const syncedResources = integrationResources.filter(({ integration, switchSubpaths }) => {
    const integrationPath = ['integrations', integration]
    // The switches of an integration differ between chart versions. A missing switch is off.
    const isSynced = (dottedPath: string): boolean =>
      isSwitchOn(values, [...integrationPath, ...dottedPath.split('.'), 'enabled'])
    return isSwitchOn(values, [...integrationPath, 'enabled']) && switchSubpaths.some(isSynced)
  })
  return syncedResources.map(({ name }) => name)
}

function listCustomSyncCrdNames(values: JsonObject): readonly string[] {
  const enabledKeys = ['toHost', 'fromHost'].flatMap((direction) => {
    const path = ['sync', direction, 'customResources']
    return Object.keys(read.object(values, path)).filter((key) =>
      isSwitchOn(values, [...path, key, 'enabled']),
    )
  })
  // The part before the slash is the name of the CRD, as in `certificates.cert-manager.io/v1`.
  const crdNames = enabledKeys.map((key) => key.split('/', 1)[0] ?? '')
  // A malformed key such as `/v1` names no CRD.
  return crdNames.filter((name) => name !== '')
}
