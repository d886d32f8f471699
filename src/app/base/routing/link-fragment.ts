// Recognises share links in the URL. This is separate from the decoder, which is loaded only when there is a
// link. A "hash" includes the leading `#`, and a "fragment" does not.

/** Matches `#view=2.abc`, and `#view%3D2.abc` because some programs encode the `=`. */
const legacyViewHashPattern = /^#view(?:=|%3D)(?<link>.*)$/is

/** Matches the format version and the dot with which a share link starts, as in `2.abc` or `2%2Eabc`. */
const linkPrefixPattern = /^\d+(?:\.|%2E)/i

/**
 * Earlier versions had a read-only view at `#view=2.abc`. Returns the link in such a hash (`2.abc`, not
 * validated), or null.
 */
export const parseLegacyViewHash = (hash: string): string | null =>
  legacyViewHashPattern.exec(hash)?.groups?.['link'] ?? null

/** Checks whether a fragment looks like a share link, valid or not. */
export const isLinkFragment = (fragment: string): boolean => linkPrefixPattern.test(fragment)
