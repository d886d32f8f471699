import { resolveRuleId, defaultConfig, findSimilarName } from '../../core/index.ts'
import { type DocumentedRule, documentedRules, formatManualReference } from '../explain/documented-rules.ts'
import { summariseRule } from '../explain/summarise-rule.ts'
import { UsageError } from '../usage-error.ts'

// The work behind `explain`: it decides whether the words are a rule, a setting or a question, and explains
// rules itself.

const maxSuggestions = 5
const ruleIds = documentedRules.map((rule) => rule.id)

/** Matches one word with hyphens, such as `etcd-replicas`. */
const hyphenatedWordPattern = /^\w+-[\w-]*$/
const spaceOrDotPattern = /[\s.]/

/**
 * Explains a rule or a setting, or lists the settings that answer a question.
 * @throws UsageError if nothing matches the words
 */
export async function explainTopic(words: readonly string[], chart = defaultConfig.chart): Promise<string> {
  if (words.length === 0) throw new UsageError('no rule, setting or words given')
  const hasRuleIdAmongSeveralWords = words.length > 1 && words.some((word) => findRule(word) !== undefined)
  if (hasRuleIdAmongSeveralWords) throw new UsageError('one rule at a time')
  const text = words.join(' ')
  const rule = findRule(text)
  if (rule) return explainRule(rule)
  if (isMeantAsRuleId(text))
    throw new UsageError(`unknown rule ${JSON.stringify(text)}${formatSuggestionSuffix(text)}`)

  // Some questions are answered by a rule instead of by settings.
  const { findRuleIdForSearchQuery } = await import('../../wizard/search/match-goals.ts')
  const ruleForQuestion = findRule(findRuleIdForSearchQuery(text) ?? '')
  if (ruleForQuestion) return explainRule(ruleForQuestion)

  // Load the search only now: it brings all steps and help texts with it, which rules do not need.
  const { explainSettings } = await import('../explain/explain-settings.ts')
  return explainSettings(text.trim(), chart)
}

function findRule(id: string): DocumentedRule | undefined {
  return documentedRules.find((rule) => rule.id === resolveRuleId(id))
}

async function explainRule(rule: DocumentedRule): Promise<string> {
  const { severities, versions, fixKinds, examplesText } = await summariseRule(rule)
  const sources = rule.docs.map((source) => `  ${source}\n`).join('')
  return `${rule.title} (${rule.id})

${rule.why}

Severity: ${severities.join(' or ')}
Versions: ${versions}
Fix:      ${fixKinds.join(' or ') || 'manual'}
Docs:     ${formatManualReference(rule.id)}
Sources:
${sources}${examplesText}`
}

/**
 * Checks for an empty argument, one word with hyphens, or a slightly mistyped ID. For these, an unknown rule
 * must be an error instead of a search, because scripts rely on that.
 */
function isMeantAsRuleId(text: string): boolean {
  if (text === '' || hyphenatedWordPattern.test(text)) return true
  const isSinglePlainWord = !spaceOrDotPattern.test(text)
  return isSinglePlainWord && findSimilarName(text, ruleIds) !== null
}

/** Returns the end of the error message: the closest rule ID, or some that contain the text, or nothing. */
function formatSuggestionSuffix(unknownId: string): string {
  const closestId = findSimilarName(unknownId, ruleIds)
  if (closestId !== null) return `; did you mean "${closestId}"?`
  if (unknownId === '') return ''
  const query = unknownId.toLowerCase()
  const idsStartingWithQuery = ruleIds.filter((ruleId) => ruleId.startsWith(query))
  const idsWithQueryAfterStart = ruleIds.filter((ruleId) => ruleId.lastIndexOf(query) > 0)
  const similarIds = [...idsStartingWithQuery, ...idsWithQueryAfterStart].slice(0, maxSuggestions)
  return similarIds.length > 0 ? `; similar: ${similarIds.join(', ')}` : ''
}
