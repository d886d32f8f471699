import {
  type Catalog,
  findChartSetting,
  getAtPath,
  listSchemaKeys,
  supportsSetting,
  type Path,
} from '../../../core/index.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import { t } from '../../../i18n/index.ts'
import type { QuestionEntry, FormTableRow, FormTable } from '../../form/step.ts'
import { whenSyncedOrSet } from '../../form/synced-workloads.ts'

// The table "All synced resources" of the Workloads step. It has one row for each kind of object that the
// chart can sync, with a control for each direction. The rows are derived from the chart's schema (its
// catalog).

const titlesByDirection = { toHost: 'To the host', fromHost: 'From the host' } as const
type Direction = keyof typeof titlesByDirection

/** The titles of the table, which are the same for every chart. */
export const syncedKindsTableTitles = {
  title: 'All synced resources',
  rowTitle: 'Kind',
  columns: Object.entries(titlesByDirection).map(([id, title]) => ({ id, title })),
} as const

/** A kind of object that a chart can sync in one direction. */
export interface SyncedKind {
  readonly direction: Direction
  /** Its keys below the direction: `gatewayApi.httpRoutes`. */
  readonly dottedKey: string
  /** Dotted path of its switch: `sync.toHost.ingresses.enabled`. */
  readonly path: string
}

/**
 * Checks whether the keys between a direction and `enabled` name a kind, as `ingresses` and
 * `gatewayApi.httpRoutes` do.
 */
function doKeysNameKind([outerKey, nestedKey, ...deeperKeys]: Path): boolean {
  if (outerKey === undefined || deeperKeys.length > 0) return false
  // The keys below `customResources` are chosen by the user, and are not part of the chart.
  if (outerKey === 'customResources') return false
  if (nestedKey === undefined) return true
  // A nested key names a kind if it is a plural, as `httpRoutes` is. But below `pods`, every key is an option
  // for syncing pods.
  return outerKey !== 'pods' && nestedKey.endsWith('s')
}

/**
 * Returns the kind that a path such as `sync.toHost.ingresses.enabled` turns on, whether or not a chart has
 * it. Returns null for other settings.
 */
export function parseSyncedKind(path: Path): SyncedKind | null {
  const [section, direction, ...settingKeys] = path
  const isDirection = direction === 'toHost' || direction === 'fromHost'
  if (section !== 'sync' || !isDirection) return null
  const kindKeys = settingKeys.slice(0, -1)
  if (settingKeys.at(-1) !== 'enabled' || !doKeysNameKind(kindKeys)) return null
  return { direction, dottedKey: kindKeys.join('.'), path: path.join('.') }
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

/** Builds the table for a chart, with the rows in alphabetical order. */
export function buildSyncedKindsTable(catalog: Catalog): FormTable {
  const rowsByTitle = new Map<string, FormTableRow>()
  for (const syncedKind of listSyncedKinds(catalog)) {
    const title = chooseRowTitle(syncedKind, rowsByTitle)
    const question = buildSyncedKindQuestion(syncedKind)
    const control: QuestionEntry = canBeAuto(catalog, syncedKind) ? question : { ...question, isSwitch: true }
    const cells = { ...rowsByTitle.get(title)?.cells, [syncedKind.direction]: { entries: [control] } }
    rowsByTitle.set(title, { id: title, title, cells })
  }
  return {
    ...syncedKindsTableTitles,
    rows: [...rowsByTitle.values()].toSorted((a, b) => a.id.localeCompare(b.id, 'en')),
  }
}

/**
 * Returns the name of the kind. If another kind already has that name in this direction, returns the dotted
 * key.
 */
function chooseRowTitle(syncedKind: SyncedKind, rowsByTitle: ReadonlyMap<string, FormTableRow>): string {
  const title = formatKindTitle(syncedKind.dottedKey)
  const isCellTaken = rowsByTitle.get(title)?.cells[syncedKind.direction] !== undefined
  return isCellTaken ? syncedKind.dottedKey : title
}

/** Matches what is capitalised at the start of a key: a known abbreviation, or else the first letter. */
const capitalisedStartPattern = /^(?:csi|http|grpc|tls|tcp|udp|.)/

/** Returns the name of a kind as Kubernetes writes it: `gatewayApi.httpRoutes` gives `HTTPRoutes`. */
export function formatKindTitle(dottedKey: string): string {
  const lastKey = dottedKey.slice(dottedKey.lastIndexOf('.') + 1)
  return lastKey.replace(capitalisedStartPattern, (start) => start.toUpperCase()).replace(/Api$/, ' API')
}

/**
 * Builds the control for a kind. The control is a question with an ID of its own, because the step can also
 * have a field for the same setting.
 */
export function buildSyncedKindQuestion(syncedKind: SyncedKind): QuestionEntry {
  const path = syncedKind.path.split('.')
  return {
    questionId: `synced/${syncedKind.path}`,
    paths: [syncedKind.path],
    title: titlesByDirection[syncedKind.direction],
    help: '',
    when: whenSyncedOrSet([syncedKind.path]),
    answers: ({ catalog }) => {
      if (!supportsSetting(catalog, path)) return []
      const onOffAnswers = [
        { value: 'on', title: t`On` },
        { value: 'off', title: t`Off` },
      ]
      return canBeAuto(catalog, syncedKind)
        ? [{ value: 'auto', title: t`Auto` }, ...onOffAnswers]
        : onOffAnswers
    },
    read: ({ view }) => toAnswer(getAtPath(view.effectiveValues, path) ?? false),
    applyAnswer: ({ catalog }, answer) => {
      const settingValue = toSettingValue(answer)
      const defaultValue = getAtPath(catalog.defaults, path) ?? false
      const override = settingValue === defaultValue ? undefined : settingValue
      return [buildSetOrUnsetEdit(syncedKind.path, override)]
    },
  }
}

function canBeAuto(catalog: Catalog, { path }: SyncedKind): boolean {
  return findChartSetting(catalog, path.split('.'))?.type === 'string|boolean'
}

/** Returns null if the value of the setting matches no answer. */
function toAnswer(settingValue: unknown): 'auto' | 'on' | 'off' | null {
  if (settingValue === 'auto') return 'auto'
  if (settingValue === true || settingValue === 'true') return 'on'
  if (settingValue === false || settingValue === 'false') return 'off'
  return null
}

function toSettingValue(answer: string): 'auto' | boolean {
  if (answer === 'auto') return 'auto'
  return answer === 'on'
}
