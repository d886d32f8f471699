import { t } from '../../../i18n/index.ts'
import { listAllContainers, type Workload } from '../topology/workloads.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { HostCheck } from './check.ts'

// If the pods pull images from a private registry, the user must copy the images there first. This file
// builds the check for that.

/** Registries that everyone can pull from. */
const publicRegistries = ['docker.io', 'ghcr.io', 'quay.io', 'registry.k8s.io', 'public.ecr.aws']

interface Registry {
  readonly host: string
  /** One of its images. */
  readonly image: string
}

/** The private registries of the images. */
export function findPrivateRegistries(workloads: readonly Workload[]): readonly Registry[] {
  const registries = workloads
    .flatMap(listAllContainers)
    .map((container) => read.string(container, ['image']))
    .flatMap((image) => {
      // The first part of an image is a host if it has a dot or a port, or is `localhost`:
      // `registry.example.com/app`.
      const host = /^([^/]*[.:][^/]*|localhost)\//.exec(image)?.[1]
      return host === undefined || publicRegistries.includes(host) ? [] : [{ host, image }]
    })
  return registries.filter(
    ({ host }, index) => registries.findIndex((registry) => registry.host === host) === index,
  )
}

/** Builds the check that a registry has the images. `copyCommands` copy them there, and may be empty. */
export const buildRegistryCheck = ({ host, image }: Registry, copyCommands: string): HostCheck => ({
  id: `registry/${host}`,
  requiredObject: { kind: 'Registry', namespace: null, name: host },
  title: t`${host} contains the images of vCluster`,
  command: formatCommandText('docker manifest inspect', image),
  ...(copyCommands !== '' && {
    help: { label: t`How to copy them`, kind: 'preparation' as const, text: copyCommands },
  }),
})
