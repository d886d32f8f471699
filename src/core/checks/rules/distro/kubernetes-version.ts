import { t } from '../../../../i18n/index.ts'
import type { RunningReleaseState } from '../../../config.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import {
  resolveTenantKubernetesVersion,
  getKubernetesVersionPath,
} from '../../../cluster/topology/kubernetes-version.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { defects, listNewerFixedReleases, hasDefect } from '../../../chart/facts/defects.ts'
import {
  adviseVersion,
  isTestedKubernetesVersion,
  supportFactsDate,
  getTestedKubernetesRange,
} from '../../../chart/facts/support.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { flagComponents } from './flags/extra-args.ts'
import {
  k8sImageTagPath,
  k8sDistroExample,
  listKubernetesImageTags,
  initContainersTemplate,
  k8sVersionPath,
} from './kubernetes-images.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { appendFixedReleases } from '../../engine/wording.ts'

// These rules check that the Kubernetes version of the virtual cluster (the "tenant") works with the vCluster
// release and with the version of the host cluster. Minor versions are numbers: 34 means Kubernetes 1.34.
// Only `context.minor` and `catalog.minor` are the version of the chart.

const componentTagPaths = flagComponents.map((name) => [...paths.k8sDistro, name, 'image', 'tag'])
const supportSource = 'loft-sh/vcluster config/default_extra_values.go@v0.36.1'

const isK8s = ({ values, chartMinor }: RuleContext): boolean => resolveDistro(values, chartMinor) === 'k8s'

/** Builds a fix that sets another version, and removes all settings that would override it. */
function buildUseVersionFix(context: RuleContext, tag: string): Fix {
  const { chartMinor, overrides } = context
  const targetPath = getKubernetesVersionPath(chartMinor)
  const competingPaths = [k8sVersionPath, k8sImageTagPath, ...componentTagPaths].filter(
    (path) => path.join('.') !== targetPath.join('.') && getAtPath(overrides, path) !== undefined,
  )
  return fix.toConfirm(t`Use ${tag}`, ...competingPaths.map(editValue.unset), editValue.set(targetPath, tag))
}

const findImageTag = (context: RuleContext, minor: number | null): string | undefined =>
  listKubernetesImageTags(context.catalog).find((entry) => parseMinorNumber(entry.minor) === minor)?.tag

const isTested = ({ catalog }: RuleContext, kubernetesMinor: number): boolean =>
  isTestedKubernetesVersion(catalog.minor, `1.${kubernetesMinor}`)

const describeUntestedVersion = ({ catalog }: RuleContext, kubernetesMinor: number): string => {
  const [oldest = '', newest = ''] = getTestedKubernetesRange(catalog.minor) ?? []
  return t`vCluster ${catalog.minor} is tested with Kubernetes ${oldest} to ${newest}, not with 1.${kubernetesMinor}.`
}

/**
 * Reports an untested version of the virtual cluster, at the setting (`path`) that selects it. Skips versions
 * without an image, because another rule reports them.
 */
function checkTenantIsTested(
  context: RuleContext,
  { minor, path }: ReturnType<typeof resolveTenantKubernetesVersion>,
): readonly RawFinding[] {
  if (minor === null || isTested(context, minor) || findImageTag(context, minor) === undefined) return []
  const [, newest] = getTestedKubernetesRange(context.catalog.minor) ?? []
  const hostMinor = parseMinorNumber(context.cluster.kubeVersion)
  // The fix prefers the version of the host cluster, and otherwise uses the newest tested one.
  const tag = findImageTag(
    context,
    hostMinor !== null && isTested(context, hostMinor) ? hostMinor : parseMinorNumber(newest),
  )
  return [
    {
      paths: [path],
      message: describeUntestedVersion(context, minor),
      ...(tag !== undefined && { fix: buildUseVersionFix(context, tag) }),
    },
  ]
}

/**
 * Reports an untested version of the host cluster. If its nodes run different versions, the oldest is checked
 * too.
 */
function checkHostIsTested(context: RuleContext, statedMinor: number | null): readonly RawFinding[] {
  const { oldest: oldestOnNodes = null, newest: newestOnNodes = null } = context.host?.kubernetes ?? {}
  const nodesMatchStatedVersion = parseMinorNumber(newestOnNodes) === statedMinor
  const hostMinors = nodesMatchStatedVersion ? [parseMinorNumber(oldestOnNodes), statedMinor] : [statedMinor]
  return [...new Set(hostMinors)]
    .filter((hostMinor) => hostMinor !== null)
    .filter((hostMinor) => !isTested(context, hostMinor))
    .map((hostMinor) => ({
      paths: [],
      configField: 'cluster.kubeVersion',
      message: `${describeUntestedVersion(context, hostMinor)} ${t`The host cluster runs it.`}`,
    }))
}

/** Describes the running release of an example. `chart` is the version without its patch number. */
const buildPreviousRelease = (
  chartVersion: string,
  values: RunningReleaseState['values'] = {},
): RunningReleaseState => ({
  chart: chartVersion.replace(/\.\d+$/, ''),
  values,
  version: chartVersion,
})

export const kubernetesVersionRules: readonly Rule[] = [
  {
    id: 'k8s-compat-untested',
    severity: 'info',
    skipIfAmbiguous: 'distro',
    title: 'Untested combination of Kubernetes versions',
    why: 'vCluster is tested with the same minor version in both clusters, and with certain versions only. Others usually work.',
    docs: ['loft-sh/vcluster-docs static/api/k8s-compatibility.json'],
    check(context) {
      const hostMinor = parseMinorNumber(context.cluster.kubeVersion)
      const tenant = resolveTenantKubernetesVersion(context)
      if (!isK8s(context)) return []
      const untestedProblems = [
        ...checkTenantIsTested(context, tenant),
        ...checkHostIsTested(context, hostMinor),
      ]
      if (untestedProblems.length > 0) return untestedProblems
      if (hostMinor === null || tenant.minor === null || tenant.minor === hostMinor) return []
      const message = t`Kubernetes 1.${tenant.minor} on a 1.${hostMinor} host cluster is not a tested combination.`
      const matchingTag = findImageTag(context, hostMinor)
      return [
        {
          paths: [tenant.path],
          message,
          ...(matchingTag === undefined ? {} : { fix: buildUseVersionFix(context, matchingTag) }),
        },
      ]
    },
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
    skipIfAmbiguous: 'distro',
    hidesAllFindingsOf: ['k8s-compat-untested'],
    title: 'Services may have no endpoints',
    why: 'Kubernetes 1.34 changed EndpointSlices in a way that 1.30 and 1.31 cannot handle.',
    docs: ['loft-sh/vcluster-docs static/api/k8s-compatibility.json (branch vcluster-v0.30)'],
    check(context) {
      const tenant = resolveTenantKubernetesVersion(context)
      if (!isK8s(context) || parseMinorNumber(context.cluster.kubeVersion) !== 34) return []
      if (tenant.minor !== 30 && tenant.minor !== 31) return []
      const message = appendFixedReleases(
        t`Kubernetes 1.${tenant.minor} on a 1.34 host cluster may not sync EndpointSlices.`,
        '0.31',
      )
      return [
        {
          paths: [tenant.path],
          message,
          fix: buildUseVersionFix(context, findImageTag(context, 32) ?? 'v1.32.1'),
        },
      ]
    },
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
    skipIfAmbiguous: 'distro',
    hidesAllFindingsOf: ['k8s-compat-untested'],
    title: 'Pods may never become ready',
    why: 'They run but stay Ready=False if the host cluster has 1.34 or later and the virtual cluster an earlier version. Fixed in 0.35.3 and 0.36.1.',
    docs: [
      'loft-sh/vcluster issue 3578',
      'loft-sh/vcluster-docs troubleshoot/pod-stuck-ready-false-version-skew.mdx',
    ],
    check(context) {
      const hostMinor = parseMinorNumber(context.cluster.kubeVersion)
      const tenant = resolveTenantKubernetesVersion(context)
      if (!isK8s(context) || hostMinor === null || tenant.minor === null) return []
      if (hostMinor < 34 || tenant.minor >= 34) return []
      const { chartVersion } = context.catalog
      if (!hasDefect(chartVersion, 'pods-never-ready')) return []
      const message = appendFixedReleases(
        t`Pods of Kubernetes 1.${tenant.minor} may never become ready on a 1.${hostMinor} host cluster.`,
        ...listNewerFixedReleases(chartVersion, defects['pods-never-ready']),
      )
      const advisedChart = adviseVersion({ today: context.today ?? supportFactsDate }).minor
      const upgradeFix: Fix = {
        kind: 'confirm',
        title: t`Use vCluster ${advisedChart}`,
        patch: { chart: advisedChart },
      }
      const tag = findImageTag(context, 34)
      if (tag === undefined) return [{ paths: [tenant.path], message }]
      return [
        {
          paths: [tenant.path],
          message,
          fix: buildUseVersionFix(context, tag),
          alternatives: context.runningCluster ? [] : [upgradeFix],
        },
      ]
    },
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
    skipIfAmbiguous: 'distro',
    title: 'Kubernetes version follows the host cluster',
    why: 'Without a version, each upgrade uses that of the host cluster. If Helm has no access to the cluster, it renders yet another version.',
    docs: [initContainersTemplate],
    check(context) {
      const tenant = resolveTenantKubernetesVersion(context)
      if (!isK8s(context) || tenant.tag !== '') return []
      const tag = findImageTag(context, parseMinorNumber(context.cluster.kubeVersion))
      const message = appendFixedReleases(
        t`No version is set, so each upgrade uses the version of the host cluster.`,
        '0.25',
      )
      return [
        {
          paths: [k8sVersionPath],
          message,
          ...(tag === undefined ? {} : { fix: fix.safe(t`Pin ${tag}`, editValue.set(k8sVersionPath, tag)) }),
        },
      ]
    },
    examples: {
      bad: [{}, { cluster: { kubeVersion: '1.31' } }],
      good: [k8sDistroExample({ version: 'v1.31.1' })],
    },
  },
  {
    id: 'k8s-version-unsupported',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    skipIfAmbiguous: 'distro',
    title: 'Unsupported Kubernetes version',
    why: 'vCluster publishes images for certain versions only. Others are untested and, since 0.25, usually cannot be pulled.',
    docs: [supportSource],
    check(context) {
      const { minor, path } = resolveTenantKubernetesVersion(context)
      const shippedVersions = listKubernetesImageTags(context.catalog)
      if (!isK8s(context) || minor === null || findImageTag(context, minor) !== undefined) return []
      const [newest] = shippedVersions
      const from = shippedVersions.at(-1)?.minor ?? ''
      const to = newest?.minor ?? ''
      const message = t`vCluster ${context.catalog.minor} supports Kubernetes ${from} to ${to}, not 1.${minor}.`
      return [{ paths: [path], message, ...(newest ? { fix: buildUseVersionFix(context, newest.tag) } : {}) }]
    },
    examples: {
      bad: [k8sDistroExample({ version: 'v1.99.0' }), k8sDistroExample({ version: 'v1.26.0' })],
      good: [{}, k8sDistroExample({ version: 'v1.30.2' })],
    },
  },
]
