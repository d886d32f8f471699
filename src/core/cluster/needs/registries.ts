import { t } from '../../../i18n/index.ts'
import { allContainers, type Workload } from '../topology/workloads.ts'
import { commandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { HostCheck } from './check.ts'

/** Registries that everyone can pull from. */
const publicRegistries = ['docker.io', 'ghcr.io', 'quay.io', 'registry.k8s.io', 'public.ecr.aws']

interface Registry {
  readonly host: string
  /** One of its images. */
  readonly image: string
}

/** The private registries of the images. */
export function registriesOf(workloads: readonly Workload[]): readonly Registry[] {
  const all = workloads
    .flatMap(allContainers)
    .map((container) => read.text(container, ['image']))
    .flatMap((image) => {
      const host = /^([^/]*[.:][^/]*|localhost)\//.exec(image)?.[1]
      return host === undefined || publicRegistries.includes(host) ? [] : [{ host, image }]
    })
  return all.filter(({ host }, index) => all.findIndex((one) => one.host === host) === index)
}

/** @param copying the commands that copy the images there; empty if there are none */
export const registryCheck = ({ host, image }: Registry, copying: string): HostCheck => ({
  id: `registry/${host}`,
  needs: { kind: 'Registry', namespace: null, name: host },
  title: t`${host} contains the images of vCluster`,
  command: commandText('docker manifest inspect', image),
  ...(copying !== '' && {
    help: { label: t`How to copy them`, kind: 'preparation' as const, text: copying },
  }),
})
