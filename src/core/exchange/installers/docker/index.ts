import { t } from '../../../../i18n/index.ts'
import { buildHostlessFiles } from '../shared/hostless-install.ts'
import type { HostlessInstaller } from '../shared/hostless-step.ts'
import type { InstallerSupport } from '../tool.ts'
import {
  dockerOperations,
  buildDockerInstallSteps,
  formatKeepFileNote,
  buildDockerUpgradeCommand,
} from './commands.ts'

const install: HostlessInstaller = {
  deploymentMode: 'docker',
  buildSteps: buildDockerInstallSteps,
  buildUpgradeCommand: (name, chart, file) => buildDockerUpgradeCommand(name, chart, file),
}

/**
 * Describes the Docker driver as an installer: `vcluster create` runs the virtual cluster in containers,
 * without a host cluster.
 */
export const dockerTool: InstallerSupport = {
  names: { title: 'Docker' },
  description: () =>
    t`One command of the vCluster CLI, which runs the cluster in containers on your computer.`,
  buildFiles: (input) => buildHostlessFiles(install, 'docker-create.sh', input, formatKeepFileNote()),
  folderInZip: null, // Not in the zip of all targets.
  install,
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // Secrets need no special instruction.
  licenceDelivery: 'login', // A login to vCluster Platform provides the licence.
  fleetSupport: null, // It installs only one virtual cluster at a time.
  operations: dockerOperations,
}
