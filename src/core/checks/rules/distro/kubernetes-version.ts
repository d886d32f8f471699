import { t } from '../../../../i18n/index.ts'
import type { RunningReleaseState } from '../../../config.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import {
  resolveTenantKubernetesVersion,
  getKubernetesVersionPath,
} from '../../../cluster/topology/kubernetes-version.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { defects, listNewerFixedVersions, hasDefect } from '../../../chart/facts/defects.ts'
import {
  adviseVersion,
  isTestedKubernetesVersion,
  supportFactsDate,
  getTestedKubernetesRange,
} from '../../../chart/facts/support.ts'
import { parseMinorNumber, formatChartVersion, isMinorAtLeast } from '../../../text/formats/minor.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { kubernetesComponents } from './flags/extra-args.ts'
import {
  findKubernetesImageTag,
  initContainersSource,
  k8sDistroExample,
  k8sImageTagPath,
  k8sVersionPath,
  listKubernetesImages,
} from './kubernetes-images.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { appendFixedInVersions } from '../../engine/wording.ts'
import { buildUseChartFix } from './use-chart-fix.ts'

// These rules check that the Kubernetes version of the virtual cluster (the "tenant") works with the vCluster
// release and with the Kubernetes version of the host cluster. `tenantMinor`, `hostMinor` and `kubeMinor` are
// numbers: 34 means Kubernetes 1.34.

const componentTagPaths = kubernetesComponents.map((component) => [
  ...valuePaths.k8sDistro,
  component,
  'image',
  'tag',
])
const supportSource = 'loft-sh/vcluster config/default_extra_values.go@v0.36.1'

export const kubernetesVersionRules: readonly Rule[] = [
  {
    id: 'k8s-compat-untested',
    traits: { restsOnChartVersion: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'distributions',
    title: 'Untested combination of Kubernetes versions',
    why: 'vCluster is tested with the same minor version in both clusters, and with certain versions only. Others usually work.',
    docs: ['loft-sh/vcluster-docs static/api/k8s-compatibility.json'],
    check: checkVersionsAreTested,
    examples: {
      bad: [
        { chart: '0.36', cluster: { kubeVersion: '1.34' } },
        k8sDistroExample({ version: 'v1.30.2' }, { chart: '0.24', cluster: { kubeVersion: '1.32' } }),
        k8sDistroExample({ image: { tag: 'v1.32.1' } }, { chart: '0.37', cluster: { kubeVersion: '1.32' } }),
        k8sDistroExample({ image: { tag: 'v1.33.4' } }, { chart: '0.38' }),
        { chart: '0.38', cluster: { kubeVersion: '1.37' } },
      ],
      good: [
        k8sDistroExample({ image: { tag: 'v1.34.12' } }, { chart: '0.37', cluster: { kubeVersion: '1.34' } }),
        { chart: '0.36', cluster: { kubeVersion: '1.36' } },
        { chart: '0.24', cluster: { kubeVersion: '1.31' } },
        {},
      ],
    },
  },
  {
    id: 'k8s-endpointslice-skew',
    severity: 'warning',
    versions: { to: '0.30' },
    hiddenIfSeveralEnabled: 'distributions',
    hidesAllFindingsOf: ['k8s-compat-untested'],
    title: 'Services may have no endpoints',
    why: 'Kubernetes 1.34 changed EndpointSlices in a way that 1.30 and 1.31 cannot handle.',
    docs: ['loft-sh/vcluster-docs static/api/k8s-compatibility.json (branch vcluster-v0.30)'],
    check: checkEndpointSliceSkew,
    examples: {
      bad: [
        k8sDistroExample({ version: 'v1.31.1' }, { cluster: { kubeVersion: '1.34' } }),
        k8sDistroExample({ version: 'v1.30.2' }, { cluster: { kubeVersion: '1.34' } }),
      ],
      good: [
        k8sDistroExample({ version: 'v1.32.1' }, { cluster: { kubeVersion: '1.34' } }),
        k8sDistroExample({ version: 'v1.31.1' }, { cluster: { kubeVersion: '1.33' } }),
      ],
    },
  },
  {
    id: 'k8s-skew-ready-false',
    severity: 'warning',
    versions: { to: '0.36' },
    hiddenIfSeveralEnabled: 'distributions',
    hidesAllFindingsOf: ['k8s-compat-untested'],
    title: 'Pods may never become ready',
    why: 'They run but stay Ready=False if the host cluster has 1.34 or later and the virtual cluster an earlier version. Fixed in 0.35.3 and 0.36.1.',
    docs: [
      'loft-sh/vcluster issue 3578',
      'loft-sh/vcluster-docs troubleshoot/pod-stuck-ready-false-version-skew.mdx',
    ],
    check: checkPodReadinessSkew,
    examples: {
      bad: [
        k8sDistroExample({ version: 'v1.32.1' }, { chart: '0.34', cluster: { kubeVersion: '1.35' } }),
        k8sDistroExample(
          { version: 'v1.33.4' },
          {
            chart: '0.36',
            cluster: {
              kubeVersion: '1.34',
              previous: buildPreviousRelease('0.36.0', k8sDistroExample({ version: 'v1.33.4' }).overrides),
            },
          },
        ),
      ],
      good: [
        k8sDistroExample({ version: 'v1.33.4' }, { chart: '0.36', cluster: { kubeVersion: '1.34' } }),
        k8sDistroExample({ version: 'v1.34.0' }, { cluster: { kubeVersion: '1.35' } }),
        k8sDistroExample({ version: 'v1.32.1' }),
      ],
    },
  },
  {
    id: 'k8s-version-follows-host',
    severity: 'info',
    versions: { from: '0.21', to: '0.24' },
    hiddenIfSeveralEnabled: 'distributions',
    title: 'Kubernetes version follows the host cluster',
    why: 'Without a version, each upgrade uses that of the host cluster. If Helm has no access to the cluster, it renders yet another version.',
    docs: [initContainersSource],
    check: checkVersionIsPinned,
    examples: {
      bad: [{}, { cluster: { kubeVersion: '1.31' } }],
      good: [k8sDistroExample({ version: 'v1.31.1' })],
    },
  },
  {
    id: 'k8s-version-unsupported',
    traits: { restsOnChartVersion: true },
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    hiddenIfSeveralEnabled: 'distributions',
    title: 'Unsupported Kubernetes version',
    why: 'vCluster publishes images for certain versions only. Others are untested and, since 0.25, usually cannot be pulled.',
    docs: [supportSource],
    check: checkVersionHasImage,
    examples: {
      bad: [k8sDistroExample({ version: 'v1.99.0' }), k8sDistroExample({ version: 'v1.26.0' })],
      good: [{}, k8sDistroExample({ version: 'v1.30.2' })],
    },
  },
]

function checkVersionsAreTested(context: RuleContext): readonly RawFinding[] {
  if (!usesK8sDistro(context)) return []
  const untestedVersionFindings = [...checkTenantIsTested(context), ...checkHostIsTested(context)]
  if (untestedVersionFindings.length > 0) return untestedVersionFindings
  // Even if each version is tested, the combination may not be, such as 1.33 on a 1.34 host cluster.
  return checkTenantMatchesHost(context)
}

function checkTenantIsTested(context: RuleContext): readonly RawFinding[] {
  const { kubeMinor: tenantMinor, path } = resolveTenantKubernetesVersion(context)
  if (tenantMinor === null || isTested(context, tenantMinor)) return []
  // The rule `k8s-version-unsupported` reports a version without an image.
  if (findKubernetesImageTag(context.catalog, tenantMinor) === undefined) return []
  const finding = { paths: [path], message: describeUntestedVersion(context, tenantMinor) }
  const tag = findKubernetesImageTag(context.catalog, chooseTestedMinor(context))
  return [tag === undefined ? finding : { ...finding, fix: buildUseVersionFix(context, tag) }]
}

/** Returns the version of the host cluster if it is tested, and otherwise the newest tested version. */
function chooseTestedMinor(context: RuleContext): number | null {
  const hostMinor = readHostMinor(context)
  if (hostMinor !== null && isTested(context, hostMinor)) return hostMinor
  const [, newestVersion] = getTestedKubernetesRange(context.catalog.minor) ?? []
  return parseMinorNumber(newestVersion)
}

function checkHostIsTested(context: RuleContext): readonly RawFinding[] {
  return listHostMinors(context)
    .filter((hostMinor) => !isTested(context, hostMinor))
    .map((hostMinor) => ({
      paths: [],
      configField: 'cluster.kubeVersion',
      message: `${describeUntestedVersion(context, hostMinor)} ${t`The host cluster runs it.`}`,
    }))
}

/**
 * Lists the version that the user stated for the host cluster, and the version of its oldest node. If the
 * newest node does not have the stated version, the pasted facts may be outdated, so the nodes are ignored.
 */
function listHostMinors(context: RuleContext): readonly number[] {
  const statedMinor = readHostMinor(context)
  const { oldest: oldestOnNodes = null, newest: newestOnNodes = null } = context.host?.kubernetes ?? {}
  const nodesMatchStatedVersion = parseMinorNumber(newestOnNodes) === statedMinor
  const hostMinors = nodesMatchStatedVersion ? [parseMinorNumber(oldestOnNodes), statedMinor] : [statedMinor]
  return [...new Set(hostMinors)].filter((hostMinor) => hostMinor !== null)
}

function checkTenantMatchesHost(context: RuleContext): readonly RawFinding[] {
  const hostMinor = readHostMinor(context)
  const { kubeMinor: tenantMinor, path } = resolveTenantKubernetesVersion(context)
  if (hostMinor === null || tenantMinor === null || tenantMinor === hostMinor) return []
  const message = t`Kubernetes 1.${tenantMinor} on a 1.${hostMinor} host cluster is not a tested combination.`
  const matchingTag = findKubernetesImageTag(context.catalog, hostMinor)
  if (matchingTag === undefined) return [{ paths: [path], message }]
  return [{ paths: [path], message, fix: buildUseVersionFix(context, matchingTag) }]
}

/** A host cluster with `hostMinor` has EndpointSlices that the `brokenTenantMinors` cannot handle. */
const endpointSliceSkew = {
  hostMinor: 34,
  brokenTenantMinors: [30, 31],
  workingTenantMinor: 32,
  /** The fix uses this tag if the chart has no image for `workingTenantMinor`. */
  fallbackTag: 'v1.32.1',
}

function checkEndpointSliceSkew(context: RuleContext): readonly RawFinding[] {
  const { hostMinor, brokenTenantMinors, workingTenantMinor, fallbackTag } = endpointSliceSkew
  if (!usesK8sDistro(context) || readHostMinor(context) !== hostMinor) return []
  const { kubeMinor: tenantMinor, path } = resolveTenantKubernetesVersion(context)
  if (tenantMinor === null || !brokenTenantMinors.includes(tenantMinor)) return []
  const firstUnaffectedChartMinor = '0.31'
  const message = appendFixedInVersions(
    t`Kubernetes 1.${tenantMinor} on a 1.34 host cluster may not sync EndpointSlices.`,
    firstUnaffectedChartMinor,
  )
  const tag = findKubernetesImageTag(context.catalog, workingTenantMinor) ?? fallbackTag
  return [{ paths: [path], message, fix: buildUseVersionFix(context, tag) }]
}

/**
 * Pods may never become ready if the host cluster has at least this version, and the tenant an earlier one.
 */
const readinessChangeKubeMinor = 34

function checkPodReadinessSkew(context: RuleContext): readonly RawFinding[] {
  if (!usesK8sDistro(context)) return []
  const hostMinor = readHostMinor(context)
  const { kubeMinor: tenantMinor, path } = resolveTenantKubernetesVersion(context)
  if (hostMinor === null || tenantMinor === null) return []
  const hasSkew = hostMinor >= readinessChangeKubeMinor && tenantMinor < readinessChangeKubeMinor
  const { chartVersion } = context.catalog
  if (!hasSkew || !hasDefect(chartVersion, 'pods-never-ready')) return []

  const message = appendFixedInVersions(
    t`Pods of Kubernetes 1.${tenantMinor} may never become ready on a 1.${hostMinor} host cluster.`,
    ...listNewerFixedVersions(chartVersion, defects['pods-never-ready']),
  )
  const tag = findKubernetesImageTag(context.catalog, readinessChangeKubeMinor)
  if (tag === undefined) return [{ paths: [path], message }]
  // A running cluster is upgraded in steps, so only a new one can switch its chart version at once.
  const alternatives = context.runningCluster ? [] : [buildUseAdvisedChartFix(context)]
  return [{ paths: [path], message, fix: buildUseVersionFix(context, tag), alternatives }]
}

function checkVersionIsPinned(context: RuleContext): readonly RawFinding[] {
  if (!usesK8sDistro(context)) return []
  const isVersionPinned = resolveTenantKubernetesVersion(context).tag !== ''
  if (isVersionPinned) return []
  const firstUnaffectedChartMinor = '0.25'
  const message = appendFixedInVersions(
    t`No version is set, so each upgrade uses the version of the host cluster.`,
    firstUnaffectedChartMinor,
  )
  const finding = { paths: [k8sVersionPath], message }
  const tag = findKubernetesImageTag(context.catalog, readHostMinor(context))
  if (tag === undefined) return [finding]
  return [{ ...finding, fix: fix.safe(t`Pin ${tag}`, editValue.set(k8sVersionPath, tag)) }]
}

function checkVersionHasImage(context: RuleContext): readonly RawFinding[] {
  if (!usesK8sDistro(context)) return []
  const { catalog } = context
  const { kubeMinor: tenantMinor, path } = resolveTenantKubernetesVersion(context)
  if (tenantMinor === null || findKubernetesImageTag(catalog, tenantMinor) !== undefined) return []
  const images = listKubernetesImages(catalog)
  const [newestImage] = images
  const oldestVersion = images.at(-1)?.kubeVersion ?? ''
  const newestVersion = newestImage?.kubeVersion ?? ''
  // A newer package adds only its default to the built-in list, which can leave a gap.
  if (isMinorAtLeast(`1.${tenantMinor}`, oldestVersion) && isMinorAtLeast(newestVersion, `1.${tenantMinor}`))
    return []
  const message = t`vCluster ${formatChartVersion(catalog.minor)} supports Kubernetes ${oldestVersion} to ${newestVersion}, not 1.${tenantMinor}.`
  if (!newestImage) return [{ paths: [path], message }]
  return [{ paths: [path], message, fix: buildUseVersionFix(context, newestImage.tag) }]
}

function usesK8sDistro({ values, chartMinor }: RuleContext): boolean {
  return resolveDistro(values, chartMinor) === 'k8s'
}

/** Returns the version that the user stated for the host cluster, or null. */
function readHostMinor({ cluster }: RuleContext): number | null {
  return parseMinorNumber(cluster.kubeVersion)
}

function isTested({ catalog }: RuleContext, kubeMinor: number): boolean {
  return isTestedKubernetesVersion(catalog.minor, `1.${kubeMinor}`)
}

function describeUntestedVersion({ catalog }: RuleContext, kubeMinor: number): string {
  const [oldest = '', newest = ''] = getTestedKubernetesRange(catalog.minor) ?? []
  return t`vCluster ${formatChartVersion(catalog.minor)} is tested with Kubernetes ${oldest} to ${newest}, not with 1.${kubeMinor}.`
}

/** Builds a fix that sets another Kubernetes version, and removes all settings that would override it. */
function buildUseVersionFix(context: RuleContext, tag: string): Fix {
  const { chartMinor, overrides } = context
  const targetPath = getKubernetesVersionPath(chartMinor)
  const competingPaths = [k8sVersionPath, k8sImageTagPath, ...componentTagPaths].filter(
    (path) => path.join('.') !== targetPath.join('.') && getAtPath(overrides, path) !== undefined,
  )
  return fix.toConfirm(t`Use ${tag}`, ...competingPaths.map(editValue.unset), editValue.set(targetPath, tag))
}

/** If the caller gives no date, the advice is for the day on which the support dates were collected. */
function buildUseAdvisedChartFix({ today }: RuleContext): Fix {
  const advisedChartMinor = adviseVersion({ today: today ?? supportFactsDate }).minor
  return buildUseChartFix(advisedChartMinor)
}

/** Describes the running release of an example. For the version `0.36.0`, its `chart` is `0.36`. */
function buildPreviousRelease(
  chartVersion: string,
  values: RunningReleaseState['values'] = {},
): RunningReleaseState {
  return { chart: chartVersion.replace(/\.\d+$/, ''), values, version: chartVersion }
}
