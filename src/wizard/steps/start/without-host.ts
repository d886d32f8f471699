import { fileComments, type JsonObject } from '../../../core/index.ts'
import type { PresetValuesLayer } from './preset-values.ts'

// The Helm values of the starting points (ready-made configurations) that need no host cluster: Standalone
// and Docker. A layer has the values, the comments for the generated file, and in `asks` the settings that
// the user must fill in.

const standalone = { standalone: { enabled: true } }

export const standaloneLayer: PresetValuesLayer = {
  buildValues: () => ({ controlPlane: standalone }),
  comments: [],
}

export const standaloneHaLayer: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: { ...standalone, backingStore: { etcd: { embedded: { enabled: true } } } },
  }),
  comments: [],
  pathsToFillIn: [['controlPlane', 'endpoint']],
}

/**
 * Adds a Docker volume for the folder of local volumes, which is in none of the volumes that the CLI creates.
 */
const buildDataVolume = (name: string): JsonObject => ({
  volumes: [`${name}-data:/opt/local-path-provisioner`],
})

const buildDockerLayer = (workers: readonly string[]): PresetValuesLayer => ({
  buildValues: ({ releaseName }) => ({
    experimental: {
      docker: {
        ...buildDataVolume(releaseName),
        ...(workers.length > 0 && {
          nodes: workers.map((worker) => ({ name: worker, ...buildDataVolume(`${releaseName}-${worker}`) })),
        }),
      },
    },
  }),
  comments: [fileComments.dockerVolume],
})

export const dockerLayer = buildDockerLayer([])
export const dockerWorkersLayer = buildDockerLayer(['worker-1', 'worker-2'])
