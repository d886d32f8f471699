import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails } from '../../../config.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  formatInlineCommand,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { chainCommands } from '../../../text/shell/compose.ts'
import type { InstallerOperations, InstallerStep } from '../shared/operations.ts'
import { buildSuspendCheck } from './pause.ts'

// The commands that upgrade, pause, resume and remove a release which Flux manages.

const buildFluxCommand = (
  { name, namespace }: InstallerDetails,
  verb: string,
  ...options: readonly ShellOption[]
): PrintedCommand =>
  buildShellCommand(`flux ${verb} helmrelease`, name, ...options, ['--namespace', namespace])

/**
 * Returns the `--timeout` for the Flux CLI: 5 minutes more than the timeout of the HelmRelease, which starts
 * only when the chart has been fetched. By default, the CLI gives up after 5 minutes, although the upgrade
 * goes on (fluxcd/flux2 cmd/flux/main.go).
 */
const buildTimeoutOption = ({ timeoutMinutes = 10 }: InstallerDetails): ShellOption => [
  '--timeout',
  `${timeoutMinutes + 5}m`,
]

const buildResumeStep = (installer: InstallerDetails): InstallerStep => ({
  text: t`Resume Flux.`,
  commands: [buildFluxCommand(installer, 'resume', buildTimeoutOption(installer))],
})

/**
 * Shows which commits Flux has taken up. `flux reconcile helmrelease` and the like use the HelmRelease in the
 * cluster, which may lag behind Git. The REVISION of `flux get` changes only after the health checks, so it
 * stays behind while pods are not ready, as in a restore. Its MESSAGE shows whether the attempt has failed
 * for another reason (fluxcd/kustomize-controller internal/controller/kustomization_controller.go).
 */
const showCommits = (): readonly PrintedCommand[] => [
  buildShellCommand('flux get kustomizations', ['--all-namespaces']),
  buildShellCommand(
    'kubectl get',
    'kustomizations.kustomize.toolkit.fluxcd.io',
    ['--all-namespaces'],
    ['--output', 'custom-columns=NAME:.metadata.name,ATTEMPTED:.status.lastAttemptedRevision'],
  ),
]

const explainCommitCheck = (): string =>
  t`You should see your commit under ATTEMPTED, and no error under MESSAGE other than a health check. Wait until you do.`

export const fluxOperations: InstallerOperations = {
  takesValuesFile: false,
  definitionFile: { usualName: 'helmrelease.yaml' },
  // Flux stores Helm's record in the namespace of the HelmRelease, unless `storageNamespace` is set
  // (fluxcd/helm-controller docs/spec/v2).
  storesHelmRecordInObjectNamespace: true,
  describeRenaming: () =>
    t`Flux uninstalls the release, which deletes all workloads, and installs a new one.`,
  upgradeTitle: (isPaused) =>
    isPaused ? t`Commit the new HelmRelease, then resume Flux` : t`Commit the new HelmRelease`,
  timeoutAdvice: () =>
    t`By default, Flux gives up after 5 minutes. Set spec.timeout of the HelmRelease to 10m or more.`,
  // Source: fluxcd/helm-controller docs/spec/v2, "Upgrade remediation".
  automaticRollbackOrSync: {
    setting: 'spec.upgrade.remediation',
    buildTurnOffStep: ({ name, namespace }) => ({
      text: t`After a failed upgrade, Flux would roll back or uninstall. Remove spec.upgrade.remediation from the HelmRelease, and commit that.`,
      commands: [
        buildShellCommand(
          'kubectl get',
          `helmrelease.helm.toolkit.fluxcd.io/${name}`,
          ['--output', 'jsonpath={.spec.upgrade.remediation}'],
          ['--namespace', namespace],
        ),
      ],
      note: t`You should see no output. Continue only then.`,
    }),
  },
  // The user must wait for the commit, because `--with-source` refreshes only the chart and not the
  // HelmRelease (fluxcd/flux2 cmd/flux/resume.go, reconcile_helmrelease.go).
  apply: ({ installer, isPaused }) => [
    {
      text: t`Once the change is in the branch that Flux follows, check that Flux has it:`,
      commands: showCommits(),
      note: `${explainCommitCheck()} ${t`Until then, Flux would apply the old values.`}`,
    },
    isPaused
      ? buildResumeStep(installer)
      : {
          text: t`Let Flux apply it.`,
          commands: [
            buildFluxCommand(installer, 'reconcile', ['--with-source'], buildTimeoutOption(installer)),
          ],
        },
  ],
  pauseAndResume: {
    pause: (installer) => ({
      text: t`Pause Flux, or it undoes the next steps`,
      commands: [chainCommands(buildFluxCommand(installer, 'suspend'), buildSuspendCheck(installer))],
      note: t`You should see "paused". Continue only then. If the HelmRelease has suspend: false in Git, remove that line first.`,
    }),
    resume: buildResumeStep,
  },
  // A Kustomization would recreate a HelmRelease that is still in Git. Flux never uninstalls a suspended one
  // (fluxcd/helm-controller internal/controller/helmrelease_controller.go, `reconcileDelete`).
  remove: ({ installer, release }) => [
    {
      text: t`Remove the HelmRelease from Git, but keep the namespace ${release.namespace}, which contains the volumes.`,
      commands: showCommits(),
      note: `${explainCommitCheck()} ${t`Until then, Flux would install the release again.`}`,
    },
    {
      text: t`Delete the HelmRelease, if Flux has not done so.`,
      commands: [buildFluxCommand(installer, 'delete')],
      note: t`If Flux was paused, the release keeps running: remove it with ${formatInlineCommand('helm uninstall', release.name, ['--namespace', installer.storageNamespace ?? installer.namespace])}`,
    },
  ],
}
