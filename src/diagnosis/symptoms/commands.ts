import { listLogOptions, type LogSelection } from '../../core/text/shell/log-options.ts'

// Shell commands that the diagnosis suggests for several symptoms.

/**
 * Stands for the command that shows the log of Standalone or of the Docker driver, which is filled in later.
 */
export const hostlessLogCommandMarker = 'log'

/** Stands for the command that applies the values file, which is filled in later. */
export const applyValuesCommandMarker = 'apply'

/** `target` is a pod, a workload or a selector. */
export function buildLogTemplate(
  target: string,
  { namespace = '$NS', ...selection }: LogSelection & { readonly namespace?: string } = {},
): string {
  const options = listLogOptions({ lineCount: 50, ...selection }).map((option) => option.join('='))
  return `kubectl logs ${target} ${options.join(' ')} --namespace=${namespace}`
}

/** Returns the command that shows the log of the control plane, whose main container is called `syncer`. */
export const buildSyncerLogCommand = (selection: LogSelection = {}): string =>
  buildLogTemplate('--selector=app=vcluster,release=$VC', { container: 'syncer', ...selection })

/** `fillCommandTemplate` adds the options that an exported server needs. */
export const connectCommand = 'vcluster connect $VC --driver=helm --namespace=$NS'

/** Avoids the exposed address. If the values export a server, only an inner command can, so it gets one. */
export const connectByForwardingCommand = `${connectCommand} --`

/** Makes a command run against the API server of the virtual cluster. */
export const wrapInVclusterConnect = (command: string): string => `${connectCommand} -- ${command}`

export const restartControlPlaneCommand =
  'kubectl rollout restart statefulset,deployment --selector=app=vcluster,release=$VC --namespace=$NS'
