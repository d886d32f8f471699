import { t } from '../../../../i18n/index.ts'
import type { Fleet } from '../../../config.ts'
import { formatCommandText, redirectFromFile } from '../../../text/shell/command.ts'
import type { Shell } from '../../../text/shell/script.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'
import { githubSecretName, isInSecretsFolder, secretsFolder, secretValuesFile } from './private-files.ts'
import type { SecretsInstruction, DownloadFormat, DownloadFile } from './target.ts'

// The install steps for secret values. Files that contain secrets are in a folder that Git ignores.

interface Installation {
  /** The format of the download, such as Helm or Flux. It may have its own instruction for secrets. */
  readonly target: Pick<DownloadFormat, 'adaptSecretsInstruction'>
  /** Whether there is one virtual cluster, several, or one for each pull request. */
  readonly kind: Fleet['kind']
  readonly files: readonly DownloadFile[]
  readonly shell: Shell
}

/**
 * Lists one step, which tells the user where to store the secret files instead of committing them. Without
 * secret files, the list is empty.
 */
export function listStepsToStoreSecrets(installation: Installation): readonly InstallStep[] {
  const hasSecretFiles = installation.files.some(({ name }) => isInSecretsFolder(name))
  if (!hasSecretFiles) return []
  return [toInstallStep('secrets', chooseSecretsInstruction(installation), installation.shell)]
}

/**
 * Lists one step, which asks the user to replace the placeholders of omitted secrets. If no file has a
 * placeholder, the list is empty.
 */
export function listStepsToReplacePlaceholders(
  { files, shell }: Installation,
  placeholder: string,
): readonly InstallStep[] {
  const secretFiles = files.filter(({ name }) => isInSecretsFolder(name))
  // If there are secret files, the remaining files have the placeholder only in comments.
  const filesToSearch = secretFiles.length > 0 ? secretFiles : files
  const fileNames = filesToSearch.filter(({ text }) => text.includes(placeholder)).map(({ name }) => name)
  if (fileNames.length === 0) return []
  const note = t`Replace every ${placeholder} in ${fileNames.join(', ')}.`
  return [toInstallStep('fill-in', { title: t`Fill in the secrets`, note }, shell)]
}

function toInstallStep(id: string, instruction: SecretsInstruction, shell: Shell): InstallStep {
  const { commands = '', ...texts } = instruction
  const step = createInstallStep({ ...texts, id }, [commands], shell)
  // Even a step without commands is about the downloaded files, so the user must save them first.
  return { ...step, readsFiles: true }
}

function chooseSecretsInstruction({
  target: downloadFormat,
  kind: fleetKind,
  files,
}: Installation): SecretsInstruction {
  // If all files are in the secrets folder, the later commands must run there.
  const areAllFilesSecret = files.every(({ name }) => isInSecretsFolder(name))
  const defaultInstruction = {
    title: t`Keep the secrets out of Git`,
    note: t`Git ignores ${secretsFolder}. Keep a copy in a safe place: every upgrade needs it.`,
    commands: areAllFilesSecret ? formatCommandText('cd', secretsFolder) : '',
  }
  if (downloadFormat.adaptSecretsInstruction)
    return downloadFormat.adaptSecretsInstruction(defaultInstruction)
  if (fleetKind === 'pull-requests')
    return {
      title: t`Save the secret values in GitHub`,
      note: t`The workflow reads them from this Actions secret. Anyone who can push a branch can use it.`,
      commands: formatCommandText('gh secret set', githubSecretName, redirectFromFile(secretValuesFile)),
    }
  return defaultInstruction
}
