import { redact } from '../../core/cluster/secrets/index.ts'
import { manifestsFor } from '../../core/derive.ts'
import { footprint, isPackageId, valuesYaml } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { PartsRow, PartsTable } from '../../ui/DataTable.tsx'
import { DiffLines } from '../../ui/DiffLines.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { changedSecrets, compareSummaries, type RowChange } from '../../wizard/summary/differences.ts'
import { type ConfigSummary, summarise, summarySections } from '../../wizard/summary/summarise.ts'
import { findingKey } from '../base/components/FindingCard.tsx'
import { listedFindings } from '../base/state/readiness.ts'
import { messages } from '../summary/messages.ts'
import styles from '../summary/Summary.module.css'
import { ClosedFold, CopySummary, openControl, RowWords, SummaryRows } from '../summary/Summary.tsx'
import { totalFigures } from '../summary/totals.ts'
import type { DerivedEnd, Pair } from './sides.ts'

interface Side extends DerivedEnd {
  readonly summary: ConfigSummary
}

interface Compared {
  readonly from: Side
  readonly to: Side
  readonly changes: readonly RowChange[]
}

function sideOf(end: DerivedEnd): Side {
  const summary = summarise(end.config, {
    catalogOf: () => end.version.catalog,
    // A chart from a package renders in a worker, so its present objects stand in.
    manifestsOf: (config) =>
      isPackageId(config.chart) ? end.view.manifests : manifestsFor(config, end.version),
  })
  return { ...end, summary }
}

export function comparePair(pair: Pair): Compared {
  const [from, to] = [sideOf(pair.from), sideOf(pair.to)]
  const secrets = changedSecrets(from.view.minimal, to.view.minimal)
  return { from, to, changes: [...compareSummaries(from.summary, to.summary), ...secrets] }
}

const needsOf = ({ view, summary }: Side): readonly string[] => [
  messages.nodes(footprint(view.manifests, view.effective).nodes),
  ...totalFigures(view, summary.count),
]

const onlyIn = (figures: readonly string[], others: readonly string[]): string =>
  figures.filter((figure) => !others.includes(figure)).join(' · ')

/** `It needs 5 nodes instead of 3 nodes. No new warnings.` */
function consequences({ from, to }: Compared): string {
  const known = new Set(listedFindings(from.view).map(findingKey))
  const titles = listedFindings(to.view)
    .filter((finding) => finding.severity !== 'info' && !known.has(findingKey(finding)))
    .map(({ title }) => title)
  const findings =
    titles.length > 0 ? messages.newFindings([...new Set(titles)].join('; ')) : messages.noNewWarnings()
  const [before, after] = [needsOf(from), needsOf(to)]
  if (before.length !== after.length || onlyIn(after, before) === '') return findings
  return `${messages.needs(onlyIn(after, before), onlyIn(before, after))} ${findings}`
}

const changeLine = ({ before, after }: RowChange): string =>
  `${after.title}: ${before.words} → ${after.words}`

const hasTwoCharts = ({ from, to }: Pair): boolean => from.config.chart !== to.config.chart

/** Both sides have the same order of keys, so that only values differ. */
function ChangedLines(pair: Compared): React.JSX.Element {
  const textOf = ({ view, summary }: Side): string =>
    valuesYaml(pair.to.version.catalog, hasTwoCharts(pair) ? redact(view.effective).values : summary.values)
  return (
    <div className={styles['inset']}>
      <DiffLines label={messages.changedLines()} before={textOf(pair.from)} after={textOf(pair.to)} />
    </div>
  )
}

/** The differences of two summaries, with the changed lines and the unchanged rows in folds. */
export function SummaryChanges(compared: Compared): React.JSX.Element {
  const { from, to, changes } = compared
  const columns = [
    { id: 'before', title: from.title },
    { id: 'after', title: to.title },
  ]
  const changed = new Set(changes.map(({ after }) => after.id))
  const same = summarySections(to.summary).flatMap(({ rows }) => rows.filter(({ id }) => !changed.has(id)))
  return (
    <div className={styles['differences']}>
      <PartsTable caption={messages.changes()} part={messages.setting()} columns={columns}>
        {changes.map(({ before, after }) => (
          <PartsRow
            key={after.id}
            id={after.id}
            columns={columns}
            title={
              <Button variant="link" onClick={() => openControl(after)}>
                {after.title}
              </Button>
            }
            note={before.note === after.note && after.note}
            cells={{ before: cellOf(before, after), after: cellOf(after, before) }}
          />
        ))}
      </PartsTable>
      <p className={styles['remarks']}>
        {consequences(compared)}{' '}
        <CopySummary
          summary={to.summary}
          remarks={[`${from.title} → ${to.title}:`, ...changes.map(changeLine)]}
        />
      </p>
      <Panel>
        <ClosedFold title={messages.changedLines()} value={hasTwoCharts(compared) && messages.withDefaults()}>
          <ChangedLines {...compared} />
        </ClosedFold>
        <ClosedFold title={messages.same()} value={same.length}>
          <SummaryRows rows={same} />
        </ClosedFold>
      </Panel>
    </div>
  )
}

/** A note that both sides share is shown once, below the title. */
const cellOf = (row: RowChange['after'], other: RowChange['after']): React.JSX.Element => (
  <RowWords row={row.note === other.note ? { ...row, note: '' } : row} />
)
