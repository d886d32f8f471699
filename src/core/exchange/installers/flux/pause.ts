import type { InstallerDetails } from '../../../config.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
} from '../../../text/shell/command.ts'
import { assignShellVariable, chainCommands, shellCode } from '../../../text/shell/compose.ts'

/**
 * Returns a command that verifies that a HelmRelease stays paused. If Git sets `spec.suspend`, the
 * Kustomization that applies the HelmRelease resets that field. So the command reconciles the Kustomization,
 * and then fails unless `spec.suspend` is still true.
 *
 * It uses kubectl, because `flux reconcile` would fail on the health check of a broken release, and
 * `flux suspend` can exit with 0 after an error (fluxcd/flux2 cmd/flux/suspend.go).
 */
export function buildVerifyFluxPausedCommand({ name, namespace }: InstallerDetails): PrintedCommand {
  const helmRelease = [`helmrelease.helm.toolkit.fluxcd.io/${name}`, ['--namespace', namespace]] as const
  // The user's files may not show the Kustomization, but the labels of the HelmRelease name it.
  const buildReadLabelCommand = (key: string): PrintedCommand =>
    buildShellCommand('kubectl get', ...helmRelease, [
      '--output',
      String.raw`jsonpath={.metadata.labels.kustomize\.toolkit\.fluxcd\.io/${key}}`,
    ])
  const readKustomizationName = buildReadLabelCommand('name')
  const readKustomizationNamespace = buildReadLabelCommand('namespace')
  const reconcileKustomization = buildReconcileCommand(readKustomizationNamespace)
  return chainCommands(
    assignShellVariable('owner', readKustomizationName),
    shellCode`if test -n "$owner"; then${indentAsBlock(reconcileKustomization)}fi`,
    buildShellCommand(
      'kubectl wait',
      ...helmRelease,
      ['--for', 'jsonpath={.spec.suspend}=true'],
      ['--timeout', '5s'],
    ),
    shellCode`echo paused`,
  )
}

/**
 * Builds the command that asks Flux to reconcile the Kustomization, and waits until Flux has done so. The
 * shell variable `$owner` must already hold the name of the Kustomization. The command stores its namespace
 * in `$place`, and the time of the request in `$now`.
 */
function buildReconcileCommand(readKustomizationNamespace: PrintedCommand): PrintedCommand {
  const kustomizationRef = wordWithShellVariables('kustomization.kustomize.toolkit.fluxcd.io/$owner')
  const namespaceOption = ['--namespace', wordWithShellVariables('$place')] as const
  const requestReconciliation = buildShellCommand(
    'kubectl annotate',
    kustomizationRef,
    namespaceOption,
    wordWithShellVariables('reconcile.fluxcd.io/requestedAt=$now'),
    ['--overwrite'],
    ['--field-manager', 'flux-client-side-apply'],
  )
  const waitForReconciliation = buildShellCommand(
    'kubectl wait',
    kustomizationRef,
    namespaceOption,
    ['--for', wordWithShellVariables('jsonpath={.status.lastHandledReconcileAt}=$now')],
    ['--timeout', '10m'],
  )
  return chainCommands(
    assignShellVariable('place', readKustomizationNamespace),
    assignShellVariable('now', buildShellCommand('date', '+%Y%m%d-%H%M%S')),
    requestReconciliation,
    waitForReconciliation,
  )
}

/** Puts a command on indented lines of its own, to stand between `then` and `fi`. */
function indentAsBlock(command: PrintedCommand): PrintedCommand {
  const indentedText = command.text.replaceAll('\n', '\n  ')
  return { ...command, text: `\n  ${indentedText}\n` }
}
