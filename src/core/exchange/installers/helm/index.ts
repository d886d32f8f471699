import { t } from '../../../../i18n/index.ts'
import { formatCommand } from '../../../text/shell/command.ts'
import { listFleetMemberFiles } from '../fleet/cluster-files.ts'
import { writeFleetScript } from '../fleet/loop.ts'
import { createPullRequestWorkflowWriter } from '../fleet/pull-request-workflow.ts'
import type { ScriptedTool } from '../fleet/writer.ts'
import { buildChartArguments, buildHelmCommandWithOptions } from '../shared/commands.ts'
import { buildReplicasOption } from '../shared/first-member.ts'
import { createValuesInstall, type InstallCommands } from '../shared/install-files.ts'
import { addChartLocation } from '../shared/own-registry.ts'
import { buildInstallScriptFiles } from '../shared/values-files.ts'
import type { Tool } from '../tool.ts'
import { helmOperations } from './operate.ts'
import { listReleaseNotes } from '../shared/install-warnings.ts'

// Describes the Helm CLI as an installer: its commands for one virtual cluster, and for a fleet of several.

const install: InstallCommands = {
  ...createValuesInstall(
    ({ config, chart }, values) =>
      buildHelmCommandWithOptions(config.release, addChartLocation(config, chart), values).text,
  ),
  // With embedded etcd, the release starts with 1 replica, and this second command scales it to `count`. It
  // uses `--reuse-values`, because the first command may have read the values from standard input, so there
  // may be no file.
  installAllMembers: ({ config, chart }, count) => [
    formatCommand(
      'helm upgrade',
      config.release.name,
      ...buildChartArguments(addChartLocation(config, chart)),
      ['--reuse-values'],
      buildReplicasOption(chart, count),
      ['--namespace', config.release.namespace],
    ),
  ],
  note: () => t`Helm prints “STATUS: deployed” and does not wait for the pods.`,
  // `helm install` rejects the name of an existing release.
  takesOver: () => false,
}

/** The commands for the script or workflow of a fleet. */
const scriptCommands: ScriptedTool = {
  installOrUpgrade: ({ name, namespace, version }, { config }, files) =>
    formatCommand(
      'helm upgrade --install',
      name,
      ...buildChartArguments(addChartLocation(config, { chartVersion: version })),
      ['--namespace', namespace],
      ['--create-namespace'],
      ...files,
      ['--reset-values'],
    ),
  uninstall: (name, namespace) => formatCommand('helm uninstall', name, namespace, ['--ignore-not-found']),
  isOnRunners: true, // GitHub's runners have Helm.
}

export const helmTool: Tool = {
  names: { title: 'Helm', isCommand: true },
  description: () => t`One command that installs or upgrades the release, with the values file.`,
  files: (input) => ({
    ok: true,
    files: buildInstallScriptFiles(install, 'helm-install.sh', input),
    notes: listReleaseNotes(input),
  }),
  bundleFolder: '', // The top level of the zip of all targets.
  install,
  commit: null, // The files are not meant for Git.
  secrets: null, // Secrets need no special instruction.
  licence: 'secret',
  valuesSource: 'input', // Helm can read the values from standard input.
  runsHelm: true,
  fleet: {
    several: (input) => {
      const extraNotes: readonly string[] = []
      return writeFleetScript(scriptCommands, input, extraNotes)
    },
    pullRequests: createPullRequestWorkflowWriter(scriptCommands),
    member: listFleetMemberFiles,
  },
  operations: helmOperations,
}
