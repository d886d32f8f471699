import type { JsonObject } from '../../text/json.ts'
import { isSectionEnabled } from './rejection.ts'

// Integrations such as Istio or cert-manager sync certain custom resources themselves. The control plane
// refuses to start if the user lists one of those as a custom resource too.

type SyncDirection = 'toHost' | 'fromHost'

/** A custom resource that an integration syncs. */
interface IntegrationResource {
  /** The key below `integrations` in the values. */
  readonly integration: string
  readonly resource: string
  /**
   * The section, below that of the integration, that enables this sync. Null if the integration always syncs
   * the resource.
   */
  readonly switchPath: string | null
  /** The direction in which the user must not list the resource. The default is `toHost`. */
  readonly direction?: SyncDirection
  /** The range of chart versions in which this entry applies: 28 stands for 0.28. */
  readonly firstChartMinor?: number
  readonly lastChartMinor?: number
}

/** The control plane has this check since chart 0.25. */
const firstMinorWithCheck = 25

const integrationResources: readonly IntegrationResource[] = [
  ...['destinationRules', 'virtualServices', 'gateways'].map((kind) => ({
    integration: 'istio',
    resource: `${kind.toLowerCase()}.networking.istio.io`,
    switchPath: `sync.toHost.${kind}`,
  })),
  {
    integration: 'certManager',
    resource: 'certificates.cert-manager.io',
    switchPath: 'sync.toHost.certificates',
  },
  { integration: 'certManager', resource: 'issuers.cert-manager.io', switchPath: 'sync.toHost.issuers' },
  {
    integration: 'certManager',
    resource: 'clusterissuers.cert-manager.io',
    switchPath: 'sync.fromHost.clusterIssuers',
    direction: 'fromHost',
  },
  ...listExternalSecretsResources('externalsecrets', {
    oldSwitchPath: 'sync.externalSecrets',
    newSwitchPath: null,
  }),
  ...listExternalSecretsResources('secretstores', {
    oldSwitchPath: 'sync.stores',
    newSwitchPath: 'sync.toHost.stores',
  }),
  ...listExternalSecretsResources('clustersecretstores', {
    oldSwitchPath: 'sync.clusterStores',
    newSwitchPath: 'sync.fromHost.clusterStores',
  }),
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
  chartMinor: number,
  direction: SyncDirection,
  resource: string,
): string | null {
  for (const entry of integrationResources) {
    const isSameSync = entry.resource === resource && (entry.direction ?? 'toHost') === direction
    if (isSameSync && appliesToChart(entry, chartMinor) && isSyncEnabled(values, entry))
      return entry.integration
  }
  return null
}

function appliesToChart(entry: IntegrationResource, chartMinor: number): boolean {
  const { firstChartMinor = firstMinorWithCheck, lastChartMinor = Infinity } = entry
  return chartMinor >= firstChartMinor && chartMinor <= lastChartMinor
}

function isSyncEnabled(values: JsonObject, { integration, switchPath }: IntegrationResource): boolean {
  const integrationPath = `integrations.${integration}`
  if (!isSectionEnabled(values, integrationPath)) return false
  return switchPath === null || isSectionEnabled(values, `${integrationPath}.${switchPath}`)
}

/**
 * Returns two entries, because chart 0.29 moved the switches of this integration. Both have the direction
 * `toHost`, even if the switch is below `sync.fromHost`.
 */
function listExternalSecretsResources(
  pluralName: string,
  { oldSwitchPath, newSwitchPath }: { readonly oldSwitchPath: string; readonly newSwitchPath: string | null },
): readonly IntegrationResource[] {
  const sharedFields = { integration: 'externalSecrets', resource: `${pluralName}.external-secrets.io` }
  return [
    { ...sharedFields, switchPath: oldSwitchPath, lastChartMinor: 28 },
    { ...sharedFields, switchPath: newSwitchPath, firstChartMinor: 29 },
  ]
}

/** Returns two entries: the resource and its status subresource. */
function listKubeVirtResources(kind: string, apiGroup = 'kubevirt.io'): readonly IntegrationResource[] {
  return ['', '/status'].map((subresource) => ({
    integration: 'kubeVirt',
    resource: `${kind.toLowerCase()}${subresource}.${apiGroup}`,
    switchPath: `sync.${kind}`,
  }))
}
