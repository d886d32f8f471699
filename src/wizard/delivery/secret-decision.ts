import type { DownloadInput } from '../../core/exchange/installers/index.ts'
import type { ConfigOperations, DeliveryRequest } from './request.ts'
import {
  findSecrets,
  type FoundSecrets,
  isCommittedToGit,
  type SecretHandling,
  listSecretHandlings,
} from './secrets.ts'

// Decides how the secrets in the downloaded files are handled, and prepares the input for writing those
// files. There are three handlings:
// - `included`: the secrets stay in the values file.
// - `separateFiles`: the settings with secrets move into files that Git ignores.
// - `placeholders`: the secrets are replaced with placeholders, which the user fills in. If the user will
//   commit the files, the settings with placeholders also move into files that Git ignores.

export interface SecretDecision {
  readonly foundSecrets: FoundSecrets
  /** The default comes first. Empty if there are no secrets. */
  readonly offeredSecretHandlings: readonly SecretHandling[]
  /** What the user has chosen, or else the default. */
  readonly secretHandling: SecretHandling
  /**
   * The key under which the user's choice is remembered. The key changes with the paths of the secrets and
   * with the default handling. For example, the choice to include a password for Docker must not count as
   * consent to commit it to Git.
   */
  readonly secretChoiceKey: string
}

export function decideSecretHandling(request: DeliveryRequest): SecretDecision {
  const foundSecrets = findSecrets(request.config, request.view)
  const offeredSecretHandlings = listOfferedHandlings(request, foundSecrets)
  const [defaultHandling] = offeredSecretHandlings

  const secretPaths = foundSecrets.inValues.map(({ path }) => path)
  const secretChoiceKey = JSON.stringify([defaultHandling, secretPaths])
  const chosenHandling = offeredSecretHandlings.find(
    (handling) => handling === request.secretChoicesByKey[secretChoiceKey],
  )
  const secretHandling = chosenHandling ?? defaultHandling ?? 'included'
  return { foundSecrets, offeredSecretHandlings, secretHandling, secretChoiceKey }
}

function listOfferedHandlings(
  { kind, config, installerId }: DeliveryRequest,
  foundSecrets: FoundSecrets,
): readonly SecretHandling[] {
  const deliversUnparsedText = kind === 'values-file' && config.invalidText !== null
  if (!deliversUnparsedText) return listSecretHandlings(config, installerId, foundSecrets)
  // The user gets only the text of the editor, which cannot be parsed. The last valid values reach no file,
  // so their secrets need no handling.
  return listSecretHandlings(config, installerId, { ...foundSecrets, inValues: [] })
}

/**
 * Builds the input for writing the files, with the secrets handled as decided. The field `secrets` of the
 * result lists the settings that move into files that Git ignores. It is null if none move.
 */
export function buildFileInput(
  request: DeliveryRequest,
  decision: SecretDecision,
  operations: ConfigOperations,
): DownloadInput {
  const { config, catalog, view, ociChart } = request
  const { redactedConfig, inValues: secretsInValues } = decision.foundSecrets
  const unchangedInput = { config, catalog, view, secrets: null, options: { ociChart: ociChart || null } }
  const settingsToMove = { redactedSecrets: secretsInValues }
  switch (decision.secretHandling) {
    case 'included':
      return unchangedInput
    case 'separateFiles': {
      // A comment in the values file may contain a secret too, and comments get committed. `text` supplies
      // the comments, so only `text` is redacted. The overrides keep their real secrets for the separate
      // files.
      const configWithRedactedComments = { ...config, text: redactedConfig.text }
      return {
        ...unchangedInput,
        secrets: settingsToMove,
        view: operations.deriveView(configWithRedactedComments),
      }
    }
    case 'placeholders':
      return {
        ...unchangedInput,
        config: redactedConfig,
        view: operations.deriveView(redactedConfig),
        secrets: shouldKeepPlaceholdersOutOfGit(request, decision) ? settingsToMove : null,
      }
  }
}

/**
 * Checks whether the settings with placeholders should move into files that Git ignores. In a committed file,
 * the user would fill in the placeholders and then commit the secrets.
 */
function shouldKeepPlaceholdersOutOfGit(request: DeliveryRequest, decision: SecretDecision): boolean {
  const areFilesCommitted =
    request.kind === 'installer-files' && isCommittedToGit(request.config, request.installerId)
  const areSeparateFilesPossible = decision.offeredSecretHandlings.includes('separateFiles')
  return areFilesCommitted && areSeparateFilesPossible
}
