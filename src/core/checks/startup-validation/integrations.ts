import type { JsonObject } from '../../text/json.ts'
import { isEnabledAt } from './rejection.ts'

interface Owned {
  readonly integration: string
  readonly resource: string
  /** The switch of this sync, below the integration. Empty if the integration always syncs the resource. */
  readonly sync: string
  readonly side?: 'fromHost'
  readonly from?: number
  readonly to?: number
}

const secrets = (resource: string, old: string, current: string): readonly Owned[] => {
  const common = { integration: 'externalSecrets', resource: `${resource}.external-secrets.io` }
  return [
    { ...common, sync: old, to: 28 },
    { ...common, sync: current, from: 29 },
  ]
}

const machines = (kind: string, group = 'kubevirt.io'): readonly Owned[] =>
  ['', '/status'].map((part) => ({
    integration: 'kubeVirt',
    resource: `${kind.toLowerCase()}${part}.${group}`,
    sync: `sync.${kind}`,
  }))

/** Custom resources that an integration syncs itself, since 0.25. */
const owned: readonly Owned[] = [
  ...['destinationRules', 'virtualServices', 'gateways'].map((kind) => ({
    integration: 'istio',
    resource: `${kind.toLowerCase()}.networking.istio.io`,
    sync: `sync.toHost.${kind}`,
  })),
  { integration: 'certManager', resource: 'certificates.cert-manager.io', sync: 'sync.toHost.certificates' },
  { integration: 'certManager', resource: 'issuers.cert-manager.io', sync: 'sync.toHost.issuers' },
  {
    integration: 'certManager',
    resource: 'clusterissuers.cert-manager.io',
    sync: 'sync.fromHost.clusterIssuers',
    side: 'fromHost',
  },
  ...secrets('externalsecrets', 'sync.externalSecrets', ''),
  ...secrets('secretstores', 'sync.stores', 'sync.toHost.stores'),
  ...secrets('clustersecretstores', 'sync.clusterStores', 'sync.fromHost.clusterStores'),
  ...machines('dataVolumes', 'cdi.kubevirt.io'),
  ...machines('virtualMachineInstanceMigrations'),
  ...machines('virtualMachineInstances'),
  ...machines('virtualMachines'),
  ...machines('virtualMachineClones', 'clone.kubevirt.io'),
  ...machines('virtualMachinePools', 'pool.kubevirt.io'),
]

/** The enabled integration that already syncs a custom resource in this direction; null if none does. */
export function syncingIntegration(
  values: JsonObject,
  minor: number,
  direction: 'toHost' | 'fromHost',
  key: string,
): string | null {
  const found = owned.find(
    ({ integration, resource, sync, side = 'toHost', from = 25, to = Infinity }) =>
      resource === key &&
      side === direction &&
      minor >= from &&
      minor <= to &&
      isEnabledAt(values, `integrations.${integration}`) &&
      (sync === '' || isEnabledAt(values, `integrations.${integration}.${sync}`)),
  )
  return found?.integration ?? null
}
