// Lists the custom resources that the integrations of vCluster, such as cert-manager and Istio, sync.

interface IntegrationCrd {
  /** The name of the CustomResourceDefinition. */
  readonly name: string
  /** The key of the integration below `integrations` in the values. */
  readonly integration: string
  /** Dotted paths below `integrations.<integration>`. The resource is synced if one of them is enabled. */
  readonly switchSubpaths: readonly string[]
}

/**
 * An integration syncs these itself, so they must not also be listed as custom resources to sync.
 * Source: pkg/config/validation.go of loft-sh/vcluster.
 */
export const integrationResources: readonly IntegrationCrd[] = [
  {
    name: 'certificates.cert-manager.io',
    integration: 'certManager',
    switchSubpaths: ['sync.toHost.certificates'],
  },
  {
    name: 'clusterissuers.cert-manager.io',
    integration: 'certManager',
    switchSubpaths: ['sync.fromHost.clusterIssuers'],
  },
  {
    name: 'clustersecretstores.external-secrets.io',
    integration: 'externalSecrets',
    switchSubpaths: ['sync.clusterStores'],
  },
  { name: 'datavolumes.cdi.kubevirt.io', integration: 'kubeVirt', switchSubpaths: ['sync.dataVolumes'] },
  {
    name: 'destinationrules.networking.istio.io',
    integration: 'istio',
    switchSubpaths: ['sync.toHost.destinationRules'],
  },
  {
    name: 'externalsecrets.external-secrets.io',
    integration: 'externalSecrets',
    switchSubpaths: ['sync.externalSecrets', 'sync.toHost.externalSecrets'],
  },
  { name: 'gateways.networking.istio.io', integration: 'istio', switchSubpaths: ['sync.toHost.gateways'] },
  { name: 'issuers.cert-manager.io', integration: 'certManager', switchSubpaths: ['sync.toHost.issuers'] },
  {
    name: 'secretstores.external-secrets.io',
    integration: 'externalSecrets',
    switchSubpaths: ['sync.stores', 'sync.toHost.stores'],
  },
  {
    name: 'virtualmachineclones.clone.kubevirt.io',
    integration: 'kubeVirt',
    switchSubpaths: ['sync.virtualMachineClones'],
  },
  {
    name: 'virtualmachineinstancemigrations.kubevirt.io',
    integration: 'kubeVirt',
    switchSubpaths: ['sync.virtualMachineInstanceMigrations'],
  },
  {
    name: 'virtualmachineinstances.kubevirt.io',
    integration: 'kubeVirt',
    switchSubpaths: ['sync.virtualMachineInstances'],
  },
  {
    name: 'virtualmachinepools.pool.kubevirt.io',
    integration: 'kubeVirt',
    switchSubpaths: ['sync.virtualMachinePools'],
  },
  { name: 'virtualmachines.kubevirt.io', integration: 'kubeVirt', switchSubpaths: ['sync.virtualMachines'] },
  {
    name: 'virtualservices.networking.istio.io',
    integration: 'istio',
    switchSubpaths: ['sync.toHost.virtualServices'],
  },
]
