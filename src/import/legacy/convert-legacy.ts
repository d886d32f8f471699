import { t } from '../../i18n/index.ts'
import type { Catalog } from '../../core/chart/catalog/catalog.ts'
import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { isObject, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath, setAtPath, read } from '../../core/text/values/tree.ts'
import { findKnownSettingNode } from '../versions/minors.ts'
import { convertSyncerFlags } from './convert-flags.ts'
import { convertLegacyRow, noteQuotedFalse } from './convert-row.ts'
import { type ConversionDraft, type LegacyNote, startConversionDraft } from './draft.ts'
import { isLegacySettingPath, speciallyConvertedLegacyKeys, findEnabledDistro } from './legacy-format.ts'
import { removeLegacyDefaults } from './remove-defaults.ts'
import type { LegacyRow, LegacyDistro } from '../../core/chart/legacy/row.ts'
import { legacyKeyMappings } from '../../core/chart/legacy/rows.ts'
import { isEmptyLegacyValue, readAsTemplateCondition } from './value-types.ts'

// Converts the values of charts before 0.20, which had another format. Most keys are converted by the table
// `legacyKeyMappings`, in which each row maps an old key to its current path. Every step writes new values
// and notes for the user to a shared draft.

export interface ConvertedValues {
  readonly values: JsonObject
  readonly notes: readonly LegacyNote[]
}

/**
 * Converts a values file of a chart before 0.20 to the format of the target chart. Settings that the target
 * chart no longer has go to their last known path. Settings without any equivalent, and keys of neither
 * format, are reported in notes. Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31, and the
 * values of charts/* at v0.19.10.
 */
export function convertWholeLegacyFile(
  writtenValues: JsonObject,
  legacyDistro: LegacyDistro,
  targetCatalog: Catalog,
  knownSettings: KnownSettingsTree,
): ConvertedValues {
  // Current charts have no distribution `eks`, so `k8s` takes its place.
  const targetDistro = legacyDistro === 'eks' ? 'k8s' : legacyDistro
  const draft = startConversionDraft(targetDistro, targetCatalog, knownSettings)
  const legacyValues = removeLegacyDefaults(normalizeSwitches(writtenValues, draft), draft)
  draft.writeValue(['controlPlane', 'distro', draft.distro, 'enabled'], true)
  // Such values were written for a current chart, so the defaults of the old one never applied.
  const isForCurrentChart = findEnabledDistro(writtenValues) !== undefined
  if (!isForCurrentChart) keepOldPodManagementPolicy(draft)
  const rows = legacyKeyMappings.filter(({ distros }) => !distros || distros.includes(legacyDistro))
  convertKnownKeys(legacyValues, rows, draft)
  // The old charts for k8s and eks deployed etcd unless it was embedded. Current charts need a setting for
  // that.
  const hadDeployedEtcd =
    draft.distro === 'k8s' &&
    getAtPath(legacyValues, ['embeddedEtcd', 'enabled']) !== true &&
    !enablesCurrentStore(writtenValues) &&
    (!isForCurrentChart || Object.hasOwn(writtenValues, 'etcd'))
  if (hadDeployedEtcd) draft.writeValue(['controlPlane', 'backingStore', 'etcd', 'deploy', 'enabled'], true)
  keepOrDropOtherKeys(legacyValues, rows, draft, knownSettings)
  return { values: draft.getValues(), notes: draft.notes }
}

/**
 * Converts a few old settings instead of a whole values file, so it adds no settings of its own. Returns null
 * if something would be lost, or depends on the distribution.
 */
export function convertLegacyExcerpt(
  writtenValues: JsonObject,
  targetCatalog: Catalog,
  knownSettings: KnownSettingsTree,
): ConvertedValues | null {
  // An excerpt names no distribution. Any one will do, because a result that depends on it is rejected below.
  const draft = startConversionDraft('k8s', targetCatalog, knownSettings)
  const rowsForAllDistros = legacyKeyMappings.filter(({ distros }) => !distros)
  convertKnownKeys(normalizeSwitches(writtenValues, draft), rowsForAllDistros, draft)
  // Unlike for a whole file, this step gets the values as written. So a key of the excerpt that already has
  // the current format is not altered.
  keepOrDropOtherKeys(writtenValues, rowsForAllDistros, draft, knownSettings)

  // The notes tell what has happened to each setting. A setting that went to its new path has a note of the
  // kind `converted`. Any other note means a loss or a warning.
  const { notes } = draft
  const isCleanConversion = notes.length > 0 && notes.every(({ kind }) => kind === 'converted')
  const values = draft.getValues()
  const dependsOnDistro = getAtPath(values, ['controlPlane', 'distro']) !== undefined
  return isCleanConversion && !dependsOnDistro ? { values, notes } : null
}

/**
 * Turns the values of all switches into booleans. A switch is a key named `enabled` or `enable`. As in an
 * `if` of the old templates, every non-empty text is true, even "false". This step comes first, because the
 * conversion of other keys depends on the switches.
 */
function normalizeSwitches(legacyValues: JsonObject, draft: ConversionDraft): JsonObject {
  let normalizedValues = legacyValues
  for (const key of listSwitchKeys()) {
    const path = key.split('.')
    const value = getAtPath(normalizedValues, path)
    if (value === undefined) continue
    if (value === 'false') noteQuotedFalse(path, draft)
    normalizedValues = setAtPath(normalizedValues, path, readAsTemplateCondition(value))
  }
  return normalizedValues
}

/** Matches the end of `ingress.enabled` or `openshift.enable`. */
const switchKeyPattern = /\.enabled?$/

/** Lists the dotted keys of all old switches on which the conversion depends. */
function listSwitchKeys(): readonly string[] {
  // A row names the old key that it converts. If the old chart used that key only when a second key had a
  // certain value, the `condition` of the row names the second key.
  const keysInRows = legacyKeyMappings.flatMap(({ from: legacyKey, condition }) =>
    condition ? [legacyKey, condition.path] : [legacyKey],
  )
  const switchesReadInThisFile = [
    'embeddedEtcd.enabled',
    'proxy.metricsServer.nodes.enabled',
    'proxy.metricsServer.pods.enabled',
  ]
  return [...keysInRows.filter((key) => switchKeyPattern.test(key)), ...switchesReadInThisFile]
}

function enablesCurrentStore(values: JsonObject): boolean {
  return ['etcd', 'database']
    .flatMap((kind) => Object.values(read.object(values, ['controlPlane', 'backingStore', kind])))
    .some((store) => read.isTrue(store, ['enabled']))
}

function keepOldPodManagementPolicy(draft: ConversionDraft): void {
  const path = ['controlPlane', 'statefulSet', 'scheduling', 'podManagementPolicy']
  draft.writeValue(path, 'OrderedReady')
  draft.noteCaution(
    t`Added to match the old chart: Kubernetes does not allow this to change on an existing StatefulSet.`,
    path,
  )
}

/**
 * Converts the keys that have a row, and the keys that need code of their own: syncer flags and the metrics
 * proxy.
 */
function convertKnownKeys(
  legacyValues: JsonObject,
  rows: readonly LegacyRow[],
  draft: ConversionDraft,
): void {
  for (const row of rows) convertLegacyRow(row, legacyValues, draft)
  convertSyncerFlags(legacyValues, draft)
  convertMetricsProxy(legacyValues, draft)
}

/**
 * The old proxy was off unless one of its two parts was enabled; the new one is fully on unless a part is
 * disabled.
 */
function convertMetricsProxy(legacyValues: JsonObject, draft: ConversionDraft): void {
  const oldPath = ['proxy', 'metricsServer']
  const newPath = ['integrations', 'metricsServer']
  const hasNodeMetrics = getAtPath(legacyValues, [...oldPath, 'nodes', 'enabled']) === true
  const hasPodMetrics = getAtPath(legacyValues, [...oldPath, 'pods', 'enabled']) === true
  if (!hasNodeMetrics && !hasPodMetrics) return
  draft.writeValue([...newPath, 'nodes'], hasNodeMetrics)
  draft.writeValue([...newPath, 'pods'], hasPodMetrics)
  draft.writeValue([...newPath, 'enabled'], true)
  draft.noteMoved(oldPath, newPath)
}

/**
 * Handles the keys that `convertKnownKeys` does not convert: keeps them if they already have the current
 * format, and otherwise drops them.
 */
function keepOrDropOtherKeys(
  legacyValues: JsonObject,
  rows: readonly LegacyRow[],
  draft: ConversionDraft,
  knownSettings: KnownSettingsTree,
): void {
  // These are the keys that `convertKnownKeys` handles: those with a row, the syncer flags and the metrics
  // proxy.
  const mappedKeys = new Set([...rows.map(({ from }) => from), ...speciallyConvertedLegacyKeys])
  const visitSection = (section: JsonObject, sectionPath: Path): void => {
    for (const [key, value] of Object.entries(section)) {
      const path = [...sectionPath, key]
      // A single key with a dot, such as `"sync.nodes"`, only looks like a mapped path.
      const isMapped = !key.includes('.') && mappedKeys.has(path.join('.'))
      if (isMapped || isEmptyLegacyValue(value)) continue
      const isLegacySection = isLegacySettingPath(path) && isObject(value)
      if (isLegacySection) {
        visitSection(value, path)
      } else if (findKnownSettingNode(knownSettings, path)) {
        draft.writeValue(path, value)
        draft.noteCaution(t`This already has the current format and is unchanged.`, path)
      } else {
        draft.noteDropped(path, explainUnmappedKey(path))
      }
    }
  }
  visitSection(legacyValues, [])
}

function explainUnmappedKey(path: Path): string {
  if (isLegacySettingPath(path)) return t`The chart of this distribution did not have this setting.`
  return t`Charts before 0.20 did not have this setting either.`
}
