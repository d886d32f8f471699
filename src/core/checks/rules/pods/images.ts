import { t } from '../../../../i18n/index.ts'
import { getLatestPatchVersion } from '../../../chart/catalog/later-patches.ts'
import { imagePaths, registryPath, rewriteHostsPath } from '../../../cluster/topology/images.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { listEnabledProFeatures } from '../../../cluster/topology/pro-features.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, isSameJson, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// These rules check the registries, repositories and tags of the images that the chart uses, and what else a
// cluster without internet access ("air-gapped") needs.

const telemetryPath = splitDottedPath('telemetry.enabled')
const rewriteHostsImagePath = [...rewriteHostsPath, 'initContainer', 'image']

/** A common registry for all images is the only sign in the values that a cluster has no internet access. */
const isAirGapped = ({ values }: RuleContext): boolean => read.string(values, registryPath) !== ''

/**
 * Returns the full name of the init container's image. The setting is either a string, or a map of its parts.
 */
function formatRewriteHostsImage(values: JsonObject): string {
  const configured = getAtPath(values, rewriteHostsImagePath)
  if (typeof configured === 'string') return configured
  const [host, repository, tag] = ['registry', 'repository', 'tag'].map((key) =>
    read.string(configured, [key]),
  )
  return `${host ? `${host}/` : ''}${repository}:${tag}`
}

const mirrorRegistryExample = (otherOverrides: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'registry.example.com' } }, otherOverrides)

/** Settings that need attention without internet access. */
export const airGapRules: readonly Rule[] = [
  {
    id: 'airgap-telemetry',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'Telemetry needs internet access',
    why: 'All images come from one registry, which usually means that there is no internet access. Telemetry is still enabled.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: (context) =>
      isAirGapped(context) && read.isTrue(context.values, telemetryPath)
        ? [
            {
              paths: [telemetryPath],
              message: t`The control plane will try to send usage data, which fails on an air-gapped host cluster.`,
              fix: fix.safe(t`Disable telemetry`, editValue.set(telemetryPath, false)),
            },
          ]
        : [],
    examples: {
      bad: [mirrorRegistryExample()],
      good: [mirrorRegistryExample({ telemetry: { enabled: false } }), {}],
    },
  },
  {
    id: 'rewritehosts-image',
    severity: 'info',
    title: 'Your registry needs one more image',
    why: 'StatefulSet pods in the virtual cluster get an init container that writes their host names. Lists of vCluster images often omit its image.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check(context) {
      const { values, catalog } = context
      if (!isAirGapped(context) || !read.isTrue(values, [...rewriteHostsPath, 'enabled'])) return []
      const isDefaultImage = isSameJson(
        getAtPath(values, rewriteHostsImagePath) ?? null,
        getAtPath(catalog.defaults, rewriteHostsImagePath) ?? null,
      )
      if (!isDefaultImage) return []
      const message = t`Copy ${formatValueForMessage(formatRewriteHostsImage(values))} too: StatefulSet pods in the virtual cluster start with it.`
      return [{ paths: [rewriteHostsImagePath], message }]
    },
    examples: {
      bad: [mirrorRegistryExample()],
      good: [mirrorRegistryExample({ sync: { toHost: { pods: { rewriteHosts: { enabled: false } } } } }), {}],
    },
  },
]

const controlPlaneImagePath = [...paths.controlPlaneStatefulSet, 'image']
const repositoryPath = [...controlPlaneImagePath, 'repository']
const tagPath = [...controlPlaneImagePath, 'tag']
const helperTemplate = 'loft-sh/vcluster chart/templates/_helper.tpl@v0.36.1'

const imageExample = (settings: JsonObject): RuleExample => ruleExample.statefulSet({ image: settings })

export const imageRules: readonly Rule[] = [
  {
    id: 'image-deprecated',
    severity: ({ chartMinor }) => (chartMinor >= 25 ? 'error' : 'info'),
    title: 'This image is no longer published',
    why: 'loft-sh/vcluster has had no new tags since 0.25.0. Use loft-sh/vcluster-oss (open source) or loft-sh/vcluster-pro (the default).',
    docs: ['loft-sh/vcluster .goreleaser.yaml@v0.25.0', 'loft-sh/vcluster PR 2646'],
    check(context) {
      const { values, chartMinor } = context
      if (read.string(values, repositoryPath) !== 'loft-sh/vcluster') return []
      const message =
        chartMinor >= 25
          ? t`There is no image loft-sh/vcluster for this version.`
          : t`The image loft-sh/vcluster is not published after 0.24.`
      const needsPro = listEnabledProFeatures(context).length > 0
      const suggestedFix = needsPro
        ? fix.safe(t`Use loft-sh/vcluster-pro`, editValue.unset(repositoryPath))
        : fix.safe(t`Use loft-sh/vcluster-oss`, editValue.set(repositoryPath, 'loft-sh/vcluster-oss'))
      return [{ paths: [repositoryPath], message, fix: suggestedFix }]
    },
    examples: {
      bad: [
        imageExample({ repository: 'loft-sh/vcluster' }),
        ...['0.24', '0.25'].map((chart) => ({ ...imageExample({ repository: 'loft-sh/vcluster' }), chart })),
        ruleExample.controlPlane({
          coredns: { embedded: true },
          statefulSet: { image: { repository: 'loft-sh/vcluster' } },
        }),
      ],
      good: [imageExample({ repository: 'loft-sh/vcluster-oss' }), {}],
    },
  },
  {
    id: 'image-repository-registry',
    severity: 'error',
    title: 'This image cannot be pulled',
    why: 'The chart puts the registry in front of the repository, which already starts with one.',
    docs: [helperTemplate],
    check({ values }) {
      const defaultRegistry = read.string(values, registryPath)
      return imagePaths.flatMap((path) => {
        const [host = '', ...pathParts] = read.string(values, [...path, 'repository']).split('/')
        const registry = read.string(values, [...path, 'registry'])
        // The first part is a registry if it has a dot or a port, as in `ghcr.io/loft-sh/vcluster`.
        const startsWithRegistry = pathParts.length > 0 && /[.:]/.test(host)
        const hasRegistrySetting = registry !== '' || defaultRegistry !== ''
        if (!startsWithRegistry || !hasRegistrySetting) return []
        const pulledImage = `${defaultRegistry === '' ? registry : defaultRegistry}/${host}/${pathParts.join('/')}`
        const edits = [
          editValue.set([...path, 'repository'], pathParts.join('/')),
          ...(defaultRegistry === '' ? [editValue.set([...path, 'registry'], host)] : []),
        ]
        return [
          {
            paths: [[...path, 'repository'], defaultRegistry === '' ? [...path, 'registry'] : registryPath],
            message: t`Kubernetes would try to pull ${pulledImage}.`,
            fix: fix.safe(t`Remove ${host} from the repository`, ...edits),
          },
        ]
      })
    },
    examples: {
      bad: [imageExample({ repository: 'ghcr.io/loft-sh/vcluster-oss' })],
      good: [
        imageExample({ repository: 'loft-sh/vcluster-oss' }),
        imageExample({ registry: '', repository: 'ghcr.io/loft-sh/vcluster-oss' }),
      ],
    },
  },
  {
    id: 'image-tag-chart-skew',
    severity: 'warning',
    title: 'Image and chart versions differ',
    why: 'Probes, mounts and flags change between versions. Without a tag, the image always matches the chart.',
    docs: [helperTemplate],
    check({ values, catalog }) {
      const tag = read.string(values, tagPath)
      // The installed patch release is unknown, so only minor versions are compared.
      if (tag === '' || parseMinorNumber(tag) === parseMinorNumber(catalog.minor)) return []
      // These are left to the rules `image-tag-v` and `image-tag-moving`.
      if (tag.startsWith('v') || tag === 'latest') return []
      const message = t`The image is ${tag}, but the chart is ${catalog.chartVersion}.`
      return [{ paths: [tagPath], message, fix: fix.safe(t`Use the default tag`, editValue.unset(tagPath)) }]
    },
    examples: {
      bad: [imageExample({ tag: '0.19.5' })],
      good: [{}, { chart: '0.36', ...imageExample({ tag: '0.36.1' }) }],
    },
  },
  {
    id: 'image-tag-flux-digest',
    severity: 'warning',
    title: 'Flux adds a digest to the image tag',
    why: 'Flux appends the digest of an OCIRepository to the chart version, and the chart uses its version as the image tag. A tag cannot contain a plus sign.',
    docs: ['https://fluxcd.io/flux/components/helm/helmreleases/', helperTemplate],
    check({ values, cluster, catalog: { chartVersion } }) {
      if (cluster.tracksDigest !== true || read.string(values, tagPath) !== '') return []
      return [
        {
          paths: [tagPath],
          message: t`With an OCIRepository, Flux makes the image tag VERSION+DIGEST, which is not valid. Set the tag, use a HelmRepository of type oci, or enable the feature gate DisableChartDigestTracking of helm-controller.`,
          fix: fix.toConfirm(t`Use ${chartVersion}`, editValue.set(tagPath, chartVersion)),
        },
      ]
    },
    examples: {
      bad: [{ cluster: { tracksDigest: true } }],
      good: [{}, { chart: '0.36', cluster: { tracksDigest: true }, ...imageExample({ tag: '0.36.1' }) }],
    },
  },
  {
    id: 'image-tag-moving',
    severity: 'warning',
    title: 'Replicas may run different versions',
    why: 'A tag such as "latest" moves to newer images, and a restarted pod may pull one.',
    docs: ['https://kubernetes.io/docs/concepts/containers/images/'],
    check: ({ values }) =>
      imagePaths
        .map((path) => [...path, 'tag'])
        .filter((path) => /^(latest|main|master|edge|stable|dev)$/.test(read.string(values, path)))
        .map((path) => ({
          paths: [path],
          message: t`The tag "${read.string(values, path)}" may point to another image tomorrow.`,
          fix: fix.safe(t`Use the default tag`, editValue.unset(path)),
        })),
    examples: { bad: [imageExample({ tag: 'latest' })], good: [{}] },
  },
  {
    id: 'image-tag-v',
    severity: 'error',
    title: 'This image cannot be pulled',
    why: 'Unlike Kubernetes, vCluster tags its images without a leading v.',
    docs: ['loft-sh/vcluster .goreleaser.yaml@v0.36.1'],
    check({ values, catalog: { minor, chartVersion } }) {
      const tag = read.string(values, tagPath)
      const isKubernetesVersion = /^v?1\.[23]\d\./.test(tag) // such as v1.33.4
      if (!isKubernetesVersion && !/^v\d/.test(tag)) return []
      const tagWithoutV = tag.slice(1)
      const parsePatch = (version: string): number => Number(version.slice(`${minor}.`.length))
      const isPublished =
        tagWithoutV.startsWith(`${minor}.`) &&
        parsePatch(tagWithoutV) <= parsePatch(getLatestPatchVersion({ minor, chartVersion }))
      const createFix = isPublished ? fix.safe : fix.toConfirm
      const removeVFix = createFix(t`Use ${tagWithoutV}`, editValue.set(tagPath, tagWithoutV))
      return [
        {
          paths: [tagPath],
          message: isKubernetesVersion
            ? t`${tag} is a version of Kubernetes, not of vCluster: set it under controlPlane.distro.k8s.`
            : t`The tag ${tag} does not exist: use ${tagWithoutV}.`,
          fix: isKubernetesVersion
            ? fix.toConfirm(t`Use the default tag`, editValue.unset(tagPath))
            : removeVFix,
        },
      ]
    },
    examples: {
      bad: [
        imageExample({ tag: 'v0.36.1' }),
        imageExample({ tag: 'v1.33.4' }),
        imageExample({ tag: '1.33.4' }),
        ...['v0.24.2', 'v0.24.3'].map((tag) => ({ ...imageExample({ tag }), chart: '0.24' })),
      ],
      good: [imageExample({ tag: '0.36.1' })],
    },
  },
  {
    id: 'pull-secrets',
    severity: 'info',
    title: 'Private registry without pull secrets',
    why: 'The control plane and etcd use those of the service account, CoreDNS and workloads those of the workload service account.',
    docs: ['loft-sh/vcluster chart/templates/serviceaccount.yaml@v0.36.1'],
    check({ values, release }) {
      const registry = read.string(values, registryPath)
      const pullSecretPaths = ['serviceAccount', 'workloadServiceAccount'].map((name) =>
        splitDottedPath(`controlPlane.advanced.${name}.imagePullSecrets`),
      )
      if (registry === '' || pullSecretPaths.some((path) => read.list(values, path).length > 0)) return []
      return [
        {
          paths: [registryPath, ...pullSecretPaths],
          message: t`No pull secret is set: if ${registry} requires a login, no image can be pulled.`,
          fix: fix.toConfirm(
            t`Use the Secret ${release.name}-registry`,
            ...pullSecretPaths.map((path) => editValue.set(path, [{ name: `${release.name}-registry` }])),
          ),
        },
      ]
    },
    examples: {
      bad: [mirrorRegistryExample()],
      good: [
        {},
        ruleExample.controlPlane({
          advanced: {
            defaultImageRegistry: 'registry.example.com',
            serviceAccount: { imagePullSecrets: [{ name: 'regcred' }] },
          },
        }),
      ],
    },
  },
  {
    id: 'registry-example',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    hidesAllFindingsOf: ['pull-secrets', 'registry-flatten'],
    title: 'Placeholder registry',
    why: 'Names that end in .example are reserved for documentation and never exist (RFC 2606).',
    docs: ['https://www.rfc-editor.org/rfc/rfc2606'],
    check({ values }) {
      const registry = read.string(values, registryPath)
      // Matches a host that ends in `.example`, with or without a port or a path.
      if (!/^[^/:]+\.example(?=[:/]|$)/.test(registry)) return []
      const message = t`No image can be pulled from ${registry}: enter the address of your own registry.`
      return [{ paths: [registryPath], message }]
    },
    examples: {
      bad: [ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'registry.internal.example' } })],
      good: [ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'registry.corp:5000' } })],
    },
  },
  {
    id: 'registry-flatten',
    severity: 'info',
    title: 'All images come from this registry',
    why: 'It replaces the registry of every image and keeps the rest of its name. Registries of individual images have no effect.',
    docs: [
      helperTemplate,
      'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/air-gapped.mdx',
    ],
    check({ values }) {
      const registry = read.string(values, registryPath)
      if (registry === '') return []
      return [{ paths: [registryPath], message: t`etcd, for example, is pulled from ${registry}/etcd.` }]
    },
    examples: {
      bad: [mirrorRegistryExample()],
      good: [{}],
    },
  },
  {
    id: 'registry-format',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'This image cannot be pulled',
    why: 'A registry is a lowercase host with an optional port and path, without https:// and without a trailing slash.',
    docs: [helperTemplate],
    check({ values }) {
      const registryPaths = [registryPath, ...imagePaths.map((path) => [...path, 'registry'])]
      return registryPaths.flatMap((path) => {
        const registry = read.string(values, path)
        const cleanedRegistry = registry
          .replace(/^[a-z]+:\/\//i, '')
          .replace(/\/+$/, '')
          .toLowerCase()
        if (registry === cleanedRegistry) return []
        const fixEdit = cleanedRegistry === '' ? editValue.unset(path) : editValue.set(path, cleanedRegistry)
        return [
          {
            paths: [path],
            message: t`"${registry}" is not a valid image registry.`,
            fix: fix.safe(cleanedRegistry === '' ? t`Use the default` : t`Use ${cleanedRegistry}`, fixEdit),
          },
        ]
      })
    },
    examples: {
      bad: [
        ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'registry.example.com/' } }),
        imageExample({ registry: 'registry.example.com/' }),
      ],
      good: [imageExample({ registry: 'registry.example.com:5000' }), {}],
    },
  },
]
