import { isObject, type Json, isSameJson, type Config } from '../../../core/index.ts'
import { formatChartChoice } from '../../../core/chart/releases/resolve-version.ts'
import { pluralSuffix, t } from '../../../i18n/index.ts'
import { getWizardState } from '../state/store.ts'

// Small helpers that describe, name and compare whole configurations.

function countLeaves(value: Json): number {
  if (!isObject(value)) return 1
  return Object.values(value).reduce<number>((sum, child) => sum + countLeaves(child), 0)
}

/** Counts the settings in some values: `1 setting`, `12 settings`. A list counts as one. */
export function formatSettingCount(values: Json): string {
  const count = countLeaves(values)
  return t`${count} setting${pluralSuffix(count)}`
}

/** Describes a configuration in one line: `my-vcluster in team-a, chart 0.36, 12 settings`. */
export const describeConfig = (config: Config): string =>
  t`${config.release.name} in ${config.release.namespace}, chart ${formatChartChoice(config)}, ${formatSettingCount(config.overrides)}`

/** Matches a run of characters that are unsafe in a file name, such as `: ` in `a: b`. */
const unsafeCharactersPattern = /[^\w.-]+/g

/** Returns the base name for downloads: the release name without characters that file systems reject. */
export function buildDownloadBaseName({ config }: { readonly config: Config } = getWizardState()): string {
  return config.release.name.replaceAll(unsafeCharactersPattern, '-') || 'vcluster'
}

export function isSameConfig(first: Config, second: Config): boolean {
  return isSameJson(toComparableJson(first), toComparableJson(second))
}

function toComparableJson(config: Config): Json {
  // `aside` holds earlier answers, to restore the user's values if an answer is selected again.
  const earlierAnswers = config.aside
  const answersWithUserEdits = earlierAnswers.filter(hasUserEditsToRestore)
  // The cast is safe, because a config is plain JSON.
  return { ...config, aside: answersWithUserEdits } as unknown as Json
}

/** An answer whose values the user never edited has nothing to restore. */
function hasUserEditsToRestore(earlierAnswer: Config['aside'][number]): boolean {
  const { plain: valuesWrittenByAnswer, wanted: userValues } = earlierAnswer
  return !isSameJson(valuesWrittenByAnswer, userValues)
}
