import { t } from '../../../../i18n/index.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { listFleetMemberFiles } from '../fleet/cluster-files.ts'
import { writeFleetScript } from '../fleet/loop.ts'
import { createPullRequestWorkflowWriter } from '../fleet/pull-request-workflow.ts'
import type { InstallerScriptCommands } from '../fleet/writer.ts'
import { buildChartArguments, buildHelmCommandWithOptions } from '../shared/commands.ts'
import { buildReplicasOption } from '../shared/first-member.ts'
import { createValuesFileInstallCommands, type InstallCommands } from '../shared/install-files.ts'
import { addChartLocation } from '../shared/own-registry.ts'
import { buildInstallScriptFiles } from '../shared/values-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { helmOperations } from './operate.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'

// Describes the Helm CLI as an installer: its commands for one virtual cluster, and for a fleet of several.

const install: InstallCommands = {
  ...createValuesFileInstallCommands(
    ({ config, chart }, values) =>
      buildHelmCommandWithOptions(config.release, addChartLocation(config, chart), values).text,
  ),
  // With embedded etcd, the release starts with 1 replica, and this second command scales it to `count`. It
  // uses `--reuse-values`, because the first command may have read the values from standard input, so there
  // may be no file.
  installAllEtcdMembers: ({ config, chart }, count) => [
    formatCommandText(
      'helm upgrade',
      config.release.name,
      ...buildChartArguments(addChartLocation(config, chart)),
      ['--reuse-values'],
      buildReplicasOption(chart, count),
      ['--namespace', config.release.namespace],
    ),
  ],
  describeExpectedResult: () => t`Helm prints “STATUS: deployed” and does not wait for the pods.`,
  // `helm install` rejects the name of an existing release.
  takesOverExistingRelease: () => false,
}

/** The commands for the script or workflow of a fleet. */
const scriptCommands: InstallerScriptCommands = {
  formatInstallOrUpgrade: ({ name, namespace, version }, { config }, files) =>
    formatCommandText(
      'helm upgrade --install',
      name,
      ...buildChartArguments(addChartLocation(config, { chartVersion: version })),
      ['--namespace', namespace],
      ['--create-namespace'],
      ...files,
      ['--reset-values'],
    ),
  formatUninstall: (name, namespace) =>
    formatCommandText('helm uninstall', name, namespace, ['--ignore-not-found']),
  isPreinstalledOnGitHubRunners: true, // GitHub's runners have Helm.
}

export const helmTool: InstallerSupport = {
  names: { title: 'Helm', isCommand: true },
  description: () => t`One command that installs or upgrades the release, with the values file.`,
  buildFiles: (input) => ({
    ok: true,
    files: buildInstallScriptFiles(install, 'helm-install.sh', input),
    notes: listInstallWarnings(input),
  }),
  folderInZip: '', // The top level of the zip of all targets.
  install,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // Secrets need no special instruction.
  licenceDelivery: 'secret',
  valuesSource: 'input', // Helm can read the values from standard input.
  runsHelm: true,
  fleetSupport: {
    writeNamedFleet: (input) => {
      const extraNotes: readonly string[] = []
      return writeFleetScript(scriptCommands, input, extraNotes)
    },
    writePullRequestFleet: createPullRequestWorkflowWriter(scriptCommands),
    getClusterInstallerFields: listFleetMemberFiles,
  },
  operations: helmOperations,
}
