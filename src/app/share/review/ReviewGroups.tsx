import {
  formatPath,
  fragmentYaml,
  isObject,
  type Json,
  type JsonObject,
  type Path,
} from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import { PathCode } from '../../../ui/Text.tsx'
import { distros } from '../../../wizard/form/conditions.ts'
import { steps } from '../../../wizard/steps/index.ts'
import { fieldsOf, pages, fieldPlaceOf } from '../../../wizard/steps/pages.ts'
import { stores } from '../../../wizard/steps/backing-store/stores.ts'
import styles from './ReviewGroups.module.css'

interface ReviewRow {
  readonly path: string
  /** Translated title. */
  readonly title: string
  /** Value as YAML. */
  readonly value: string
}

/** The overrides of one step, or those that no step can edit. */
export interface ReviewGroup {
  readonly step: { readonly id: string; readonly title: string } | null
  readonly rows: readonly ReviewRow[]
}

/** Titles of whole values. Fields take precedence; a switch in a block has the name of what it enables. */
const titles: ReadonlyMap<string, string> = new Map([
  ...[...stores, ...distros].map(({ enabled, title }) => [enabled, title] as const),
  ...pages.flatMap(fieldsOf).map(({ path, title }) => [path, title] as const),
])

function* leavesOf(map: JsonObject, above: Path = []): Generator<readonly [path: Path, value: Json]> {
  for (const [key, value] of Object.entries(map)) {
    const path = [...above, key]
    const isWhole = !isObject(value) || Object.keys(value).length === 0 || titles.has(path.join('.'))
    if (isWhole) yield [path, value]
    else yield* leavesOf(value, path)
  }
}

const rowOf = (path: Path, value: Json): ReviewRow => ({
  path: formatPath(path),
  title: translate(titles.get(path.join('.')) ?? path.at(-1) ?? ''),
  value: fragmentYaml(value),
})

/** Groups overrides by step, in step order. Values that one field edits as a whole are not split. */
export function reviewGroups(minimal: JsonObject): readonly ReviewGroup[] {
  const rows = Array.from(leavesOf(minimal), ([path, value]) => ({
    step: fieldPlaceOf(path)?.step ?? null,
    row: rowOf(path, value),
  }))
  return [...steps, null]
    .map((step) => ({
      step: step && { id: step.id, title: step.title },
      rows: rows.filter((one) => one.step === (step?.id ?? null)).map(({ row }) => row),
    }))
    .filter((group) => group.rows.length > 0)
}

/** Lists overrides with their paths. */
export function ReviewRows({ rows }: { readonly rows: readonly ReviewRow[] }): React.JSX.Element {
  return (
    <dl>
      {rows.map((row) => (
        <Row key={row.path} {...row} />
      ))}
    </dl>
  )
}

function Row({ path, title, value }: ReviewRow): React.JSX.Element {
  // Without a field, the title is only the last key of the path.
  const isNamed = !path.endsWith(title)
  const isLong = value.includes('\n') || value.length > 40
  return (
    <div className={styles['row']} data-long={isLong || undefined}>
      <dt>
        {isNamed && <span className={styles['title']}>{title}</span>}
        <PathCode path={path} />
      </dt>
      <dd>
        <pre>{value}</pre>
      </dd>
    </div>
  )
}
