import type { InstallerDetails } from '../../../config.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
} from '../../../text/shell/command.ts'
import { assignShellVariable, chainCommands, shellCode } from '../../../text/shell/compose.ts'

/**
 * Returns a command that verifies that Flux stays paused. It reconciles the Kustomization of a HelmRelease,
 * and fails unless the HelmRelease is still suspended afterwards. The Kustomization resets `suspend` only if
 * Git sets that field. Its name comes from the labels of the HelmRelease, because the user's files may not
 * show it.
 *
 * Uses kubectl, because `flux reconcile` would fail on the health check of a broken release, and
 * `flux suspend` can exit with 0 after an error (fluxcd/flux2 cmd/flux/suspend.go).
 */
export function buildSuspendCheck({ name, namespace }: InstallerDetails): PrintedCommand {
  const helmRelease = [`helmrelease.helm.toolkit.fluxcd.io/${name}`, ['--namespace', namespace]] as const
  const readLabel = (key: string): PrintedCommand =>
    buildShellCommand('kubectl get', ...helmRelease, [
      '--output',
      String.raw`jsonpath={.metadata.labels.kustomize\.toolkit\.fluxcd\.io/${key}}`,
    ])
  // The shell variables `$owner` and `$place` hold the name and the namespace of the Kustomization.
  const kustomization = [
    wordWithShellVariables('kustomization.kustomize.toolkit.fluxcd.io/$owner'),
    ['--namespace', wordWithShellVariables('$place')],
  ] as const
  const reconcileOwner = chainCommands(
    assignShellVariable('place', readLabel('namespace')),
    assignShellVariable('now', buildShellCommand('date', '+%Y%m%d-%H%M%S')),
    buildShellCommand(
      'kubectl annotate',
      ...kustomization,
      wordWithShellVariables('reconcile.fluxcd.io/requestedAt=$now'),
      ['--overwrite'],
      ['--field-manager', 'flux-client-side-apply'],
    ),
    buildShellCommand(
      'kubectl wait',
      ...kustomization,
      ['--for', wordWithShellVariables('jsonpath={.status.lastHandledReconcileAt}=$now')],
      ['--timeout', '10m'],
    ),
  )
  const indentedLines = `\n${reconcileOwner.text}`.replaceAll('\n', '\n  ')
  const indentedBody = { ...reconcileOwner, text: `${indentedLines}\n` }
  return chainCommands(
    assignShellVariable('owner', readLabel('name')),
    shellCode`if test -n "$owner"; then${indentedBody}fi`,
    buildShellCommand(
      'kubectl wait',
      ...helmRelease,
      ['--for', 'jsonpath={.spec.suspend}=true'],
      ['--timeout', '5s'],
    ),
    shellCode`echo paused`,
  )
}
