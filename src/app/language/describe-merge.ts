import type { MergedPaste } from '../../core/exchange/values-file/merge-paste.ts'
import { diffValues, formatPath, type Json, type Path, type PathChange } from '../../core/index.ts'
import { listMergeChanges } from '../../core/text/merge/merge-values.ts'
import { t } from '../../i18n/index.ts'

const maxShownValueLength = 40

/** Counts what a paste has added, and names every setting that it has replaced or removed. */
export function describeMerge({ oldValues, values }: MergedPaste): string {
  const changes = listMergeChanges(oldValues, values)
  const nameSetting = createSettingNamer(diffValues({}, oldValues).map(({ path }) => path))
  const clauses = changes
    .filter(({ before }) => before !== undefined)
    .map((change) => describeChange(change, nameSetting(change.path)))
  const addedCount = changes.length - clauses.length
  if (addedCount > 0) clauses.unshift(addedCount === 1 ? t`adds 1 setting` : t`adds ${addedCount} settings`)
  const lastClause = clauses.pop()
  if (lastClause === undefined) return t`It changes no setting.`
  return clauses.length === 0 ? t`It ${lastClause}.` : t`It ${clauses.join(', ')}, and ${lastClause}.`
}

function describeChange({ before, after }: PathChange, name: string): string {
  if (after === undefined) return t`removes ${name}`
  const oldText = formatShortValue(before)
  const newText = formatShortValue(after)
  return oldText && newText && oldText !== newText
    ? t`changes ${name} from ${oldText} to ${newText}`
    : t`replaces ${name}`
}

function formatShortValue(value: Json | undefined): string {
  const text = typeof value === 'object' ? '' : String(value)
  return text.length > maxShownValueLength || text.includes('\n') ? '' : text
}

/** Names a setting by the shortest end of its path that no other setting of the file has: `requests.memory`. */
function createSettingNamer(paths: readonly Path[]): (path: Path) => string {
  const counts = new Map<string, number>()
  for (const ending of paths.flatMap(listEndings)) counts.set(ending, (counts.get(ending) ?? 0) + 1)
  return (path) => listEndings(path).findLast((ending) => (counts.get(ending) ?? 0) <= 1) ?? formatPath(path)
}

function listEndings(path: Path): readonly string[] {
  return path.slice(0, -1).map((_, index) => formatPath(path.slice(index)))
}
