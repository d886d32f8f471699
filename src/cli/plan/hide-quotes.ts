import { isObject, type Json, parseJson } from '../../core/index.ts'
import type { Io } from '../command.ts'
import { toLogSafeJson } from '../safe-text.ts'

/** The fields of the JSON reports with sentences. Programs need names, commands and edits unchanged. */
const sentenceFields = new Set(['message', 'text', 'title', 'says', 'notes', 'reasons', 'steps', 'ahead'])
const valueFields = new Set(['edits', 'values'])

/** Hides the unknown text that a report quotes. As text or Markdown, the report must have no commands. */
export function hideQuotesInReport(report: string, format: string, { secrets }: Io): string {
  if (!secrets) return report
  const { hideInMessage } = secrets.unknownText
  if (format !== 'json') return hideInMessage(report)
  const hide = (value: Json, field: string): Json => {
    if (typeof value === 'string') return sentenceFields.has(field) ? hideInMessage(value) : value
    if (Array.isArray(value)) return value.map((item: Json) => hide(item, field))
    if (!isObject(value) || valueFields.has(field)) return value
    return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, hide(child, key)]))
  }
  return `${toLogSafeJson(hide(parseJson(report) ?? null, ''), 2)}\n`
}
