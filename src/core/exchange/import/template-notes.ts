import { t } from '../../../i18n/index.ts'
import { locator } from '../../text/values/locate.ts'
import { linesOf, type TextOrigin } from './embedded-text.ts'
import { type ImportNote, noteChanged, noteOpen } from './result.ts'
import { quoteTemplates } from './templates.ts'

/** A line that `quoteTemplates` has turned into a comment, unless it is one in the template, too. */
const action = /^\s*# ((?:\{\{(?!-?\s*\/\*)|\{%|%\{|<%|\$\{).*)$/
const choice = /^(?:\{\{|\{%|%\{|<%(?!=))[-~]?\s*(?:if|unless|el|range|with|for)/
const withoutOutput = /^(?:\{\{-?\s*(?:end\b|\$\w+\s*:?=)|\{%|%\{|<%(?!=))/

const maxNamed = 5

/** Notes about the lines of a template within the values that only its tool can evaluate: conditions, and inserted text. */
export function noteActions(origin: Pick<TextOrigin, 'text' | 'at'> | null): readonly ImportNote[] {
  if (!origin || !/\{\{|\{%|%\{|<%|\$\{/.test(origin.text)) return []
  const actions = linesIn(origin).flatMap((line) => action.exec(line)?.[1]?.slice(0, 120) ?? [])
  const choices = actions.filter((own) => choice.test(own)).slice(0, 1)
  const inserts = actions.filter((own) => !choice.test(own) && !withoutOutput.test(own)).slice(0, maxNamed)
  return [
    ...choices.map((own) =>
      noteChanged(
        t`Conditions and loops of the template, such as ${own}, are not evaluated. The settings of all branches are read.`,
      ),
    ),
    ...inserts.map((own) => noteOpen(t`The template inserts ${own}. These values are not in this file.`)),
  ]
}

/** The lines of the values, with the comments that follow them. */
function linesIn({ text, at }: Pick<TextOrigin, 'text' | 'at'>): readonly string[] {
  // The text was already made readable, unless it is from Terraform or a script.
  const quoted = linesOf(quoteTemplates(text))
  const lines = linesOf(text).map((line, index) => (action.test(line) ? line : (quoted[index] ?? '')))
  if (at.length === 0) return lines
  const place = locator(text)(at)
  if (place?.depth !== at.length) return []
  const end = lines.findIndex(
    (line, index) =>
      index >= place.startLine && !/^\s*(?:#|$)/.test(line) && line.search(/\S/) < place.startColumn,
  )
  return lines.slice(place.startLine, end < 0 ? undefined : end)
}
