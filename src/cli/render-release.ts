import type { ImportedRelease } from '../import/index.ts'
import {
  explainTemplateError,
  findChartSetting,
  findPlaceholderPaths,
  formatPath,
  getPlaceholderSection,
  type JsonObject,
  type LoadedChart,
  type Path,
  removePlaceholders,
  type RenderedValues,
  renderValues,
  listBackports,
  mayHaveBackports,
  tolerateBackports,
} from '../core/index.ts'
import type { ReadingIo } from './command.ts'
import { describeRejection } from './describe-rejection.ts'
import type { LoadedRelease } from './input/load-release.ts'
import { printRemarks, printRemarksAndGetRelease } from './input/print-remarks.ts'
import { UsageError } from './usage-error.ts'

// Renders the manifests of the release that a command has loaded from its files and options.

interface RenderingOptions {
  readonly isUpgrade: boolean
  readonly kubeVersion: string
  /**
   * False if the values may still contain placeholders such as `${NAME}`, which are then removed before
   * rendering. Default: true.
   */
  readonly arePlaceholdersFilled?: boolean
}

/**
 * Renders the release as Helm would. If Helm would reject it, prints the reasons on standard error and
 * returns null.
 */
export function renderRelease(
  io: ReadingIo,
  loadedRelease: LoadedRelease,
  { isUpgrade, kubeVersion, arePlaceholdersFilled = true }: RenderingOptions,
): (RenderedValues & Pick<ImportedRelease, 'values'>) | null {
  const { inputFiles, chart, release } = loadedRelease
  const importedRelease = printRemarksAndGetRelease(io, inputFiles, loadedRelease.importResult)
  if (!importedRelease) return null
  const { locateValue } = importedRelease
  const render = (textOrValues: JsonObject) =>
    renderValues(tolerateBackports(chart), { textOrValues, release: { ...release, isUpgrade }, kubeVersion })
  let { values } = importedRelease
  const unknownPaths = arePlaceholdersFilled ? listPathsFilledByInstaller(importedRelease, chart) : []
  if (unknownPaths.length > 0 && !render(values).ok) {
    values = removePlaceholders(values)
    const message = `Not checked, and rendered with the chart defaults: ${unknownPaths.map(formatPath).join(', ')}. Set them with --set.`
    printRemarks(io, inputFiles, [{ kind: 'note', message }])
  }
  const valuesToRender = arePlaceholdersFilled ? values : removePlaceholders(values)
  if (mayHaveBackports(chart.catalog))
    for (const { message } of listBackports(chart, chart.chart.mergeWithDefaults(valuesToRender)))
      io.err(`${message}\n`)
  const result = render(valuesToRender)
  if (result.ok) return { ...result, values }
  // The newer chart may accept what the older one rejects.
  const { missingChartVersion } = importedRelease
  if (missingChartVersion)
    throw new UsageError(`not checked: these values need the package of chart ${missingChartVersion}`)

  // For an error inside a template, name the setting that caused it, if we can tell.
  const explanation = explainTemplateError(valuesToRender, result)
  const [causePath] = explanation.paths
  const isTemplateError = result.kind === 'render'
  const rejection = isTemplateError && causePath ? { message: explanation.message, path: causePath } : result
  const rejectionLines = describeRejection(inputFiles[0]?.name ?? '', rejection, locateValue)
  io.err(`${rejectionLines.join('\n')}\n`)
  return null
}

/**
 * Lists the placeholders that never reach Helm, because a script or an installer fills them in. Helm may get
 * a values file as it is, and rejects an unknown key whatever its value, so the list is then empty.
 */
function listPathsFilledByInstaller(
  { kind, values }: ImportedRelease,
  { catalog }: LoadedChart,
): readonly Path[] {
  const paths = kind === 'values' ? [] : findPlaceholderPaths(values)
  return paths.every((path) => findChartSetting(catalog, getPlaceholderSection(path))) ? paths : []
}
