import type { MergedPaste } from '../../core/exchange/values-file/merge-paste.ts'
import { formatPath, type Json, type Path, type PathChange } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

const maxShownValueLength = 40

/** Counts what a paste has added, and names every setting that it has replaced or removed. */
export function describeMerge({ changes }: MergedPaste): string {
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

/** These sections have settings of the same names as another one. */
const sectionKeyPattern = /^(etcd|coredns|k8s|apiServer|controllerManager|scheduler|toHost|fromHost)$/

/** A whole path is too long for a sentence, so this gives `requests.memory (etcd)`. */
function nameSetting(path: Path): string {
  if (path.length <= 3) return formatPath(path)
  const section = path.slice(0, -2).findLast((key) => sectionKeyPattern.test(key)) ?? path[0]
  return `${formatPath(path.slice(-2))} (${section})`
}
