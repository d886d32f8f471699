import { use, useMemo } from 'react'
import { migrateRunningOverrides } from '../../core/cluster/changes/index.ts'
import { type DefectWarning, findTriggeredDefects, derive, runningClusterRuleIds } from '../../core/derive.ts'
import { coalesceValues, compareMinors, type Finding, chartMinorsNewestFirst } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Group } from '../../ui/Group.tsx'
import { FindingCard, buildFindingKey, FindingNote } from '../base/components/FindingCard.tsx'
import { buildPageEnvironment, useWizard } from '../base/state/store.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'
import type { RunningReleaseState, Config } from '../../core/config.ts'
import { loadCachedChart } from '../compare/render-sides.ts'

// Shows the errors and warnings that a change would add to a running virtual cluster (`previous`), and the
// known defects of the chart versions that an upgrade passes through.

/**
 * Returns the findings of the running release. If its chart cannot be loaded, there are none, so that every
 * current finding counts as new.
 */
function useRunningFindings(config: Config, { chart, values }: RunningReleaseState): readonly Finding[] {
  const loaded = use(loadCachedChart(chart))
  return useMemo(() => {
    const running = { ...config, chart, overrides: values, text: '' }
    return loaded.ok ? derive(running, loaded.chart, buildPageEnvironment()).findings : []
  }, [config, chart, values, loaded])
}

/**
 * Returns the defects that affect neither the running nor the new version, but one in between. Each is mapped
 * to the oldest such version.
 */
function useDefectsInBetween(
  { chart, cluster, release }: Config,
  previous: RunningReleaseState,
): ReadonlyMap<DefectWarning, string> {
  const versions = chartMinorsNewestFirst.filter(
    (minor) => compareMinors(minor, previous.chart) >= 0 && compareMinors(minor, chart) <= 0,
  )
  const environment = { kubeVersion: cluster.kubeVersion, namespace: release.namespace }
  // Request all versions before awaiting the first one. The newest comes first, so in the resulting map the
  // oldest version of each defect wins.
  const defects = versions.map(loadCachedChart).flatMap((chartPromise) => {
    const loaded = use(chartPromise)
    if (!loaded.ok) return []
    const { catalog } = loaded.chart
    const values = coalesceValues(catalog.defaults, migrateRunningOverrides(previous.values, catalog).values)
    return findTriggeredDefects(catalog.chartVersion, values, environment).map(
      ({ warning }) => [warning, catalog.minor] as const,
    )
  })
  const defectsAtEnds = defects.filter(([, minor]) => minor === chart || minor === previous.chart)
  return new Map(defects.filter(([warning]) => !defectsAtEnds.some(([other]) => other === warning)))
}

/**
 * A moved setting changes the paths of a finding. So a finding is new only if its rule also reports more
 * findings than before.
 */
function isNewFinding(
  finding: Finding,
  currentFindings: readonly Finding[],
  runningFindings: readonly Finding[],
): boolean {
  const keepSameRule = (findings: readonly Finding[]): readonly Finding[] =>
    findings.filter(({ rule, severity }) => rule === finding.rule && severity === finding.severity)
  const earlierFindings = keepSameRule(runningFindings)
  return (
    keepSameRule(currentFindings).length > earlierFindings.length &&
    !earlierFindings.some((earlier) => buildFindingKey(earlier) === buildFindingKey(finding))
  )
}

/** Findings about the effects of the change are left out, because they have rows of their own. */
export function NewFindings({
  previous,
}: {
  readonly previous: RunningReleaseState
}): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const currentFindings = useWizard(({ view }) => view.findings)
  const runningFindings = useRunningFindings(config, previous)
  const findings = currentFindings.filter(
    (finding) =>
      finding.severity !== 'info' &&
      !runningClusterRuleIds.has(finding.rule) &&
      isNewFinding(finding, currentFindings, runningFindings),
  )
  const defects = [...useDefectsInBetween(config, previous)]
  if (findings.length + defects.length === 0) return null
  return (
    <Group title={messages.newFindings()}>
      <div className={styles['findings']}>
        {findings.map((finding) => (
          <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
        ))}
        {defects.map(([{ title, workaround }, minor]) => (
          <FindingNote
            key={title}
            severity="warning"
            title={messages.intermediateVersionDefect(minor, translate(title))}
            message={translate(workaround)}
          />
        ))}
      </div>
    </Group>
  )
}
