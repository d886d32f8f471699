import { t } from '../../../../i18n/index.ts'
import { listEnabledDistros, type Distro } from '../../../cluster/topology/distro.ts'
import { read, splitDottedPath, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { joinNamesWithAnd } from '../../engine/wording.ts'
import type { Path } from '../../../text/json.ts'
import type { Severity } from '../../../cluster/topology/severity.ts'

// These rules check the choice of the Kubernetes distribution that runs in the virtual cluster. Older charts
// offer k8s, k3s and k0s, but later charts have only k8s.

type RetiredDistro = 'k0s' | 'k3s'

// These are minor versions of the chart: 25 means 0.25.
const deprecationMinor = 25
const removalMinors: Readonly<Record<RetiredDistro, number>> = { k0s: 26, k3s: 33 }

const migrationGuide = 'loft-sh/vcluster-docs version-0.36.0/manage/upgrade/distro-migration.mdx@0f45a068f4c6'

export const distroRules: readonly Rule[] = [
  {
    id: 'distro-k0s',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity({ chartMinor, convertedFromDistro }) {
      // If the values were converted from a chart before 0.20, the user is planning an upgrade. There is no
      // upgrade path from k0s to a supported chart.
      if (convertedFromDistro === 'k0s') return 'error'
      return getRetirementSeverity('k0s', chartMinor)
    },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    title: 'k0s is not supported after vCluster 0.25',
    why: 'Data cannot be migrated from k0s to k8s, so the virtual cluster must be recreated.',
    docs: [migrationGuide],
    check: (context) => checkRetiredDistro(context, 'k0s'),
    examples: {
      bad: [
        ruleExample.distro({ k0s: { enabled: true } }),
        ...['0.24', '0.25', '0.26'].map((chart) => ({
          chart,
          ...ruleExample.distro({ k0s: { enabled: true } }),
        })),
      ],
      good: [ruleExample.distro({ k8s: { enabled: true } })],
    },
  },
  {
    id: 'distro-k3s',
    // The plan itself converts k3s to k8s.
    traits: { needsNoPlanStep: 'ever' },
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: ({ chartMinor }) => getRetirementSeverity('k3s', chartMinor),
    hidesSameSettingFindingsOf: ['value-key-removed-on-upgrade', 'value-key-unknown'],
    title: 'k3s is not supported after vCluster 0.32',
    why: 'Upgrades to 0.25 through 0.32 convert k3s to k8s, which cannot be undone.',
    docs: [migrationGuide, 'loft-sh/vcluster pkg/k8s/migrate.go@v0.25.2'],
    check: (context) => checkRetiredDistro(context, 'k3s'),
    examples: {
      bad: [
        ruleExample.distro({ k3s: { enabled: true } }),
        ...['0.24', '0.25', '0.32', '0.33'].map((chart) => ({
          chart,
          ...ruleExample.distro({ k3s: { enabled: true } }),
        })),
        { chart: '0.33', overrides: { controlPlane: { distro: { k3s: { enabled: false } } } } },
      ],
      good: [ruleExample.distro({ k8s: { enabled: true } })],
    },
  },
  {
    id: 'distro-multiple',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { to: '0.32' },
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Several distributions are enabled',
    why: 'Both the chart and the control plane accept only one.',
    docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
    check({ values }) {
      const distros = listEnabledDistros(values)
      if (distros.length < 2) return []
      const [distroToKeep = 'k8s', ...otherDistros] = distros
      const edits = otherDistros.map((other) => editValue.set(buildDistroEnabledPath(other), false))
      const message = t`${joinNamesWithAnd(distros)} are enabled at the same time.`
      return [
        {
          paths: distros.map(buildDistroEnabledPath),
          message,
          fix: fix.toConfirm(t`Keep ${distroToKeep}`, ...edits),
        },
      ]
    },
    examples: {
      bad: [ruleExample.distro({ k8s: { enabled: true }, k3s: { enabled: true } })],
      good: [ruleExample.distro({ k3s: { enabled: true } })],
    },
  },
  {
    id: 'distro-none-enabled',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { to: '0.32' },
    onlyIfSetByUser: [splitDottedPath('controlPlane.distro')],
    title: 'Default distribution: k8s',
    why: 'You do not need to enable k8s explicitly.',
    docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
    check({ values, overrides }) {
      if (listEnabledDistros(values).length > 0) return []
      const path = buildDistroEnabledPath('k8s')
      const message = t`No distribution is enabled, so the control plane runs standard Kubernetes (k8s).`
      // The user may have set `k8s.enabled` to false or null, which has no effect.
      const isSetByUser = getAtPath(overrides, path) !== undefined
      if (!isSetByUser) return [{ paths: [path], message }]
      return [{ paths: [path], message, fix: fix.safe(t`Remove the setting`, editValue.unset(path)) }]
    },
    examples: {
      bad: [
        ruleExample.distro({ k8s: { apiServer: { extraArgs: ['--v=2'] } } }),
        ruleExample.distro({ k8s: { enabled: false } }),
        ruleExample.distro({ k8s: { enabled: null } }),
      ],
      good: [ruleExample.distro({ k8s: { enabled: true } }), {}],
    },
  },
]

function getRetirementSeverity(distro: RetiredDistro, chartMinor: number): Severity {
  if (chartMinor >= removalMinors[distro]) return 'error'
  return chartMinor >= deprecationMinor ? 'warning' : 'info'
}

function checkRetiredDistro(context: RuleContext, distro: RetiredDistro): readonly RawFinding[] {
  const isRemoved = context.chartMinor >= removalMinors[distro]
  return isRemoved ? checkRemovedDistro(context, distro) : checkDeprecatedDistro(context, distro)
}

/** Reports a distribution that the chart no longer has, if any of its keys is set. */
function checkRemovedDistro({ values }: RuleContext, distro: RetiredDistro): readonly RawFinding[] {
  const distroPath = buildDistroPath(distro)
  if (getAtPath(values, distroPath) === undefined) return []
  const isEnabled = read.isTrue(values, buildDistroEnabledPath(distro))
  const removeEdit = editValue.unset(distroPath)
  return [
    {
      paths: [distroPath],
      message: t`${distro} was removed in 0.${removalMinors[distro]}.`,
      fix: isEnabled ? fix.toConfirm(t`Use k8s`, removeEdit) : fix.safe(t`Remove the setting`, removeEdit),
    },
  ]
}

/** Reports a distribution that the chart still has, if it is enabled. */
function checkDeprecatedDistro(
  { values, chartMinor, runningCluster }: RuleContext,
  distro: RetiredDistro,
): readonly RawFinding[] {
  if (!listEnabledDistros(values).includes(distro)) return []
  const removalMinor = removalMinors[distro]
  const message =
    chartMinor >= deprecationMinor
      ? t`${distro} is deprecated, and charts from 0.${removalMinor} no longer have it.`
      : t`${distro} is deprecated since 0.25, and charts from 0.${removalMinor} no longer have it.`
  const finding = { paths: [buildDistroEnabledPath(distro)], message }
  // A running cluster cannot simply switch its distribution, so it gets no fix.
  if (runningCluster) return [finding]
  return [{ ...finding, fix: fix.toConfirm(t`Use k8s`, editValue.unset(buildDistroPath(distro))) }]
}

function buildDistroPath(distro: Distro): Path {
  return splitDottedPath(`controlPlane.distro.${distro}`)
}

function buildDistroEnabledPath(distro: Distro): Path {
  return [...buildDistroPath(distro), 'enabled']
}
