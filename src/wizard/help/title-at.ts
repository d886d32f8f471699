import type { Path } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { wholeFields } from '../steps/pages.ts'
import { helpEntryAt } from './index.ts'

/** Of two fields for one path, the first gives the title. */
const ofFields = new Map(wholeFields.map(({ path, title }) => [path, title] as const).toReversed())

/** The one title of a setting or section, in the reader's language: that of its field in the steps, else that of its help. */
export function titleAt(path: Path): string | undefined {
  const entry = helpEntryAt(path)
  const title = entry && (ofFields.get(path.join('.')) ?? entry.title)
  return title === undefined ? undefined : translate(title)
}
