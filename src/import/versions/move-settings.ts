import { t } from '../../i18n/index.ts'
import type { Catalog } from '../../core/chart/catalog/catalog.ts'
import { describeSettingOfLaterPatch } from '../../core/chart/catalog/later-patch.ts'
import { loadExactCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { migrateValues, type SettingMove } from '../../core/chart/catalog/migrate.ts'
import { applyMove, findSettingMove } from '../../core/chart/catalog/moves.ts'
import { type SettingKey, walkSettingKeys } from '../../core/text/values/walk-setting-keys.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { patchValuesText } from '../../core/text/values/patch/patch-text.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import {
  diffValues,
  isSameJson,
  formatPath,
  getAtPath,
  read,
  setAtPath,
  unsetAtPath,
} from '../../core/text/values/tree.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { convertLegacyExcerpt } from '../legacy/convert-legacy.ts'
import { isLegacySettingPath } from '../legacy/legacy-format.ts'
import { listCompatibleMinors, existsInMinor } from './minors.ts'
import { listUnknownKeyNotes } from '../notes/unknown-key-notes.ts'
import type { ImportedRelease, ImportNote } from '../result.ts'
import { formatChartVersion, isChartPackageId } from '../../core/text/formats/minor.ts'
import { findChartSetting } from '../../core/chart/catalog/fields.ts'

// Moves the settings of an imported release to the paths that its target chart version uses, and explains
// each change in a note.

type ValuesWithNotes = Pick<ImportedRelease, 'values' | 'notes'>

/** The chart version to which the settings are moved. */
interface TargetChart {
  readonly catalog: Catalog
  /** All settings, each with the chart versions that have it. */
  readonly knownSettings: KnownSettingsTree
}

/**
 * Migrates the values and their text, with a note for each moved or dropped setting. Misspelled keys and
 * settings of later charts stay where they are, and are noted as unknown.
 * @param version the patch release of the target, if one is stated
 */
export async function migrateSettingsToTargetMinor(
  release: ImportedRelease,
  version = release.exactChartVersion,
): Promise<ImportedRelease> {
  const { targetMinor } = release
  const [catalog, knownSettings] = await Promise.all([
    loadExactCatalog(targetMinor, version),
    loadKnownSettingsTree(),
  ])
  // A key that looks misplaced may be a new setting of a chart that we lack.
  if (!catalog || release.missingChartVersion) return release

  // First apply the known changes between chart versions. Keys that are still unknown after that may be
  // misplaced, or from before 0.20.
  const migration = migrateValues(release.values, catalog)
  const { values, notes: unknownKeyMoveNotes } = moveUnknownKeys(migration.values, { catalog, knownSettings })
  const changeNotes = [
    ...migration.moves.map(createMoveNote),
    ...migration.droppedPaths.map((path) => createDropNote(path, targetMinor)),
    ...listDistroNotes(release.values, values),
    ...unknownKeyMoveNotes,
    ...listLaterPatchNotes(values, catalog),
  ]
  if (changeNotes.length === 0) return release

  // The notes about unknown keys are outdated now, so they are computed again.
  const stillValidNotes = release.notes.filter(({ kind }) => kind !== 'unknown')
  return {
    ...release,
    values,
    valuesFileText: updateValuesFileText(release.valuesFileText, values),
    compatibleMinors: listCompatibleMinors(values, knownSettings),
    notes: [
      ...stillValidNotes,
      ...changeNotes,
      ...(await listUnknownKeyNotes(values, knownSettings, targetMinor)),
    ],
  }
}

function moveUnknownKeys(originalValues: JsonObject, chart: TargetChart): ValuesWithNotes {
  let values = originalValues
  const notes: ImportNote[] = []
  for (const path of findUnknownPaths(originalValues, chart)) {
    const result = moveUnknownKey(values, path, chart)
    if (!result) continue
    values = result.values
    notes.push(...result.notes)
  }
  return { values, notes }
}

/** Lists the paths that the chart does not have. Paths below them are not listed. */
function findUnknownPaths(values: JsonObject, { catalog, knownSettings }: TargetChart): readonly Path[] {
  const isKnown = ({ settingInAnyMinor, path }: SettingKey): boolean =>
    isChartPackageId(catalog.minor)
      ? findChartSetting(catalog, path) !== null
      : existsInMinor(settingInAnyMinor, catalog.minor)
  const shouldDescend = isKnown
  const visitedKeys = [...walkSettingKeys(values, knownSettings, shouldDescend)]
  return visitedKeys.filter((key) => !isKnown(key)).map(({ path }) => path)
}

/** Returns null if the key stays where it is. */
function moveUnknownKey(values: JsonObject, path: Path, chart: TargetChart): ValuesWithNotes | null {
  const move = findSettingMove(values, path, chart.catalog)
  if (!move) return moveLegacyKey(values, path, chart)
  // Every move has an edit that removes the old setting. Any further edits add the new one.
  const wouldOnlyDeleteSetting = move.edits.length === 1
  if (wouldOnlyDeleteSetting) return null
  return { values: applyMove(values, move), notes: [createMoveNote(move)] }
}

/**
 * Moves a key from the format before 0.20 to its current path. Returns null if there is no such path, or if
 * it already has another value.
 */
function moveLegacyKey(values: JsonObject, path: Path, chart: TargetChart): ValuesWithNotes | null {
  if (!isLegacySettingPath(path)) return null
  const valuesWithOnlyThisKey = setAtPath({}, path, getAtPath(values, path) ?? null)
  const conversion = convertLegacyExcerpt(valuesWithOnlyThisKey, chart.catalog, chart.knownSettings)
  if (!conversion || findUnknownPaths(conversion.values, chart).length > 0) return null

  const remainingValues = unsetAtPath(values, path)
  const mergedValues = mergeValues(remainingValues, conversion.values)
  const wouldOverwriteValue = diffValues(remainingValues, mergedValues).some(
    (change) => change.before !== undefined,
  )
  return wouldOverwriteValue ? null : { values: mergedValues, notes: conversion.notes }
}

/**
 * Edits the user's YAML text so that it yields the new values. Returns null if there is no text, or if the
 * edit fails.
 */
function updateValuesFileText(text: string | null, values: JsonObject): string | null {
  if (text === null) return null
  const patchedText = patchValuesText(text, values)
  const parsedText = readValues(patchedText)
  return parsedText.ok && isSameJson(parsedText.values, values) ? patchedText : null
}

function createMoveNote(move: SettingMove): ImportNote {
  return { kind: 'converted', path: move.oldPath, message: describeMove(move) }
}

function describeMove({ oldPath, newPaths }: SettingMove): string {
  if (newPaths.length === 0)
    return t`The setting no longer exists. It was off or is not needed, so it was removed.`
  if (isSameJson(newPaths, [oldPath])) return t`The setting has a new format.`
  return t`The setting is now ${newPaths.map(formatPath).join(', ')}.`
}

function createDropNote(path: Path, minor: string): ImportNote {
  const message = t`Chart ${formatChartVersion(minor)} no longer has this setting, so it was removed.`
  return { kind: 'not-converted', path, message }
}

/** Without its setting, a distribution gives way to k8s. */
function listDistroNotes(oldValues: JsonObject, newValues: JsonObject): readonly ImportNote[] {
  return ['k3s', 'k0s'].flatMap((distro): readonly ImportNote[] => {
    const path = ['controlPlane', 'distro', distro, 'enabled']
    if (!read.isTrue(oldValues, path) || read.isTrue(newValues, path)) return []
    const message =
      distro === 'k3s'
        ? t`The distribution changes from k3s to k8s. A running virtual cluster must be converted before 0.33: plan its upgrade first.`
        : t`The distribution changes from k0s to k8s. A running virtual cluster cannot make that change.`
    return [{ kind: 'not-converted', path, message }]
  })
}

/** The notes about unknown keys know only the newest patch release of each minor version. */
const listLaterPatchNotes = (values: JsonObject, catalog: Catalog): readonly ImportNote[] =>
  diffValues({}, values).flatMap(({ path }) => {
    const message = describeSettingOfLaterPatch(catalog, path)
    return message === null ? [] : { kind: 'unknown' as const, path: [], message }
  })
