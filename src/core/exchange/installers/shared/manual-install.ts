import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { buildKubectlApplyCommands, buildKustomizeCommands, listCreateNamespaceCommands } from './apply.ts'
import { formatPipeline, formatOneReplicaManifestsFilter } from './first-member.ts'
import { applyStdinCommand, type InstallCommands, type InstallContext } from './install-files.ts'

// The install commands for the download formats that contain rendered objects, which the user applies
// manually with kubectl: one file, a folder, or a kustomization. Embedded etcd must start with one member, so
// each format also has commands that apply the objects with 1 replica of the control plane.

/**
 * How a download format stores the rendered objects. Both functions get the names of the downloaded files.
 */
interface FileLayout {
  /** Lists the files or folders to pass to `kubectl apply --filename`. */
  readonly listFilePaths: (fileNames: readonly string[]) => readonly string[]
  /** Lists the commands of a pipeline that prints the objects with 1 replica of the control plane. */
  readonly listOneReplicaCommands: (fileNames: readonly string[]) => readonly string[]
}

/** The folder of the download format that has one file per object. */
const manifestsFolder = 'manifests/'
const standardInputPath = '-'

/**
 * Returns the release, marked as an upgrade if an earlier step has created its namespace. The commands for an
 * upgrade leave out `kubectl create namespace`.
 */
function treatExistingNamespaceAsUpgrade({ config, isNamespaceCreated = false }: InstallContext): Release {
  return { ...config.release, isUpgrade: config.release.isUpgrade || isNamespaceCreated }
}

export const singleFileInstallCommands = createManualInstallCommands({
  listFilePaths: (fileNames) => fileNames,
  listOneReplicaCommands: (fileNames) => [formatOneReplicaManifestsFilter(...fileNames)],
})

export const folderInstallCommands = createManualInstallCommands({
  listFilePaths: () => [manifestsFolder],
  listOneReplicaCommands: () => [
    // Puts `---` before each file, or all objects would merge into one YAML document.
    formatCommandText('awk', 'FNR == 1 {print "---"} 1', { shellText: `${manifestsFolder}*.yaml` }),
    formatOneReplicaManifestsFilter(), // Without files, the filter reads standard input.
  ],
})

export const kustomizeInstallCommands: InstallCommands = {
  ...singleFileInstallCommands,
  install: (context) => buildKustomizeCommands(treatExistingNamespaceAsUpgrade(context), formatCommandText),
  installFirstEtcdMember: (context) => [
    ...listCreateNamespaceCommands(treatExistingNamespaceAsUpgrade(context), formatCommandText),
    formatPipeline(
      formatCommandText('kubectl kustomize', '.'),
      formatOneReplicaManifestsFilter(),
      applyStdinCommand,
    ),
  ],
}

/** The fields that all download formats with rendered objects have in common. */
export const manualInstallFormatDefaults = {
  folderInZip: null, // The zip with the files of all installers leaves these formats out.
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // The usual advice, to keep the private folder out of Git, is enough.
  licenceDelivery: 'secret', // The user creates a Secret with the access key of vCluster Platform.
  encodesValues: true, // The rendered objects contain the values in base64.
} as const

function createManualInstallCommands({ listFilePaths, listOneReplicaCommands }: FileLayout): InstallCommands {
  return {
    install: (context) => listApplyCommands(context, listFilePaths(context.files)),
    installFirstEtcdMember(context) {
      // `kubectl apply` is always the last command, after those that prepare the namespace.
      const commands = [...listApplyCommands(context, [standardInputPath])]
      const applyCommand = commands.pop() ?? ''
      return [...commands, formatPipeline(...listOneReplicaCommands(context.files), applyCommand)]
    },
    listDefaultFileNames: (installer) => [toYamlFileName(installer)],
    describeExpectedResult: () => t`Helm does not manage objects that you apply manually.`,
    takesOverExistingRelease: () => true,
  }
}

function listApplyCommands(context: InstallContext, filePaths: readonly string[]): readonly string[] {
  const objects = context.manifests.map(({ object }) => object).filter((object) => object !== null)
  return buildKubectlApplyCommands(
    treatExistingNamespaceAsUpgrade(context),
    objects,
    filePaths.map((filePath) => ['--filename', filePath]),
    formatCommandText,
  )
}
