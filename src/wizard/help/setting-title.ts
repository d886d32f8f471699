import type { Path } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { fieldsWithoutLens } from '../steps/field-index.ts'
import { findHelpEntry } from './index.ts'

/** The titles of the wizard's fields. If two fields have the same path, the first one wins. */
const fieldTitlesByPath = new Map(
  // A Map keeps the last entry for a key, so the list is reversed.
  fieldsWithoutLens.map(({ path, title }) => [path, title] as const).toReversed(),
)

/**
 * Returns the translated title of a setting or section: that of its field in the wizard, or else that of its
 * help entry.
 */
export function findTranslatedSettingTitle(path: Path): string | undefined {
  const entry = findHelpEntry(path)
  const title = entry && (fieldTitlesByPath.get(path.join('.')) ?? entry.title)
  return title === undefined ? undefined : translate(title)
}
