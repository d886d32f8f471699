import { t } from '../../../../i18n/index.ts'
import { fleetFolder } from '../fleet/writer.ts'
import type { InstallerSupport } from '../tool.ts'
import { terraformFileName, buildTerraformFiles } from './files.ts'
import { terraformInstallCommands } from './install.ts'
import { terraformOperations } from './operate.ts'
import { writeTerraformFleet } from './fleet.ts'

/**
 * Describes Terraform as an installer: the files that we write for it, and how it installs one virtual
 * cluster or a fleet of several.
 */
export const terraformInstaller: InstallerSupport = {
  traits: { title: 'Terraform', mainFile: terraformFileName },
  description: () => t`A helm_release resource that reads the values file.`,
  buildFiles: buildTerraformFiles,
  folderInZip: 'terraform/',
  install: terraformInstallCommands,
  installProgram: 'terraform',
  commitEffect: 'nothing', // The files belong in Git, but a commit installs nothing.
  // Adds a warning to the instruction about the files that contain secrets.
  adaptSecretsInstruction: (defaultInstruction) => ({
    ...defaultInstruction,
    note: `${defaultInstruction.note} ${t`The Terraform state contains them too, and plans may print them: never commit or publish either.`}`,
  }),
  licenceDelivery: 'secret', // The user puts the licence into a Kubernetes Secret.
  fleetSupport: {
    writeNamedFleet: writeTerraformFleet,
    writePullRequestFleet: null, // Terraform gets no files for one virtual cluster per pull request.
    // All virtual clusters of a fleet are in the same Terraform file.
    getMemberDetails: () => ({ fileName: `${fleetFolder}/${terraformFileName}` }),
    failsIfReleaseExists: true,
  },
  // `prevent_destroy` protects nothing once its block is removed (Terraform manual, "lifecycle").
  describeRemoval: ({ isProtected }) =>
    isProtected
      ? 'Removed: Terraform refuses the plan while its block has prevent_destroy. Without that block or setting, it is uninstalled'
      : 'Removed: Terraform will uninstall it',
  operations: terraformOperations,
}
