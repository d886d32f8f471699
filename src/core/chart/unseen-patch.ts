import { t } from '../../i18n/index.ts'
import { toMinor } from '../text/formats/minor.ts'
import type { JsonObject, Path } from '../text/json.ts'
import { formatPath, getAtPath, splitDottedPath } from '../text/values/tree.ts'
import type { Catalog } from './catalog/catalog.ts'
import { findChartSetting, supportsSetting, listSchemaKeys } from './catalog/fields.ts'
import { findSettingInOtherVersions } from './catalog/other-versions.ts'
import { canRenderChartExactly, mayHaveBackports } from './catalog/seen-releases.ts'
import { settingsRejectedOnlyBy036 } from './facts/patch-settings.ts'
import type { Chart } from './render/chart.ts'

// vCluster copies new settings to the patch releases of older minor versions. So a patch release that we have
// not seen may have a "backport": a setting that the built-in chart lacks, but a later chart has.

export interface PatchChart {
  readonly catalog: Catalog
  readonly chart: Chart
  /** For a patch release that we have not seen: the catalogs of later packages. */
  readonly laterCatalogs?: readonly Catalog[]
}

export const isUnknownKey = (catalog: Catalog, path: Path = []): boolean =>
  path.length > 0 && findChartSetting(catalog, path) === null

function isPossibleBackport({ catalog, laterCatalogs = [] }: PatchChart, path: Path = []): boolean {
  if (!mayHaveBackports(catalog) || !isUnknownKey(catalog, path)) return false
  if (findSettingInOtherVersions(toMinor(catalog.chartVersion), path)?.isTooNew) return true
  // A section without a schema accepts any key, which proves nothing.
  return laterCatalogs.some(
    (later) =>
      listSchemaKeys(later, path.slice(0, -1)).includes(path.at(-1) ?? '') && supportsSetting(later, path),
  )
}

/** Lets the chart of an unseen patch release accept backports. Other unknown keys are still rejected. */
export function tolerateBackports(loadedChart: PatchChart): PatchChart {
  const { catalog, chart } = loadedChart
  if (canRenderChartExactly(catalog)) return loadedChart
  const validate: typeof chart.validate = (values, version) =>
    chart
      .validate(values, version)
      .filter(({ path }) => !isPossibleBackport(loadedChart, path))
      .map((rejection) =>
        isUnknownKey(catalog, rejection.path)
          ? { ...rejection, message: appendPackageAdvice(rejection.message, catalog) }
          : rejection,
      )
  const render: typeof chart.render = (input) =>
    chart.render({ ...input, acceptsBackports: mayHaveBackports(catalog) })
  return { ...loadedChart, chart: { ...chart, validate, render } }
}

/** Lists the settings in the effective values that only `tolerateBackports` lets pass. */
export function listBackports(
  loadedChart: PatchChart,
  values: JsonObject,
): readonly { readonly path: Path; readonly message: string }[] {
  const { catalog, chart } = loadedChart
  if (!mayHaveBackports(catalog)) return []
  const newPaths = chart
    .validate(values, catalog.chartVersion)
    .map(({ path = [] }) => path)
    .filter((path) => isPossibleBackport(loadedChart, path))
  const restoredPaths = settingsRejectedOnlyBy036
    .map(splitDottedPath)
    .filter((path) => toMinor(catalog.chartVersion) === '0.36' && getAtPath(values, path) !== undefined)
  return [...newPaths, ...restoredPaths].map((path) => ({
    path,
    message: appendPackageAdvice(
      t`${formatPath(path)} is not checked: a later chart has it, but Helm may reject it.`,
      catalog,
    ),
  }))
}

export function appendPackageAdvice(message: string, { chartVersion }: Catalog): string {
  const advice = t`We have not seen chart ${chartVersion}, so check with its package (--charts on the command line).`
  return message.includes(advice) ? message : `${message} ${advice}`
}
