/**
 * Matches the characters that react-hook-form treats as structure (`.,[]"'`), the `/` with which keys are
 * joined here, and the `~` that starts an escape.
 */
const specialCharacterPattern = /[.,[\]"'/~]/g

/**
 * Converts the path of a setting to a field name for react-hook-form, which would split names at dots.
 * Different paths get different names: `['labels', 'a.b']` becomes `labels/a~2eb`.
 */
export function toFormFieldName(path: readonly string[]): string {
  return path.map(escapeKey).join('/')
}

/** Replaces each special character with `~` and its hexadecimal code. */
function escapeKey(key: string): string {
  return key.replaceAll(specialCharacterPattern, (character) => `~${character.charCodeAt(0).toString(16)}`)
}
