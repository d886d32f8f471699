import {
  requiredShellVariable,
  type ShellWord,
  wordWithShellVariables,
} from '../../core/text/shell/command.ts'

// Words from pasted output end up in the commands that a diagnosis prints. This file lets only well-formed
// ones through, so that the output cannot inject anything into a command.

const patternsByKind = {
  namespace: /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/,
  /** The name of a Kubernetes object. */
  name: /^[a-z\d](?:[a-z\d.-]{0,251}[a-z\d])?$/,
  /** A kind and a name, such as `Service/web`. */
  object: /^[A-Z]\w{0,62}\/[a-z\d][a-z\d.:-]{0,252}$/,
  /** A key of a Secret or ConfigMap. */
  key: /^[\w.-]+$/,
  /** A DNS name. */
  host: /^\w[\w.-]{0,252}$/,
  /** The name of a context in a kubeconfig. */
  context: /^\w[\w.:@/-]{0,252}$/,
  /** A variable of the shell, such as `$HOST_CONTEXT`. */
  variable: /^\$[A-Z_a-z]\w{0,62}$/,
  /** A quantity such as `5Gi`. */
  size: /^\d+(?:\.\d+)?[KMGTP]i?$/,
  /** A full version. Helm reads `0.28` as a range, and would install its newest patch release. */
  version: /^v?\d+\.\d+\.\d+(?:-[a-z\d.]{1,40})?$/,
} as const

/** Returns the word if it is valid for its kind, and undefined otherwise. */
export const keepIfValidWord = (
  kind: keyof typeof patternsByKind,
  word: string | null | undefined,
): string | undefined => (typeof word === 'string' && patternsByKind[kind].test(word) ? word : undefined)

/** Returns a pasted context as a word of a command; undefined if it is neither a name nor a variable. */
export function toContextWord(
  pastedContext: string | undefined,
  { mayChangeCluster }: { readonly mayChangeCluster: boolean },
): ShellWord | undefined {
  const variable = keepIfValidWord('variable', pastedContext)
  if (variable === undefined) return keepIfValidWord('context', pastedContext)
  // In another terminal the variable is empty, and an empty context means the current one.
  return mayChangeCluster ? requiredShellVariable(variable.slice(1)) : wordWithShellVariables(variable)
}
