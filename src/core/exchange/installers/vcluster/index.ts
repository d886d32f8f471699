import { t } from '../../../../i18n/index.ts'
import { formatCommand } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { listFleetMemberFiles } from '../fleet/cluster-files.ts'
import { writeFleetScript } from '../fleet/loop.ts'
import { createPullRequestWorkflowWriter } from '../fleet/pull-request-workflow.ts'
import type { ScriptedTool } from '../fleet/writer.ts'
import { buildVclusterCreateCommand, helmDriverOption, noConnectOption } from '../shared/commands.ts'
import { createValuesInstall, type InstallCommands } from '../shared/install-files.ts'
import type { TargetFile } from '../shared/target-file.ts'
import { buildInstallScriptFiles } from '../shared/values-files.ts'
import type { Tool } from '../tool.ts'
import { cliOperations } from './operate.ts'
import { buildTargetValues, ensureNonEmptyValues } from '../shared/download-values.ts'
import { listReleaseNotes } from '../shared/install-warnings.ts'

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
  ...createValuesInstall(
    ({ config, chart }, values) =>
      buildVclusterCreateCommand(config.release, chart, values, [noConnectOption]).text,
  ),
  note: () => t`The CLI installs the chart and does not wait for the pods.`,
  // The CLI rejects a name only if a virtual cluster has it, and would take over any other release. The usual
  // namespace contains no other release (loft-sh/vcluster pkg/cli/create_helm.go@v0.36.1,
  // `isVClusterDeployed`).
  takesOver: ({ name, namespace }) => namespace !== `vcluster-${name}`,
}

/** The commands for the script or workflow of a fleet. */
const scriptCommands: ScriptedTool = {
  // With `--upgrade`, the CLI also creates a missing virtual cluster (loft-sh/vcluster
  // pkg/cli/create_helm.go).
  installOrUpgrade: ({ name, namespace, version }, _, files) =>
    formatCommand(
      'vcluster create',
      name,
      ['--namespace', namespace],
      ['--chart-version', version],
      ...files,
      ['--upgrade'],
      noConnectOption,
      helmDriverOption,
    ),
  uninstall: (name, namespace) =>
    formatCommand('vcluster delete', name, namespace, ['--ignore-not-found'], helmDriverOption),
  isOnRunners: false,
}

const formatVersionNote = (minor: string): string =>
  t`Use CLI version ${minor}, because the CLI checks the values against the settings of its own version.`

/** `vcluster create` with a values file. Source of the notes: loft-sh/vcluster pkg/cli/create_helm.go. */
export const cliTool: Tool = {
  names: { title: 'vCluster CLI', isCommand: true, validatesValues: true },
  description: () => t`One command of the vCluster CLI, with the values file.`,
  bundleFolder: '', // The top level of the zip of all targets.
  install,
  commit: null, // The files are not meant for Git.
  secrets: null, // Secrets need no special instruction.
  licence: 'login-or-secret',
  valuesSource: 'file',
  fleet: {
    several(input) {
      const minorVersion = input.chartVersion.split('.', 2).join('.')
      return writeFleetScript(scriptCommands, input, [formatVersionNote(minorVersion)])
    },
    pullRequests: createPullRequestWorkflowWriter(scriptCommands),
    member: listFleetMemberFiles,
  },
  operations: cliOperations,
  files(input) {
    const { config, catalog } = input
    const [script, ...values] = buildInstallScriptFiles(install, 'vcluster-create.sh', input)
    // An upgrade without any values goes back to the chart defaults.
    const isReset = config.release.isUpgrade && Object.keys(buildTargetValues(input).whole).length === 0
    return {
      ok: true,
      files: [script, ...(isReset ? [emptySectionFile] : values)],
      notes: [
        ...listReleaseNotes(input),
        formatVersionNote(catalog.minor),
        t`The CLI adds its own values, such as a NodePort Service on a local cluster. If it is logged in to a platform, it adds the virtual cluster there (prevent this with --add=false).`,
      ],
    }
  },
}
