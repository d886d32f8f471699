import type { JsonObject } from '../../text/json.ts'
import { isSectionEnabled } from './rejection.ts'

// Integrations such as Istio or cert-manager sync certain custom resources themselves. The control plane
// refuses to start if the user lists one of those as a custom resource too.

interface IntegrationResource {
  readonly integration: string
  readonly resource: string
  /** The switch of this sync, below the integration. Empty if the integration always syncs the resource. */
  readonly sync: string
  /** The direction of the sync. Default: `toHost`. */
  readonly side?: 'fromHost'
  /** The first and last chart minor version, as numbers: 28 for 0.28. */
  readonly from?: number
  readonly to?: number
}

const listExternalSecretsResources = (
  resource: string,
  oldSwitch: string,
  currentSwitch: string,
): readonly IntegrationResource[] => {
  const sharedFields = { integration: 'externalSecrets', resource: `${resource}.external-secrets.io` }
  return [
    { ...sharedFields, sync: oldSwitch, to: 28 },
    { ...sharedFields, sync: currentSwitch, from: 29 },
  ]
}

const listKubeVirtResources = (kind: string, group = 'kubevirt.io'): readonly IntegrationResource[] =>
  ['', '/status'].map((suffix) => ({
    integration: 'kubeVirt',
    resource: `${kind.toLowerCase()}${suffix}.${group}`,
    sync: `sync.${kind}`,
  }))

/** Custom resources that an integration syncs itself, since 0.25. */
const integrationResources: readonly IntegrationResource[] = [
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
  ...listExternalSecretsResources('externalsecrets', 'sync.externalSecrets', ''),
  ...listExternalSecretsResources('secretstores', 'sync.stores', 'sync.toHost.stores'),
  ...listExternalSecretsResources('clustersecretstores', 'sync.clusterStores', 'sync.fromHost.clusterStores'),
  ...listKubeVirtResources('dataVolumes', 'cdi.kubevirt.io'),
  ...listKubeVirtResources('virtualMachineInstanceMigrations'),
  ...listKubeVirtResources('virtualMachineInstances'),
  ...listKubeVirtResources('virtualMachines'),
  ...listKubeVirtResources('virtualMachineClones', 'clone.kubevirt.io'),
  ...listKubeVirtResources('virtualMachinePools', 'pool.kubevirt.io'),
]

/** Returns the enabled integration that already syncs a custom resource in this direction, or null. */
export function findSyncingIntegration(
  values: JsonObject,
  minor: number,
  direction: 'toHost' | 'fromHost',
  key: string,
): string | null {
  const match = integrationResources.find(
    ({ integration, resource, sync, side = 'toHost', from = 25, to = Infinity }) => {
      if (resource !== key || side !== direction) return false
      if (minor < from || minor > to) return false
      const section = `integrations.${integration}`
      const isAlwaysSynced = sync === ''
      return (
        isSectionEnabled(values, section) &&
        (isAlwaysSynced || isSectionEnabled(values, `${section}.${sync}`))
      )
    },
  )
  return match?.integration ?? null
}
