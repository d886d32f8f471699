import { t } from '../../../../i18n/index.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { getFleetValuesFilesField } from '../fleet/cluster-files.ts'
import { writeFleetScript } from '../fleet/loop.ts'
import { createPullRequestWorkflowWriter } from '../fleet/pull-request-workflow.ts'
import type { InstallerScriptCommands } from '../fleet/writer.ts'
import { listCreateNamespaceCommands } from '../shared/apply.ts'
import { buildChartArguments, buildHelmInstallOrUpgradeWithOptions } from '../shared/commands.ts'
import { buildReplicasOption } from '../shared/first-member.ts'
import { createValuesFileInstallCommands, type InstallCommands } from '../shared/install-files.ts'
import { toChartWithRepositoryUrl } from '../shared/own-registry.ts'
import { buildInstallScriptFiles } from '../shared/install-script-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { helmOperations } from './operate.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'

// Describes the Helm CLI as an installer: its commands for one virtual cluster, and for a fleet of several.

const installCommands: InstallCommands = {
  ...createValuesFileInstallCommands(
    ({ config, chart, usesCreateNamespaceFlag = false }, valuesOptions) =>
      buildHelmInstallOrUpgradeWithOptions(
        config.release,
        toChartWithRepositoryUrl(config, chart),
        valuesOptions,
        { createsNamespace: usesCreateNamespaceFlag },
      ).text,
  ),
  prepare: ({ config, isNamespaceCreated, usesCreateNamespaceFlag }) =>
    isNamespaceCreated || usesCreateNamespaceFlag
      ? []
      : listCreateNamespaceCommands(config.release, formatCommandText),
  // With embedded etcd, the release starts with 1 replica, and this second command scales it up. It uses
  // `--reuse-values`, because the first command may have read the values from standard input, so there may be
  // no file.
  installAllEtcdMembers: ({ config, chart }, replicaCount) => [
    formatCommandText(
      'helm upgrade',
      config.release.name,
      ...buildChartArguments(toChartWithRepositoryUrl(config, chart)),
      ['--reuse-values'],
      buildReplicasOption(chart, replicaCount),
      ['--namespace', config.release.namespace],
    ),
  ],
  describeExpectedResult: () => t`Helm prints “STATUS: deployed” and does not wait for the pods.`,
  // Only an upgrade gets `helm upgrade --install`. A new release gets `helm install`, which rejects a name
  // that is in use.
  takesOverExistingRelease: () => false,
}

/** The commands for the script or workflow of a fleet. */
const fleetScriptCommands: InstallerScriptCommands = {
  formatInstallOrUpgrade: ({ name, namespace, version }, { config }, valuesFileOptions) =>
    formatCommandText(
      'helm upgrade --install',
      name,
      ...buildChartArguments(toChartWithRepositoryUrl(config, { chartVersion: version })),
      ['--namespace', namespace],
      ['--create-namespace'],
      ...valuesFileOptions,
      ['--reset-values'],
    ),
  formatUninstall: (name, namespaceOption) =>
    formatCommandText('helm uninstall', name, namespaceOption, ['--ignore-not-found']),
  isPreinstalledOnGitHubRunners: true,
}

export const helmInstaller: InstallerSupport = {
  traits: { title: 'Helm', isCommand: true },
  description: () => t`One command that installs or upgrades the release, with the values file.`,
  buildFiles: (input) => ({
    ok: true,
    files: buildInstallScriptFiles(installCommands, 'helm-install.sh', input),
    notes: listInstallWarnings(input),
  }),
  folderInZip: '', // The top level of the zip with the files of all installers.
  install: installCommands,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null,
  licenceDelivery: 'secret', // The user creates a Secret with the access key of vCluster Platform.
  valuesSource: 'input', // Helm can read the values from standard input.
  installProgram: 'helm',
  fleetSupport: {
    writeNamedFleet: (input) => writeFleetScript(fleetScriptCommands, input, /* installerNotes */ []),
    writePullRequestFleet: createPullRequestWorkflowWriter(fleetScriptCommands),
    getMemberDetails: getFleetValuesFilesField,
  },
  operations: helmOperations,
}
