import type { ParsedOutput } from '../evidence/evidence.ts'
import type { ObservedProblem } from './problems.ts'
import { getSymptomById } from './symptom-lookup.ts'

// A namespace that is missing inside a virtual cluster gives the same error as one of the host cluster. Only
// the kubectl context tells them apart.

/** Source: loft-sh/vcluster pkg/cli/find/find.go, pkg/platform/kubeconfig/kubeconfig.go@v0.36.1. */
const virtualContextPattern = /^vcluster(?:_|-docker_|-platform-vcluster_|-platform_[^_\s]+_[^_\s]+_)\S+$/

/** Matches the current context in a kubeconfig, and in the table of `kubectl config get-contexts`. */
const shownContextPattern = /^(?:current-context: "?|\* {2,})(?<context>[^\s"]+)/
const switchPattern =
  /Switched (?:to context|active kube context to) "?(?<context>[^\s"]+)|vcluster disconnect$|Successfully disconnected/

/**
 * Replaces a missing namespace if a virtual cluster has reported it. That answer also disproves a described
 * loss of the virtual cluster.
 */
export function recogniseInnerNamespace(
  problems: readonly ObservedProblem[],
  evidence: ParsedOutput,
): readonly ObservedProblem[] {
  const missing = problems.find(({ symptom }) => symptom.id === 'namespace-missing')
  // The vCluster CLI, Flux and Argo CD do not ask the cluster of the current context.
  if (!missing || (['cli', 'flux', 'argo-cd'] as const).some((source) => missing.logSources.has(source)))
    return problems
  if (!virtualContextPattern.test(findContextAt(missing.lastLineIndex, evidence))) return problems
  const symptom = getSymptomById('inner-namespace-missing')
  const subject = { ...missing.subject, isInsideVirtualCluster: true }
  return problems
    .filter((problem) => problem.symptom.id !== 'namespace-gone')
    .map((problem) => (problem === missing ? { ...missing, symptom, subject } : problem))
}

/** Returns the context in which a line was printed; empty if the text does not show it. */
function findContextAt(lineIndex: number, evidence: ParsedOutput): string {
  const explicitContext = evidence.findSection(lineIndex).command?.kubeContext
  if (explicitContext !== undefined) return explicitContext
  const lines = evidence.allLines.map((line) => line.trim())
  let context = ''
  for (const [index, line] of lines.entries()) {
    const contextSwitch = switchPattern.exec(line)
    if (contextSwitch && index > lineIndex) break
    if (contextSwitch) context = contextSwitch.groups?.['context'] ?? ''
    // A name by itself may also be one of a list of all contexts.
    const args = evidence.findSection(index).command?.args ?? []
    const isBareContext = virtualContextPattern.test(line) && !args.includes('get-contexts')
    const shownContext =
      isBareContext || lines[index - 1]?.endsWith('config current-context')
        ? line
        : shownContextPattern.exec(line)?.groups?.['context']
    if (shownContext && index > lineIndex) return shownContext
    if (shownContext) context = shownContext
  }
  return context
}
