import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import {
  buildVclusterCreateCommand,
  type ChartVersionOrDetails,
  noConnectOption,
  buildValuesFileOptions,
} from '../shared/commands.ts'
import { createValuesFileInstallCommands, type InstallCommands } from '../shared/install-files.ts'
import { type InstallerOperations, createValuesFileOperations } from '../shared/operations.ts'
import { buildInstallScriptFiles } from '../shared/install-script-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'

// Describes the product vCluster Platform as an installer: the commands of the vCluster CLI that let it
// install, upgrade and remove a virtual cluster.

const platformDriverOption: ShellOption = ['--driver', 'platform']

const operations: InstallerOperations = {
  getUpgradeNote: () => t`Do not use helm upgrade: the next change in vCluster Platform would undo it.`,
  ...createValuesFileOperations(buildUpgradeCommand),
  // The CLI finds the virtual cluster in the projects of the platform, not in a namespace (loft-sh/vcluster
  // pkg/cli/delete_platform.go).
  remove: ({ installer: { name: virtualClusterName } }) => [
    {
      text: t`Delete the virtual cluster with vCluster Platform, which may also delete its volumes: back up the data first.`,
      commands: [buildShellCommand('vcluster delete', virtualClusterName, platformDriverOption)],
    },
  ],
  // It is unknown which volume claims remain after the removal.
  listRemainingClaims: () => null,
}

const installCommands: InstallCommands = {
  ...createValuesFileInstallCommands(
    ({ config, chart }, valuesOptions) =>
      buildVclusterCreateCommand(config.release, chart, valuesOptions, [platformDriverOption]).text,
  ),
  describeExpectedResult: () =>
    t`vCluster Platform installs the virtual cluster. The CLI waits for it, and then points kubectl to it.`,
  takesOverExistingRelease: () => false,
  connectsAfterInstall: true,
}

export const platformInstaller: InstallerSupport = {
  // `managesMachines`: it can also manage a virtual cluster that runs on machines, without a host cluster.
  traits: { title: 'vCluster Platform', cliDriver: 'platform', managesMachines: true },
  description: () => t`One command of the vCluster CLI, which lets the platform install the release.`,
  folderInZip: null, // The zip with the files of all installers leaves this one out.
  install: installCommands,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // The usual advice, to keep the secrets out of Git, is enough.
  licenceDelivery: 'provided', // The platform provides the licence itself.
  fleetSupport: null, // It installs only one virtual cluster at a time.
  operations,
  buildFiles: (input) => ({
    ok: true,
    files: buildInstallScriptFiles(installCommands, 'platform-create.sh', input),
    notes: [
      ...listInstallWarnings(input),
      t`Log in first, with vcluster platform login. If you have several projects, the CLI asks for one.`,
    ],
  }),
}

/**
 * Builds the command that upgrades a virtual cluster through vCluster Platform (loft-sh/vcluster
 * pkg/cli/create_platform.go).
 */
function buildUpgradeCommand(
  release: Release,
  chart: ChartVersionOrDetails,
  ...valuesFiles: readonly ShellWord[]
): PrintedCommand {
  return buildVclusterCreateCommand(release, chart, buildValuesFileOptions(...valuesFiles), [
    platformDriverOption,
    noConnectOption,
  ])
}
