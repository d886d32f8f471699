import { t } from '../../i18n/index.ts'
import { findSimilarName, findChartSetting } from '../../core/chart/catalog/fields.ts'
import {
  type KnownSettingsTree,
  type Lifetime,
  settingRemovedInPatch,
} from '../../core/chart/catalog/lifetimes.ts'
import { compareMinors, formatChartVersion } from '../../core/text/formats/minor.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { formatPath, getAtPath } from '../../core/text/values/tree.ts'
import { type SettingKey, walkSettingKeys } from '../../core/text/values/walk-setting-keys.ts'
import { isLegacySettingPath, findEnabledDistro } from '../legacy/legacy-format.ts'
import { existsInMinor, findKnownSettingNode } from '../versions/minors.ts'
import type { ImportNote } from '../result.ts'
import { detectValuesFormat } from '../versions/values-format.ts'
import { loadListedChart } from '../../core/chart/releases/load-listed.ts'
import { describeRenamedSettings, listRenamedSettings } from '../../core/chart/legacy/renamed-settings.ts'
import { legacyKeyRenames } from '../../core/chart/legacy/rows.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'

// Explains the "unknown" keys of imported values, which are the keys that the target chart does not have.
// Such a key belongs to another chart version, comes from the legacy format before 0.20, or is a typo.

/** The chart version against which the keys are checked. */
interface TargetChart {
  readonly minor: string
  /** The settings of all minor versions since 0.20. */
  readonly knownSettings: KnownSettingsTree
}

/** Nobody reads more notes than this. */
const maxNotes = 100

/**
 * Returns a note for each key that a minor version lacks, with a suggestion or the version that added or
 * removed it. The keys stay in the values.
 */
export async function listUnknownKeyNotes(
  values: JsonObject,
  knownSettings: KnownSettingsTree,
  minor: string,
): Promise<readonly ImportNote[]> {
  const packageCatalog = (await loadListedChart(minor))?.catalog
  const chart: TargetChart = { minor, knownSettings }
  const isCurrentFormat = detectValuesFormat(values, knownSettings) === 'current'
  const isInTargetChart = (key: SettingKey): boolean =>
    packageCatalog
      ? findChartSetting(packageCatalog, key.path) !== null
      : existsInMinor(key.settingInAnyMinor, minor)
  // The walk only descends into keys of the target chart, so an unknown section gets a single note.
  const visitedKeys = walkSettingKeys(values, knownSettings, isInTargetChart)
  const notes: ImportNote[] = []
  for (const key of visitedKeys) {
    if (isInTargetChart(key) || hasExternalPlaceholder(key.path.at(-1))) continue
    if (notes.length === maxNotes) {
      notes.push({ kind: 'unknown', path: [], message: t`There are more unknown keys than listed here.` })
      break
    }
    const legacyMessage = explainRenamedLegacyKey(key, values, chart)
    const message = legacyMessage ?? explainUnknownKey(key, getAtPath(values, key.path) ?? null, chart)
    const note: ImportNote = { kind: 'unknown', path: key.path, message }
    // A "stray" legacy key is one that was left behind in values that otherwise have the current format. The
    // command line reports such a key, while it leaves other unknown keys to the rules.
    const isStrayLegacyKey = isCurrentFormat && legacyMessage !== null
    notes.push(isStrayLegacyKey ? { ...note, isAboutLegacyKey: true } : note)
  }
  return notes
}

/** Returns null unless a key exists only in the legacy format, and the chart has its settings elsewhere. */
function explainRenamedLegacyKey(
  key: SettingKey,
  values: JsonObject,
  { minor, knownSettings }: TargetChart,
): string | null {
  if (key.settingInAnyMinor) return null
  const settings = listRenamedSettings(values, key.path, {
    distro: findEnabledDistro(values) ?? 'k8s',
    hasSetting: (path) => existsInMinor(findKnownSettingNode(knownSettings, path), minor),
  })
  if (settings.length === 0) return null
  const isSection = settings.some(({ oldPath }) => oldPath.length > key.path.length)
  if (isSection) return `${t`This is the format before 0.20.`} ${describeRenamedSettings(settings)}`
  const newNames = settings.map(({ newPath }) => formatPath(newPath)).join(', ')
  return t`This is the format before 0.20; the setting is now ${newNames}.`
}

/** Returns the first and the last minor version with the key; undefined if no version since 0.20 has it. */
function findLifetime(key: SettingKey): Lifetime | undefined {
  return key.settingInAnyMinor?.data ?? undefined
}

function explainUnknownKey(key: SettingKey, value: Json, chart: TargetChart): string {
  const { path, removedInVersions } = settingRemovedInPatch
  if (formatPath(key.path) === path)
    return t`Charts ${removedInVersions[0]} and ${removedInVersions[1]} removed this setting.`
  const { minor } = chart
  const setting = key.settingInAnyMinor
  const lifetime = findLifetime(key)
  if (!setting || !lifetime) return explainTypoOrLegacyKey(key, chart)
  // A package can lack a setting that our table expects in its version.
  if (existsInMinor(setting, minor)) return t`Chart ${formatChartVersion(minor)} does not have this setting.`
  const firstMinor = lifetime.first
  const lastMinor = lifetime.last ?? ''
  // The chart lacks the setting. So if the chart is not too old for the setting, it is too new.
  const wasRemoved = compareMinors(minor, firstMinor) >= 0
  if (wasRemoved)
    return t`Chart ${formatChartVersion(minor)} no longer has this setting; ${lastMinor} is the last with it.`

  const sentences = [
    t`Chart ${formatChartVersion(minor)} does not have this setting yet; ${firstMinor} is the first with it.`,
  ]
  const newerChild = findNewestChildSetting(value, setting, firstMinor)
  if (newerChild) {
    const childPath = formatPath([...key.path, ...newerChild.relativePath])
    sentences.push(t`${childPath} needs ${newerChild.firstMinor}.`)
  }
  return sentences.join(' ')
}

/**
 * Finds the setting in a section's values that needs the newest chart. Returns null if none was added later
 * than the section itself.
 */
function findNewestChildSetting(
  sectionValues: Json,
  section: KnownSettingsTree,
  sectionFirstMinor: string,
): { relativePath: Path; firstMinor: string } | null {
  let newestChild = null
  let newestMinor = sectionFirstMinor
  for (const child of walkSettingKeys(sectionValues, section)) {
    const firstMinor = findLifetime(child)?.first
    if (firstMinor && compareMinors(firstMinor, newestMinor) > 0) {
      newestChild = { relativePath: child.path, firstMinor }
      newestMinor = firstMinor
    }
  }
  return newestChild
}

/** Explains a key that no chart version since 0.20 has. */
function explainTypoOrLegacyKey(key: SettingKey, chart: TargetChart): string {
  const isOldSection = legacyKeyRenames.some(({ from }) => from.startsWith(`${formatPath(key.path)}.`))
  if (isOldSection) return t`This is the format before 0.20.`
  const similarName = findSimilarSiblingName(key, chart.minor)
  if (similarName !== null) {
    const suggestion = t`Did you mean "${similarName}"?`
    return [t`No chart version has this setting.`, suggestion].join(' ')
  }
  return isLegacySettingPath(key.path)
    ? t`This is the format before 0.20, and later charts do not have this setting.`
    : t`No chart version has this setting.`
}

/** In the tree of known settings, this name stands for any key of a map. */
const wildcardName = '*'

/**
 * Finds the setting in the same section that a mistyped key probably means. Returns null if none is similar.
 */
function findSimilarSiblingName({ path, parent }: SettingKey, minor: string): string | null {
  const siblingNames: string[] = []
  for (const [name, setting] of parent.children) {
    if (name !== wildcardName && existsInMinor(setting, minor)) siblingNames.push(name)
  }
  return findSimilarName(path.at(-1) ?? '', siblingNames)
}
