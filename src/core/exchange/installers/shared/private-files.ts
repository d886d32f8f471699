import { t } from '../../../../i18n/index.ts'
import type { DownloadFile } from './download-file.ts'

// Keeps the secrets in a download out of Git, by putting the files that contain them into a folder of their
// own.

/**
 * Every file with a secret is in this folder, unless the user chooses to keep the secrets in the ordinary
 * files. No printed `git add` names the folder, and it has its own `.gitignore`.
 */
export const secretsFolder = 'do-not-commit'

/** The file with the secret values, which Helm merges over `values.yaml`. */
export const secretValuesFile = `${secretsFolder}/secrets.values.yaml`

/** The file with the Kubernetes Secrets from which Flux reads the secret values. */
export const secretObjectsFile = `${secretsFolder}/secrets.yaml`

/** The GitHub Actions secret from which the workflow for pull requests reads the secret values. */
export const githubSecretName = 'VCLUSTER_SECRET_VALUES'

export const isInSecretsFolder = (fileName: string): boolean => fileName.split('/').includes(secretsFolder)

/** Creates a file that starts with a warning, for users who copy its text and so do not see the folder. */
export const createFileWithSecretsWarning = (name: string, text: string): DownloadFile => ({
  name,
  text: `# ${t`Contains secrets: do not commit this file.`}\n${text}`,
  language: 'yaml',
})

/** Adds a `.gitignore` that hides the whole secrets folder from Git, if that folder has any files. */
export function addGitignoreToSecretsFolder(files: readonly DownloadFile[]): readonly DownloadFile[] {
  const hasSecretsFolder = files.some(({ name }) => isInSecretsFolder(name))
  if (!hasSecretsFolder) return files
  return [...files, { name: `${secretsFolder}/.gitignore`, text: '*\n', language: 'text' }]
}
