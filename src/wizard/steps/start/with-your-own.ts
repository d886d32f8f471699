import { controlPlaneMemory, fileComments, type JsonObject } from '../../../core/index.ts'
import { controlPlaneBudget } from '../high-availability/budgets.ts'
import { internalAnnotations, privateSourceRanges } from '../access/load-balancer.ts'
import {
  type PresetInput,
  type Layer,
  budgetManifests,
  dnsReplicas,
  fastClaim,
  memberComments,
  productionResources,
  replicaComments,
  spreadOut,
} from './parts.ts'

/** A load balancer for private networks: an internal one on the clouds, elsewhere one for the ranges of RFC 1918. */
function privateService({ platform }: PresetInput): JsonObject {
  const annotations = internalAnnotations(platform)
  return annotations
    ? { spec: { type: 'LoadBalancer' }, annotations }
    : { spec: { type: 'LoadBalancer', loadBalancerSourceRanges: privateSourceRanges } }
}

export const ownNodes: Layer = {
  values: (ground) => ({
    privateNodes: { enabled: true },
    controlPlane: {
      service: privateService(ground),
      backingStore: { etcd: { embedded: { enabled: true } } },
      statefulSet: {
        highAvailability: { replicas: 3 },
        persistence: fastClaim('20Gi', ground),
        resources: { requests: { cpu: '1', memory: '2Gi' }, limits: { cpu: '4', memory: '8Gi' } },
        scheduling: spreadOut('vcluster', ground),
      },
      coredns: dnsReplicas(2, ground),
      ...controlPlaneBudget(ground.chart),
    },
    networking: { serviceCIDR: '10.96.0.0/12' },
    ...budgetManifests(ground.chart, { etcd: false }),
  }),
  comments: [
    ...replicaComments,
    ...memberComments,
    fileComments.privateNodes,
    fileComments.nodeAccess,
    fileComments.serviceRange,
  ],
}

/** Mount paths for the certificates of an external store. */
const certificates = { database: '/etc/db-tls', etcd: '/etc/etcd-client' } as const

/** Mounts a Secret of the host namespace into the control plane. */
const mounted = (name: string, secretName: string, mountPath: string) => ({
  addVolumes: [{ name, secret: { secretName } }],
  addVolumeMounts: [{ name, mountPath, readOnly: true }],
})

/** Three replicas of the control plane, on a store that has no pods of its own. */
export const threeReplicas = (
  ground: PresetInput,
  persistence: JsonObject,
  backingStore: JsonObject,
): JsonObject => ({
  controlPlane: {
    backingStore,
    statefulSet: {
      highAvailability: { replicas: 3 },
      persistence,
      resources: productionResources(ground.chart),
      scheduling: spreadOut('vcluster', ground),
    },
    coredns: dnsReplicas(2, ground),
    ...controlPlaneBudget(ground.chart),
  },
  ...budgetManifests(ground.chart, { etcd: false }),
})

export const ownDatabase: Layer = {
  values: (ground) =>
    threeReplicas(ground, mounted('db-tls', `${ground.name}-db-tls`, certificates.database), {
      database: {
        external: {
          enabled: true,
          caFile: `${certificates.database}/ca.crt`,
        },
      },
    }),
  comments: [...replicaComments, fileComments.ownDatabase, fileComments.databaseSecret],
}

/** The settings of an external etcd, and the mount of its client certificate. */
export const externalEtcdParts = ({ name }: PresetInput) => ({
  persistence: mounted('etcd-client', `${name}-etcd-client`, certificates.etcd),
  backingStore: {
    etcd: {
      external: {
        enabled: true,
        tls: {
          caFile: `${certificates.etcd}/ca.crt`,
          certFile: `${certificates.etcd}/tls.crt`,
          keyFile: `${certificates.etcd}/tls.key`,
        },
      },
    },
  },
})

export const ownEtcd: Layer = {
  values: (ground) => {
    const { persistence, backingStore } = externalEtcdParts(ground)
    return threeReplicas(ground, persistence, backingStore)
  },
  comments: [...replicaComments, fileComments.ownEtcd, fileComments.etcdSecret],
}

export const ownVolume: Layer = {
  values: () => ({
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
