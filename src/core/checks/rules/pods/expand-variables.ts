import { type EnvVariable, listControlPlaneEnvVariables } from '../../../cluster/topology/env-variables.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { splitVariableReferences } from './variable-references.ts'

// Works out the values that the environment variables of the control plane have in the container. Kubernetes
// replaces a reference such as `$(NAME)` with the value of an earlier variable. It keeps a reference to any
// other name as it is written.
//
// A value is null if we cannot know it.

/** The chart defines this variable before the user's variables, so they can refer to it. */
export const releaseNameVariable = 'VCLUSTER_NAME'

/** Returns the user's variables, with their references replaced. */
export function expandVariables({ values, release }: RuleContext): readonly EnvVariable[] {
  const earlierValuesByName = new Map<string, string | null>([[releaseNameVariable, release.name]])
  return listControlPlaneEnvVariables(values).map((variable) => {
    const value = expandValue(variable.value, earlierValuesByName)
    earlierValuesByName.set(variable.name, value)
    return { ...variable, value }
  })
}

/**
 * Kubernetes cannot start a container with a longer value. The limit also protects us from nested references
 * that double the text at each step.
 */
const maxValueLength = 131_072

/** Matches the start of a placeholder that another tool fills in, such as `${NAME}` or `{{ name }}`. */
const placeholderStartPattern = /\$\{|\{\{/

/** Replaces the references in one value. Returns null if a part of it is unknown, or if it gets too long. */
function expandValue(
  writtenValue: string | null,
  earlierValuesByName: ReadonlyMap<string, string | null>,
): string | null {
  if (writtenValue === null || placeholderStartPattern.test(writtenValue)) return null
  let expandedValue = ''
  // For example, `http://$(HOST)` has two parts: `http://`, and a reference to the name `HOST`.
  for (const { literalText, referencedName } of splitVariableReferences(writtenValue)) {
    const refersToEarlierVariable = referencedName !== undefined && earlierValuesByName.has(referencedName)
    if (refersToEarlierVariable) {
      const earlierValue = earlierValuesByName.get(referencedName) ?? null
      if (earlierValue === null) return null
      expandedValue += earlierValue
    } else {
      // The part is plain text, or a reference that Kubernetes keeps.
      expandedValue += literalText
    }
    if (expandedValue.length > maxValueLength) return null
  }
  return expandedValue
}
