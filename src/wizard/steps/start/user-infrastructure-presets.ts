import { recommendedMemoryRequest, fileComments, type JsonObject } from '../../../core/index.ts'
import { buildChartDisruptionBudgetValues } from '../high-availability/budgets.ts'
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

// The Helm values of the presets (ready-made configurations) for which the user provides something: private
// nodes, a database, an etcd cluster or a volume. Each is the bottom layer of a generated values file, over
// which the user's options are merged.

/** The values under `controlPlane.statefulSet.persistence` and `controlPlane.backingStore`. */
interface StorageValues {
  /** The volumes of the control plane, including mounted Secrets. */
  readonly persistence: JsonObject
  readonly backingStore: JsonObject
}

interface SecretMount {
  readonly volumeName: string
  readonly secretName: string
  readonly mountPath: string
}

const dnsReplicaCount = 2

/** The value of the label `app` on the pods of the control plane. */
const controlPlaneAppLabel = 'vcluster'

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
        scheduling: buildSpreadScheduling(controlPlaneAppLabel, presetInput),
      },
      coredns: buildDnsReplicas(dnsReplicaCount, presetInput),
      ...buildChartDisruptionBudgetValues(presetInput.chartMinor),
    },
    networking: { serviceCIDR: '10.96.0.0/12' },
    // Embedded etcd has no pods of its own, so it needs no disruption budget.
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
const buildSecretMount = ({ volumeName, secretName, mountPath }: SecretMount) => ({
  addVolumes: [{ name: volumeName, secret: { secretName } }],
  addVolumeMounts: [{ name: volumeName, mountPath, readOnly: true }],
})

/**
 * Builds the values for three control-plane replicas, on a backing store that has no pods of its own. There
 * are thus no etcd pods that would need a disruption budget.
 */
export const buildThreeReplicaValues = (
  presetInput: PresetInput,
  { persistence, backingStore }: StorageValues,
): JsonObject => ({
  controlPlane: {
    backingStore,
    statefulSet: {
      highAvailability: { replicas: 3 },
      persistence,
      resources: buildProductionResources(presetInput.chartMinor),
      scheduling: buildSpreadScheduling(controlPlaneAppLabel, presetInput),
    },
    coredns: buildDnsReplicas(dnsReplicaCount, presetInput),
    ...buildChartDisruptionBudgetValues(presetInput.chartMinor),
  },
  ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: false }),
})

export const externalDatabaseLayer: PresetValuesLayer = {
  buildValues: (presetInput) =>
    buildThreeReplicaValues(presetInput, {
      persistence: buildSecretMount({
        volumeName: 'db-tls',
        secretName: `${presetInput.releaseName}-db-tls`,
        mountPath: certificateFolders.database,
      }),
      backingStore: {
        database: { external: { enabled: true, caFile: `${certificateFolders.database}/ca.crt` } },
      },
    }),
  comments: [...replicaComments, fileComments.externalDatabase, fileComments.databaseSecret],
}

/** Builds the settings of an external etcd, and the mount of its client certificate. */
export const buildExternalEtcdParts = ({ releaseName }: PresetInput) => ({
  persistence: buildSecretMount({
    volumeName: 'etcd-client',
    secretName: `${releaseName}-etcd-client`,
    mountPath: certificateFolders.etcd,
  }),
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
  buildValues: (presetInput) => buildThreeReplicaValues(presetInput, buildExternalEtcdParts(presetInput)),
  comments: [...replicaComments, fileComments.externalEtcd, fileComments.etcdSecret],
}

export const existingVolumeLayer: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: {
      statefulSet: {
        resources: { requests: { memory: recommendedMemoryRequest } },
        persistence: {
          volumeClaim: { enabled: false },
          // The user must still enter the name of the claim.
          dataVolume: [{ name: 'data', persistentVolumeClaim: {} }],
        },
      },
    },
  }),
  comments: [fileComments.existingVolume],
}
