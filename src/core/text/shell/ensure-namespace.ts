import { formatCommandText } from './command.ts'

/**
 * Creates a namespace unless it exists, as it does after the trial. `kubectl apply` would remove the labels
 * that an earlier `apply` gave it. Standard error stays visible, because a login plug-in of kubectl asks
 * there for a sign-in, and then waits.
 */
export function formatEnsureNamespaceCommand(namespace: string, formatCommand = formatCommandText): string {
  return `${formatCommand('kubectl get namespace', namespace)} --ignore-not-found | grep . || ${formatCommand('kubectl create namespace', namespace)}`
}
