import { t } from '../../i18n/index.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import type { FoundRelease } from '../found-release.ts'
import { parseChartMinor } from './minors.ts'
import { createCautionNote } from '../result.ts'
import { expandShellVariables, fillCiTemplateVariables } from '../shell/shell-words.ts'
import { createVariableLookupByLine } from '../shell/variables.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// Finds a usable chart version for a release whose version is a placeholder of a shell, pipeline or template.

/**
 * Matches `{{ .version | default "0.33.1" }}` in Go templates, and `{{ version | default('0.33.1') }}` in
 * Jinja.
 */
const templateDefaultPattern = /^\{\{[^{}]*\bdefault[ (]+["'](?<defaultValue>[^"']+)["'][^{}]*\}\}$/
const maxPlaceholderLength = 200

/**
 * If the chart version is a placeholder with a default, such as `${VERSION:-0.33.1}`, uses that default and
 * adds a note.
 */
export function applyDefaultChartVersion(release: FoundRelease): FoundRelease {
  const { chart, document, notes } = release
  const writtenVersion = chart.version
  if (writtenVersion === null || writtenVersion.length > maxPlaceholderLength) return release
  if (!hasExternalPlaceholder(writtenVersion)) return release

  const defaultVersion = readPlaceholderDefault(fillPipelineVariables(writtenVersion, document.text))
  if (parseChartMinor(defaultVersion) === null) return release
  const message = t`The chart version is ${writtenVersion}. Its default ${defaultVersion} is used, which another tool can override.`
  return {
    ...release,
    chart: { ...chart, version: defaultVersion },
    notes: [...notes, createCautionNote(message)],
  }
}

/** Replaces a tag such as `${{ env.VERSION }}` with the value that the same file gives to that variable. */
function fillPipelineVariables(placeholder: string, fileText: string): string {
  const lineIndex = splitNumberedLines(fileText).findIndex((line) => line.includes(placeholder))
  const getLineVariables = createVariableLookupByLine(fileText)
  return fillCiTemplateVariables(placeholder, getLineVariables(lineIndex))
}

/**
 * Returns the default in a template tag or shell variable. A placeholder without a default is returned as it
 * is.
 */
function readPlaceholderDefault(placeholder: string): string {
  const templateDefault = templateDefaultPattern.exec(placeholder)?.groups?.['defaultValue']
  if (templateDefault !== undefined) return templateDefault
  // With no known variables, `${VERSION:-0.33.1}` expands to its default.
  return expandShellVariables(placeholder, () => undefined)
}
