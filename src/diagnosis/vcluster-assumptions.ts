import type { Cause } from './symptoms/symptom.ts'

// Many messages could come from any Kubernetes cluster. This file detects advice that assumes a virtual
// cluster, so that a diagnosis can mark it as conditional.

/** Words and settings that apply only to a virtual cluster. */
const vclusterWords =
  /control plane|virtual cluster|vCluster|host (?:cluster|namespace)|tenant|[Tt]he values\b|\b(?:controlPlane|exportKubeConfig|sync|policies|rbac|experimental|privateNodes|integrations)\.\w/

/** Matches "For a virtual cluster" and the text after it, up to a double quote. */
const conditionalSentence = /[Ff]or a virtual cluster[^"]*/g

/**
 * Checks whether a text takes a virtual cluster for granted. A sentence that starts with "For a virtual
 * cluster" does not.
 */
export const assumesVcluster = (text: string): boolean =>
  vclusterWords.test(text.replaceAll(conditionalSentence, ''))

/**
 * Checks whether a cause speaks of a virtual cluster (`$VC` is its release name), or its steps change the
 * values.
 */
export const isAboutVcluster = ({ title, relatedSettings = [], checkCommand, steps = [] }: Cause): boolean =>
  /\$VC\b/.test(checkCommand) ||
  steps.some(({ changesValues = false, commands = [] }) => changesValues || commands.includes('apply')) ||
  [
    title,
    checkCommand,
    ...relatedSettings,
    ...steps.flatMap(({ text, commands = [] }) => [text, ...commands]),
  ].some(assumesVcluster)
