import { formatCommandText } from './command.ts'

/**
 * Creates a namespace unless it exists, as it does after the trial. `kubectl apply` would remove the labels
 * that an earlier `apply` gave it.
 */
export function formatEnsureNamespaceCommand(namespace: string, formatCommand = formatCommandText): string {
  return `${formatCommand('kubectl get namespace', namespace)} || ${formatCommand('kubectl create namespace', namespace)}`
}
