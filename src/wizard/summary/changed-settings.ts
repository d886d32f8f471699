import { asList, getAtPath, groupItems, type Json, type JsonObject, type Path } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { findTitledSetting, nameSetting } from '../help/setting-name.ts'
import {
  buildSettingControl,
  type ChangeEntry,
  type ChangeLine,
  describeValues,
  describeWithoutValues,
} from './change-line.ts'
import { describeNamedItems } from './changed-items.ts'
import { findManifest } from './changed-steps.ts'
import type { SettingOrManifest } from './settings.ts'

// Describes the changes to a running virtual cluster that no answer explains, by their settings.

/** The effective values of both releases. They are compared as they are, and shown only masked. */
export interface ChangedValues {
  readonly before: JsonObject
  readonly after: JsonObject
  readonly maskedBefore: JsonObject
  readonly maskedAfter: JsonObject
  readonly settings: readonly SettingOrManifest[]
}

/** With more changed keys, items or manifests in one setting, a line only counts them. */
const maxLinesPerSetting = 6

export function describeSettings(
  settings: readonly SettingOrManifest[],
  values: ChangedValues,
): readonly ChangeEntry[] {
  const groups = groupItems(settings, ({ path }) => JSON.stringify(findTitledSetting(path)))
  return [...groups.values()].flatMap((group) => {
    const settingPath = findTitledSetting(group[0]?.path ?? [])
    const row = { title: nameSetting(settingPath), control: buildSettingControl(settingPath) }
    const buildEntries = (namesItems: boolean) =>
      group.flatMap((setting) =>
        buildLines(setting, settingPath, values, { namesItems }).map((line) => ({
          ...row,
          line,
          paths: [setting.path],
        })),
      )
    const entries = buildEntries(true)
    if (entries.length <= maxLinesPerSetting) return entries
    // The many items of one list must not hide the values beside it.
    if (group.length > 1 && group.length <= maxLinesPerSetting) return buildEntries(false)
    const line = { title: t`${entries.length} entries`, ...describePart(settingPath, values) }
    return [{ ...row, line, paths: group.map(({ path }) => path) }]
  })
}

const describePart = (path: Path, { before, after }: ChangedValues) =>
  describeWithoutValues(getAtPath(before, path), getAtPath(after, path))

/** Matches the key of a map of labels, such as `nodeSelector` or `matchLabels`. */
const labelMapPattern = /(?:labels|annotations|selector)$/i

function buildLines(
  { path, manifestKey, value }: SettingOrManifest,
  settingPath: Path,
  values: ChangedValues,
  { namesItems }: { readonly namesItems: boolean },
): readonly ChangeLine[] {
  if (manifestKey !== undefined) {
    const oldManifest = findManifest(values.before, path, manifestKey)?.elements[0]
    return [{ title: nameManifest(manifestKey), ...describeWithoutValues(oldManifest, value) }]
  }
  const compared = {
    before: getAtPath(values.before, path),
    after: getAtPath(values.after, path),
    maskedBefore: getAtPath(values.maskedBefore, path),
    maskedAfter: getAtPath(values.maskedAfter, path),
  }
  const title = path.slice(settingPath.length).join('.')
  const isEmptyTextSet = title !== '' && labelMapPattern.test(path.at(-2) ?? '')
  const words = describeValues(
    omitKeptTexts(compared.maskedBefore, compared.before, compared.after),
    omitKeptTexts(compared.maskedAfter, compared.after, compared.before),
    { isEmptyTextSet },
  )
  if (words) return [{ title, ...words }]
  const itemLines = namesItems ? describeNamedItems(compared) : []
  if (itemLines.length > 0)
    return itemLines.map((line) => ({ ...line, title: `${title} ${line.title}`.trim() }))
  // The inner keys of a rule, such as `requiredDuringSchedulingIgnoredDuringExecution`, tell a reader little.
  const partPath = path.slice(0, settingPath.length + 1)
  return [{ title: partPath[settingPath.length] ?? '', ...describePart(partPath, values) }]
}

/** A masked flag that stays in its list must not hide the flags that are added or removed beside it. */
function omitKeptTexts(
  masked: Json | undefined,
  list: Json | undefined,
  otherList: Json | undefined,
): Json | undefined {
  if (!Array.isArray(masked)) return masked
  const keptTexts = new Set<Json | undefined>(asList(otherList).filter((item) => typeof item === 'string'))
  return masked.filter((_, index) => !keptTexts.has(asList(list)[index]))
}

/** Turns `CronJob/{{ .Release.Name }}-backup` into `CronJob backup`. A key without a name is a whole text. */
function nameManifest(manifestKey: string): string {
  const [kind = '', ...nameParts] = manifestKey.split('/')
  const name = nameParts.join('/')
  return `${kind} ${/\n|: /.test(name) ? '' : name.replace(/\{\{[^{}]*\}\}-?/g, '')}`.trim()
}
