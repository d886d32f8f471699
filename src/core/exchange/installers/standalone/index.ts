import { t } from '../../../../i18n/index.ts'
import { usesFips } from '../../../cluster/topology/images/fips.ts'
import { buildHostlessFiles } from '../shared/hostless-install.ts'
import type { HostlessInstaller } from '../shared/hostless-step.ts'
import type { InstallerSupport } from '../tool.ts'
import {
  saveStandaloneValuesCommand,
  standaloneValuesFilePath,
  standaloneOperations,
  buildStandaloneInstallSteps,
  buildStandaloneUpgradeCommand,
} from './commands.ts'

const installCommands: HostlessInstaller = {
  deploymentMode: 'standalone',
  buildSteps: buildStandaloneInstallSteps,
  buildUpgradeCommand(clusterName, chart, valuesFileName, values) {
    const scriptOptions = usesFips(values) ? ['--fips'] : []
    return buildStandaloneUpgradeCommand(clusterName, chart, valuesFileName, ...scriptOptions)
  },
  saveValuesOnServerCommand: saveStandaloneValuesCommand,
}

/**
 * Describes Standalone as an installer: a script installs vCluster as a service on the first control-plane
 * machine, without a host cluster.
 */
export const standaloneInstaller: InstallerSupport = {
  traits: { title: 'Standalone' },
  description: () => t`A script that runs vCluster directly on Linux machines, without a host cluster.`,
  buildFiles(input) {
    const usageNote = t`Run it as root on the machine, which keeps the values in ${standaloneValuesFilePath}.`
    return buildHostlessFiles(installCommands, 'standalone-install.sh', input, usageNote)
  },
  folderInZip: null, // The zip with all download formats leaves Standalone out.
  install: installCommands,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null,
  licenceDelivery: 'provided', // The install script gets the licence itself.
  valuesSource: 'input', // The values can be pasted on standard input.
  fleetSupport: null,
  operations: standaloneOperations,
}
