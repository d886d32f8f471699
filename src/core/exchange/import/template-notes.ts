import { t } from '../../../i18n/index.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { splitLinesCached, type TextOrigin } from './embedded-text.ts'
import { type ImportNote, createCautionNote, createMissingValuesNote } from './result.ts'
import { quoteTemplates } from './templates.ts'

// Values can be a template of another tool (Go templates, Jinja, Terraform, ERB). We read them with the
// template's own lines, called actions, commented out. This file tells the user which actions were ignored.

/** Matches an action that `quoteTemplates` has commented out, unless it is a comment in the template too. */
const commentedAction = /^\s*# ((?:\{\{(?!-?\s*\/\*)|\{%|%\{|<%|\$\{).*)$/
/** Matches `{{ if`, `{% for`, `%{ else` and the like. */
const conditionOrLoop = /^(?:\{\{|\{%|%\{|<%(?!=))[-~]?\s*(?:if|unless|el|range|with|for)/
/** Matches actions that print nothing, such as `{{ end }}` or `{{ $a := 1 }}`. */
const silentAction = /^(?:\{\{-?\s*(?:end\b|\$\w+\s*:?=)|\{%|%\{|<%(?!=))/

const maxInsertionNotes = 5

/**
 * Returns notes about the conditions, loops and inserted texts within the values, which only the template's
 * tool can evaluate.
 */
export function noteTemplateActions(
  origin: Pick<TextOrigin, 'text' | 'valuesPath'> | null,
): readonly ImportNote[] {
  if (!origin || !/\{\{|\{%|%\{|<%|\$\{/.test(origin.text)) return []
  const actions = getValuesLines(origin).flatMap(
    (line) => commentedAction.exec(line)?.[1]?.slice(0, 120) ?? [],
  )
  // The first condition serves as the example for all.
  const conditions = actions.filter((actionText) => conditionOrLoop.test(actionText)).slice(0, 1)
  const insertions = actions
    .filter((actionText) => !conditionOrLoop.test(actionText) && !silentAction.test(actionText))
    .slice(0, maxInsertionNotes)
  return [
    ...conditions.map((actionText) =>
      createCautionNote(
        t`Conditions and loops of the template, such as ${actionText}, are not evaluated. The settings of all branches are read.`,
      ),
    ),
    ...insertions.map((actionText) =>
      createMissingValuesNote(t`The template inserts ${actionText}. These values are not in this file.`),
    ),
  ]
}

/**
 * Returns the lines of the values, which are at `valuesPath` in the text, with the comments that follow them.
 */
function getValuesLines({ text, valuesPath }: Pick<TextOrigin, 'text' | 'valuesPath'>): readonly string[] {
  // Comment out the actions, which is still needed for Terraform and scripts. Lines that are already
  // commented out stay.
  const quotedLines = splitLinesCached(quoteTemplates(text))
  const lines = splitLinesCached(text).map((line, index) =>
    commentedAction.test(line) ? line : (quotedLines[index] ?? ''),
  )
  if (valuesPath.length === 0) return lines
  const place = createYamlLocator(text)(valuesPath)
  if (place?.depth !== valuesPath.length) return []
  // The values end at the first line that is not indented more than their key. The place counts from 1.
  const end = lines.findIndex(
    (line, index) =>
      index >= place.startLine && !/^\s*(?:#|$)/.test(line) && line.search(/\S/) < place.startColumn,
  )
  return lines.slice(place.startLine, end < 0 ? undefined : end)
}
