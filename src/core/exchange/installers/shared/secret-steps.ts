import { t } from '../../../../i18n/index.ts'
import type { Fleet } from '../../../config.ts'
import { formatCommandText, redirectFromFile } from '../../../text/shell/command.ts'
import type { Shell } from '../../../text/shell/script.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'
import { actionsSecret, isPrivateFile, privateFolder, secretValuesFile } from './private-files.ts'
import type { SecretsInstruction, DownloadFormat, TargetFile } from './target.ts'

// The install steps for secret values. A "private" file contains secrets, and is in a folder that Git
// ignores.

interface Installation {
  readonly target: Pick<DownloadFormat, 'adaptSecretsInstruction'>
  /** Whether there is one virtual cluster, several, or one for each pull request. */
  readonly kind: Fleet['kind']
  readonly files: readonly TargetFile[]
  readonly shell: Shell
}

/**
 * Returns the step that gets the private files to the tool without committing them; empty if there are none.
 */
export const buildSecretsSteps = (installation: Installation): readonly InstallStep[] =>
  installation.files.some(({ name }) => isPrivateFile(name))
    ? [toInstallStep('secrets', chooseSecretsInstruction(installation), installation.shell)]
    : []

/**
 * Returns the step that asks the user to replace the placeholders of omitted secrets; empty if no file has
 * one.
 */
export function buildFillInSecretsSteps(
  { files, shell }: Installation,
  placeholder: string,
): readonly InstallStep[] {
  // If there are private files, the other files have the placeholder only in comments, so they are not
  // listed.
  const privateFiles = files.filter(({ name }) => isPrivateFile(name))
  const names = (privateFiles.length > 0 ? privateFiles : files)
    .filter(({ text }) => text.includes(placeholder))
    .map(({ name }) => name)
  const note = t`Replace every ${placeholder} in ${names.join(', ')}.`
  return names.length > 0 ? [toInstallStep('fill-in', { title: t`Fill in the secrets`, note }, shell)] : []
}

const toInstallStep = (
  id: string,
  { commands = '', ...step }: SecretsInstruction,
  shell: Shell,
): InstallStep => ({
  ...createInstallStep({ ...step, id }, [commands], shell),
  readsFiles: true,
})

function chooseSecretsInstruction({ target, kind, files }: Installation): SecretsInstruction {
  const defaultInstruction = {
    title: t`Keep the secrets out of Git`,
    note: t`Git ignores ${privateFolder}. Keep a copy in a safe place: every upgrade needs it.`,
    // If all files are private, the later commands must run in their folder.
    commands: files.every(({ name }) => isPrivateFile(name)) ? formatCommandText('cd', privateFolder) : '',
  }
  if (target.adaptSecretsInstruction) return target.adaptSecretsInstruction(defaultInstruction)
  if (kind === 'pull-requests')
    return {
      title: t`Save the secret values in GitHub`,
      note: t`The workflow reads them from this Actions secret. Anyone who can push a branch can use it.`,
      commands: formatCommandText('gh secret set', actionsSecret, redirectFromFile(secretValuesFile)),
    }
  return defaultInstruction
}
