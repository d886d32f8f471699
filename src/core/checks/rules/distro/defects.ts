import { t, translate } from '../../../../i18n/index.ts'
import {
  defects,
  findTriggeredDefects,
  listNewerFixedVersions,
  hasDefect,
} from '../../../chart/facts/defects.ts'
import { usesVclusterCertificates } from '../../../cluster/topology/certificates.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { splitDottedPath } from '../../../text/values/tree.ts'
import type { RuleContext, RawFinding, Rule } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { appendFixedInVersions } from '../../engine/wording.ts'

// These rules warn about known bugs in the chosen vCluster release. The bugs are listed in
// `core/chart/facts/defects.ts`.

type TriggeredDefect = ReturnType<typeof findTriggeredDefects>[number]

// Values for the examples of the rule.
const runtimeClassSync = { sync: { fromHost: { runtimeClasses: { enabled: true } } } }
const buildApiKeyOverrides = (namespace: string) => ({ external: { platform: { apiKey: { namespace } } } })

/** Reports the known bugs that affect these values or this host cluster. */
export const versionDefectRule: Rule = {
  id: 'version-defect',
  traits: { isVersionBug: true, isReportedOnTheWay: true, restsOnChartVersion: true },
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  title: 'Known defect of this version',
  why: 'This release of vCluster has a bug that affects these settings or this host cluster. A later release fixes it.',
  // This rule reports only the defects that have a `warning`. The other defects cannot be seen in the values,
  // or have a rule of their own.
  docs: Object.values(defects).flatMap((defect) =>
    'warning' in defect ? [`loft-sh/vcluster ${defect.source}`] : [],
  ),
  check(context) {
    const { catalog, values, cluster, release } = context
    const clusterFacts = { kubeVersion: cluster.kubeVersion, namespace: release.namespace }
    const triggeredDefects = findTriggeredDefects(catalog.chartVersion, values, clusterFacts)
    return triggeredDefects.map((defect) => buildDefectFinding(context, defect))
  },
  examples: {
    bad: [
      { chart: '0.22', overrides: runtimeClassSync },
      { chart: '0.22', overrides: buildApiKeyOverrides('vcluster-platform') },
      { chart: '0.23', cluster: { kubeVersion: '1.33' } },
    ],
    good: [
      {},
      { chart: '0.24', overrides: runtimeClassSync },
      { chart: '0.22', overrides: { ...runtimeClassSync, rbac: { clusterRole: { enabled: false } } } },
      { chart: '0.22', overrides: buildApiKeyOverrides('team-a'), release: { namespace: 'team-a' } },
      { chart: '0.23', cluster: { kubeVersion: '1.32' } },
      { chart: '0.23', cluster: { kubeVersion: '1.33' }, overrides: { serviceCIDR: '10.43.0.0/16' } },
    ],
  },
}

const k3s = { distro: { k3s: { enabled: true } } }
const k3sOnEtcd = { ...k3s, backingStore: { etcd: { deploy: { enabled: true } } } }

const renewalDefect = defects['certificates-not-renewed']

/**
 * This defect is not part of `version-defect`, because upgrade plans run that rule for every intermediate
 * version. Such a version runs only for minutes, so its certificates do not expire.
 */
export const certificatesNotRenewedRule: Rule = {
  id: 'certificates-not-renewed',
  traits: { needsNoPlanStep: 'on-the-way' },
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { from: '0.26', to: '0.32' },
  title: 'Certificates expire after a year',
  why: 'Certificates created by 0.26 or later are valid for one year. When they expire, the API stops.',
  docs: [`loft-sh/vcluster ${renewalDefect.source}`],
  check({ catalog: { chartVersion }, values, chartMinor, topology }) {
    if (!usesVclusterCertificates(resolveDistro(values, chartMinor), topology.store)) return []
    if (!hasDefect(chartVersion, 'certificates-not-renewed')) return []
    const message = appendFixedInVersions(
      t`This release does not renew its certificates, even at a restart. Upgrade, or run vcluster certs rotate (from 0.27 on) before they expire.`,
      ...listNewerFixedVersions(chartVersion, renewalDefect),
    )
    return [{ paths: [], configField: 'chart', message }]
  },
  examples: {
    bad: [{ chart: '0.26' }, { chart: '0.30' }, { chart: '0.29', overrides: { controlPlane: k3sOnEtcd } }],
    good: [{ chart: '0.31' }, { chart: '0.29', overrides: { controlPlane: k3s } }],
  },
}

function buildDefectFinding(context: RuleContext, defect: TriggeredDefect): RawFinding {
  const { warning, id: subject } = defect
  const versionsWithFix = listNewerFixedVersions(context.catalog.chartVersion, defect)
  const message = appendFixedInVersions(
    `${translate(warning.title)}. ${translate(warning.workaround)}`,
    ...versionsWithFix,
  )
  // If no setting triggers the defect, the finding is shown at the form field for the chart version.
  const finding: RawFinding =
    warning.path === undefined
      ? { paths: [], configField: 'chart', subject, message }
      : { paths: [splitDottedPath(warning.path)], subject, message }

  // Some workarounds add an item to a list in the values, which a fix can do.
  const listAddition = warning.workaroundListItem
  if (!listAddition) return finding
  const appendEdit = editList.append(context, splitDottedPath(listAddition.listPath), listAddition.item)
  return { ...finding, fix: fix.toConfirm(t`Add it to ${listAddition.listPath}`, appendEdit) }
}
