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
import { buildVerifyFluxPausedCommand } from './pause.ts'

// The commands that upgrade, pause, resume and remove a release which Flux manages. `InstallerDetails` has
// the name and namespace of the HelmRelease. Flux's own commands call pausing `suspend`.

/** The `spec.timeout` that we recommend for a HelmRelease. Flux's own default is 5 minutes. */
const recommendedTimeoutMinutes = 10
/** The extra time that the Flux CLI waits, because `spec.timeout` starts only after the chart is fetched. */
const chartFetchMinutes = 5

export const fluxOperations: InstallerOperations = {
  takesValuesFile: false,
  definitionFile: { usualName: 'helmrelease.yaml' },
  // Flux stores Helm's record in the namespace of the HelmRelease, unless `storageNamespace` is set
  // (fluxcd/helm-controller docs/spec/v2).
  storesHelmRecordInObjectNamespace: true,
  describeRenaming: () =>
    t`Flux uninstalls the release, which deletes all workloads, and installs a new one.`,
  getUpgradeTitle: (isPaused) =>
    isPaused ? t`Commit the new HelmRelease, then resume Flux` : t`Commit the new HelmRelease`,
  getTimeoutAdvice: () =>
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
  // The user must first wait until Flux has the commit. `flux reconcile --with-source` refreshes only the
  // chart, and not the HelmRelease (fluxcd/flux2 cmd/flux/resume.go, reconcile_helmrelease.go).
  apply: ({ installer: helmRelease, isPaused }) => [
    buildWaitForCommitStep(),
    isPaused ? buildResumeStep(helmRelease) : buildReconcileStep(helmRelease),
  ],
  pauseAndResume: { pause: buildPauseStep, resume: buildResumeStep },
  // A Kustomization would recreate a HelmRelease that is still in Git.
  remove: ({ installer: helmRelease, release }) => [
    buildRemoveFromGitStep(release.namespace),
    buildDeleteStep(helmRelease, release.name),
  ],
}

function buildWaitForCommitStep(): InstallerStep {
  return {
    text: t`Once the change is in the branch that Flux follows, check that Flux has it:`,
    commands: buildCommitCheckCommands(),
    note: `${explainCommitCheck()} ${t`Until then, Flux would apply the old values.`}`,
  }
}

function buildReconcileStep(helmRelease: InstallerDetails): InstallerStep {
  return {
    text: t`Let Flux apply it.`,
    commands: [
      buildFluxCommand(helmRelease, 'reconcile', ['--with-source'], buildTimeoutOption(helmRelease)),
    ],
  }
}

function buildPauseStep(helmRelease: InstallerDetails): InstallerStep {
  return {
    text: t`Pause Flux, or it undoes the next steps`,
    commands: [
      chainCommands(buildFluxCommand(helmRelease, 'suspend'), buildVerifyFluxPausedCommand(helmRelease)),
    ],
    note: t`You should see "paused". Continue only then. If the HelmRelease has suspend: false in Git, remove that line first.`,
  }
}

function buildResumeStep(helmRelease: InstallerDetails): InstallerStep {
  return {
    text: t`Resume Flux.`,
    commands: [buildFluxCommand(helmRelease, 'resume', buildTimeoutOption(helmRelease))],
  }
}

function buildRemoveFromGitStep(releaseNamespace: string): InstallerStep {
  return {
    text: t`Remove the HelmRelease from Git, but keep the namespace ${releaseNamespace}, which contains the volumes.`,
    commands: buildCommitCheckCommands(),
    note: `${explainCommitCheck()} ${t`Until then, Flux would install the release again.`}`,
  }
}

function buildDeleteStep(helmRelease: InstallerDetails, releaseName: string): InstallerStep {
  // Flux never uninstalls a paused HelmRelease (fluxcd/helm-controller
  // internal/controller/helmrelease_controller.go, `reconcileDelete`).
  const helmRecordNamespace = helmRelease.storageNamespace ?? helmRelease.namespace
  const uninstallCommand = formatInlineCommand('helm uninstall', releaseName, [
    '--namespace',
    helmRecordNamespace,
  ])
  return {
    text: t`Delete the HelmRelease, if Flux has not done so.`,
    commands: [buildFluxCommand(helmRelease, 'delete')],
    note: t`If Flux was paused, the release keeps running: remove it with ${uninstallCommand}`,
  }
}

function buildFluxCommand(
  { name, namespace }: InstallerDetails,
  verb: string,
  ...options: readonly ShellOption[]
): PrintedCommand {
  return buildShellCommand(`flux ${verb} helmrelease`, name, ...options, ['--namespace', namespace])
}

/**
 * Returns the `--timeout` for the Flux CLI. By default, the CLI gives up after 5 minutes, although the
 * upgrade goes on (fluxcd/flux2 cmd/flux/main.go).
 */
function buildTimeoutOption({ timeoutMinutes = recommendedTimeoutMinutes }: InstallerDetails): ShellOption {
  return ['--timeout', `${timeoutMinutes + chartFetchMinutes}m`]
}

/**
 * Builds the commands that show which commit Flux has tried to apply. Until that is the user's commit, the
 * HelmRelease in the cluster lags behind Git.
 */
function buildCommitCheckCommands(): readonly PrintedCommand[] {
  // The column MESSAGE shows whether the attempt has failed.
  const showMessages = buildShellCommand('flux get kustomizations', ['--all-namespaces'])
  // The column REVISION of `flux get` changes only after the health checks, so it stays behind while pods are
  // not ready, as in a restore (fluxcd/kustomize-controller internal/controller/kustomization_controller.go).
  const showAttemptedCommits = buildShellCommand(
    'kubectl get',
    'kustomizations.kustomize.toolkit.fluxcd.io',
    ['--all-namespaces'],
    ['--output', 'custom-columns=NAME:.metadata.name,ATTEMPTED:.status.lastAttemptedRevision'],
  )
  return [showMessages, showAttemptedCommits]
}

function explainCommitCheck(): string {
  return t`You should see your commit under ATTEMPTED, and no error under MESSAGE other than a health check. Wait until you do.`
}
