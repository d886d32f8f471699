import { t } from '../../../i18n/index.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import type { FoundRelease } from './found-release.ts'
import { chartMinor } from './minors.ts'
import { noteChanged } from './result.ts'
import { expand, fillTags } from './shell-words.ts'
import { variablesIn } from './variables.ts'

/** `{{ .version | default "0.33.1" }}` in Go templates, `{{ version | default('0.33.1') }}` in Jinja. */
const templateDefault = /^\{\{[^{}]*\bdefault[ (]+["']([^"']+)["'][^{}]*\}\}$/

/** A release whose chart version is a placeholder, with the version that the text gives it unless another is set. */
export function withDefaultVersion(found: FoundRelease): FoundRelease {
  const { chart, source, notes } = found
  const written = chart.version
  if (written === null || written.length > 200 || !isPlaceholder(written)) return found
  const line = source.text.split('\n').findIndex((one) => one.includes(written))
  const filled = fillTags(written, variablesIn(source.text)(line))
  const version = templateDefault.exec(filled)?.[1] ?? expand(filled, () => undefined)
  if (chartMinor(version) === null) return found
  const message = t`The chart version is ${written}. Its default ${version} is used, which another tool can override.`
  return { ...found, chart: { ...chart, version }, notes: [...notes, noteChanged(message)] }
}
