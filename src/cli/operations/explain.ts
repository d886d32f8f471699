import { resolveRuleId, defaultConfig, findSimilarName } from '../../core/index.ts'
import { type DocumentedRule, documentedRules, formatManualReference } from '../documented-rules.ts'
import { summariseRule } from '../summarise-rule.ts'
import { UsageError } from '../usage-error.ts'

// The work behind `explain`: it decides whether the words are a rule, a setting or a question, and explains
// rules itself.

async function explainRule(rule: DocumentedRule): Promise<string> {
  const { severities, versions, fixes, examples } = await summariseRule(rule)
  const sources = rule.docs.map((source) => `  ${source}\n`).join('')
  return `${rule.title} (${rule.id})

${rule.why}

Severity: ${severities.join(' or ')}
Versions: ${versions}
Fix:      ${fixes.join(' or ') || 'manual'}
Docs:     ${formatManualReference(rule.id)}
Sources:
${sources}${examples}`
}

const maxSuggestions = 5
const ruleIds = documentedRules.map((rule) => rule.id)

/** Suggests the closest rule ID, or some that contain the text; empty if nothing is similar. */
function suggestRuleIds(id: string): string {
  const nearest = findSimilarName(id, ruleIds)
  if (nearest !== null) return `; did you mean "${nearest}"?`
  if (id === '') return ''
  const query = id.toLowerCase()
  const prefixMatches = ruleIds.filter((ruleId) => ruleId.startsWith(query))
  const laterMatches = ruleIds.filter((ruleId) => ruleId.slice(1).includes(query))
  const similarIds = [...prefixMatches, ...laterMatches].slice(0, maxSuggestions)
  return similarIds.length > 0 ? `; similar: ${similarIds.join(', ')}` : ''
}

/**
 * Checks for one word with hyphens, or a slightly mistyped ID. For these, an unknown rule must be an error
 * instead of a search, because scripts rely on that.
 */
function looksLikeRule(text: string): boolean {
  const isEmptyOrHyphenatedWord = /^(?:\w+-[\w-]*)?$/.test(text)
  if (isEmptyOrHyphenatedWord) return true
  const hasSpaceOrDot = /[\s.]/.test(text)
  return !hasSpaceOrDot && findSimilarName(text, ruleIds) !== null
}

const findRule = (id: string): DocumentedRule | undefined =>
  documentedRules.find((rule) => rule.id === resolveRuleId(id))

/**
 * Explains a rule or a setting, or lists the settings that answer a question. @throws UsageError if there are
 * none
 */
export async function explainTopic(words: readonly string[], chart = defaultConfig.chart): Promise<string> {
  if (words.length === 0) throw new UsageError('no rule, setting or words given')
  if (words.length > 1 && words.some(findRule)) throw new UsageError('one rule at a time')
  const text = words.join(' ')
  const rule = findRule(text)
  if (rule) return explainRule(rule)
  if (looksLikeRule(text)) throw new UsageError(`unknown rule ${JSON.stringify(text)}${suggestRuleIds(text)}`)
  const { findAnsweringRuleId } = await import('../../wizard/search/match-needs.ts')
  const answeringRule = findRule(findAnsweringRuleId(text) ?? '')
  if (answeringRule) return explainRule(answeringRule)
  // Load the search only now: it brings all steps and help texts with it, which rules do not need.
  const { explainSettings } = await import('../explain-settings.ts')
  return explainSettings(text.trim(), chart)
}
