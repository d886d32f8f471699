import { t } from '../../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  type CommandPart,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import {
  type ChartVersionOrDetails,
  getChartVersionWord,
  buildValuesFileOptions,
} from '../shared/commands.ts'
import { type HostlessInstallInput, type HostlessStep, buildNodeCheckStep } from '../shared/hostless-step.ts'
import type { InstallerOperations } from '../shared/operations.ts'

// The commands that install, upgrade and remove a virtual cluster with the Docker driver, which runs it in
// containers on one computer. Source of all commands: loft-sh/vcluster pkg/cli/create_docker.go,
// delete_docker.go, snapshot_docker.go@v0.37.0-rc.1.

/**
 * Builds a vCluster CLI command with an explicit `--driver docker`. Without it, the CLI would use the driver
 * that was chosen last.
 */
export const buildDockerDriverCommand = (verb: string, ...parts: readonly CommandPart[]): PrintedCommand =>
  buildShellCommand(`vcluster ${verb}`, ...parts, ['--driver', 'docker'])

/**
 * Builds `vcluster create`. It always passes the values files: the CLI keeps no earlier values, and an
 * upgrade deletes the workers that the files do not list.
 */
const buildCreateCommand = (
  name: string,
  chart: ChartVersionOrDetails,
  valuesFiles: readonly ShellWord[],
  ...options: readonly ShellOption[]
): PrintedCommand => {
  const valuesOptions = buildValuesFileOptions(...valuesFiles)
  const versionOption: ShellOption = ['--chart-version', getChartVersionWord(chart)]
  return buildDockerDriverCommand('create', name, ...valuesOptions, ...options, versionOption)
}

export const formatKeepValuesFileNote = (): string =>
  t`Keep the file: an upgrade without it deletes all workers with their volumes.`

/**
 * Returns all steps from a computer that has only Docker to a reachable cluster. The `result` of a step is
 * the output that the user should expect.
 * @param input.machines the containers that act as nodes
 */
export const buildDockerInstallSteps = ({
  name,
  chart,
  machines,
  valuesFileName,
}: HostlessInstallInput): readonly HostlessStep[] => [
  {
    id: 'check',
    title: t`Check Docker`,
    commands: buildShellCommand('docker info'),
    result: t`you should see at least 2 CPUs and 4 GiB of memory`,
    note: '',
  },
  {
    id: 'install',
    title: t`Install`,
    commands: buildCreateCommand(name, chart, [valuesFileName ?? 'values.yaml']),
    result: '',
    note: `${t`kubectl then uses the new cluster.`} ${formatKeepValuesFileNote()}`,
  },
  buildNodeCheckStep(machines),
]

export const buildDockerUpgradeCommand = (
  name: string,
  chart: ChartVersionOrDetails,
  ...valuesFiles: readonly ShellWord[]
): PrintedCommand => buildCreateCommand(name, chart, valuesFiles, ['--upgrade'])

export const dockerOperations: InstallerOperations = {
  pauseAndResume: null,
  takesValuesFile: true,
  apply: ({ release, chart, file: valuesFile, overridingValuesFiles = [] }) => [
    {
      text: t`Apply the changed values.`,
      commands: [buildDockerUpgradeCommand(release.name, chart, valuesFile, ...overridingValuesFiles)],
      note: t`Workers that are not in this file are deleted, with their volumes.`,
    },
  ],
  remove: ({ release: { name } }) => [
    {
      text: t`Delete the containers, their Docker volumes and the kubectl context.`,
      commands: [buildDockerDriverCommand('delete', name)],
    },
  ],
}
