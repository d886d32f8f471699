import { t } from '../../../../i18n/index.ts'
import type { TargetFile } from './target-file.ts'

// Keeps the secrets in a download out of Git, by putting the files that contain them into a folder of their
// own.

/**
 * Every file with a secret is in this folder, unless the user chooses to keep the secrets in the ordinary
 * files. No printed `git add` names the folder, and it has its own `.gitignore`.
 */
export const privateFolder = 'do-not-commit'

/** The file with the secret values, which Helm merges over `values.yaml`. */
export const secretValuesFile = `${privateFolder}/secrets.values.yaml`

/** The file with the Kubernetes Secrets from which Flux reads the secret values. */
export const secretObjectsFile = `${privateFolder}/secrets.yaml`

/** The GitHub Actions secret from which the workflow for pull requests reads the secret values. */
export const actionsSecret = 'VCLUSTER_SECRET_VALUES'

export const isPrivateFile = (fileName: string): boolean => fileName.split('/').includes(privateFolder)

/** Creates a file that starts with a warning, for users who copy its text and so do not see the folder. */
export const createPrivateFile = (name: string, text: string): TargetFile => ({
  name,
  text: `# ${t`Contains secrets: do not commit this file.`}\n${text}`,
  language: 'yaml',
})

/** Returns the files unchanged if none of them is in the secrets folder. */
export function addPrivateIgnoreFile(files: readonly TargetFile[]): readonly TargetFile[] {
  const hasSecretsFolder = files.some(({ name }) => isPrivateFile(name))
  if (!hasSecretsFolder) return files
  return [...files, { name: `${privateFolder}/.gitignore`, text: '*\n', language: 'text' }]
}
