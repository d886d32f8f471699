import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { StatedClusterFacts } from '../../config.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { resolveTenantKubernetesVersion } from './kubernetes-version.ts'
import { paths } from './paths.ts'
import { getDnsLocation, readAsWorkload } from './workloads.ts'

// Lists the container images of a virtual cluster that must be copied ("mirrored") into a private registry,
// for example in an air-gapped cluster.

/** The registry for all images of vCluster, which replaces the registry of each. */
export const registryPath = splitDottedPath('controlPlane.advanced.defaultImageRegistry')

/** Settings with registry, repository and tag that the chart renders. Not every version has all of them. */
export const imagePaths: readonly Path[] = [
  [...paths.controlPlaneStatefulSet, 'image'],
  [...paths.etcdStatefulSet, 'image'],
  [...paths.k8sDistro, 'image'],
  ...['apiServer', 'controllerManager', 'scheduler'].map((component) => [
    ...paths.k8sDistro,
    component,
    'image',
  ]),
  splitDottedPath('controlPlane.distro.k3s.image'),
  splitDottedPath('controlPlane.distro.k0s.image'),
]

/** The init container that writes host names into pods of StatefulSets. */
export const rewriteHostsPath = splitDottedPath('sync.toHost.pods.rewriteHosts')
const rewriteImagePath = [...rewriteHostsPath, 'initContainer', 'image']

/** `REPOSITORY:TAG` of an image that is set as a string or in parts, without its registry. */
function readRepositoryAndTag(values: JsonObject, path: Path): string {
  const configured = getAtPath(values, path)
  if (typeof configured === 'string') return configured
  return `${read.string(configured, ['repository'])}:${read.string(configured, ['tag'])}`
}

/**
 * CoreDNS versions by Kubernetes minor version. The control plane chooses one when it starts. Sources:
 * loft-sh/vcluster pkg/constants/coredns.go and pkg/coredns/coredns.go at v0.20.6 to v0.36.1.
 */
const coreDnsVersions: Readonly<Record<number, string>> = {
  27: '1.10.1',
  28: '1.10.1',
  29: '1.11.1',
  30: '1.11.3',
  31: '1.11.3',
  32: '1.11.3',
  33: '1.12.0',
  34: '1.12.1',
  35: '1.14.1',
}
const newestCoreDns = '1.14.2'

function chooseCoreDnsImage(values: JsonObject, kubernetesMinor: number | null): string {
  const customImage = read.string(values, [...paths.coredns, 'deployment', 'image'])
  const knownVersion = kubernetesMinor === null ? undefined : coreDnsVersions[kubernetesMinor]
  return customImage || `coredns/coredns:${knownVersion ?? newestCoreDns}`
}

/** An image to copy into the user's own registry. */
export interface MirroredImage {
  readonly from: string
  readonly to: string
}

/**
 * The public registry of a repository: that of the chart's image with the same name, or from the same owner.
 */
function findPublicRegistry(repository: string, { defaults }: Catalog): string {
  const chartImages = [...imagePaths, rewriteImagePath].map((path) => ({
    registry: read.string(defaults, [...path, 'registry']),
    repository: read.string(defaults, [...path, 'repository']),
  }))
  const owner = repository.includes('/') ? repository.slice(0, repository.indexOf('/') + 1) : null
  const match =
    chartImages.find((image) => image.repository === repository) ??
    chartImages.find((image) => owner !== null && image.repository.startsWith(owner))
  return match?.registry || 'docker.io'
}

interface RenderedInstallation {
  readonly values: JsonObject
  readonly catalog: Catalog
  readonly cluster: StatedClusterFacts
  readonly manifests: readonly Manifest[]
}

/**
 * All images that come from the user's own registry (`defaultImageRegistry`): those of the rendered pods, and
 * those of pods that the control plane creates. Empty without such a registry. Private nodes pull more
 * images, which depend on their components.
 */
export function listMirroredImages({
  values,
  catalog,
  cluster,
  manifests,
}: RenderedInstallation): readonly MirroredImage[] {
  const registry = read.string(values, registryPath)
  if (registry === '' || manifests.length === 0) return []
  const minor = parseMinorNumber(catalog.minor) ?? Infinity
  const renderedImages = manifests.flatMap(({ object }) => {
    if (!object) return []
    const { containers, initContainers } = readAsWorkload(object)
    return [...initContainers, ...containers].map((container) => read.string(container, ['image']))
  })
  const hasPrivateNodes = read.isTrue(values, ['privateNodes', 'enabled'])
  // The names are `REPOSITORY:TAG`, without a registry.
  const names = renderedImages
    .filter((image) => image.startsWith(`${registry}/`))
    .map((image) => image.slice(registry.length + 1))
  if (getDnsLocation(values) === 'pods') {
    const kubernetes = resolveTenantKubernetesVersion({ values, chartMinor: minor, catalog, cluster })
    names.push(chooseCoreDnsImage(values, kubernetes.minor))
  }
  if (read.isTrue(values, [...rewriteHostsPath, 'enabled']) && !hasPrivateNodes)
    names.push(readRepositoryAndTag(values, rewriteImagePath))
  return [...new Set(names)].map((name) => ({
    from: `${findPublicRegistry(name.replace(/[:@].*$/, ''), catalog)}/${name}`,
    to: `${registry}/${name}`,
  }))
}
