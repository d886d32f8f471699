import {
  type Catalog,
  getCatalogOfExactVersion,
  loadCatalog,
  chartMinorsNewestFirst,
} from './catalog/catalog.ts'
import { prepareValidation, validateValues } from './catalog/validate.ts'
import type { Chart } from './render/chart.ts'
import type { ChartTemplates, Template } from './render/context.ts'
import { renderTemplates } from './render/render.ts'
import { renderTemplatesCached } from './render/render-once.ts'
import type { LoadedChart } from './render-config.ts'
import { compareMinors } from '../text/formats/minor.ts'
import { builtInEncodings } from '../text/go/encodings.ts'
import type { JsonObject } from '../text/json.ts'
import { coalesceValues } from '../text/values/coalesce.ts'
import { createTrialTemplates } from './render/trial-templates.ts'

// Loads a supported chart version on demand: its catalog (defaults and schema) and its templates, which are
// ported to TypeScript.

/**
 * One importer per minor version, so that a page loads only the templates of the chosen version and their
 * dependencies.
 */
const importers: Readonly<Record<string, () => Promise<{ chart: ChartTemplates }>>> = {
  '0.38': () => import('./render/templates/index.ts'),
  '0.37': () => import('./render/v0.37.ts'),
  '0.36': () => import('./render/v0.36.ts'),
  '0.35': () => import('./render/v0.35.ts'),
  '0.34': () => import('./render/v0.34.ts'),
  '0.33': () => import('./render/v0.33.ts'),
  '0.32': () => import('./render/v0.32.ts'),
  '0.31': () => import('./render/v0.31.ts'),
  '0.30': () => import('./render/v0.30.ts'),
  '0.29': () => import('./render/v0.29.ts'),
  '0.28': () => import('./render/v0.28.ts'),
  '0.27': () => import('./render/v0.27.ts'),
  '0.26': () => import('./render/v0.26.ts'),
  '0.25': () => import('./render/v0.25.ts'),
  '0.24': () => import('./render/v0.24.ts'),
  '0.23': () => import('./render/v0.23.ts'),
  '0.22': () => import('./render/v0.22.ts'),
  '0.21': () => import('./render/v0.21.ts'),
  '0.20': () => import('./render/v0.20.ts'),
}

/** Loads the templates of a chart minor version (`0.36`); null if it is not supported. */
export async function loadTemplates(minor: string): Promise<ChartTemplates | null> {
  const importer = Object.hasOwn(importers, minor) ? importers[minor] : undefined
  return importer ? (await importer()).chart : null
}

/**
 * Loads the catalog and templates of a chart minor version (`0.36`); null if it is not supported.
 * @param runningMinor the minor version of the running virtual cluster. If it differs, that chart and those
 *   in between are loaded too.
 */
export async function loadVersion(minor: string, runningMinor: string = minor): Promise<LoadedChart | null> {
  const [catalog, templates] = await Promise.all([loadCatalog(minor), loadTemplates(minor)])
  if (!catalog || !templates) return null
  const version = { catalog, chart: createBuiltInChart(catalog, templates) }
  if (runningMinor === minor) return version
  return {
    ...version,
    runningChart: await loadVersion(runningMinor),
    intermediateCharts: await loadIntermediateVersions(runningMinor, minor),
  }
}

/**
 * Loads the minor versions strictly between `from` and `to`, oldest first: 0.34 and 0.35 for an upgrade from
 * 0.33 to 0.36.
 */
export async function loadIntermediateVersions(from: string, to: string): Promise<readonly LoadedChart[]> {
  const between = chartMinorsNewestFirst.filter(
    (minor) => compareMinors(minor, from) > 0 && compareMinors(minor, to) < 0,
  )
  const charts = await Promise.all(between.toReversed().map((minor) => loadVersion(minor)))
  return charts.filter((chart) => chart !== null)
}

/**
 * Builds a `Chart`, whose functions merge, validate and render values, from the built-in catalog and
 * templates.
 */
function createBuiltInChart(catalog: Catalog, chart: ChartTemplates): Chart {
  const { chartVersion } = catalog
  return {
    mergeWithDefaults: (overrides, chartRelease) =>
      coalesceValues(getCatalogOfExactVersion(catalog, chartRelease).defaults, overrides),
    validate: (values, chartRelease) =>
      validateValues(getCatalogOfExactVersion(catalog, chartRelease), values),
    render(input) {
      const shownVersion = input.chartVersion ?? chartVersion
      const isOwnMinor = shownVersion.startsWith(`${catalog.minor}.`)
      const chartRelease = input.templatesVersion ?? (isOwnMinor ? shownVersion : chartVersion)
      const fullInput = { ...input, chart, chartVersion: shownVersion, templatesVersion: chartRelease }
      // A trial is a render with one setting changed, to find out which fields that setting affects.
      return input.canSkipConfigYaml
        ? renderTemplates({ ...fullInput, chart: createTrialTemplates(chart) })
        : renderTemplatesCached(fullInput)
    },
    // Runs each part once, so that the first real render is fast. The caller can pause at every `yield`.
    *warmUpInSteps(input) {
      prepareValidation(catalog)
      yield
      const renderTemplate = (file: string, values: JsonObject): void => {
        const templates = { [file]: chart.templates[file] as Template }
        renderTemplates({ ...input, values, chart: { ...chart, templates }, chartVersion })
      }
      // This Secret contains all values as YAML, which is slow to write, so it is warmed up with one section
      // at a time.
      for (const [key, section] of Object.entries(input.values)) {
        renderTemplate('config-secret.yaml', { [key]: section })
        yield
        // The control plane's pod template contains a hash of that YAML, so hashing is warmed up too.
        const encodings = input.encodings ?? builtInEncodings
        encodings.sha256(JSON.stringify(section))
        yield
      }
      for (const file of Object.keys(chart.templates)) {
        renderTemplate(file, input.values)
        yield
      }
    },
  }
}
