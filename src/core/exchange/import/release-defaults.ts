import { t } from '../../../i18n/index.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import type { FoundRelease } from './found-release.ts'
import { parseChartMinor } from './minors.ts'
import { createCautionNote } from './result.ts'
import { expandShellVariables, fillCiTemplateVariables } from './shell-words.ts'
import { trackScriptVariables } from './variables.ts'

/** `{{ .version | default "0.33.1" }}` in Go templates, `{{ version | default('0.33.1') }}` in Jinja. */
const templateDefaultPattern = /^\{\{[^{}]*\bdefault[ (]+["']([^"']+)["'][^{}]*\}\}$/

/**
 * If the chart version is a placeholder with a default, such as `${VERSION:-0.33.1}`, uses that default and
 * adds a note.
 */
export function applyDefaultChartVersion(release: FoundRelease): FoundRelease {
  const { chart, document, notes } = release
  const placeholder = chart.version
  if (placeholder === null || placeholder.length > 200 || !isPlaceholder(placeholder)) return release
  const line = document.text.split('\n').findIndex((sourceLine) => sourceLine.includes(placeholder))
  const filled = fillCiTemplateVariables(placeholder, trackScriptVariables(document.text)(line))
  // With no known variables, `${VERSION:-0.33.1}` expands to its default.
  const version = templateDefaultPattern.exec(filled)?.[1] ?? expandShellVariables(filled, () => undefined)
  if (parseChartMinor(version) === null) return release
  const message = t`The chart version is ${placeholder}. Its default ${version} is used, which another tool can override.`
  return { ...release, chart: { ...chart, version }, notes: [...notes, createCautionNote(message)] }
}
