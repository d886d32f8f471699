import { redact } from '../../core/cluster/secrets/index.ts'
import { deriveManifests } from '../../core/derive.ts'
import { computeFootprint, isPackageId, dumpValuesYaml, listActionableFindings } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { PartsRow, PartsTable } from '../../ui/PartsTable.tsx'
import { DiffLines } from '../../ui/DiffLines.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { listChangedSecrets, compareSummaries, type RowChange } from '../../wizard/summary/differences.ts'
import { type ConfigSummary, summariseConfig, groupSummaryRows } from '../../wizard/summary/summarise.ts'
import { buildFindingKey } from '../base/components/FindingCard.tsx'
import { messages } from '../summary/messages.ts'
import styles from '../summary/Summary.module.css'
import {
  ClosedFold,
  CopySummary,
  openSummaryRowControl,
  SummaryRowValue,
  SummaryRows,
} from '../summary/Summary.tsx'
import { formatTotalFootprint } from '../summary/totals.ts'
import type { RenderedSides, RenderedSide } from './render-sides.ts'

// Compares two configurations by their summaries, which describe each group of settings in one row of plain
// words.

interface Side extends RenderedSide {
  readonly summary: ConfigSummary
}

interface SummaryComparison {
  readonly from: Side
  readonly to: Side
  readonly changes: readonly RowChange[]
}

function summariseSide(side: RenderedSide): Side {
  const summary = summariseConfig(side.config, {
    getCatalog: () => side.chart.catalog,
    // A chart from a package renders asynchronously in a worker, so its current manifests are used instead.
    renderManifests: (config) =>
      isPackageId(config.chart) ? side.view.manifests : deriveManifests(config, side.chart),
  })
  return { ...side, summary }
}

export function comparePair(pair: RenderedSides): SummaryComparison {
  const [from, to] = [summariseSide(pair.from), summariseSide(pair.to)]
  // `minimal` has the values that differ from the chart defaults.
  const secrets = listChangedSecrets(from.view.minimalOverrides, to.view.minimalOverrides)
  return { from, to, changes: [...compareSummaries(from.summary, to.summary), ...secrets] }
}

const listResourceNeeds = ({ view, summary }: Side): readonly string[] => [
  messages.nodes(computeFootprint(view.manifests, view.effective).nodes),
  ...formatTotalFootprint(view, summary.count),
]

const formatFiguresNotShared = (figures: readonly string[], otherFigures: readonly string[]): string =>
  figures.filter((figure) => !otherFigures.includes(figure)).join(' · ')

/** Returns a text such as `It needs 5 nodes instead of 3 nodes. No new warnings.` */
function describeConsequences({ from, to }: SummaryComparison): string {
  const earlierFindingKeys = new Set(listActionableFindings(from.view).map(buildFindingKey))
  const titles = listActionableFindings(to.view)
    .filter((finding) => finding.severity !== 'info' && !earlierFindingKeys.has(buildFindingKey(finding)))
    .map(({ title }) => title)
  const findings =
    titles.length > 0 ? messages.newFindings([...new Set(titles)].join('; ')) : messages.noNewWarnings()
  const [before, after] = [listResourceNeeds(from), listResourceNeeds(to)]
  const newNeeds = formatFiguresNotShared(after, before)
  if (before.length !== after.length || newNeeds === '') return findings
  const oldNeeds = formatFiguresNotShared(before, after)
  return `${messages.needs(newNeeds, oldNeeds)} ${findings}`
}

const formatChangeLine = ({ before, after }: RowChange): string =>
  `${after.title}: ${before.valueText} → ${after.valueText}`

const hasTwoCharts = ({ from, to }: RenderedSides): boolean => from.config.chart !== to.config.chart

/**
 * The diff of the values. Both sides have the same order of keys, so that only values differ. Two chart
 * versions are compared with their defaults included.
 */
function ChangedLines(pair: SummaryComparison): React.JSX.Element {
  const formatValues = ({ view, summary }: Side): string =>
    dumpValuesYaml(pair.to.chart.catalog, hasTwoCharts(pair) ? redact(view.effective).values : summary.values)
  return (
    <div className={styles['inset']}>
      <DiffLines
        label={messages.changedLines()}
        before={formatValues(pair.from)}
        after={formatValues(pair.to)}
      />
    </div>
  )
}

/** The differences of two summaries, with the changed lines and the unchanged rows in folds. */
export function SummaryChanges(compared: SummaryComparison): React.JSX.Element {
  const { from, to, changes } = compared
  const columns = [
    { id: 'before', title: from.title },
    { id: 'after', title: to.title },
  ]
  const changedIds = new Set(changes.map(({ after }) => after.id))
  const unchangedRows = groupSummaryRows(to.summary).flatMap(({ rows }) =>
    rows.filter(({ id }) => !changedIds.has(id)),
  )
  return (
    <div className={styles['differences']}>
      <PartsTable caption={messages.changes()} part={messages.setting()} columns={columns}>
        {changes.map(({ before, after }) => (
          <PartsRow
            key={after.id}
            id={after.id}
            columns={columns}
            title={
              <Button variant="link" onClick={() => openSummaryRowControl(after)}>
                {after.title}
              </Button>
            }
            note={before.secondaryText === after.secondaryText && after.secondaryText}
            cells={{ before: renderCell(before, after), after: renderCell(after, before) }}
          />
        ))}
      </PartsTable>
      <p className={styles['remarks']}>
        {describeConsequences(compared)}{' '}
        <CopySummary
          summary={to.summary}
          remarks={[`${from.title} → ${to.title}:`, ...changes.map(formatChangeLine)]}
        />
      </p>
      <Panel>
        <ClosedFold title={messages.changedLines()} value={hasTwoCharts(compared) && messages.withDefaults()}>
          <ChangedLines {...compared} />
        </ClosedFold>
        <ClosedFold title={messages.same()} value={unchangedRows.length}>
          <SummaryRows rows={unchangedRows} />
        </ClosedFold>
      </Panel>
    </div>
  )
}

/** A note that both sides share is shown once, below the title. */
const renderCell = (row: RowChange['after'], other: RowChange['after']): React.JSX.Element => (
  <SummaryRowValue row={row.secondaryText === other.secondaryText ? { ...row, secondaryText: '' } : row} />
)
