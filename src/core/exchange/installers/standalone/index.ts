import { t } from '../../../../i18n/index.ts'
import { usesFips } from '../../../cluster/topology/fips.ts'
import { buildHostlessFiles } from '../shared/hostless-install.ts'
import type { HostlessInstaller } from '../shared/hostless-step.ts'
import type { InstallerSupport } from '../tool.ts'
import {
  saveStandaloneSettingsCommand,
  standaloneSettingsFile,
  standaloneOperations,
  buildStandaloneInstallSteps,
  buildStandaloneUpgradeCommand,
} from './commands.ts'

const install: HostlessInstaller = {
  deploymentMode: 'standalone',
  buildSteps: buildStandaloneInstallSteps,
  buildUpgradeCommand: (name, chart, file, values) =>
    buildStandaloneUpgradeCommand(name, chart, file, ...(usesFips(values) ? ['--fips'] : [])),
  saveValuesOnServerCommand: saveStandaloneSettingsCommand,
}

/**
 * Describes Standalone as an installer: a script installs vCluster as a service on the first control-plane
 * machine, without a host cluster.
 */
export const standaloneTool: InstallerSupport = {
  names: { title: 'Standalone' },
  description: () => t`A script that runs vCluster directly on Linux machines, without a host cluster.`,
  buildFiles: (input) =>
    buildHostlessFiles(
      install,
      'standalone-install.sh',
      input,
      t`Run it as root on the machine, which keeps the values in ${standaloneSettingsFile}.`,
    ),
  folderInZip: null, // Not in the zip of all targets.
  install,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // Secrets need no special instruction.
  licenceDelivery: 'provided', // The install script gets the licence itself.
  valuesSource: 'input', // The values can be pasted on standard input.
  fleetSupport: null, // It installs only one virtual cluster at a time.
  operations: standaloneOperations,
}
