import { currentRule, defaultConfig, nearestKey } from '../../core/index.ts'
import { type DocumentedRule, documentedRules, ruleManualEntry } from '../documented-rules.ts'
import { summariseRule } from '../summarise-rule.ts'
import { UsageError } from '../usage-error.ts'

async function explanation(rule: DocumentedRule): Promise<string> {
  const { severities, versions, fixes, examples } = await summariseRule(rule)
  const sources = rule.docs.map((source) => `  ${source}\n`).join('')
  return `${rule.title} (${rule.id})

${rule.why}

Severity: ${severities.join(' or ')}
Versions: ${versions}
Fix:      ${fixes.join(' or ') || 'manual'}
Docs:     ${ruleManualEntry(rule.id)}
Sources:
${sources}${examples}`
}

const maxSuggestions = 5
const ids = documentedRules.map((rule) => rule.id)

/** Suggests the closest rule ID, or some that contain the text; empty if nothing is similar. */
function suggestion(id: string): string {
  const nearest = nearestKey(id, ids)
  if (nearest !== null) return `; did you mean "${nearest}"?`
  const wanted = id.toLowerCase()
  const begins = ids.filter((one) => one.startsWith(wanted))
  const alike = [...begins, ...ids.filter((one) => one.includes(wanted, 1))].slice(
    0,
    id === '' ? 0 : maxSuggestions,
  )
  return alike.length > 0 ? `; similar: ${alike.join(', ')}` : ''
}

/** One word with hyphens, or nearly an ID. A script must not get settings for a rule that does not exist. */
const looksLikeRule = (text: string): boolean =>
  /^(?:\w+-[\w-]*)?$/.test(text) || (!/[\s.]/.test(text) && nearestKey(text, ids) !== null)

const ruleOf = (id: string): DocumentedRule | undefined =>
  documentedRules.find((one) => one.id === currentRule(id))

/** Explains a rule or a setting, or lists the settings that answer a question. @throws UsageError if there are none */
export async function explainTopic(words: readonly string[], chart = defaultConfig.chart): Promise<string> {
  if (words.length === 0) throw new UsageError('no rule, setting or words given')
  if (words.length > 1 && words.some(ruleOf)) throw new UsageError('one rule at a time')
  const text = words.join(' ')
  const rule = ruleOf(text)
  if (rule) return explanation(rule)
  if (looksLikeRule(text)) throw new UsageError(`unknown rule ${JSON.stringify(text)}${suggestion(text)}`)
  const { ruleAnswering } = await import('../../wizard/search/match-needs.ts')
  const answer = ruleOf(ruleAnswering(text) ?? '')
  if (answer) return explanation(answer)
  // The search brings the steps and all help texts, which rules do not need.
  const { explainSettings } = await import('../explain-settings.ts')
  return explainSettings(text.trim(), chart)
}
