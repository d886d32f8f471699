import { fileComments, type JsonObject } from '../../../core/index.ts'
import type { Layer } from './parts.ts'

const standalone = { standalone: { enabled: true } }

export const oneControlPlane: Layer = {
  values: () => ({ controlPlane: standalone }),
  comments: [],
}

export const threeControlPlanes: Layer = {
  values: () => ({
    controlPlane: { ...standalone, backingStore: { etcd: { embedded: { enabled: true } } } },
  }),
  comments: [],
  asks: [['controlPlane', 'endpoint']],
}

/** The folder of local volumes is in none of the Docker volumes that the CLI creates. */
const withVolume = (name: string): JsonObject => ({ volumes: [`${name}-data:/opt/local-path-provisioner`] })

const inDocker = (workers: readonly string[]): Layer => ({
  values: ({ name }) => ({
    experimental: {
      docker: {
        ...withVolume(name),
        ...(workers.length > 0 && {
          nodes: workers.map((worker) => ({ name: worker, ...withVolume(`${name}-${worker}`) })),
        }),
      },
    },
  }),
  comments: [fileComments.dockerVolume],
})

export const oneContainer = inDocker([])
export const threeContainers = inDocker(['worker-1', 'worker-2'])
