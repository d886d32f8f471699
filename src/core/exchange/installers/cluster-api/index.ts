import { t } from '../../../../i18n/index.ts'
import { createKubectlApplyInstallCommands } from '../shared/install-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { buildClusterApiFiles } from './files.ts'
import { clusterApiOperations } from './operate.ts'

/**
 * Describes Cluster API as an installer: the file that we write for it, and how the user installs that file.
 */
export const clusterApiInstaller: InstallerSupport = {
  traits: { title: 'Cluster API' },
  description: () => t`A Cluster and a VCluster for the vCluster provider of Cluster API.`,
  buildFiles: buildClusterApiFiles,
  folderInZip: 'cluster-api/',
  keepsSecretsInMainFile: true,
  install: {
    ...createKubectlApplyInstallCommands(),
    describeExpectedResult: () =>
      t`Requires the vCluster provider in this cluster, which installs the chart.`,
    // The provider may create the objects of the chart some time after `kubectl apply` has returned.
    createsObjectsLater: true,
  },
  commitEffect: null, // The file is not meant for Git.
  adaptSecretsInstruction: null, // The usual instruction for secrets applies.
  licenceDelivery: 'secret', // The user creates a Secret with the access key of vCluster Platform.
  // Cluster API installs only one virtual cluster at a time.
  fleetSupport: null,
  operations: clusterApiOperations,
}
