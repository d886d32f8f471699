import {
  type Catalog,
  findChartSetting,
  getAtPath,
  listSchemaKeys,
  supportsSetting,
  type Path,
} from '../../../core/index.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import { syncsWorkloadsToHost } from '../../form/field.ts'
import { t } from '../../../i18n/index.ts'
import type { QuestionEntry, FormTableRow, FormTable } from '../../form/step.ts'

// The table "All synced resources" of the Workloads step. It has one row for each kind of object that the
// chart can sync, with a control for each direction. The rows are derived from the chart's schema (its
// catalog).

const directions = { toHost: 'To the host', fromHost: 'From the host' } as const
type Direction = keyof typeof directions

/** The titles of the table, which are the same for every chart. */
export const syncedTableTitles = {
  title: 'All synced resources',
  rowTitle: 'Kind',
  columns: Object.entries(directions).map(([id, title]) => ({ id, title })),
} as const

/** A kind of object that a chart can sync in one direction. */
export interface SyncedKind {
  readonly direction: Direction
  /** Its keys below the direction: `gatewayApi.httpRoutes`. */
  readonly kind: string
  /** Dotted path of its switch: `sync.toHost.ingresses.enabled`. */
  readonly path: string
}

/**
 * Checks whether the keys below a direction can name a kind. Nested kinds are plural, and all switches below
 * `pods` are options, not kinds.
 */
function isKindKey([first, nested, ...deeper]: Path): boolean {
  if (first === undefined || first === 'customResources' || deeper.length > 0) return false
  return nested === undefined || (first !== 'pods' && nested.endsWith('s'))
}

/**
 * Returns the kind that a path such as `sync.toHost.ingresses.enabled` turns on, whether or not a chart has
 * it. Returns null for other settings.
 */
export function parseSyncedKind(path: Path): SyncedKind | null {
  const [section, direction] = path
  const keys = path.slice(2, -1)
  if (section !== 'sync' || (direction !== 'toHost' && direction !== 'fromHost')) return null
  return path.at(-1) === 'enabled' && isKindKey(keys)
    ? { direction, kind: keys.join('.'), path: path.join('.') }
    : null
}

/** Lists all kinds that the schema of a chart has a switch for, except those that the chart rejects. */
export function listSyncedKinds(catalog: Catalog): readonly SyncedKind[] {
  const listChildPaths = (path: Path): readonly Path[] =>
    listSchemaKeys(catalog, path).map((key) => [...path, key])
  const directionPaths = listChildPaths(['sync'])
  const kindPaths = directionPaths.flatMap(listChildPaths)
  const kindSettingPaths = kindPaths.flatMap(listChildPaths)
  // A nested kind, such as `gatewayApi.httpRoutes`, has its switch one level deeper.
  const candidatePaths = kindSettingPaths.flatMap((path) => [path, ...listChildPaths(path)])
  return candidatePaths
    .filter((path) => supportsSetting(catalog, path))
    .map(parseSyncedKind)
    .filter((kind) => kind !== null)
}

const answerOptions = {
  auto: { title: () => t`Auto`, value: 'auto' },
  on: { title: () => t`On`, value: true },
  off: { title: () => t`Off`, value: false },
} as const

const acceptsAuto = (catalog: Catalog, { path }: SyncedKind): boolean =>
  findChartSetting(catalog, path.split('.'))?.type === 'string|boolean'

/**
 * Builds the control for a kind. It is a question with its own anchor, because the step can also have a field
 * for the same setting.
 */
export function buildSyncedKindQuestion(kind: SyncedKind): QuestionEntry {
  const path = kind.path.split('.')
  return {
    questionId: `synced/${kind.path}`,
    paths: [kind.path],
    title: directions[kind.direction],
    help: '',
    when: syncsWorkloadsToHost,
    answers: ({ catalog }) =>
      (supportsSetting(catalog, path) ? Object.entries(answerOptions) : [])
        .filter(([value]) => value !== 'auto' || acceptsAuto(catalog, kind))
        .map(([value, { title }]) => ({ value, title: title() })),
    read: ({ view }) => {
      // Without the quotes, `true` and `"true"` give the same text.
      const text = JSON.stringify(getAtPath(view.effective, path) ?? false).replaceAll('"', '')
      return Object.entries(answerOptions).find(([, { value }]) => String(value) === text)?.[0] ?? null
    },
    applyAnswer: ({ catalog }, answer) => {
      const value = answer === 'auto' ? answer : answer === 'on'
      return [
        buildSetOrUnsetEdit(
          kind.path,
          value === (getAtPath(catalog.defaults, path) ?? false) ? undefined : value,
        ),
      ]
    },
  }
}

/** Returns the name of a kind as Kubernetes writes it, from its last key: `HTTPRoutes`. */
export const formatKindTitle = (kind: string): string =>
  kind
    .slice(kind.lastIndexOf('.') + 1)
    // Capitalise a known abbreviation, or else the first letter.
    .replace(/^(?:csi|http|grpc|tls|tcp|udp|.)/, (start) => start.toUpperCase())
    .replace(/Api$/, ' API')

/** Builds the table for a chart, with the rows in alphabetical order. */
export function buildSyncedTable(catalog: Catalog): FormTable {
  const rows = new Map<string, FormTableRow>()
  for (const syncedKind of listSyncedKinds(catalog)) {
    const name = formatKindTitle(syncedKind.kind)
    // Two groups can have a kind of the same name.
    const title = rows.get(name)?.cells[syncedKind.direction] ? syncedKind.kind : name
    const entry: QuestionEntry = {
      ...buildSyncedKindQuestion(syncedKind),
      ...(!acceptsAuto(catalog, syncedKind) && { isSwitch: true }),
    }
    const cells = { ...rows.get(title)?.cells, [syncedKind.direction]: { entries: [entry] } }
    rows.set(title, { id: title, title, cells })
  }
  return {
    ...syncedTableTitles,
    rows: [...rows.values()].toSorted((a, b) => a.id.localeCompare(b.id, 'en')),
  }
}
