import { controlPlaneMemory, fileComments, type JsonObject } from '../../../core/index.ts'
import { buildControlPlaneBudget } from '../high-availability/budgets.ts'
import { getInternalAnnotations, privateSourceRanges } from '../access/load-balancer.ts'
import {
  type PresetInput,
  type PresetValuesLayer,
  buildExtraDisruptionBudgets,
  buildDnsReplicas,
  buildSsdPersistence,
  embeddedEtcdComments,
  buildProductionResources,
  replicaComments,
  buildSpreadScheduling,
} from './preset-values.ts'

// The Helm values of the starting points (ready-made configurations) for which the user provides something:
// private nodes, a database, an etcd cluster or a volume.

/**
 * Builds a load balancer for private networks: an internal one on the clouds, and elsewhere one that allows
 * only the ranges of RFC 1918.
 */
function buildPrivateService({ platform }: PresetInput): JsonObject {
  const annotations = getInternalAnnotations(platform)
  return annotations
    ? { spec: { type: 'LoadBalancer' }, annotations }
    : { spec: { type: 'LoadBalancer', loadBalancerSourceRanges: privateSourceRanges } }
}

export const privateNodesLayer: PresetValuesLayer = {
  buildValues: (presetInput) => ({
    privateNodes: { enabled: true },
    controlPlane: {
      service: buildPrivateService(presetInput),
      backingStore: { etcd: { embedded: { enabled: true } } },
      statefulSet: {
        highAvailability: { replicas: 3 },
        persistence: buildSsdPersistence('20Gi', presetInput),
        resources: { requests: { cpu: '1', memory: '2Gi' }, limits: { cpu: '4', memory: '8Gi' } },
        scheduling: buildSpreadScheduling('vcluster', presetInput),
      },
      coredns: buildDnsReplicas(2, presetInput),
      ...buildControlPlaneBudget(presetInput.chartMinor),
    },
    networking: { serviceCIDR: '10.96.0.0/12' },
    ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: false }),
  }),
  comments: [
    ...replicaComments,
    ...embeddedEtcdComments,
    fileComments.privateNodes,
    fileComments.nodeAccess,
    fileComments.serviceRange,
  ],
}

/** Mount paths for the certificates of an external store. */
const certificateFolders = { database: '/etc/db-tls', etcd: '/etc/etcd-client' } as const

/** Mounts a Secret of the host namespace into the control plane. */
const buildSecretMount = (name: string, secretName: string, mountPath: string) => ({
  addVolumes: [{ name, secret: { secretName } }],
  addVolumeMounts: [{ name, mountPath, readOnly: true }],
})

/** Builds the values for three control-plane replicas, on a store that has no pods of its own. */
export const buildThreeReplicaValues = (
  presetInput: PresetInput,
  persistence: JsonObject,
  backingStore: JsonObject,
): JsonObject => ({
  controlPlane: {
    backingStore,
    statefulSet: {
      highAvailability: { replicas: 3 },
      persistence,
      resources: buildProductionResources(presetInput.chartMinor),
      scheduling: buildSpreadScheduling('vcluster', presetInput),
    },
    coredns: buildDnsReplicas(2, presetInput),
    ...buildControlPlaneBudget(presetInput.chartMinor),
  },
  ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: false }),
})

export const externalDatabaseLayer: PresetValuesLayer = {
  buildValues: (presetInput) =>
    buildThreeReplicaValues(
      presetInput,
      buildSecretMount('db-tls', `${presetInput.releaseName}-db-tls`, certificateFolders.database),
      {
        database: {
          external: {
            enabled: true,
            caFile: `${certificateFolders.database}/ca.crt`,
          },
        },
      },
    ),
  comments: [...replicaComments, fileComments.ownDatabase, fileComments.databaseSecret],
}

/** Builds the settings of an external etcd, and the mount of its client certificate. */
export const buildExternalEtcdParts = ({ releaseName }: PresetInput) => ({
  persistence: buildSecretMount('etcd-client', `${releaseName}-etcd-client`, certificateFolders.etcd),
  backingStore: {
    etcd: {
      external: {
        enabled: true,
        tls: {
          caFile: `${certificateFolders.etcd}/ca.crt`,
          certFile: `${certificateFolders.etcd}/tls.crt`,
          keyFile: `${certificateFolders.etcd}/tls.key`,
        },
      },
    },
  },
})

export const externalEtcdLayer: PresetValuesLayer = {
  buildValues: (presetInput) => {
    const { persistence, backingStore } = buildExternalEtcdParts(presetInput)
    return buildThreeReplicaValues(presetInput, persistence, backingStore)
  },
  comments: [...replicaComments, fileComments.ownEtcd, fileComments.etcdSecret],
}

export const existingVolumeLayer: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: {
      statefulSet: {
        resources: { requests: { memory: controlPlaneMemory } },
        persistence: {
          volumeClaim: { enabled: false },
          dataVolume: [{ name: 'data', persistentVolumeClaim: {} }],
        },
      },
    },
  }),
  comments: [fileComments.ownVolume],
}
