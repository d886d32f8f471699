import { t } from '../../../../i18n/index.ts'
import { buildHostlessFiles } from '../shared/hostless-install.ts'
import type { HostlessInstaller } from '../shared/hostless-step.ts'
import type { InstallerSupport } from '../tool.ts'
import {
  dockerOperations,
  buildDockerInstallSteps,
  formatKeepValuesFileNote,
  buildDockerUpgradeCommand,
} from './commands.ts'

const installCommands: HostlessInstaller = {
  deploymentMode: 'docker',
  buildSteps: buildDockerInstallSteps,
  // The caller passes a fourth argument, which `buildDockerUpgradeCommand` would take for a second values
  // file.
  buildUpgradeCommand: (name, chart, valuesFile) => buildDockerUpgradeCommand(name, chart, valuesFile),
}

/**
 * Describes the Docker driver as an installer: `vcluster create` runs the virtual cluster in containers,
 * without a host cluster.
 */
export const dockerDriverInstaller: InstallerSupport = {
  traits: { title: 'Docker' },
  description: () =>
    t`One command of the vCluster CLI, which runs the cluster in containers on your computer.`,
  buildFiles: (input) =>
    buildHostlessFiles(installCommands, 'docker-create.sh', input, formatKeepValuesFileNote()),
  // The zip that offers all installers for a host cluster has no folder for Docker.
  folderInZip: null,
  install: installCommands,
  // The files are not meant for Git, and need no special instruction for secrets.
  commitEffect: null,
  adaptSecretsInstruction: null,
  // A login to vCluster Platform provides the licence.
  licenceDelivery: 'login',
  // The Docker driver installs only one virtual cluster at a time.
  fleetSupport: null,
  operations: dockerOperations,
}
