import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { hasDigest } from '../../../text/formats/formats.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  k8sImageTagPath,
  k8sDistroExample,
  listKubernetesImageTags,
  initContainersTemplate,
  k8sVersionPath,
} from './kubernetes-images.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the image tags that select the Kubernetes version of the virtual cluster. Up to chart
// 0.24, each component has its own image; later charts have one image for all. `minor` in the context is the
// chart version: 25 for 0.25.

const buildComponentTagPath = (name: string): Path => [...paths.k8sDistro, name, 'image', 'tag']
const apiServerTagPath = buildComponentTagPath('apiServer')
const otherComponents = ['controllerManager', 'scheduler']
const fullVersionPattern = /^v1\.\d+\.\d+$/
const hasSingleImage = (minor: number): boolean => minor >= 25

/** Checks whether the tag at this path belongs to a custom image, which can have any tags. */
function isCustomImage({ values, catalog }: RuleContext, path: Path): boolean {
  if (read.string(values, splitDottedPath('controlPlane.advanced.defaultImageRegistry')) !== '') return true
  return ['registry', 'repository'].some((key) => {
    const settingPath = [...path.slice(0, -1), key]
    return getAtPath(values, settingPath) !== getAtPath(catalog.defaults, settingPath)
  })
}

/** Checks whether an image with this tag can exist. */
function isPullable(context: RuleContext, path: Path, tag: string): boolean {
  const { chartMinor, values } = context
  // With private nodes, the chart appends `-full` to the tag, which breaks these two forms.
  const rejectsSuffix = tag.endsWith('-full') || hasDigest(tag)
  if (rejectsSuffix && read.isTrue(values, splitDottedPath('privateNodes.enabled'))) return false
  // No image tag may contain a plus sign.
  if (tag.includes('+')) return false
  if (fullVersionPattern.test(tag) || hasDigest(tag)) return true
  const suffixPattern = hasSingleImage(chartMinor)
    ? /^v1\.\d+\.\d+-(fips|full|fips-full)$/
    : /^v1\.\d+\.\d+-(alpha|beta|rc)\.\d+$/
  if (suffixPattern.test(tag)) return true
  // The setting `version` has no image of its own. It sets the tag of the main image.
  const mainTagPath = hasSingleImage(chartMinor) ? k8sImageTagPath : apiServerTagPath
  const tagPath = path === k8sVersionPath ? mainTagPath : path
  const repositoryPath = [...tagPath.slice(0, -1), 'repository']
  // A custom repository can have any tags.
  if (getAtPath(values, repositoryPath) !== getAtPath(context.catalog.defaults, repositoryPath)) return true
  // Another registry can have any suffix, as in `v1.32.1-own`.
  return isCustomImage(context, tagPath) && /^v1\.\d+\.\d+-[\w.-]+$/.test(tag)
}

/**
 * Returns the closest valid tag: with a leading v, without `-full`, and, if the patch number is missing, with
 * the one that has an image.
 */
function findClosestTag({ catalog }: RuleContext, tag: string): string | null {
  const match = /^v?1\.(\d+)(?:\.(\d+))?/.exec(tag)
  if (!match) return null
  const [, minorText, patch] = match
  const minor = Number(minorText)
  if (patch !== undefined) return `v1.${minor}.${patch}`
  const shippedImage = listKubernetesImageTags(catalog).find(
    (entry) => parseMinorNumber(entry.minor) === minor,
  )
  return shippedImage?.tag ?? null
}

function checkTag(context: RuleContext, path: Path): readonly RawFinding[] {
  const tag = read.string(context.values, path)
  if (tag === '' || isPullable(context, path, tag)) return []
  const closestTag = findClosestTag(context, tag)
  const hasImage = listKubernetesImageTags(context.catalog).some(({ minor }) =>
    closestTag?.startsWith(`v${minor}.`),
  )
  const createFix = hasImage ? fix.safe : fix.toConfirm
  const message =
    tag.endsWith('-full') || hasDigest(tag)
      ? t`With private nodes, the chart appends "-full" itself: ${tag} becomes ${tag}-full.`
      : t`The image tag ${tag} does not exist: tags look like v1.31.1.`
  return [
    {
      paths: [path],
      message,
      ...(closestTag === null
        ? {}
        : { fix: createFix(t`Use ${closestTag}`, editValue.set(path, closestTag)) }),
    },
  ]
}

export const kubernetesTagRules: readonly Rule[] = [
  {
    id: 'k8s-component-skew',
    severity: 'warning',
    versions: { to: '0.24' },
    skipIfAmbiguous: 'distro',
    title: 'Incompatible Kubernetes versions',
    why: 'The controller manager and the scheduler may be one minor version older than the API server, but never newer.',
    docs: ['https://kubernetes.io/releases/version-skew-policy/'],
    check({ values }) {
      const tag = read.string(values, apiServerTagPath)
      const serverMinor = parseMinorNumber(tag)
      return otherComponents.map(buildComponentTagPath).flatMap((path) => {
        const componentMinor = parseMinorNumber(read.string(values, path))
        if (serverMinor === null || componentMinor === null) return []
        if (componentMinor <= serverMinor && componentMinor >= serverMinor - 1) return []
        // The path ends in `<component>.image.tag`.
        const componentName = path.at(-3) ?? ''
        const message = t`${componentName} 1.${componentMinor} is not compatible with API server 1.${serverMinor}.`
        return [
          {
            paths: [path, apiServerTagPath],
            message,
            fix: fix.safe(t`Use ${tag}`, editValue.set(path, tag)),
          },
        ]
      })
    },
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
    skipIfAmbiguous: 'distro',
    title: 'Invalid Kubernetes image tag',
    why: 'Tags are a v and a full version, such as v1.31.1. Since 0.25 they may end in -full or -fips; earlier charts also accept pre-releases.',
    docs: [initContainersTemplate, 'loft-sh/kubernetes .github/workflows/release.yaml'],
    check(context) {
      const { chartMinor, values } = context
      if (resolveDistro(values, chartMinor) !== 'k8s') return []
      const tagPaths = hasSingleImage(chartMinor)
        ? [k8sImageTagPath]
        : [apiServerTagPath, ...otherComponents.map(buildComponentTagPath)]
      return [k8sVersionPath, ...tagPaths].flatMap((path) => checkTag(context, path))
    },
    examples: {
      bad: [
        k8sDistroExample({ version: '1.32.1' }),
        k8sDistroExample({ version: 'v1.31' }),
        k8sDistroExample({ image: { tag: 'v1.35.0+build1' } }, { chart: '0.36' }),
        k8sDistroExample({ version: 'v1.32.0-rc.1' }, { chart: '0.25' }),
        k8sDistroExample({ image: { tag: '1.32.1' } }, { chart: '0.25' }),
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
    skipIfAmbiguous: 'distro',
    title: 'Conflicting Kubernetes versions',
    why: 'Since 0.25, "version" overrides the image tag. Before that, the image tag of a component overrides "version".',
    docs: [initContainersTemplate],
    check({ values, chartMinor, catalog }) {
      const configuredVersion = read.string(values, k8sVersionPath)
      if (configuredVersion === '') return []
      const imageTagPaths = hasSingleImage(chartMinor)
        ? [k8sImageTagPath]
        : [apiServerTagPath, ...otherComponents.map(buildComponentTagPath)]
      const conflictingPaths = imageTagPaths.filter((path) => {
        const tag = read.string(values, path)
        return tag !== '' && tag !== configuredVersion && tag !== getAtPath(catalog.defaults, path)
      })
      const [firstConflict] = conflictingPaths
      if (!firstConflict) return []
      const tag = read.string(values, firstConflict)
      const message = hasSingleImage(chartMinor)
        ? t`Version ${configuredVersion} overrides the image tag ${tag}.`
        : t`The image tag ${tag} overrides version ${configuredVersion}.`
      const fixEdits = hasSingleImage(chartMinor)
        ? [editValue.unset(k8sVersionPath)]
        : conflictingPaths.map(editValue.unset)
      const isSameMinorVersion = conflictingPaths.every(
        (path) => parseMinorNumber(read.string(values, path)) === parseMinorNumber(configuredVersion),
      )
      return [
        {
          paths: [k8sVersionPath, ...conflictingPaths],
          ...(isSameMinorVersion && { severity: 'info' as const }),
          message,
          fix: fix.toConfirm(t`Keep ${hasSingleImage(chartMinor) ? tag : configuredVersion}`, ...fixEdits),
        },
      ]
    },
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
    skipIfAmbiguous: 'distro',
    title: 'The version belongs in the image tag',
    why: 'Up to 0.24, "version" sets three images at once. Later charts have a single image, and deprecate "version" up to 0.30.',
    docs: [
      'loft-sh/vcluster-docs version-0.36.0/configure/vcluster-yaml/control-plane/components/distro/k8s.mdx',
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
