import {
  type Catalog,
  groupItems,
  isMinorAtLeast,
  isTestedKubernetesVersion,
  isStorageClassUsable,
  findUnmetKubeVersionForClass,
  chooseStartingPointStorageClass,
  limitHostToVolumeNodes,
  type Platform,
  toMinor,
  getTestedKubernetesRange,
  findKindToShow,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { rankHostStorageClasses } from './host-classes.ts'
import type { SuggestionProvider, Suggestion } from './step.ts'
import { isNewerThanRules, listOfferedChartIds } from '../../core/chart/releases/resolve-version.ts'

// The values that form fields suggest for image tags, image repositories and storage classes, each with a
// short note.

/** The image tag that the chart lists for a component and one Kubernetes minor version. */
interface ChartImageTag {
  readonly tag: string
  readonly kubeMinor: string
}

const extractImageTag = (image: string): string => image.slice(image.lastIndexOf(':') + 1)

/** Lists the tags that the chart has for a component, such as `k8s`, `k8sApiServer`, `k3s` or `etcd`. */
function listChartImageTags(catalog: Catalog, component: string): readonly ChartImageTag[] {
  const imagesByKubeMinor = catalog.kubernetesVersionSupport[component] ?? {}
  return Object.entries(imagesByKubeMinor).map(([kubeMinor, image]) => ({
    tag: extractImageTag(image),
    kubeMinor,
  }))
}

/**
 * Returns a function that suggests tags for the tested Kubernetes versions. It uses the first of the
 * components for which the chart lists any.
 */
export function createKubernetesTagSuggester(...components: readonly string[]): SuggestionProvider {
  return (_, catalog) => {
    const tagsByComponent = components.map((component) => listChartImageTags(catalog, component))
    const tags = tagsByComponent.find((componentTags) => componentTags.length > 0) ?? []
    return tags
      .filter(({ kubeMinor }) => isOfferedKubernetesVersion(catalog.minor, kubeMinor))
      .map(({ tag, kubeMinor }) => ({ value: tag, note: t`Kubernetes ${kubeMinor}.` }))
  }
}

/** A newer chart whose tested versions are unknown will not have gone back to older ones. */
function isOfferedKubernetesVersion(chartId: string, kubeMinor: string): boolean {
  const minor = toMinor(chartId)
  if (!isNewerThanRules(minor) || getTestedKubernetesRange(minor))
    return isTestedKubernetesVersion(minor, kubeMinor)
  const [oldest = kubeMinor] =
    listOfferedChartIds()
      .filter((id) => isMinorAtLeast(minor, id))
      .map(getTestedKubernetesRange)
      .find(Boolean) ?? []
  return isMinorAtLeast(kubeMinor, oldest)
}

/** Suggests the etcd tags that the chart lists, each with its Kubernetes versions. */
export const suggestEtcdTags: SuggestionProvider = (_, catalog) => {
  const entriesByTag = groupItems(listChartImageTags(catalog, 'etcd'), ({ tag }) => tag)
  return [...entriesByTag].map(([value, entries]): Suggestion => ({
    value,
    note: t`Listed for Kubernetes ${entries.map(({ kubeMinor }) => kubeMinor).join(', ')}.`,
  }))
}

const listSelfManagedClasses = (): readonly Suggestion[] => [
  { value: 'longhorn', note: t`Longhorn. One storage replica is enough with 3 etcd members.` },
  { value: 'rook-ceph-block', note: t`Ceph block storage through Rook; speed depends on the pool.` },
  { value: 'openebs-hostpath', note: t`Local disk: lost with its node.` },
  { value: 'local-path', note: t`Local disk: lost with its node.` },
]

/** k3s comes with `local-path`, so that class comes first. */
function listK3sClasses(): readonly Suggestion[] {
  const classes = listSelfManagedClasses()
  const builtInClasses = classes.filter(({ value }) => value === 'local-path')
  const otherClasses = classes.filter(({ value }) => value !== 'local-path')
  return [...builtInClasses, ...otherClasses]
}

/**
 * Usual storage classes of each platform, best for etcd first. Source: documentation of the AWS EBS CSI
 * driver, EKS, GKE, AKS, OpenShift and k3s, and the projects' sample manifests.
 * @checked 2026-12-25
 */
const usualClassesByPlatform: Readonly<Record<Platform, () => readonly Suggestion[]>> = {
  eks: () => [
    { value: 'gp3', note: t`SSD. EKS does not include this class: create it first.` },
    { value: 'auto-ebs-sc', note: t`SSD with Auto Mode. Create the class first.` },
    { value: 'gp2', note: t`SSD, slow at small sizes. Does not work with Auto Mode.` },
    { value: 'io2', note: t`SSD with provisioned IOPS. Create the class first.` },
  ],
  gke: () => [
    {
      value: 'dynamic-rwo',
      note: t`SSD for all machine types. Comes with GKE, unless it is older than 1.35.3.`,
    },
    { value: 'premium-rwo', note: t`SSD. Not for N4, C4 and newer machines.` },
    { value: 'standard-rwo', note: t`Balanced disk. Not for N4, C4 and newer machines.` },
    {
      value: 'hyperdisk-balanced',
      note: t`Hyperdisk, for N4, C4 and newer machines. Create the class first.`,
    },
  ],
  aks: () => [
    { value: 'managed-csi-premium', note: t`Premium SSD, included in AKS. Suitable for etcd.` },
    { value: 'managed-csi-premium-v2', note: t`Premium SSD v2, included since AKS 1.35. Stays in one zone.` },
    { value: 'managed-csi', note: t`Standard SSD, included in AKS. Suitable for development.` },
  ],
  openshift: () => [
    { value: 'gp3-csi', note: t`SSD on AWS.` },
    { value: 'ssd-csi', note: t`SSD on Google Cloud.` },
    { value: 'managed-csi', note: t`SSD on Azure.` },
    { value: 'thin-csi', note: t`vSphere; speed depends on the datastore.` },
    { value: 'ocs-storagecluster-ceph-rbd', note: t`OpenShift Data Foundation block storage.` },
  ],
  'bare-metal': listSelfManagedClasses,
  k3s: listK3sClasses,
  rke2: listSelfManagedClasses,
  talos: listSelfManagedClasses,
  kind: () => [
    { value: 'standard', note: t`The default class of kind: a directory on the node.` },
    { value: 'hostpath', note: t`The same in Docker Desktop.` },
  ],
  other: () => [
    { value: 'gp3', note: t`SSD on AWS.` },
    { value: 'premium-rwo', note: t`SSD on Google Cloud.` },
    { value: 'managed-csi-premium', note: t`SSD on Azure.` },
    ...listSelfManagedClasses(),
  ],
}

/**
 * Lists the storage classes backed by hard disks, to warn against them. `standard` is a hard disk only on
 * GKE.
 */
function listHardDiskClasses(platform: Platform): readonly Suggestion[] {
  const aws = ['st1', 'sc1'].map((value) => ({ value, note: t`HDD on AWS: too slow for etcd.` }))
  const googleNote = t`HDD on Google Cloud: too slow for etcd.`
  const azure = { value: 'standard-hdd', note: t`HDD on Azure (Standard_LRS): too slow for etcd.` }
  const classesByPlatform: Partial<Record<Platform, readonly Suggestion[]>> = {
    eks: aws,
    gke: [{ value: 'standard', note: googleNote }],
    aks: [azure],
    openshift: [{ value: 'standard-csi', note: googleNote }],
    kind: [],
    other: [...aws, { value: 'pd-standard', note: googleNote }, azure],
  }
  const classes = classesByPlatform[platform] ?? [{ value: 'hdd', note: t`HDD: too slow for etcd.` }]
  return classes.map((suggestion) => ({ ...suggestion, isDiscouraged: true }))
}

/**
 * Suggests the storage classes of the host cluster. If they are unknown, suggests the usual classes of its
 * platform or, without a platform, those of the major clouds and of self-managed clusters.
 */
export const suggestStorageClassNames: SuggestionProvider = ({ cluster, host: wholeHost, overrides }) => {
  const { platform, kubeVersion } = cluster
  const host = limitHostToVolumeNodes(wholeHost, overrides)
  if (host?.storageClasses) {
    const bestClassName = chooseStartingPointStorageClass({ cluster, host })
    return rankHostStorageClasses(
      host.storageClasses.map((storageClass) => ({
        ...storageClass,
        disk: findKindToShow(storageClass, platform),
      })),
      (storageClass) => isStorageClassUsable(storageClass, host),
      bestClassName,
    )
  }
  const needsNewerKubernetes = (className: string): boolean =>
    findUnmetKubeVersionForClass(className, platform, kubeVersion) !== null
  const usualClasses = usualClassesByPlatform[platform ?? 'other']()
  const availableClasses = usualClasses.filter(({ value }) => !needsNewerKubernetes(value))
  return [...availableClasses, ...listHardDiskClasses(platform ?? 'other')]
}

/**
 * Suggests the builds of the control-plane image. `loft-sh/vcluster` has not been published since 0.25.0.
 * Source: the goreleaser files of loft-sh/vcluster.
 * @checked 2026-12-17
 */
export const suggestVclusterBuilds: SuggestionProvider = ({ chart }) => [
  {
    value: 'loft-sh/vcluster-pro',
    note: t`Default. Includes the features that need vCluster Platform.`,
  },
  {
    value: 'loft-sh/vcluster-oss',
    note: t`Open-source features only. Exits if a Platform feature is enabled.`,
  },
  {
    value: 'loft-sh/vcluster',
    note: isMinorAtLeast(chart, '0.25')
      ? t`Deprecated and not published for this version: the pull fails.`
      : t`Deprecated name of the open-source build; removed in 0.25.`,
  },
]
