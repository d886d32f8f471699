import { t } from '../../i18n/index.ts'
import { hasVclusterInName } from '../evaluate/about-vcluster.ts'

/**
 * The reason why a file of a folder or zip file was not read. `forbidden`, `outside` and `link` also apply to
 * folders. A `link` is read under the name of its target. `other-kind` is a kind of file that we never read,
 * such as an image.
 */
export type UnreadReason =
  | 'too-large'
  | 'damaged'
  | 'forbidden'
  | 'outside'
  | 'broken-link'
  | 'link'
  | 'other-kind'

export function describeUnreadReason(reason: UnreadReason): string {
  if (reason === 'too-large') return t`This file is too large, so it is not read.`
  if (reason === 'damaged') return t`This file is damaged or encrypted, so it is not read.`
  if (reason === 'forbidden') return t`There is no permission to read this.`
  if (reason === 'outside') return t`This link leaves the repository, so it is not followed.`
  if (reason === 'broken-link') return t`The target of this link does not exist.`
  return t`Files of this kind are not read.`
}

/** Checks whether a file was only skipped because of our own limits, and so may be correct. */
export const isBeyondLimits = (reason: UnreadReason): boolean =>
  reason === 'too-large' || reason === 'outside'

/** Checks whether an unread file can contain a virtual cluster, so that a report has to name it. */
export function mayHideCluster(path: string, reason: UnreadReason): boolean {
  if (reason === 'too-large') return /\.(?:ya?ml|tf)$/i.test(path)
  // A broken link has no content. If a virtual cluster needs it, the evaluation reports that itself.
  if (reason === 'broken-link') return hasVclusterInName(path)
  return reason !== 'link' && reason !== 'other-kind'
}
