import { releaseReplacedEffect } from '../../core/cluster/changes/index.ts'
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
import { type PlanSide, toAssumedJson } from './sides.ts'
import { escapeMarkdownText, formatMarkdownTableRow } from '../../core/text/markdown.ts'

// A release is identified by its name, its namespace and the object that installs it. If a change alters one
// of these, the installer removes the old virtual cluster and creates a new one. `plan` reports that instead
// of an upgrade.

/** A change that gives the release another identity. It has no upgrade steps. */
export interface ReleaseReplacement {
  readonly kind: 'replacement'
  readonly releaseName: string
  readonly identityChanges: readonly IdentityChange[]
  /** Sentences that say what the installer does to the old release. */
  readonly consequences: readonly string[]
  readonly runningChartVersion: string
  readonly newChartVersion: string
  /** How long the new chart version gets fixes. */
  readonly newChartSupport: LoadedChange['newChartSupport']
  /** Notes about values that a file refers to but does not contain, such as those in a ConfigMap. */
  readonly unreadableValuesNotes: readonly string[]
  /** The facts about the running release that neither the files nor the options give. */
  readonly assumedFacts: LoadedChange['assumed']
  /** The chart versions that the plan has taken from the header comments of the values files. */
  readonly versionsFromComments: LoadedChange['versionsFromComments']
}

/** Returns null if the release keeps its identity. */
export function detectReleaseReplacement(change: LoadedChange): ReleaseReplacement | null {
  const identityChanges = compareIdentities(readIdentity(change.runningSide), readNewIdentity(change))
  if (identityChanges.length === 0) return null
  return {
    kind: 'replacement',
    releaseName: change.config.release.name,
    identityChanges,
    consequences: describeReplacement(change.installer.tool, identityChanges, change.runningRelease),
    runningChartVersion: change.runningRelease.catalog.chartVersion,
    newChartVersion: change.charts.newChart.catalog.chartVersion,
    newChartSupport: change.newChartSupport,
    unreadableValuesNotes: change.unreadableValuesNotes,
    assumedFacts: change.assumed,
    versionsFromComments: change.versionsFromComments,
  }
}

/** Reads the identity from one side of the change: the running release (`--from`) or the new one (`--to`). */
function readIdentity(side: PlanSide): ReleaseIdentity {
  const fileTexts = side.sources.map(({ text }) => text)
  return getReleaseIdentity(side, fileTexts)
}

/** Reads the identity that the release will have after the change. */
function readNewIdentity(change: LoadedChange): ReleaseIdentity {
  // "As written" means that the `--set` options have not been applied.
  const { options, runningSide, newSideAsWritten } = change
  const identityInFile = readIdentity(newSideAsWritten)

  // The running side may be output from the cluster, which has the real name and namespace. The new file may
  // have preliminary ones, for example if a Kustomize overlay sets the namespace later. The user then gives
  // the real ones with `--name` and `--namespace`.
  if (isLiveClusterOutput(runningSide)) {
    return {
      ...identityInFile,
      name: options.name ?? newSideAsWritten.release.name,
      namespace: options.namespace ?? newSideAsWritten.release.namespace,
    }
  }

  // A plain values file has the name and namespace only in its header comment. Editing a comment renames
  // nothing. So both fields are set to undefined, which excludes them from the comparison.
  const isPlainValuesFile = newSideAsWritten.kind === 'values'
  if (isPlainValuesFile) return { ...identityInFile, name: undefined, namespace: undefined }
  return identityInFile
}

/**
 * Converts a replacement to the JSON of `plan`. The keys are published, so they keep their names even where
 * the code uses other words.
 */
export function toReplacementJson(replacement: ReleaseReplacement): PlanJson {
  const { identityChanges, consequences, versionsFromComments } = replacement
  const hasVersionsFromComments = Object.keys(versionsFromComments).length > 0
  return {
    name: replacement.releaseName,
    to: replacement.newChartVersion,
    identity: identityChanges,
    missing: replacement.unreadableValuesNotes,
    assumed: toAssumedJson(replacement.assumedFacts),
    from: replacement.runningChartVersion,
    support: replacement.newChartSupport,
    ...(hasVersionsFromComments && { headerVersions: versionsFromComments }),
    effects: [toEffectJson(releaseReplacedEffect)],
    changes: identityChanges.map((identityChange) => toChangeJson(identityChange, consequences)),
    // The next six fields describe an upgrade, so a replacement has nothing to report in them.
    isUnknown: false,
    installerChanges: [],
    notChecked: [],
    warnings: [],
    hangsOnHost: false,
    conditions: [],
    plan: [{ id: 'keep-identity', title: adviseKeepingIdentity(identityChanges), commands: [], edits: [] }],
  }
}

function toChangeJson(
  identityChange: IdentityChange,
  consequences: readonly string[],
): PlanJson['changes'][number] {
  // `take-back` is the published name of the group of changes that the user should undo.
  const harmfulChangesGroup = 'take-back'
  const explanations = [formatIdentityChange(identityChange), ...consequences]
  return {
    group: harmfulChangesGroup,
    path: null,
    before: formatIdentityValue(identityChange.before),
    after: formatIdentityValue(identityChange.after),
    says: explanations,
  }
}

const furtherAdvice = [
  'Then run plan again to see what the other changes do.',
  'If you need the new identity, install a second virtual cluster with another name, migrate the workloads, then remove this one.',
]

export function formatReplacement(replacement: ReleaseReplacement, format: 'text' | 'markdown'): string {
  const { releaseName, identityChanges, consequences, unreadableValuesNotes } = replacement
  const title = `${releaseName}: This is a removal and a new installation, not an upgrade`
  const advice = `${adviseKeepingIdentity(identityChanges)}. ${furtherAdvice.join(' ')}`
  const explanations = [consequences.join(' '), ...unreadableValuesNotes, advice]
  if (format === 'markdown') {
    return joinParagraphs([
      `### ${escapeMarkdownText(title)}`,
      formatMarkdownTable(identityChanges),
      ...explanations.map((text) => escapeMarkdownText(text)),
    ])
  }
  const changeLines = identityChanges.map(formatIdentityChange).map((line) => `  ${toPrintableLine(line)}`)
  return joinParagraphs([
    toPrintableLine(title),
    changeLines.join('\n'),
    ...explanations.map((text) => toPrintableLine(text)),
  ])
}

function joinParagraphs(paragraphs: readonly string[]): string {
  return `${paragraphs.join('\n\n')}\n`
}

function formatMarkdownTable(identityChanges: readonly IdentityChange[]): string {
  const rows = identityChanges.map(({ field, before, after }) =>
    formatMarkdownTableRow([
      identityTitles[field](),
      formatIdentityValue(before),
      formatIdentityValue(after),
    ]),
  )
  return ['| | Current | New |', '|---|---|---|', ...rows].join('\n')
}

export function formatIdentityChange({ field, before, after }: IdentityChange): string {
  return `${identityTitles[field]()}: ${formatIdentityValue(before)} -> ${formatIdentityValue(after)}`
}

export function adviseKeepingIdentity(changes: readonly IdentityChange[]): string {
  const oldFields = changes.map(
    ({ field, before }) => `${identityTitles[field]()}: ${formatIdentityValue(before)}`,
  )
  return `Keep the old identity (${oldFields.join(', ')})`
}

function formatIdentityValue(value: string | null): string {
  return value ?? 'not set'
}
