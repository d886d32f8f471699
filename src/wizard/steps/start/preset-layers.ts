import { fileComments, isMinorAtLeast, type JsonObject } from '../../../core/index.ts'
import { buildChartDisruptionBudgetValues } from '../high-availability/budgets.ts'
import {
  type PresetValuesLayer,
  buildExtraDisruptionBudgets,
  buildDeployedEtcd,
  buildDnsReplicas,
  buildSsdPersistence,
  embeddedEtcdComments,
  buildProductionResources,
  replicaComments,
  buildSpreadScheduling,
} from './preset-values.ts'
import type { PresetId } from './presets.ts'
import {
  externalDatabaseLayer,
  externalEtcdLayer,
  privateNodesLayer,
  existingVolumeLayer,
  buildThreeReplicaValues,
} from './user-infrastructure-presets.ts'
import { dockerLayer, standaloneLayer, dockerWorkersLayer, standaloneHaLayer } from './without-host.ts'

// The Helm values of each preset: a ready-made configuration such as "Highly available". They form the bottom
// layer of the generated values file, over which the user's options are merged. A layer has a function that
// returns the values for the user's platform and chart version, and the comments for that file.

/** The value of the label `app` on the pods of the control plane. */
const controlPlaneAppLabel = 'vcluster'

const tryOutLayer: PresetValuesLayer = {
  buildValues: ({ storageClass, hasUsableDefaultStorageClass }) => {
    const shouldSetStorageClass = storageClass !== null && !hasUsableDefaultStorageClass
    if (!shouldSetStorageClass) return {}
    return { controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass } } } } }
  },
  comments: [],
  commentsByPlatform: { eks: [fileComments.eksStorageClass] },
}

const highlyAvailableLayer: PresetValuesLayer = {
  buildValues: (presetInput) => ({
    controlPlane: {
      statefulSet: {
        highAvailability: { replicas: 3 },
        resources: buildProductionResources(presetInput.chartMinor),
        scheduling: buildSpreadScheduling(controlPlaneAppLabel, presetInput),
      },
      backingStore: buildDeployedEtcd(presetInput),
      coredns: buildDnsReplicas(2, presetInput),
      ...buildChartDisruptionBudgetValues(presetInput.chartMinor),
    },
    ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: true }),
  }),
  comments: [...replicaComments, fileComments.deployedEtcd, fileComments.oneMemberPerNode],
}

const replicaAndEtcdComments = [...replicaComments, ...embeddedEtcdComments]

const embeddedEtcdLayer: PresetValuesLayer = {
  buildValues: (presetInput) =>
    buildThreeReplicaValues(presetInput, {
      persistence: buildSsdPersistence('10Gi', presetInput),
      backingStore: { etcd: { embedded: { enabled: true } } },
    }),
  comments: replicaAndEtcdComments,
}

const throwAwayLayer: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: { statefulSet: { persistence: { volumeClaim: { enabled: false } } } },
  }),
  comments: [fileComments.noVolume],
}

const largeResources = { cpu: '4', memory: '8Gi' }

/** Raises the size limit of etcd to 8 GiB. Embedded etcd accepts flags since chart 0.26. */
const buildEtcdQuotaArgs = (chartMinor: string): JsonObject =>
  isMinorAtLeast(chartMinor, '0.26') ? { extraArgs: ['--quota-backend-bytes=8589934592'] } : {}

const largeLayer: PresetValuesLayer = {
  buildValues: (presetInput) => ({
    controlPlane: {
      backingStore: { etcd: { embedded: { enabled: true, ...buildEtcdQuotaArgs(presetInput.chartMinor) } } },
      statefulSet: {
        highAvailability: { replicas: 3 },
        persistence: buildSsdPersistence('100Gi', presetInput),
        resources: { requests: largeResources, limits: largeResources },
        env: [
          { name: 'GOGC', value: '200' },
          { name: 'GOMEMLIMIT', value: '6000MiB' },
        ],
        scheduling: buildSpreadScheduling(controlPlaneAppLabel, presetInput),
      },
      distro: {
        k8s: {
          apiServer: { extraArgs: ['--max-requests-inflight=800', '--max-mutating-requests-inflight=400'] },
        },
      },
      coredns: buildDnsReplicas(3, presetInput),
      ...buildChartDisruptionBudgetValues(presetInput.chartMinor),
    },
    // Embedded etcd has no pods of its own, so it needs no budget.
    ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: false }),
  }),
  comments: [...replicaAndEtcdComments, fileComments.garbageCollection, fileComments.apiRequestLimit],
}

/** The layers by preset ID. With an `own-` preset, the user provides the nodes, database, etcd or volume. */
export const presetLayers: Readonly<Record<PresetId, PresetValuesLayer>> = {
  'try-out': tryOutLayer,
  ha: highlyAvailableLayer,
  'ha-embedded': embeddedEtcdLayer,
  'throw-away': throwAwayLayer,
  large: largeLayer,
  'own-nodes': privateNodesLayer,
  'own-database': externalDatabaseLayer,
  'own-etcd': externalEtcdLayer,
  'own-volume': existingVolumeLayer,
  standalone: standaloneLayer,
  'standalone-ha': standaloneHaLayer,
  docker: dockerLayer,
  'docker-workers': dockerWorkersLayer,
}
