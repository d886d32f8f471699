import type { Path } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

/** Adds what holds only where people write YAML: a row of the form adds quotation marks itself. */
export function addYamlAdvice(help: string, path: Path): string {
  if (!path.join('.').endsWith('.statefulSet.env')) return help
  return `${help} ${t`Values must be strings, so quote numbers.`}`.trim()
}
