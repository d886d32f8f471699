import { t } from '../../../i18n/index.ts'
import type { Release } from '../../config.ts'
import { commandText } from '../../text/shell/command.ts'
import { objectFile } from '../../tool-names.ts'
import { applyCommands, kustomizeCommands } from './apply.ts'
import { pipedText, printOneReplica } from './first-member.ts'
import { applyInput, type InstallCommands, type InstallPlace } from './install-files.ts'

const withoutHelm = (): string => t`Helm does not manage objects that you apply manually.`

/** Commands that apply objects create the namespace, unless the release is an upgrade. */
const releaseIn = ({ config, hasNamespace = false }: InstallPlace): Release => ({
  ...config.release,
  isUpgrade: config.release.isUpgrade || hasNamespace,
})

const applyObjects = (installation: InstallPlace, files: readonly string[]): readonly string[] =>
  applyCommands(
    releaseIn(installation),
    installation.manifests.flatMap(({ object }) => (object ? [object] : [])),
    files.map((file) => ['--filename', file]),
    commandText,
  )

/** Rendered objects. `print` writes them with one replica. */
const byHand = (
  named: (files: readonly string[]) => readonly string[],
  print: (files: readonly string[]) => readonly string[],
): InstallCommands => ({
  install: (installation) => applyObjects(installation, named(installation.files)),
  installOne(installation) {
    const commands = applyObjects(installation, ['-'])
    return [...commands.slice(0, -1), pipedText(...print(installation.files), commands.at(-1) ?? '')]
  },
  usualFiles: (installer) => [objectFile(installer)],
  note: withoutHelm,
  takesOver: () => true,
})

/** The folder of the target with one file per object. */
const folder = 'manifests/'

export const fileInstall = byHand(
  (files) => files,
  (files) => [printOneReplica('manifests', ...files)],
)

export const folderInstall = byHand(
  () => [folder],
  () => [
    // Without a separator, the objects would become one.
    commandText('awk', 'FNR == 1 {print "---"} 1', { shell: `${folder}*.yaml` }),
    printOneReplica('manifests'),
  ],
)

export const kustomizeInstall: InstallCommands = {
  ...fileInstall,
  install: (installation) => kustomizeCommands(releaseIn(installation), commandText),
  installOne: (installation) => [
    ...kustomizeCommands(releaseIn(installation), commandText).slice(0, -1),
    pipedText(commandText('kubectl kustomize', '.'), printOneReplica('manifests'), applyInput),
  ],
}

/** What all targets with rendered objects have in common. */
export const appliedByHand = {
  bundleFolder: null,
  commit: null,
  secrets: null,
  licence: 'secret',
  encodesValues: true,
} as const
