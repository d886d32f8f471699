import { useId, useMemo } from 'react'
import { derive } from '../../../core/derive.ts'
import {
  type JsonObject,
  type Finding,
  type Mutes,
  type Severity,
  type View,
  type Manifest,
  decodeLink,
  isMutedBy,
  defaultConfig,
  type Catalog,
  type Config,
} from '../../../core/index.ts'
import { t, translate } from '../../../i18n/index.ts'
import { CopyButton } from '../../../ui/CopyButton.tsx'
import { EmptyState } from '../../../ui/Text.tsx'
import { cachedChart } from '../../compare/sides.ts'
import { FindingNote, findingKey, countFindings, describeCounts } from '../../base/components/FindingCard.tsx'
import { reviewGroups, type ReviewGroup, ReviewRows } from './ReviewGroups.tsx'
import { pageEnvironment } from '../../base/state/store.ts'
import '../../base/loading/zod-config.ts'
import styles from './ReviewFindings.module.css'

/** Messages in the sections of the read-only view. */
export const messages = {
  chart: () => t`Chart`,
  namespace: () => t`Namespace`,
  helm: () => t`Helm`,
  upgrade: () => t`upgrade of an existing release`,
  installation: () => t`new installation`,
  runsNow: () => t`Running now`,
  runningChart: (chart: string) => t`chart ${chart}`,
  purpose: () => t`Purpose`,
  hostCluster: () => t`Host cluster`,
  licence: () => t`Licence`,
  findings: () => t`Findings`,

  differences: () => t`Differences from the defaults`,
  values: (count: number) => (count === 1 ? t`1 value` : t`${count} values`),
  allDefaults: () => t`All defaults`,
  asShipped: () => t`The chart is installed with its default values.`,
  otherSettings: () => t`Other settings`,

  nothingFound: () => t`No findings`,
  everyRuleChecked: () => t`All rules for this chart version were checked.`,
  errors: (count: number) => t`Errors (${count})`,
  warnings: (count: number) => t`Warnings (${count})`,
  notes: (count: number) => t`Notes (${count})`,
  muted: (count: number) => t`Muted (${count})`,
  reason: (reason: string) => t`Reason: ${reason}`,
  findsNothing: () => t`No findings at the moment.`,

  footprint: () => t`Footprint`,
  objects: () => t`Objects`,
  countedObjects: (count: number) => (count === 1 ? t`1 object` : t`${count} objects`),
  objectsByKind: () => t`Objects by kind`,
  nothingCreated: () => t`Helm would reject these values, so nothing would be created:`,
  chartMissing: (chart: string) => t`Chart ${chart} could not be loaded. Reload the page to try again.`,
}

interface ReviewPartProps {
  readonly title: string
  /** A number or button next to the title. */
  readonly aside?: React.ReactNode
  readonly children: React.ReactNode
}

/** A section of the read-only view. */
export function ReviewPart({ title, aside, children }: ReviewPartProps): React.JSX.Element {
  const id = useId()
  return (
    <section aria-labelledby={id} className={styles['part']}>
      <div className={styles['head']}>
        <h2 id={id}>{title}</h2>
        <div className={styles['aside']}>{aside}</div>
      </div>
      {children}
    </section>
  )
}

/** Lists all differences from the chart defaults by step. */
export function ReviewDifferences({ minimal }: { readonly minimal: JsonObject }): React.JSX.Element {
  const groups = useMemo(() => reviewGroups(minimal), [minimal])
  const count = groups.reduce((sum, { rows }) => sum + rows.length, 0)
  return (
    <ReviewPart title={messages.differences()} aside={messages.values(count)}>
      {count === 0 && <EmptyState title={messages.allDefaults()}>{messages.asShipped()}</EmptyState>}
      {groups.map((group) => (
        <Group key={group.step?.id ?? 'file'} {...group} />
      ))}
    </ReviewPart>
  )
}

function Group({ step, rows }: ReviewGroup): React.JSX.Element {
  return (
    <div className={styles['differences']}>
      <h3>{step ? translate(step.title) : messages.otherSettings()}</h3>
      <ReviewRows rows={rows} />
    </div>
  )
}

interface ReviewMutesProps {
  readonly mutes: Mutes
  readonly muted: readonly Finding[]
}

/** Rules that the sender muted, with reasons and current findings. */
function ReviewMutes({ mutes, muted }: ReviewMutesProps): React.JSX.Element | null {
  const rules = Object.entries(mutes)
  if (rules.length === 0) return null
  return (
    <div className={styles['group']}>
      <h3>{messages.muted(rules.length)}</h3>
      <ul className={styles['muted']}>
        {rules.map(([rule, reason]) => {
          const silent = muted.filter((finding) => isMutedBy(rule, finding))
          return (
            <li key={rule}>
              <p className={styles['what']}>{silent[0]?.title ?? rule}</p>
              <p>{messages.reason(reason)}</p>
              {silent.map((finding) => (
                <p key={findingKey(finding)} className={styles['would']}>
                  {finding.message}
                </p>
              ))}
              {silent.length === 0 && <p className={styles['would']}>{messages.findsNothing()}</p>}
            </li>
          )
        })}
      </ul>
    </div>
  )
}

interface ReviewFindingsProps {
  readonly view: View
  readonly mutes: Mutes
}

/** Lists findings with their reasons, most severe first, with notes collapsed, followed by muted rules. */
export function ReviewFindings({ view, mutes }: ReviewFindingsProps): React.JSX.Element {
  const { findings, muted } = view
  const those = (wanted: Severity): readonly Finding[] =>
    findings.filter(({ severity }) => severity === wanted)
  const notes = those('info')
  return (
    <ReviewPart title={messages.findings()} aside={describeCounts(countFindings(findings))}>
      {findings.length === 0 && (
        <EmptyState title={messages.nothingFound()}>{messages.everyRuleChecked()}</EmptyState>
      )}
      <SeverityGroup titleOf={messages.errors} findings={those('error')} />
      <SeverityGroup titleOf={messages.warnings} findings={those('warning')} />
      {notes.length > 0 && (
        <details className={styles['notes']}>
          <summary>{messages.notes(notes.length)}</summary>
          <Presets findings={notes} />
        </details>
      )}
      <ReviewMutes mutes={mutes} muted={muted} />
    </ReviewPart>
  )
}

interface GroupProps {
  readonly titleOf: (count: number) => string
  readonly findings: readonly Finding[]
}

function SeverityGroup({ titleOf, findings }: GroupProps): React.JSX.Element | null {
  if (findings.length === 0) return null
  return (
    <div className={styles['group']}>
      <h3>{titleOf(findings.length)}</h3>
      <Presets findings={findings} />
    </div>
  )
}

function Presets({ findings }: Pick<GroupProps, 'findings'>): React.JSX.Element {
  return (
    <div className={styles['group']}>
      {findings.map((finding) => {
        const { severity, message, team, why, docs } = finding
        return (
          <FindingNote
            key={findingKey(finding)}
            severity={severity}
            message={message}
            team={team}
            why={why}
            docs={docs}
          />
        )
      })}
    </div>
  )
}

/** The values file, to view and copy. */
export function ReviewText({ text }: { readonly text: string }): React.JSX.Element | null {
  if (text === '') return null
  return (
    <ReviewPart
      title="values.yaml"
      aside={
        <span className={styles['copy']}>
          <CopyButton text={() => text} what="values.yaml" />
        </span>
      }
    >
      <pre className={styles['text']}>{text}</pre>
    </ReviewPart>
  )
}

/** Counts objects by kind, in alphabetical order. */
export function countKinds(
  manifests: readonly Manifest[],
): readonly (readonly [kind: string, count: number])[] {
  const counts = new Map<string, number>()
  for (const { object } of manifests) {
    const kind = object?.['kind']
    const name = typeof kind === 'string' ? kind : t`No kind`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].toSorted(([one], [other]) => (one < other ? -1 : 1))
}

/** The decoded content of a link. */
export interface Review {
  readonly config: Config
  readonly catalog: Catalog
  readonly view: View
  /** Describes, in one sentence each, what differs from the time when the link was created. */
  readonly notes: readonly string[]
  /** Plain text from the sender; empty if there is none. */
  readonly note: string
}

/** A review, or the reason why the link cannot be shown. */
type LoadedReview =
  | { readonly ok: true; readonly review: Review }
  | { readonly ok: false; readonly message: string }

async function load(fragment: string): Promise<LoadedReview> {
  const decoded = decodeLink(fragment, defaultConfig)
  if (!decoded.ok) return { ok: false, message: decoded.message }
  const { config, notes, note = '' } = decoded
  const loaded = await cachedChart(config.chart)
  if (!loaded.ok) return { ok: false, message: messages.chartMissing(config.chart) }
  const { catalog } = loaded.version
  return {
    ok: true,
    review: { config, catalog, view: derive(config, loaded.version, pageEnvironment()), notes, note },
  }
}

let last: { readonly fragment: string; readonly promise: Promise<LoadedReview> } | null = null

/**
 * Derives the content of a link independently of the page's state. Returns the same promise for the same link, as `use` requires; it never
 * rejects.
 */
export function loadReview(fragment: string): Promise<LoadedReview> {
  if (last?.fragment !== fragment) last = { fragment, promise: load(fragment) }
  return last.promise
}
