import { t } from '../../../i18n/index.ts'
import { listAllContainers, type Workload } from '../topology/workloads.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { HostCheck } from './check.ts'

// If the pods pull images from a private registry, the user must copy the images there first. This file
// builds the check for that.

/** Registries that everyone can pull from. */
const publicRegistries = ['docker.io', 'ghcr.io', 'quay.io', 'registry.k8s.io', 'public.ecr.aws']

/**
 * Matches the registry in `registry.example.com/app`: a first part that has a dot or a port, or is
 * `localhost`.
 */
const registryPrefixPattern = /^(?<address>[^/]*[.:][^/]*|localhost)\//

interface Registry {
  readonly address: string
  readonly sampleImage: string
}

export function findPrivateRegistry(image: string): string | null {
  const address = registryPrefixPattern.exec(image)?.groups?.['address']
  return address === undefined || publicRegistries.includes(address) ? null : address
}

/** Lists each private registry from which the workloads pull, with the first of its images as a sample. */
export function findPrivateRegistries(workloads: readonly Workload[]): readonly Registry[] {
  const registriesByAddress = new Map<string, Registry>()
  for (const container of workloads.flatMap(listAllContainers)) {
    const image = read.string(container, ['image'])
    const address = findPrivateRegistry(image)
    if (address === null) continue
    if (!registriesByAddress.has(address)) registriesByAddress.set(address, { address, sampleImage: image })
  }
  return [...registriesByAddress.values()]
}

/**
 * Builds the check that a registry has the images. If there is a script that copies them there, it is offered
 * as help.
 */
export function buildRegistryCheck(registry: Registry, imageCopyScript: string): HostCheck {
  const check: HostCheck = {
    id: `registry/${registry.address}`,
    requiredObject: { kind: 'Registry', namespace: null, name: registry.address },
    title: t`${registry.address} contains the images of vCluster`,
    command: formatCommandText('docker manifest inspect', registry.sampleImage),
  }
  if (imageCopyScript === '') return check
  // The script is a preparation: the user always runs it before the installation, not only if the check
  // fails.
  return { ...check, help: { label: t`How to copy them`, kind: 'preparation', text: imageCopyScript } }
}
