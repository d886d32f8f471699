import { addsSecret } from '../../core/cluster/secrets/index.ts'
import { isInSecretsFolder } from '../../core/exchange/installers/index.ts'
import type { ChangedFile } from './report/markdown.ts'

/**
 * Checks whether an edit adds one of `secrets` to a file that may be committed. Every edit of the user's
 * files must pass this check. Only files in the wizard's private folder, `do-not-commit`, may get a secret,
 * because we cannot know which other files Git ignores.
 *
 * It has its own file so that `lint` of a plain values file does not load the code for repositories.
 */
export function addsSecretToCommittableFile(file: ChangedFile, secrets: readonly string[]): boolean {
  const nameWithForwardSlashes = file.name.replaceAll('\\', '/')
  return !isInSecretsFolder(nameWithForwardSlashes) && addsSecret(file, secrets)
}
