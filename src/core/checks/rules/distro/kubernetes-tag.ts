import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { valuePaths, hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import { hasDigest } from '../../../text/formats/formats.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import {
  findKubernetesImageTag,
  initContainersSource,
  k8sDistroExample,
  k8sImageTagPath,
  k8sVersionPath,
  listKubernetesImages,
} from './kubernetes-images.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { isUpstreamImage, resolveImageName } from '../../../cluster/topology/images/images.ts'
import { limitToUpstreamImage } from '../pods/missing-image.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the image tags that select the Kubernetes version of the virtual cluster. Up to chart
// 0.24, each component has its own image; later charts have one image for all. The setting `version` is
// another way to set the tag.

/** A setting that contains an image tag. */
interface TagSetting {
  readonly path: Path
  /** The section with the `registry` and the `repository` of the image that gets the tag. */
  readonly imagePath: Path
}

const firstSingleImageChartMinor = 25
const apiServerTagPath = buildComponentTagPath('apiServer')
const componentsBesidesApiServer = ['controllerManager', 'scheduler']

export const kubernetesTagRules: readonly Rule[] = [
  {
    id: 'k8s-component-skew',
    severity: 'warning',
    versions: { to: '0.24' },
    hiddenIfSeveralEnabled: 'distributions',
    title: 'Incompatible Kubernetes versions',
    why: 'The controller manager and the scheduler may be one minor version older than the API server, but never newer.',
    docs: ['https://kubernetes.io/releases/version-skew-policy/'],
    check: ({ values }) =>
      componentsBesidesApiServer.flatMap((component) => checkComponentSkew(values, component)),
    examples: {
      bad: [
        k8sDistroExample({
          apiServer: { image: { tag: 'v1.29.6' } },
          controllerManager: { image: { tag: 'v1.31.1' } },
          scheduler: { image: { tag: 'v1.29.6' } },
        }),
        k8sDistroExample({
          apiServer: { image: { tag: 'v1.31.1' } },
          controllerManager: { image: { tag: 'v1.31.1' } },
          scheduler: { image: { tag: 'v1.29.6' } },
        }),
      ],
      good: [
        {},
        k8sDistroExample({
          apiServer: { image: { tag: 'v1.30.2' } },
          controllerManager: { image: { tag: 'v1.30.2' } },
          scheduler: { image: { tag: 'v1.29.6' } },
        }),
      ],
    },
  },
  {
    id: 'k8s-tag-format',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hiddenIfSeveralEnabled: 'distributions',
    stops: 'its-pod',
    title: 'Invalid Kubernetes image tag',
    why: 'Tags are a v and a full version, such as v1.31.1. Since 0.25 they may end in -full or -fips; earlier charts also accept pre-releases.',
    docs: [initContainersSource, 'loft-sh/kubernetes .github/workflows/release.yaml'],
    check(context) {
      const { chartMinor, values } = context
      if (resolveDistro(values, chartMinor) !== 'k8s') return []
      return listTagSettings(chartMinor).flatMap((setting) => checkTagExists(context, setting))
    },
    examples: {
      bad: [
        k8sDistroExample({ version: '1.32.1' }),
        k8sDistroExample({ version: '1.35.0', image: { registry: 'mirror.internal' } }, { chart: '0.36' }),
        k8sDistroExample({ version: 'v1.31' }),
        k8sDistroExample({ image: { tag: 'v1.35.0+build1' } }, { chart: '0.36' }),
        k8sDistroExample({ version: 'v1.32.0-rc.1' }, { chart: '0.25' }),
        k8sDistroExample({ image: { tag: '1.32.1' } }, { chart: '0.25' }),
        k8sDistroExample({ image: { tag: '1.32.1-full' } }, { chart: '0.36' }),
      ],
      good: [
        {},
        k8sDistroExample({ version: 'v1.31.1' }),
        k8sDistroExample({ image: { tag: 'v1.35.0-full' } }, { chart: '0.36' }),
        k8sDistroExample({ version: 'v1.32.0-rc.1' }, { chart: '0.24' }),
        k8sDistroExample(
          { version: 'v1.32.1-own', image: { repository: 'team/kubernetes' } },
          { chart: '0.25' },
        ),
      ],
    },
  },
  {
    id: 'k8s-version-and-tag',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    hiddenIfSeveralEnabled: 'distributions',
    title: 'Conflicting Kubernetes versions',
    why: 'Since 0.25, "version" overrides the image tag. Before that, the image tag of a component overrides "version".',
    docs: [initContainersSource],
    check: checkVersionMatchesTags,
    examples: {
      bad: [
        k8sDistroExample({ version: 'v1.34.0', image: { tag: 'v1.35.0' } }, { chart: '0.36' }),
        k8sDistroExample({ version: 'v1.31.1', apiServer: { image: { tag: 'v1.30.2' } } }, { chart: '0.24' }),
        k8sDistroExample({ version: 'v1.31.1', image: { tag: 'v1.30.2' } }, { chart: '0.25' }),
      ],
      good: [
        k8sDistroExample({ version: 'v1.31.1' }),
        k8sDistroExample({ image: { tag: 'v1.35.0' } }, { chart: '0.36' }),
      ],
    },
  },
  {
    id: 'k8s-version-field',
    severity: 'info',
    versions: { from: '0.25' },
    hiddenIfSeveralEnabled: 'distributions',
    title: 'The version belongs in the image tag',
    why: 'Up to 0.24, "version" sets three images at once. Later charts have a single image, and deprecate "version" up to 0.30.',
    docs: [
      'loft-sh/vcluster-docs version-0.36.0/configure/vcluster-yaml/control-plane/components/distro/k8s.mdx@0f45a068f4c6',
    ],
    check({ values }) {
      const configuredVersion = read.string(values, k8sVersionPath)
      if (configuredVersion === '') return []
      const message = t`Set ${configuredVersion} as the tag of the image instead.`
      const moveEdits = [editValue.unset(k8sVersionPath), editValue.set(k8sImageTagPath, configuredVersion)]
      return [{ paths: [k8sVersionPath], message, fix: fix.safe(t`Move it to the image tag`, ...moveEdits) }]
    },
    examples: {
      bad: [k8sDistroExample({ version: 'v1.31.1' })],
      good: [k8sDistroExample({ image: { tag: 'v1.31.1' } })],
    },
  },
]

function hasSingleImage(chartMinor: number): boolean {
  return chartMinor >= firstSingleImageChartMinor
}

function buildComponentTagPath(component: string): Path {
  return [...valuePaths.k8sDistro, component, 'image', 'tag']
}

function listImageTagPaths(chartMinor: number): readonly Path[] {
  if (hasSingleImage(chartMinor)) return [k8sImageTagPath]
  return [apiServerTagPath, ...componentsBesidesApiServer.map(buildComponentTagPath)]
}

/** Lists the setting `version` and the tag of each image. */
function listTagSettings(chartMinor: number): readonly TagSetting[] {
  // The setting `version` has no image of its own. It sets the tag of the main image.
  const mainTagPath = hasSingleImage(chartMinor) ? k8sImageTagPath : apiServerTagPath
  const versionSetting = { path: k8sVersionPath, imagePath: mainTagPath.slice(0, -1) }
  const imageSettings = listImageTagPaths(chartMinor).map((path) => ({ path, imagePath: path.slice(0, -1) }))
  return [versionSetting, ...imageSettings]
}

function checkComponentSkew(values: JsonObject, component: string): readonly RawFinding[] {
  const tagPath = buildComponentTagPath(component)
  const serverTag = read.string(values, apiServerTagPath)
  const serverMinor = parseMinorNumber(serverTag)
  const componentMinor = parseMinorNumber(read.string(values, tagPath))
  if (serverMinor === null || componentMinor === null) return []
  const isCompatible = componentMinor <= serverMinor && componentMinor >= serverMinor - 1
  if (isCompatible) return []
  return [
    {
      paths: [tagPath, apiServerTagPath],
      message: t`${component} 1.${componentMinor} is not compatible with API server 1.${serverMinor}.`,
      fix: fix.safe(t`Use ${serverTag}`, editValue.set(tagPath, serverTag)),
    },
  ]
}

function checkTagExists(context: RuleContext, { path, imagePath }: TagSetting): readonly RawFinding[] {
  const tag = read.string(context.values, path)
  if (tag === '' || mayTagExist(context, imagePath, tag)) return []
  const message = isBrokenByFullSuffix(context, tag)
    ? t`With private nodes, the chart appends "-full" itself: ${tag} becomes ${tag}-full.`
    : t`The image tag ${tag} does not exist: tags look like v1.31.1.`
  const claim = { paths: [path], message }
  const finding = isInvalidTag(context, tag) ? claim : limitToUpstreamImage(context.values, imagePath, claim)
  const closestTag = findClosestTag(context, tag)
  if (closestTag === null) return [finding]

  const chartImages = listKubernetesImages(context.catalog)
  const isVersionInChart = chartImages.some(({ kubeVersion }) => closestTag.startsWith(`v${kubeVersion}.`))
  // The fix is safe only if the chart itself has an image of that Kubernetes minor version.
  const createFix = isVersionInChart ? fix.safe : fix.toConfirm
  return [{ ...finding, fix: createFix(t`Use ${closestTag}`, editValue.set(path, closestTag)) }]
}

function mayTagExist(context: RuleContext, imagePath: Path, tag: string): boolean {
  if (isBrokenByFullSuffix(context, tag) || isInvalidTag(context, tag)) return false
  if (hasDigest(tag) || hasOfficialTagFormat(tag, context.chartMinor)) return true
  return mayBeCustomTag(context, imagePath, tag)
}

/** No image can have a plus sign in its tag, or a suffix after its digest. */
function isInvalidTag({ values }: RuleContext, tag: string): boolean {
  return tag.includes('+') || (hasPrivateNodes(values) && hasDigest(tag))
}

/**
 * With private nodes, the chart appends `-full` to the tag. That breaks a tag that already ends in `-full` or
 * in a digest.
 */
function isBrokenByFullSuffix({ values }: RuleContext, tag: string): boolean {
  return hasPrivateNodes(values) && (tag.endsWith('-full') || hasDigest(tag))
}

/** Matches `v1.31.1`. */
const releaseTagPattern = /^v1\.\d+\.\d+$/
/** Matches the variants of the single image, such as `v1.35.0-fips`. */
const variantTagPattern = /^v1\.\d+\.\d+-(fips|full|fips-full)$/
/** Matches the pre-releases of the component images, such as `v1.32.0-rc.1`. */
const preReleaseTagPattern = /^v1\.\d+\.\d+-(alpha|beta|rc)\.\d+$/

function hasOfficialTagFormat(tag: string, chartMinor: number): boolean {
  if (releaseTagPattern.test(tag)) return true
  return hasSingleImage(chartMinor) ? variantTagPattern.test(tag) : preReleaseTagPattern.test(tag)
}

/** Matches a version with any suffix, such as `v1.32.1-own`. */
const suffixedTagPattern = /^v1\.\d+\.\d+-[\w.-]+$/

/**
 * A custom repository can have any tag. In a custom registry, the default repository can have a version with
 * any suffix.
 */
function mayBeCustomTag({ values, catalog }: RuleContext, imagePath: Path, tag: string): boolean {
  if (isUpstreamImage(resolveImageName(values, imagePath))) return false
  const repositoryPath = [...imagePath, 'repository']
  const hasCustomRepository =
    getAtPath(values, repositoryPath) !== getAtPath(catalog.defaults, repositoryPath)
  return hasCustomRepository || suffixedTagPattern.test(tag)
}

/** Matches the start of `1.32`, `v1.32` and `v1.32.1-full`. */
const looseVersionPattern = /^v?1\.(?<minor>\d+)(?:\.(?<patch>\d+))?/

/**
 * Returns `v1.32.1` for `1.32.1` or `v1.32.1-full`. For a version without a patch number, returns the tag of
 * the chart's image. Returns null if there is no such tag.
 */
function findClosestTag({ catalog }: RuleContext, tag: string): string | null {
  const { minor, patch } = looseVersionPattern.exec(tag)?.groups ?? {}
  if (minor === undefined) return null
  const kubeMinor = Number(minor)
  if (patch !== undefined) return `v1.${kubeMinor}.${patch}`
  return findKubernetesImageTag(catalog, kubeMinor) ?? null
}

function checkVersionMatchesTags({ values, chartMinor, catalog }: RuleContext): readonly RawFinding[] {
  const version = read.string(values, k8sVersionPath)
  if (version === '') return []
  const conflictingPaths = listImageTagPaths(chartMinor).filter((path) => {
    const tag = read.string(values, path)
    return tag !== '' && tag !== version && tag !== getAtPath(catalog.defaults, path)
  })
  const conflictingTags = conflictingPaths.map((path) => read.string(values, path))
  const [firstTag] = conflictingTags
  if (firstTag === undefined) return []

  // The fix removes the setting that overrides the other, so that the overridden value takes effect.
  const messageAndFix = hasSingleImage(chartMinor)
    ? {
        message: t`Version ${version} overrides the image tag ${firstTag}.`,
        fix: fix.toConfirm(t`Keep ${firstTag}`, editValue.unset(k8sVersionPath)),
      }
    : {
        message: t`The image tag ${firstTag} overrides version ${version}.`,
        fix: fix.toConfirm(t`Keep ${version}`, ...conflictingPaths.map(editValue.unset)),
      }
  const findingPaths = [k8sVersionPath, ...conflictingPaths]
  const isSameKubeMinor = conflictingTags.every((tag) => parseMinorNumber(tag) === parseMinorNumber(version))
  if (isSameKubeMinor) return [{ paths: findingPaths, severity: 'info', ...messageAndFix }]
  return [{ paths: findingPaths, ...messageAndFix }]
}
