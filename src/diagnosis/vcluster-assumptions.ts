import { combineAlternatives } from './regexp-parts.ts'
import type { Cause, RepairStep } from './symptoms/symptom.ts'
import { applyValuesPseudoCommand, releaseNamePlaceholderPattern } from './commands/template-words.ts'

// Many error messages could come from any Kubernetes cluster. This file detects advice in the symptom tables
// that assumes a virtual cluster, so that a diagnosis can mark it as conditional.

const vclusterTermPattern = combineAlternatives([
  // These words make sense only with a virtual cluster.
  /control plane|virtual cluster|vCluster|host (?:cluster|namespace)|tenant|[Tt]he values\b/,
  // This is the start of a setting, such as `sync.toHost`.
  /\b(?:controlPlane|exportKubeConfig|sync|policies|rbac|experimental|privateNodes|integrations)\.\w/,
])

/** Matches "For a virtual cluster" and all that follows it, up to a double quote or the end of the text. */
const conditionalPartPattern = /[Ff]or a virtual cluster[^"]*/g

/**
 * Checks whether a cause needs a release name or a values file, or any of its texts speaks of a virtual
 * cluster.
 */
export function doesCauseAssumeVcluster({
  title,
  suspectSettingPaths = [],
  checkCommand,
  steps = [],
}: Cause): boolean {
  if (releaseNamePlaceholderPattern.test(checkCommand)) return true
  if (steps.some(editsOrAppliesValues)) return true
  const textsOfSteps = steps.flatMap(({ text, commands = [] }) => [text, ...commands])
  const allTexts = [title, checkCommand, ...suspectSettingPaths, ...textsOfSteps]
  return allTexts.some(hasVclusterTerms)
}

/**
 * Checks whether a text speaks of a virtual cluster. The part after "For a virtual cluster" does not count,
 * because it is already conditional.
 */
export function hasVclusterTerms(text: string): boolean {
  const unconditionalText = text.replaceAll(conditionalPartPattern, '')
  return vclusterTermPattern.test(unconditionalText)
}

function editsOrAppliesValues({ editsValuesFile = false, commands = [] }: RepairStep): boolean {
  return editsValuesFile || commands.includes(applyValuesPseudoCommand)
}
