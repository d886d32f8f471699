import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { buildKubectlApplyCommands, buildKustomizeCommands } from './apply.ts'
import { formatPipeline, formatOneReplicaFilter } from './first-member.ts'
import { applyStdinCommand, type InstallCommands, type InstallContext } from './install-files.ts'

// The install commands for the downloads that contain rendered objects, which the user applies with kubectl:
// one file, a folder, or a kustomization.

const formatNoHelmNote = (): string => t`Helm does not manage objects that you apply manually.`

/**
 * The apply commands create the namespace except in an upgrade, so a release whose namespace exists is passed
 * to them as an upgrade.
 */
const getReleaseForApply = ({ config, isNamespaceCreated = false }: InstallContext): Release => ({
  ...config.release,
  isUpgrade: config.release.isUpgrade || isNamespaceCreated,
})

const applyObjects = (installation: InstallContext, files: readonly string[]): readonly string[] =>
  buildKubectlApplyCommands(
    getReleaseForApply(installation),
    installation.manifests.flatMap(({ object }) => (object ? [object] : [])),
    files.map((file) => ['--filename', file]),
    formatCommandText,
  )

/**
 * Creates the commands that apply rendered objects with kubectl.
 * @param listFilenameArguments returns the `--filename` arguments for the downloaded files
 * @param printWithOneReplica returns a pipeline that prints the objects with 1 replica of the control plane.
 *   Embedded etcd must start that way.
 */
const createManualInstall = (
  listFilenameArguments: (files: readonly string[]) => readonly string[],
  printWithOneReplica: (files: readonly string[]) => readonly string[],
): InstallCommands => ({
  install: (installation) => applyObjects(installation, listFilenameArguments(installation.files)),
  installFirstEtcdMember(installation) {
    // The last command is `kubectl apply`. Here it reads the changed objects from standard input (`-`).
    const commands = applyObjects(installation, ['-'])
    return [
      ...commands.slice(0, -1),
      formatPipeline(...printWithOneReplica(installation.files), commands.at(-1) ?? ''),
    ]
  },
  listDefaultFileNames: (installer) => [toYamlFileName(installer)],
  describeExpectedResult: formatNoHelmNote,
  takesOverExistingRelease: () => true,
})

/** The folder of the target with one file per object. */
const folder = 'manifests/'

export const singleFileInstallCommands = createManualInstall(
  (files) => files,
  (files) => [formatOneReplicaFilter('manifests', ...files)],
)

export const folderInstallCommands = createManualInstall(
  () => [folder],
  () => [
    // Puts `---` before each file, or all objects would merge into one YAML document.
    formatCommandText('awk', 'FNR == 1 {print "---"} 1', { shellText: `${folder}*.yaml` }),
    formatOneReplicaFilter('manifests'),
  ],
)

export const kustomizeInstallCommands: InstallCommands = {
  ...singleFileInstallCommands,
  install: (installation) => buildKustomizeCommands(getReleaseForApply(installation), formatCommandText),
  installFirstEtcdMember: (installation) => [
    // Keeps the command that creates the namespace, and replaces the last one, `kubectl apply --kustomize`.
    ...buildKustomizeCommands(getReleaseForApply(installation), formatCommandText).slice(0, -1),
    formatPipeline(
      formatCommandText('kubectl kustomize', '.'),
      formatOneReplicaFilter('manifests'),
      applyStdinCommand,
    ),
  ],
}

/** The fields that all targets with rendered objects have in common. */
export const manualTargetDefaults = {
  folderInZip: null, // Not in the zip of all targets.
  commitEffect: null, // The files are not meant for Git.
  adaptSecretsInstruction: null, // Secrets need no special instruction.
  licenceDelivery: 'secret',
  encodesValues: true,
} as const
