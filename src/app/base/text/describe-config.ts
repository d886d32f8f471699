import { isObject, type Json, isSameJson } from '../../../core/index.ts'
import { pluralSuffix, t } from '../../../i18n/index.ts'
import { getWizardState } from '../state/store.ts'
import type { Config } from '../../../core/config.ts'

// Small helpers that describe, name and compare whole configurations.

const countLeaves = (value: Json): number =>
  isObject(value) ? Object.values(value).reduce<number>((sum, child) => sum + countLeaves(child), 0) : 1

/** Counts the settings in some values: `1 setting`, `12 settings`. A list counts as one. */
export function formatSettingCount(values: Json): string {
  const count = countLeaves(values)
  return t`${count} setting${pluralSuffix(count)}`
}

/** Describes a configuration in one line: `my-vcluster in team-a, chart 0.36, 12 settings`. */
export const describeConfig = ({ release, chart, overrides }: Config): string =>
  t`${release.name} in ${release.namespace}, chart ${chart}, ${formatSettingCount(overrides)}`

/** Base name for downloads: the release name without characters that file systems reject. */
export const buildDownloadBaseName = ({ config }: { readonly config: Config } = getWizardState()): string =>
  config.release.name.replaceAll(/[^\w.-]+/g, '-') || 'vcluster'

/**
 * Converts a config to JSON for comparing it. `aside` holds earlier choices of the user, each with the values
 * that the choice writes (`plain`) and those that the user had (`wanted`). If both are equal, there is
 * nothing to restore, so the entry is ignored. The cast is safe: a config is plain JSON.
 */
const toComparableJson = (config: Config): Json =>
  ({
    ...config,
    aside: config.aside.filter(({ plain, wanted }) => !isSameJson(plain, wanted)),
  }) as unknown as Json

/** Whether two configurations are equal. */
export const isSameConfig = (a: Config, b: Config): boolean =>
  isSameJson(toComparableJson(a), toComparableJson(b))
