import { t } from '../../../../i18n/index.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { listFleetMemberFiles } from '../fleet/cluster-files.ts'
import { writeFleetScript } from '../fleet/loop.ts'
import { createPullRequestWorkflowWriter } from '../fleet/pull-request-workflow.ts'
import type { InstallerScriptCommands } from '../fleet/writer.ts'
import { buildVclusterCreateCommand, helmDriverOption, noConnectOption } from '../shared/commands.ts'
import { createValuesFileInstallCommands, type InstallCommands } from '../shared/install-files.ts'
import type { TargetFile } from '../shared/target-file.ts'
import { buildInstallScriptFiles } from '../shared/values-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { cliOperations } from './operate.ts'
import { buildDownloadValues, ensureNonEmptyValues } from '../shared/download-values.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'

// Describes the vCluster CLI as an installer: its commands for one virtual cluster, and for a fleet of
// several.

/**
 * A values file with one empty section, for an upgrade to the chart defaults: the CLI cannot pass
 * `--reset-values` to Helm.
 */
const emptySectionFile: TargetFile = {
  name: 'values.yaml',
  text: dumpYaml(ensureNonEmptyValues({})),
  language: 'yaml',
}

const install: InstallCommands = {
  ...createValuesFileInstallCommands(
    ({ config, chart }, values) =>
      buildVclusterCreateCommand(config.release, chart, values, [noConnectOption]).text,
  ),
  describeExpectedResult: () => t`The CLI installs the chart and does not wait for the pods.`,
  // The CLI rejects a name only if a virtual cluster has it, and would take over any other release. The usual
  // namespace contains no other release (loft-sh/vcluster pkg/cli/create_helm.go@v0.36.1,
  // `isVClusterDeployed`).
  takesOverExistingRelease: ({ name, namespace }) => namespace !== `vcluster-${name}`,
}

/** The commands for the script or workflow of a fleet. */
const scriptCommands: InstallerScriptCommands = {
  // With `--upgrade`, the CLI also creates a missing virtual cluster (loft-sh/vcluster
  // pkg/cli/create_helm.go).
  formatInstallOrUpgrade: ({ name, namespace, version }, _, files) =>
    formatCommandText(
      'vcluster create',
      name,
      ['--namespace', namespace],
      ['--chart-version', version],
      ...files,
      ['--upgrade'],
      noConnectOption,
      helmDriverOption,
    ),
  formatUninstall: (name, namespace) =>
    formatCommandText('vcluster delete', name, namespace, ['--ignore-not-found'], helmDriverOption),
  isPreinstalledOnGitHubRunners: false,
}

const formatVersionNote = (minor: string): string =>
  t`Use CLI version ${minor}, because the CLI checks the values against the settings of its own version.`

/** `vcluster create` with a values file. Source of the notes: loft-sh/vcluster pkg/cli/create_helm.go. */
export const cliTool: InstallerSupport = {
  names: { title: 'vCluster CLI', isCommand: true, validatesValues: true },
  description: () => t`One command of the vCluster CLI, with the values file.`,
  folderInZip: '', // The top level of the zip of all targets.
  install,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // Secrets need no special instruction.
  licenceDelivery: 'login-or-secret',
  valuesSource: 'file',
  fleetSupport: {
    writeNamedFleet(input) {
      const minorVersion = input.chartVersion.split('.', 2).join('.')
      return writeFleetScript(scriptCommands, input, [formatVersionNote(minorVersion)])
    },
    writePullRequestFleet: createPullRequestWorkflowWriter(scriptCommands),
    getClusterInstallerFields: listFleetMemberFiles,
  },
  operations: cliOperations,
  buildFiles(input) {
    const { config, catalog } = input
    const [script, ...values] = buildInstallScriptFiles(install, 'vcluster-create.sh', input)
    // An upgrade without any values goes back to the chart defaults.
    const isReset = config.release.isUpgrade && Object.keys(buildDownloadValues(input).allValues).length === 0
    return {
      ok: true,
      files: [script, ...(isReset ? [emptySectionFile] : values)],
      notes: [
        ...listInstallWarnings(input),
        formatVersionNote(catalog.minor),
        t`The CLI adds its own values, such as a NodePort Service on a local cluster. If it is logged in to a platform, it adds the virtual cluster there (prevent this with --add=false).`,
      ],
    }
  },
}
