import type { InstallerDetails, InstallerId } from '../../core/index.ts'
import { installerTraitsById } from '../../core/tool-names.ts'
import { keepIfValidWord } from './command-words.ts'
import type { PastedObject } from '../evidence/evidence.ts'
import type { DiagnosisInput } from '../input.ts'
import { unknownNameWords } from './template-words.ts'

// Works out which installer (Helm, Flux, Argo CD or another tool) the commands of a diagnosis are written
// for, and the name of its object, such as a HelmRelease. The field `tool` has the ID of the installer.

type StatedInstaller = NonNullable<DiagnosisInput['installer']>
type EditableInstaller = { -readonly [Key in keyof InstallerDetails]: InstallerDetails[Key] }

interface InstallerClues {
  /** The installer from the user's values file or command-line options. */
  readonly statedInstaller: DiagnosisInput['installer']
  readonly pastedObjects: readonly PastedObject[]
  readonly textAroundError: string
  readonly release: { readonly name: string; readonly namespace: string }
}

const fluxMentionPattern = /HelmRelease|helm-controller|Helm (?:install|upgrade) failed for release|\bflux /
const argoCdMentionPattern = /argocd app |argoproj\.io|SYNC STATUS|ComparisonError|Manifest generation error/

const objectKindsByInstaller: Partial<Record<InstallerId, string>> = {
  flux: 'helmrelease',
  'argo-cd': 'application',
}

/** Each detail comes from what the user has stated, else from the pasted output, else from the release. */
export function identifyInstaller(clues: InstallerClues): InstallerDetails {
  const { statedInstaller, release } = clues
  const tool = statedInstaller?.tool ?? guessInstallerId(clues)
  const installerObject = findOnlyInstallerObject(tool, clues)
  const name = statedInstaller?.name ?? installerObject?.name ?? release.name
  const namespace =
    statedInstaller?.namespace ?? installerObject?.namespace ?? chooseDefaultNamespace(tool, clues)
  const installer = { tool, name: sanitizeName(name), namespace: sanitizeNamespace(namespace) }
  return statedInstaller ? addStatedDetails(installer, statedInstaller) : installer
}

function guessInstallerId({ pastedObjects, textAroundError, release }: InstallerClues): InstallerId {
  // Only an Application of Argo CD has `installedRelease`.
  const hasApplication = pastedObjects.some(({ installedRelease }) => installedRelease?.name === release.name)
  if (hasApplication) return 'argo-cd'
  if (fluxMentionPattern.test(textAroundError)) return 'flux'
  if (argoCdMentionPattern.test(textAroundError)) return 'argo-cd'
  return 'helm'
}

/** Returns the HelmRelease or Application of the release, if the pasted output has exactly one that fits. */
function findOnlyInstallerObject(
  tool: InstallerId,
  { pastedObjects, release }: InstallerClues,
): PastedObject | undefined {
  const fittingObjects = pastedObjects.filter(({ kind, name, installedRelease }) => {
    if (kind !== objectKindsByInstaller[tool]) return false
    // An Application says which release it installs. For a HelmRelease, we can only go by its name.
    return installedRelease ? installedRelease.name === release.name : name.includes(release.name)
  })
  return fittingObjects.length === 1 ? fittingObjects[0] : undefined
}

function chooseDefaultNamespace(tool: InstallerId, { statedInstaller, release }: InstallerClues): string {
  const usualNamespace = installerTraitsById[tool].objectNamespace
  if (usualNamespace === undefined) return release.namespace
  // If only the pasted output mentions the installer, even its usual namespace, such as `argocd`, would be a
  // guess.
  return statedInstaller ? usualNamespace : unknownNameWords.namespace
}

/** Copies the optional details that printed commands depend on. */
function addStatedDetails(installer: InstallerDetails, statedInstaller: StatedInstaller): InstallerDetails {
  const { isRendered, areInputsKnown, timeoutMinutes, owners, wrapper, storageNamespace } = statedInstaller
  const result: EditableInstaller = { ...installer }
  if (isRendered) result.isRendered = true
  if (areInputsKnown !== undefined) result.areInputsKnown = areInputsKnown
  if (timeoutMinutes !== undefined) result.timeoutMinutes = timeoutMinutes
  if (owners) {
    result.owners = owners.map(({ kind, name, namespace }) => ({
      kind,
      name: sanitizeName(name),
      namespace: sanitizeNamespace(namespace),
    }))
  }
  if (wrapper !== undefined) result.wrapper = wrapper
  if (storageNamespace !== undefined) result.storageNamespace = sanitizeNamespace(storageNamespace)
  return result
}

/** A malformed name must not get into a command, so it becomes a word that the user has to replace. */
function sanitizeName(name: string): string {
  return keepIfValidWord('name', name) ?? unknownNameWords.name
}

function sanitizeNamespace(namespace: string | undefined): string {
  return keepIfValidWord('namespace', namespace) ?? unknownNameWords.namespace
}
