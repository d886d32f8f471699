import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import { type PrintedCommand, buildShellCommand, type ShellWord } from '../../../text/shell/command.ts'
import {
  buildVclusterCreateCommand,
  helmDriverOption,
  type ChartVersionOrDetails,
  noConnectOption,
  buildValuesFileOptions,
} from '../shared/commands.ts'
import { type InstallerOperations, createValuesFileOperations } from '../shared/operations.ts'

// The commands that upgrade and remove a release which the user manages with the vCluster CLI.

/**
 * Builds the vCluster CLI command that creates or upgrades the virtual cluster with values files, of which
 * later ones win. The CLI creates the namespace automatically. The options are the same in 0.20 to 0.36
 * (loft-sh/vcluster pkg/cli/flags/create/create.go at these tags).
 */
export const buildVclusterCreateWithValuesFiles = (
  release: Release,
  chart: ChartVersionOrDetails,
  ...valuesFileNames: readonly ShellWord[]
): PrintedCommand =>
  buildVclusterCreateCommand(release, chart, buildValuesFileOptions(...valuesFileNames), [noConnectOption])

export const vclusterCliOperations: InstallerOperations = {
  ...createValuesFileOperations(buildVclusterCreateWithValuesFiles),
  allowsHelmCommands: true,
  removesSyncedNamespaces: true,
  // By default, the CLI also deletes the first volume of each StatefulSet, and a namespace that it created,
  // with everything in it (loft-sh/vcluster pkg/cli/delete_helm.go@v0.20.0,v0.36.1).
  remove: ({ release: { name, namespace } }) => [
    {
      text: t`Delete the virtual cluster with the vCluster CLI.`,
      commands: [
        buildShellCommand(
          'vcluster delete',
          name,
          ['--keep-pvc'],
          ['--auto-delete-namespace', 'false'],
          ['--namespace', namespace],
          helmDriverOption,
        ),
      ],
      note: t`Without these options, the CLI also deletes volumes, and the namespace if it created it.`,
    },
  ],
}
