import { fileComments, isAtLeast, type JsonObject } from '../../../core/index.ts'
import { buildControlPlaneBudget } from '../high-availability/budgets.ts'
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
} from './with-your-own.ts'
import { dockerLayer, standaloneLayer, dockerWorkersLayer, standaloneHaLayer } from './without-host.ts'

// The Helm values of each starting point: a ready-made configuration such as "Highly available". A layer has
// a function that returns the values for the user's platform and chart version, and the comments for the
// generated file.

const tryOut: PresetValuesLayer = {
  buildValues: ({ storageClass, hasUsableDefaultStorageClass }) =>
    storageClass === null || hasUsableDefaultStorageClass
      ? {}
      : { controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass } } } } },
  comments: [],
  commentsByPlatform: { eks: [fileComments.eksClass] },
}

const highlyAvailable: PresetValuesLayer = {
  buildValues: (presetInput) => ({
    controlPlane: {
      statefulSet: {
        highAvailability: { replicas: 3 },
        resources: buildProductionResources(presetInput.chartMinor),
        scheduling: buildSpreadScheduling('vcluster', presetInput),
      },
      backingStore: buildDeployedEtcd(presetInput),
      coredns: buildDnsReplicas(2, presetInput),
      ...buildControlPlaneBudget(presetInput.chartMinor),
    },
    ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: true }),
  }),
  comments: [...replicaComments, fileComments.etcd, fileComments.oneMemberPerNode],
}

const embeddedComments = [...replicaComments, ...embeddedEtcdComments]

const embeddedEtcd: PresetValuesLayer = {
  buildValues: (presetInput) =>
    buildThreeReplicaValues(presetInput, buildSsdPersistence('10Gi', presetInput), {
      etcd: { embedded: { enabled: true } },
    }),
  comments: embeddedComments,
}

const throwAway: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: { statefulSet: { persistence: { volumeClaim: { enabled: false } } } },
  }),
  comments: [fileComments.noVolume],
}

const largeResources = { cpu: '4', memory: '8Gi' }

/** Raises the size limit of etcd to 8 GiB. Embedded etcd accepts flags since chart 0.26. */
const buildEtcdQuotaArgs = (chart: string): JsonObject =>
  isAtLeast(chart, '0.26') ? { extraArgs: ['--quota-backend-bytes=8589934592'] } : {}

const large: PresetValuesLayer = {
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
        scheduling: buildSpreadScheduling('vcluster', presetInput),
      },
      distro: {
        k8s: {
          apiServer: { extraArgs: ['--max-requests-inflight=800', '--max-mutating-requests-inflight=400'] },
        },
      },
      coredns: buildDnsReplicas(3, presetInput),
      ...buildControlPlaneBudget(presetInput.chartMinor),
    },
    ...buildExtraDisruptionBudgets(presetInput.chartMinor, { etcd: false }),
  }),
  comments: [...embeddedComments, fileComments.garbage, fileComments.requests],
}

/** The values of each starting point. */
export const presetLayers: Readonly<Record<PresetId, PresetValuesLayer>> = {
  'try-out': tryOut,
  ha: highlyAvailable,
  'ha-embedded': embeddedEtcd,
  'throw-away': throwAway,
  large,
  'own-nodes': privateNodesLayer,
  'own-database': externalDatabaseLayer,
  'own-etcd': externalEtcdLayer,
  'own-volume': existingVolumeLayer,
  standalone: standaloneLayer,
  'standalone-ha': standaloneHaLayer,
  docker: dockerLayer,
  'docker-workers': dockerWorkersLayer,
}
