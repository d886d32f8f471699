import { t } from '../../../i18n/index.ts'
import { hasSeenChart } from '../../chart/catalog/seen-releases.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { RenderedRelease } from './rendered-release.ts'
import {
  dependsOnGuessedHostVersion,
  followsGuessedHost,
  readEtcdTag,
  readKubernetesTag,
} from './versions.ts'

// Names the versions of Kubernetes and etcd that an upgrade brings, and says when we cannot know them. `from`
// is the running release, and `to` the new one.

/** The tags of an image before and after an upgrade. They may be equal. */
interface ImageTags {
  readonly before: string
  readonly after: string
}

/** Returns null if one of the releases has no such image. */
const pairTags = (before: string, after: string): ImageTags | null =>
  before === '' || after === '' ? null : { before, after }

/** Returns null if the tags are unknown, or come only from a guess of the host cluster's version. */
function readKubernetesTags(from: RenderedRelease, to: RenderedRelease): ImageTags | null {
  const [before, after] = [readKubernetesTag(from), readKubernetesTag(to)]
  // While both charts follow the host cluster, its minor version selects the patch version.
  const isPatchGuessed = followsGuessedHost(from) && parseMinorNumber(before) === parseMinorNumber(after)
  return isPatchGuessed || dependsOnGuessedHostVersion(from, to) ? null : pairTags(before, after)
}

const keepIfChanged = (tags: ImageTags | null): ImageTags | null =>
  tags && tags.before !== tags.after ? tags : null

/** Returns the old and new tag of Kubernetes; null if it is not known to change. */
export const findKubernetesChange = (from: RenderedRelease, to: RenderedRelease): ImageTags | null =>
  keepIfChanged(readKubernetesTags(from, to))

/** Returns the old and new tag of deployed etcd; null if it is not known to change. */
export const findEtcdChange = (from: RenderedRelease, to: RenderedRelease): ImageTags | null =>
  keepIfChanged(pairTags(readEtcdTag(from), readEtcdTag(to)))

/**
 * Lists the chart versions of an upgrade whose charts we have not seen, so that more may change than our
 * manifests show. Empty if the chart stays the same, because only the values can then change an image.
 */
export function listUnseenCharts(from: RenderedRelease, to: RenderedRelease): readonly string[] {
  if (from.catalog.chartVersion === to.catalog.chartVersion) return []
  return [from.catalog, to.catalog]
    .filter((catalog) => !hasSeenChart(catalog))
    .map(({ chartVersion }) => chartVersion)
}

/** Checks whether Kubernetes is known to keep its exact version. */
export function isKubernetesUnchanged(from: RenderedRelease, to: RenderedRelease): boolean {
  const tags = readKubernetesTags(from, to)
  return tags !== null && tags.before === tags.after && listUnseenCharts(from, to).length === 0
}

/** Returns a sentence with the old and new version of Kubernetes; none if it is not known to change. */
export function describeKubernetesChange(from: RenderedRelease, to: RenderedRelease): readonly string[] {
  const change = findKubernetesChange(from, to)
  if (!change) return []
  const { before, after } = change
  const [oldMinor, newMinor] = [parseMinorNumber(before), parseMinorNumber(after)]
  return oldMinor && newMinor && newMinor - oldMinor >= 2
    ? [t`Kubernetes goes from ${before} to ${after}, one minor version at a time.`]
    : [t`Kubernetes goes from ${before} to ${after}.`]
}

/** Returns a sentence with the old and new version of deployed etcd; none if it is not known to change. */
export function describeEtcdChange(from: RenderedRelease, to: RenderedRelease): readonly string[] {
  const change = findEtcdChange(from, to)
  return change ? [t`etcd goes from ${change.before} to ${change.after}.`] : []
}

/** Returns a sentence that names the charts that we have not seen; none if we have seen both. */
export function describeUnseenCharts(from: RenderedRelease, to: RenderedRelease): readonly string[] {
  const [first, second] = listUnseenCharts(from, to)
  if (first === undefined) return []
  const charts = second === undefined ? first : t`${first} and ${second}`
  return findKubernetesChange(from, to) || findEtcdChange(from, to)
    ? [t`We have not seen chart ${charts}, so these versions may differ, and other images may change.`]
    : [t`We have not seen chart ${charts}, so images may change.`]
}
