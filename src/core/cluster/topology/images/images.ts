import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { busyboxRepositoryAndTag } from '../../../chart/generators/backup-job.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import type { StatedClusterFacts } from '../../../config.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { resolveTenantKubernetesVersion } from '../kubernetes-version.ts'
import { valuePaths, hasPrivateNodes } from '../paths.ts'
import { getDnsLocation, readAsWorkload } from '../workloads.ts'

// Lists the container images of a virtual cluster that must be copied ("mirrored") into a private registry,
// for example in an air-gapped cluster.

/** If this is set, all images of vCluster come from this registry instead of their own. */
export const defaultRegistrySettingPath = splitDottedPath('controlPlane.advanced.defaultImageRegistry')

/** Settings with registry, repository and tag that the chart renders. Not every version has all of them. */
export const imagePaths: readonly Path[] = [
  [...valuePaths.controlPlaneStatefulSet, 'image'],
  [...valuePaths.etcdStatefulSet, 'image'],
  [...valuePaths.k8sDistro, 'image'],
  ...['apiServer', 'controllerManager', 'scheduler'].map((component) => [
    ...valuePaths.k8sDistro,
    component,
    'image',
  ]),
  splitDottedPath('controlPlane.distro.k3s.image'),
  splitDottedPath('controlPlane.distro.k0s.image'),
]

/** Returns the registry that the chart puts in front of an image. */
export function resolveImageRegistry(
  values: JsonObject,
  imagePath: Path,
): { readonly path: Path; readonly name: string } {
  const hasDefault = read.string(values, defaultRegistrySettingPath) !== ''
  const path = hasDefault ? defaultRegistrySettingPath : [...imagePath, 'registry']
  return { path, name: read.string(values, path) }
}

/** Returns the name of an image without its tag. */
export function resolveImageName(values: JsonObject, imagePath: Path): string {
  const repository = read.string(values, [...imagePath, 'repository'])
  return [resolveImageRegistry(values, imagePath).name, repository].filter(Boolean).join('/')
}

const upstreamImagePatterns: readonly RegExp[] = [
  /^ghcr\.io\/loft-sh\/(?:vcluster(?:-oss|-pro|-pro-fips)?|kubernetes(?:-fips)?)$/,
  /^registry\.k8s\.io\/(?:etcd|kube-(?:apiserver|controller-manager|scheduler))$/,
  /^quay\.io\/coreos\/etcd$/,
  /^(?:docker\.io\/)?(?:rancher\/k3s|k0sproject\/k0s)$/,
]

/** We know the tags only of upstream's images. Any other, even in a public registry, may have any tag. */
export const isUpstreamImage = (imageName: string): boolean =>
  upstreamImagePatterns.some((pattern) => pattern.test(imageName))

/** The init container that writes host names into pods of StatefulSets. */
export const rewriteHostsPath = splitDottedPath('sync.toHost.pods.rewriteHosts')
const hostsInitImagePath = [...rewriteHostsPath, 'initContainer', 'image']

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
const newestCoreDnsVersion = '1.14.2'

/** Matches `:1.2` or `@sha256:…` at the end of an image. */
const tagOrDigestPattern = /[:@].*$/

/** An image to copy into the user's own registry. */
export interface MirroredImage {
  readonly from: string
  readonly to: string
}

export interface RenderedInstallation {
  readonly values: JsonObject
  readonly catalog: Catalog
  readonly cluster: StatedClusterFacts
  readonly manifests: readonly Manifest[]
}

/**
 * Lists the images that come from the user's own registry (`defaultImageRegistry`), or none without such a
 * registry. Private nodes pull more images, which depend on their components.
 */
export function listMirroredImages(installation: RenderedInstallation): readonly MirroredImage[] {
  const { values, catalog, manifests } = installation
  const privateRegistry = read.string(values, defaultRegistrySettingPath)
  if (privateRegistry === '' || manifests.length === 0) return []

  const registryPrefix = `${privateRegistry}/`
  const renderedImages = listContainerImages(manifests)
    .filter((image) => image.startsWith(registryPrefix))
    .map((image) => image.slice(registryPrefix.length))
  const imagesWithoutRegistry = new Set([...renderedImages, ...listImagesAddedAtRunTime(installation)])
  // The pods of the runbook and of the network test use BusyBox.
  imagesWithoutRegistry.add(busyboxRepositoryAndTag)
  return [...imagesWithoutRegistry].map((image) => {
    const repository = image.replace(tagOrDigestPattern, '')
    return { from: `${findPublicRegistry(repository, catalog)}/${image}`, to: `${registryPrefix}${image}` }
  })
}

/** Returns the BusyBox in the user's own registry, or null without such a registry. */
export function findMirroredBusybox(values: JsonObject): string | null {
  const mirror = read.string(values, defaultRegistrySettingPath)
  return mirror === '' ? null : `${mirror}/${busyboxRepositoryAndTag}`
}

function listContainerImages(manifests: readonly Manifest[]): readonly string[] {
  const images: string[] = []
  for (const { object } of manifests) {
    if (!object) continue
    // An object without pods is read as a workload without containers.
    const { containers, initContainers } = readAsWorkload(object)
    for (const container of [...initContainers, ...containers]) images.push(read.string(container, ['image']))
  }
  return images
}

/** Lists the images of the containers that the control plane creates, each as `REPOSITORY:TAG`. */
function listImagesAddedAtRunTime(installation: RenderedInstallation): readonly string[] {
  const { values } = installation
  const images: string[] = []
  if (getDnsLocation(values) === 'pods') images.push(chooseCoreDnsImage(installation))
  if (read.isTrue(values, [...rewriteHostsPath, 'enabled']) && !hasPrivateNodes(values)) {
    images.push(readRepositoryAndTag(values, hostsInitImagePath))
  }
  return images
}

export function chooseCoreDnsImage({
  values,
  catalog,
  cluster,
}: Omit<RenderedInstallation, 'manifests'>): string {
  const customImage = read.string(values, [...valuePaths.coredns, 'deployment', 'image'])
  if (customImage) return customImage
  // A chart version that cannot be parsed counts as the newest one.
  const chartMinor = parseMinorNumber(catalog.minor) ?? Infinity
  const kubeMinor = resolveTenantKubernetesVersion({ values, chartMinor, catalog, cluster }).kubeMinor
  const knownVersion = kubeMinor === null ? undefined : coreDnsVersions[kubeMinor]
  return `coredns/coredns:${knownVersion ?? newestCoreDnsVersion}`
}

const firstMinorWithExplicitRegistry = 35

/** Returns the image of CoreDNS as its pod on the host cluster has it. */
export function resolveSyncedCorednsImage(installation: RenderedInstallation): string {
  const { values, catalog } = installation
  const isCustom = read.string(values, [...valuePaths.coredns, 'deployment', 'image']) !== ''
  const namesDockerHub =
    !isCustom && (parseMinorNumber(catalog.minor) ?? Infinity) >= firstMinorWithExplicitRegistry
  const registry =
    read.string(values, defaultRegistrySettingPath).replace(/\/$/, '') || (namesDockerHub ? 'docker.io' : '')
  const image = [registry, chooseCoreDnsImage(installation)].filter(Boolean).join('/')
  return read.string(values, ['sync', 'toHost', 'pods', 'translateImage', image]) || image
}

/** Returns `REPOSITORY:TAG` of an image that is set as a string or in parts. */
function readRepositoryAndTag(values: JsonObject, path: Path): string {
  const image = getAtPath(values, path)
  if (typeof image === 'string') return image
  return `${read.string(image, ['repository'])}:${read.string(image, ['tag'])}`
}

/**
 * Looks the repository up among the chart's default images. An unknown one, such as `loft-sh/other`, is
 * assumed to be in the same registry as a default image of the same owner. If that gives no registry, Docker
 * Hub is assumed.
 */
function findPublicRegistry(repository: string, { defaults }: Catalog): string {
  const defaultImages = [...imagePaths, hostsInitImagePath].map((path) => ({
    registry: read.string(defaults, [...path, 'registry']),
    repository: read.string(defaults, [...path, 'repository']),
  }))
  let relatedImage = defaultImages.find((image) => image.repository === repository)
  if (!relatedImage && repository.includes('/')) {
    const [owner] = repository.split('/')
    relatedImage = defaultImages.find((image) => image.repository.startsWith(`${owner}/`))
  }
  return relatedImage?.registry || 'docker.io'
}
