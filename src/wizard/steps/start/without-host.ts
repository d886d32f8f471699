import { fileComments, type JsonObject } from '../../../core/index.ts'
import type { PresetValuesLayer } from './preset-values.ts'

// The Helm values of the presets (ready-made configurations) that need no host cluster: Standalone and
// Docker. Each is the bottom layer of a generated values file, and has the values and the comments for that
// file.

const standaloneValues = { standalone: { enabled: true } }

export const standaloneLayer: PresetValuesLayer = {
  buildValues: () => ({ controlPlane: standaloneValues }),
  comments: [],
}

export const standaloneHaLayer: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: { ...standaloneValues, backingStore: { etcd: { embedded: { enabled: true } } } },
  }),
  comments: [],
  pathsToFillIn: [['controlPlane', 'endpoint']],
}

/**
 * Mounts a Docker volume on the folder that holds the data of PersistentVolumes. The vCluster CLI creates no
 * Docker volume for that folder.
 */
const buildDockerVolume = (namePrefix: string): JsonObject => ({
  volumes: [`${namePrefix}-data:/opt/local-path-provisioner`],
})

const buildDockerLayer = (workerNames: readonly string[]): PresetValuesLayer => ({
  buildValues: ({ releaseName }) => {
    const controlPlaneVolume = buildDockerVolume(releaseName)
    const nodes = workerNames.map((worker) => ({
      name: worker,
      ...buildDockerVolume(`${releaseName}-${worker}`),
    }))
    const docker = nodes.length > 0 ? { ...controlPlaneVolume, nodes } : controlPlaneVolume
    return { experimental: { docker } }
  },
  comments: [fileComments.dockerVolume],
})

export const dockerLayer = buildDockerLayer([])
export const dockerWorkersLayer = buildDockerLayer(['worker-1', 'worker-2'])
