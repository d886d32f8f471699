import { type ChangedFile, changeMarkdown } from './markdown.ts'
import type { NextStep } from './next-step.ts'
import { stepFile, type StepFile } from './step-file.ts'
import { type FileLine, type FoundCluster, leavesOf, placeText } from '../evaluate/index.ts'
import { groupBy } from '../../core/text/values/group-by.ts'
import { equals } from '../../core/text/values/tree.ts'
import type { NamedFile } from './identify.ts'
import type { FoundInRepository } from './open-clusters.ts'
import type { SurveyedCluster } from './survey.ts'

/** The file of a virtual cluster before and after its next step. */
export interface ClusterChange extends ChangedFile, Pick<StepFile, 'kind' | 'hasVersion'> {}

/** A virtual cluster with a next step. */
export type Upgradable = SurveyedCluster & { readonly next: NextStep }

export const isUpgradable = (cluster: SurveyedCluster): cluster is Upgradable => cluster.next !== null

/** The text of a file, which may already contain the steps of other clusters. */
type TextOf = (file: NamedFile) => string

/** The next step of a virtual cluster in its file. If the values cannot be changed there, compares only the values. */
export async function changeOf(
  cluster: Upgradable,
  textOf: TextOf = ({ text }) => text,
): Promise<ClusterChange> {
  const { name, release, file, around, next } = cluster
  const { from, to, values } = next
  const line =
    cluster.found && equals(from.overrides, values) ? changeVersion(cluster, cluster.found, textOf) : null
  if (line) return line
  const step = { release: release ?? name, catalog: to.catalog, values, around }
  const text = textOf(file)
  const { text: after, ...own } = await stepFile(isOneFile(cluster) ? text : null, step)
  if (own.kind === 'file') return { name: file.name, before: text, after, ...own }
  const { text: before } = await stepFile(null, { ...step, catalog: from.catalog, values: from.overrides })
  const hasSecret = own.hasSecret ?? (cluster.input.hasSecret || undefined)
  return { name: 'values.yaml', before, after, ...own, ...(hasSecret && { hasSecret }) }
}

/** Changes only the line that determines the version. */
function changeVersion({ next }: Upgradable, found: FoundInRepository, textOf: TextOf): ClusterChange | null {
  const place = versionPlace(found)
  if (!place) return null
  const file = found.fileAt(place.file)
  const before = textOf(file)
  const after = withVersionLine(before, found, next.version)
  return after === null ? null : { name: file.name, before, after, kind: 'file', hasVersion: true }
}

/** Whether one file has the version and all values, so that it can be rewritten. */
export function isOneFile({ found, file }: SurveyedCluster): boolean {
  if (!found) return true
  const places = [versionPlace(found), ...[...leavesOf(found.values)].map(([, { at }]) => at)]
  return places.every((place) => place !== null && found.fileAt(place.file) === file)
}

/** The next step of a virtual cluster as Markdown for a pull request. */
export async function clusterMarkdown(cluster: Upgradable): Promise<string> {
  const { name, next, blockers } = cluster
  const { from, to, plan } = next
  const missing = blockers.filter(({ isElsewhere }) => isElsewhere).map(({ text }) => text)
  return changeMarkdown({ name, from, to, effects: plan.effects, plan, missing }, await changeOf(cluster))
}

/**
 * The changed files of all steps that need no decision, and the names of the clusters that are left out. A version that several clusters
 * share is changed only if all of them are ready for it.
 */
export async function changedFiles(
  clusters: readonly SurveyedCluster[],
): Promise<{ readonly files: readonly ChangedFile[]; readonly leftOut: readonly string[] }> {
  const files = new Map<string, ChangedFile>()
  const leftOut: string[] = []
  const held = new Set(clusters.filter((one) => one.needsDecision || !isUpgradable(one)).map(versionKey))
  const done = new Set<string>()
  for (const cluster of clusters) {
    if (cluster.state === 'latest') continue
    const key = versionKey(cluster)
    if (key !== null && done.has(key)) continue
    const change =
      cluster.needsDecision || !isUpgradable(cluster) || (key !== null && held.has(key))
        ? null
        : await changeOf(cluster, (file) => files.get(file.name)?.after ?? file.text)
    if (change?.kind === 'file' && change.hasVersion) {
      const before = files.get(change.name)?.before ?? change.before
      files.set(change.name, { name: change.name, before, after: change.after })
      if (key !== null) done.add(key)
    } else leftOut.push(cluster.label)
  }
  return { files: [...files.values()], leftOut }
}

/** Identifies the line with the version of a cluster; null if no other cluster can share it. */
function versionKey({ found }: SurveyedCluster): string | null {
  const place = found && versionPlace(found)
  return place ? placeText(place) : null
}

/** For each cluster whose version is in the same line as that of others: all of them, itself included. */
export function versionGroups(
  clusters: readonly SurveyedCluster[],
): ReadonlyMap<SurveyedCluster, readonly SurveyedCluster[]> {
  const groups = [...groupBy(clusters, (one) => versionKey(one) ?? '')].filter(
    ([key, group]) => key !== '' && group.length > 1,
  )
  return new Map(groups.flatMap(([, group]) => group.map((one) => [one, group] as const)))
}

/** The line that determines the chart version of a virtual cluster; null if there is none. */
const versionPlace = ({ version, versionRange }: FoundCluster): FileLine | null =>
  (version ?? versionRange)?.at ?? null

/** The text of a file with another chart version in the line that determines it. Null if the line does not contain it as such. */
function withVersionLine(text: string, found: FoundCluster, version: string): string | null {
  const place = versionPlace(found)
  const old = (found.version ?? found.versionRange)?.value
  const next = found.version ? version : old && widened(old, version)
  if (!place || !old || !next) return null
  const lines = text.split('\n')
  const line = lines[place.line - 1] ?? ''
  // Other fields of the same line may have the same version.
  const key = /\b(?:version|tag|semver|targetRevision)["']?[ \t]*[:=]/.exec(line)?.index ?? 0
  const at = line.indexOf(old, line.indexOf(old, key) < 0 ? 0 : key)
  if (at < 0) return null
  return lines.with(place.line - 1, line.slice(0, at) + next + line.slice(at + old.length)).join('\n')
}

/** A range for the next minor version in the same form: `0.34.x`, `~0.34.2`. Null for others, which a person has to decide about. */
function widened(range: string, version: string): string | null {
  const [whole, sign = '', patch = ''] = /^([~^]?v?)\d+\.\d+(\.(?:\d+|[xX*]))?$/.exec(range) ?? []
  if (whole === undefined) return null
  const minor = version.split('.', 2).join('.')
  return `${sign}${/\d/.test(patch) ? version : `${minor}${patch}`}`
}
