import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { formatPath, getAtPath, isPathPrefix, splitDottedPath } from '../../text/values/tree.ts'
import { getDottedNewKey, type LegacyRow, type NewKey } from './row.ts'
import { legacyKeyMappings } from './rows.ts'

// Finds the new paths of single settings from before 0.20, in values that otherwise have the current format.

export interface RenamedSetting {
  readonly row: LegacyRow
  readonly oldPath: Path
  readonly newPath: Path
  /** Undefined if the old value had no effect, and null if it cannot be converted. */
  readonly newValue: Json | undefined
}

interface TargetChart {
  readonly distro: string
  readonly hasSetting: (path: Path) => boolean
}

/** Lists the old settings at or below a path. A section has no new path: its keys were split up. */
export function listRenamedSettings(
  values: JsonObject,
  path: Path,
  { distro, hasSetting }: TargetChart,
): readonly RenamedSetting[] {
  const toPath = (key: NewKey): Path => splitDottedPath(getDottedNewKey(key).replace('{distro}', distro))
  const [topLevelKey = ''] = path
  return legacyKeyMappings
    .filter(({ from }) => from.startsWith(topLevelKey))
    .flatMap((row) => {
      const oldPath = splitDottedPath(row.from)
      const oldValue = getAtPath(values, oldPath)
      if (oldValue === undefined || !isPathPrefix(path, oldPath)) return []
      if (row.distros?.every((name) => name !== distro)) return []
      const newKey = row.to?.find((key) => hasSetting(toPath(key)))
      if (newKey === undefined) return []
      const convert = typeof newKey === 'string' ? row.convert : newKey[1]
      return { row, oldPath, newPath: toPath(newKey), newValue: convert ? convert(oldValue) : oldValue }
    })
}

const maxDescribedSettings = 5

export function describeRenamedSettings(settings: readonly RenamedSetting[]): string {
  const oldNames = [...new Set(settings.map(({ row }) => row.from))]
  const sentences = oldNames.slice(0, maxDescribedSettings).map((settingName) => {
    const newSettingNames = settings
      .filter(({ row }) => row.from === settingName)
      .map(({ newPath }) => formatPath(newPath))
      .join(', ')
    return t`${settingName} is now ${newSettingNames}.`
  })
  return sentences.join(' ')
}
