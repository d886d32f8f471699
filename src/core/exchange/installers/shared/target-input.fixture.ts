import { type Release, defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'
import type { JsonObject } from '../../../text/json.ts'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import type { DerivedView } from '../../../derive-values.ts'
import { redact } from '../../../cluster/secrets/redact.ts'
import { downloadFormatIds, getDownloadFormat } from '../targets.ts'
import type { DownloadInput } from './target.ts'

interface Choices {
  readonly chart?: string
  readonly release?: Partial<Release>
  readonly overrides?: JsonObject
  readonly split?: boolean
  readonly ociChart?: string
}

/** The input that the page would pass to a target. */
export async function targetInput(
  choices: Choices = {},
): Promise<DownloadInput & { readonly view: DerivedView }> {
  const {
    chart = defaultConfig.chart,
    release = {},
    overrides = {},
    split = false,
    ociChart = null,
  } = choices
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const config = { ...defaultConfig, chart, release: { ...defaultConfig.release, ...release }, overrides }
  const view = derive(config, version)
  return {
    config,
    catalog: version.catalog,
    view,
    secrets: split ? redact(view.minimalOverrides) : null,
    options: { ociChart },
  }
}

export const targets = downloadFormatIds.map((id) => ({ ...getDownloadFormat(id), id }))

/** Values that suggest a host cluster without internet access. */
export const offlineValues: JsonObject = {
  controlPlane: { advanced: { defaultImageRegistry: 'registry.example' } },
  telemetry: { enabled: false },
}
