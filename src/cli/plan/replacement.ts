import { releaseReplacedEffect } from '../../core/cluster/changes/index.ts'
import { escapeMarkdownText, formatMarkdownTableRow } from '../../core/operate/runbook/runbook.ts'
import {
  type ReleaseIdentity,
  type IdentityChange,
  compareIdentities,
  getReleaseIdentity,
  identityTitles,
  isLiveClusterOutput,
  describeReplacement,
} from '../../repositories/index.ts'
import { toPrintableLine } from '../safe-text.ts'
import { toEffectJson, type PlanJson } from './json.ts'
import type { LoadedChange } from './load-change.ts'
import type { PlanSide } from './sides.ts'

// A release is identified by its name, its namespace and the object that installs it. If a change alters one
// of these, the installer removes the old virtual cluster and creates a new one. `plan` reports that instead
// of an upgrade.

const readIdentity = (side: PlanSide): ReleaseIdentity =>
  getReleaseIdentity(
    side,
    side.sources.map(({ text }) => text),
  )

/**
 * How the release's identity, such as its name or namespace, differs between the two sides. If `--from` is
 * output from the cluster, `--name` and `--namespace` override the new file, which may get both from an
 * overlay.
 */
const listIdentityChanges = ({
  options,
  runningSide,
  newSideAsWritten: newSide,
}: LoadedChange): readonly IdentityChange[] =>
  compareIdentities(readIdentity(runningSide), {
    ...readIdentity(newSide),
    // The names in the header of a values file are only comments.
    ...(newSide.kind === 'values' && { name: undefined, namespace: undefined }),
    ...(isLiveClusterOutput(runningSide) && {
      name: options.name ?? newSide.release.name,
      namespace: options.namespace ?? newSide.release.namespace,
    }),
  })

const formatValue = (value: string | null): string => value ?? 'not set'

export const formatIdentityChange = ({ field, before, after }: IdentityChange): string =>
  `${identityTitles[field]()}: ${formatValue(before)} -> ${formatValue(after)}`

export const adviseKeepingIdentity = (changes: readonly IdentityChange[]): string =>
  `Keep the old identity (${changes.map(({ field, before }) => `${identityTitles[field]()}: ${formatValue(before)}`).join(', ')})`

/**
 * A change of the release's identity, such as its name. It is a removal and a new installation, so it has no
 * upgrade steps.
 */
export interface ReleaseReplacement extends Pick<
  LoadedChange,
  'newChartSupport' | 'missing' | 'assumed' | 'versionsFromComments'
> {
  readonly kind: 'replacement'
  readonly name: string
  readonly identity: readonly IdentityChange[]
  /** What the tool does to the old release, in sentences. */
  readonly consequences: readonly string[]
  /** The chart versions before and after the change. */
  readonly from: string
  readonly to: string
}

/** Describes the replacement, or returns null if the release keeps its identity. */
export function findReplacement(change: LoadedChange): ReleaseReplacement | null {
  const identity = listIdentityChanges(change)
  if (identity.length === 0) return null
  const {
    config,
    installer,
    renderedRunningSide,
    charts,
    newChartSupport,
    missing,
    assumed,
    versionsFromComments,
  } = change
  return {
    kind: 'replacement',
    name: config.release.name,
    to: charts.newChart.catalog.chartVersion,
    identity,
    newChartSupport,
    missing,
    assumed,
    versionsFromComments,
    from: renderedRunningSide.catalog.chartVersion,
    consequences: describeReplacement(installer.tool, identity, renderedRunningSide),
  }
}

/** A replacement as JSON, with the same fields as any other plan. */
export function toReplacementJson(replacement: ReleaseReplacement): PlanJson {
  const { kind: _, consequences, versionsFromComments, newChartSupport, ...fields } = replacement
  return {
    ...fields,
    support: newChartSupport,
    ...(Object.keys(versionsFromComments).length > 0 && { headerVersions: versionsFromComments }),
    effects: [toEffectJson(releaseReplacedEffect)],
    changes: fields.identity.map((identityChange) => ({
      group: 'take-back', // The group of changes that cause damage, and should be reverted.
      path: null,
      before: formatValue(identityChange.before),
      after: formatValue(identityChange.after),
      says: [formatIdentityChange(identityChange), ...consequences],
    })),
    isUnknown: false,
    installerChanges: [],
    notChecked: [],
    warnings: [],
    hangsOnHost: false,
    conditions: [],
    plan: [{ id: 'keep-identity', title: adviseKeepingIdentity(fields.identity), commands: [], edits: [] }],
  }
}

const advice = [
  'Then run plan again to see what the other changes do.',
  'If you need the new identity, install a second virtual cluster with another name, migrate the workloads, then remove this one.',
]

export function formatReplacement(replacement: ReleaseReplacement, format: 'text' | 'markdown'): string {
  const { name, identity, consequences, missing } = replacement
  const title = `${name}: This is a removal and a new installation, not an upgrade`
  const sentences = [
    consequences.join(' '),
    ...missing,
    `${adviseKeepingIdentity(identity)}. ${advice.join(' ')}`,
  ]
  const rows = identity.map(({ field, before, after }) =>
    formatMarkdownTableRow([identityTitles[field](), formatValue(before), formatValue(after)]),
  )
  const parts =
    format === 'markdown'
      ? [
          `### ${escapeMarkdownText(title)}`,
          ['| | Current | New |', '|---|---|---|', ...rows].join('\n'),
          ...sentences.map((text) => escapeMarkdownText(text)),
        ]
      : [
          toPrintableLine(title),
          identity
            .map((identityChange) => `  ${toPrintableLine(formatIdentityChange(identityChange))}`)
            .join('\n'),
          ...sentences.map((text) => toPrintableLine(text)),
        ]
  return `${parts.join('\n\n')}\n`
}
