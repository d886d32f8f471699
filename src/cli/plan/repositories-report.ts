import type { ChangeEffect, ChangedValueRow } from '../../core/cluster/changes/index.ts'
import { formatPath } from '../../core/index.ts'
import { escapeMarkdownText, formatMarkdownTableRow } from '../../core/operate/runbook/runbook.ts'
import {
  type ClusterDifference,
  describeInstallerChange,
  describeUncheckedField,
  type ImportProblem,
  getUncheckedFieldsTitle,
  type RepositoryDifference,
} from '../../repositories/index.ts'
import { formatColumns, toLogSafeJson, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import { toEffectJson, formatInstallerJson } from './json.ts'
import { mergeClusterNotes } from './notes.ts'
import type { planFormats } from './options.ts'
import { describeRejection } from '../describe-rejection.ts'

// The report of `plan --from FOLDER --to FOLDER`, as text, Markdown or JSON. A "fault" is a part of the
// repository that cannot be evaluated. A "gap" is a fault that the change touches, so that its effect is
// unknown. A cluster's `state` is its new side, or the old one if it is removed.

/** What a change of the repository does to one virtual cluster. */
export interface AffectedCluster extends ClusterDifference {
  /** `unknown`: it is in only one version, and the other one is not evaluated completely. */
  readonly change: 'removed' | 'changed' | 'added' | 'unknown'
  /** Whether the change can have other effects than these. */
  readonly isUnknown: boolean
  readonly effects: readonly ChangeEffect[]
  readonly rows: readonly ChangedValueRow[]
  /** Sentences about the whole virtual cluster. */
  readonly notes: readonly string[]
  /** The worst effect in a few words. */
  readonly title: string
}

const columnTitles = ['Cluster', 'Namespace', 'Chart', 'Effect']

/** Reports the affected virtual clusters, and the changes whose effect is unknown; ends with a newline. */
export function formatRepositoriesReport(
  format: (typeof planFormats)[number],
  affected: readonly AffectedCluster[],
  difference: RepositoryDifference,
): string {
  if (format === 'json') return `${toLogSafeJson(toRepositoriesJson(affected, difference), 2)}\n`
  const table = affected.map((cluster) => [
    cluster.label,
    cluster.state.namespace ?? '–',
    formatVersions(cluster),
    cluster.title,
  ])
  const details = mergeClusterNotes(
    affected.map(({ label, notes, rows, missing }) => ({
      label,
      texts: [...notes, ...rows.map(formatRow), ...missing.map(describeEncryptedChange)],
    })),
  )
  const installerNotes = mergeClusterNotes(
    affected.map(({ label, installer }) => ({
      label,
      texts: installer.changes.map(omitApplicationName).map(describeInstallerChange),
    })),
  )
  const notChecked = mergeClusterNotes(
    affected.map(({ label, installer }) => ({
      label,
      texts: installer.uncheckedFields.map(omitApplicationName).map(describeUncheckedField),
    })),
  )
  const isMarkdown = format === 'markdown'
  const formatList = (lines: readonly string[]): string =>
    lines.map((line) => (isMarkdown ? `- ${escapeMarkdownText(line)}` : toPrintableLine(line))).join('\n')
  const formatSection = (title: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `${title}${isMarkdown ? '\n\n' : '\n'}${formatList(lines)}`
  const gapFaults = new Set(difference.gaps.map(({ fault }) => fault))
  const parts = [
    `${isMarkdown ? '### ' : ''}${formatTitle(affected, difference)}`,
    table.length === 0 ? '' : formatTable(table, isMarkdown),
    formatList(installerNotes),
    isMarkdown && details.length > 0
      ? `<details><summary>Changed settings</summary>\n\n${formatList(details)}\n\n</details>`
      : formatList(details),
    formatSection(`${getUncheckedFieldsTitle()}:`, notChecked),
    formatSection(
      'Unknown, because the change concerns what cannot be evaluated:',
      difference.gaps.flatMap(formatGap),
    ),
    formatSection(
      'Not evaluated, before and after the change:',
      difference.faults.filter((fault) => !gapFaults.has(fault)).flatMap(formatFault),
    ),
  ]
  return toLogSafeText(`${parts.filter((part) => part !== '').join('\n\n')}\n`)
}

/** Without their names, all Applications of an ApplicationSet share one line. */
const omitApplicationName = <Field extends { readonly object: string }>(field: Field): Field =>
  field.object.startsWith('Application ') ? { ...field, object: 'Application' } : field

const formatTable = (rows: readonly (readonly string[])[], isMarkdown: boolean): string =>
  isMarkdown
    ? [
        formatMarkdownTableRow(columnTitles),
        '| --- | --- | --- | --- |',
        ...rows.map(formatMarkdownTableRow),
      ].join('\n')
    : formatColumns([columnTitles, ...rows]).trimEnd()

/** Counts the affected virtual clusters. With a gap, there may be more than we have found. */
function formatTitle(
  affected: readonly AffectedCluster[],
  { unchanged: unchangedCount, gaps }: RepositoryDifference,
): string {
  const count = `${affected.length} of ${affected.length + unchangedCount} virtual clusters are affected`
  if (gaps.length === 0) return count
  return affected.length === 0
    ? 'The effect on virtual clusters is unknown'
    : `${count}, and further effects are unknown`
}

const formatFault = ({ file, ...fault }: ImportProblem): readonly string[] =>
  describeRejection(file.name, fault)

/** Many gaps can list the same changed files, so each names only a few. */
const maxNamedFiles = 5

function formatGap({ fault, changed }: RepositoryDifference['gaps'][number]): readonly string[] {
  const more = changed.length > maxNamedFiles ? ` and ${changed.length - maxNamedFiles} more` : ''
  const files = changed.length === 0 ? '' : ` Changed: ${changed.slice(0, maxNamedFiles).join(', ')}${more}`
  return formatFault({ ...fault, message: `${fault.message}${files}` })
}

const toFaultJson = ({ file, line, message }: ImportProblem): object => ({ file: file.name, line, message })

const toRepositoriesJson = (
  affected: readonly AffectedCluster[],
  { unchanged, faults, gaps }: RepositoryDifference,
): object => ({
  clusters: affected.map(
    ({ state, label, change, isUnknown, effects, missing, identity, notes, before, after, installer }) => ({
      name: state.name,
      label,
      namespace: state.namespace,
      change,
      isUnknown,
      from: before?.version ?? null,
      to: after?.version ?? null,
      file: state.file.name,
      // Whether that file alone defines the cluster and its change. A change of its `owner`, the object that
      // applies it, involves another file.
      isOneFile:
        [before, after].every((side) => side?.isOneFile !== false) &&
        installer.changes.every(({ file, field }) => field !== 'owner' && file === state.file.name),
      effects: effects.map(toEffectJson),
      ...(missing.length > 0 && { missing }),
      ...(identity.length > 0 && { identity }),
      ...(notes.length > 0 && { notes }),
      ...formatInstallerJson(installer),
    }),
  ),
  unchanged,
  unknown: gaps.map(({ fault, changed }) => ({ ...toFaultJson(fault), changed })),
  unreadable: faults.map(toFaultJson),
})

function formatVersions({ before, after }: ClusterDifference): string {
  const versions = new Set([before, after].flatMap((side) => side?.version ?? []))
  return [...versions].join(' to ') || '–'
}

const formatRow = ({ path, before, after, explanation }: ChangedValueRow): string =>
  `${path ? formatPath(path) : 'vCluster'}: ${before} -> ${after}${explanation === '' ? '' : `. ${explanation}`}`

const describeEncryptedChange = (name: string): string => `${name} changes, but is encrypted.`
