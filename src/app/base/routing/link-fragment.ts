/** The link in an address of the former read-only view: `2.abc` from `#view=2.abc`, or null. The text may be anything. Some programs encode the `=`. */
export const reviewFragment = (hash: string): string | null =>
  /^#view(?:=|%3D)(.*)$/is.exec(hash)?.[1] ?? null

/** Whether a fragment looks like a share link, valid or not. Separate from the decoder, which is loaded only for links. */
export const isLink = (fragment: string): boolean => /^\d+\./.test(fragment)
