import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import {
  buildBundleFiles,
  listStepsToReplacePlaceholders,
  findFleetSupport,
  type InstallStep,
  listStepsToStoreSecrets,
  type DownloadFile,
  buildDownloadFiles,
  downloadFormatIds,
  type DownloadInput,
  getDownloadFormat,
} from '../../core/exchange/installers/index.ts'
import { getFleetIfSupported, type Fleet } from '../../core/index.ts'
import { appendReadmeSections, withShareLink } from './file-notes.ts'
import {
  buildFleetGuide,
  type InstallGuide,
  buildFailedGuide,
  buildFilesOnlyGuide,
  buildSingleClusterGuide,
} from './guides.ts'
import type { ConfigOperations, DeliveryRequest } from './request.ts'
import {
  findSecrets,
  type FoundSecrets,
  isCommittedToGit,
  type SecretHandling,
  listSecretHandlings,
} from './secrets.ts'

// Turns a finished config into what the user takes away: files and install steps for an installer such as
// Helm or Flux. It also decides how the secrets in those files are handled:
// - `included`: the secrets stay in the values.
// - `separateFiles`: the secrets move into files that Git ignores.
// - `placeholders`: the secrets are replaced with placeholders, which the user fills in.

/** The files and install steps, and how the secrets in them were handled. */
export interface Delivery extends InstallGuide {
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

type SecretDecision = Omit<Delivery, keyof InstallGuide>

/** Everything that the files and steps are built from. */
interface DeliveryContext {
  /** The config in this request has the real secrets. */
  readonly request: DeliveryRequest
  readonly decision: SecretDecision
  /** The config in this input goes into the files, and may have placeholders instead of secrets. */
  readonly fileInput: DownloadInput
  readonly operations: ConfigOperations
}

/**
 * Computes the files and install steps that a user can copy or download, and how secrets are handled in them.
 */
export function buildDelivery(request: DeliveryRequest, operations: ConfigOperations): Delivery {
  const decision = decideSecretHandling(request)
  const fileInput = buildFileInput(request, decision, operations)
  const filesAndSteps = buildFilesAndSteps({ request, decision, fileInput, operations })
  return { ...decision, ...filesAndSteps }
}

function decideSecretHandling(request: DeliveryRequest): SecretDecision {
  const { config, view } = request
  const foundSecrets = findSecrets(config, view)
  // While the text in the editor cannot be parsed, that text is delivered as it is. The secrets in the last
  // valid values then reach no file.
  const deliversUnparsedText = request.kind === 'values-file' && config.invalidText !== null
  const relevantSecrets = deliversUnparsedText ? { ...foundSecrets, inValues: [] } : foundSecrets
  const offeredSecretHandlings = listSecretHandlings(config, request.installerId, relevantSecrets)
  const [defaultHandling] = offeredSecretHandlings

  const secretPaths = foundSecrets.inValues.map(({ path }) => path)
  const secretChoiceKey = JSON.stringify([defaultHandling, secretPaths])
  const chosenHandling = offeredSecretHandlings.find(
    (handling) => handling === request.secretChoicesByKey[secretChoiceKey],
  )
  const secretHandling = chosenHandling ?? defaultHandling ?? 'included'
  return {
    foundSecrets,
    offeredSecretHandlings,
    secretHandling,
    secretChoiceKey,
  }
}

/**
 * Builds the input for the file writers, with the secrets handled as decided. Its field `secrets` lists the
 * secrets that move into separate files, and is null if none move.
 */
function buildFileInput(
  request: DeliveryRequest,
  decision: SecretDecision,
  operations: ConfigOperations,
): DownloadInput {
  const { config, catalog, view, ociChart } = request
  const unchangedInput = { config, catalog, view, secrets: null, options: { ociChart: ociChart || null } }
  if (decision.secretHandling === 'included') return unchangedInput

  const redactedConfig = decision.foundSecrets.redactedConfig
  const secretsToMove = { redactedSecrets: decision.foundSecrets.inValues }
  if (decision.secretHandling === 'separateFiles') {
    // The values keep their real secrets, because the separate files need them. But the user's comments in
    // `config.text` may contain a secret too, and the view copies those comments into the committed files. So
    // the view is derived from the redacted text.
    const viewWithRedactedComments = operations.deriveView({ ...config, text: redactedConfig.text })
    return { ...unchangedInput, secrets: secretsToMove, view: viewWithRedactedComments }
  }

  // The remaining handling is `placeholders`. Settings with placeholders also go into the files that Git
  // ignores. Otherwise, the user would fill them in and commit the secrets.
  const shouldMovePlaceholders =
    isForGitRepository(request) && decision.offeredSecretHandlings.includes('separateFiles')
  return {
    ...unchangedInput,
    config: redactedConfig,
    view: operations.deriveView(redactedConfig),
    secrets: shouldMovePlaceholders ? secretsToMove : null,
  }
}

/** Checks whether the request is for the files of one installer, and those files get committed. */
function isForGitRepository(request: DeliveryRequest): boolean {
  return request.kind === 'installer-files' && isCommittedToGit(request.config, request.installerId)
}

function buildFilesAndSteps(context: DeliveryContext): InstallGuide {
  const { request, fileInput } = context
  const fleet = getFleetIfSupported(request.config.cluster)
  switch (request.kind) {
    case 'values-file':
      return buildEditorTextFile(fileInput)
    case 'manifests':
      return buildFilesInFormat('manifests', fileInput)
    case 'everything':
      return buildFilesOnlyGuide(fleet ? buildFleetBundle(fleet, context) : buildSingleClusterBundle(context))
    case 'installer-files': {
      // A running virtual cluster that is deployed from Git gets only a values file: generated files must not
      // replace the user's own.
      const isRunningFromGit = Boolean(request.config.cluster.previous) && isForGitRepository(request)
      return isRunningFromGit ? buildFilesInFormat('values', fileInput) : buildInstallerGuide(fleet, context)
    }
  }
}

/** Delivers the values file as it is in the editor, even if it cannot be parsed. */
function buildEditorTextFile(fileInput: DownloadInput): InstallGuide {
  const { invalidText } = fileInput.config
  if (invalidText === null) return buildFilesInFormat('values', fileInput)
  return buildFilesOnlyGuide([{ name: 'values.yaml', text: invalidText, language: 'yaml' }])
}

function buildFilesInFormat(format: 'values' | 'manifests', fileInput: DownloadInput): InstallGuide {
  const result = buildDownloadFiles(format, fileInput)
  return result.ok ? buildFilesOnlyGuide(result.files) : buildFailedGuide(result.message)
}

/**
 * Builds the files of a fleet for every installer that supports fleets. Each installer gets its own folder.
 */
function buildFleetBundle(
  fleet: Fleet,
  { request, fileInput, operations }: DeliveryContext,
): readonly DownloadFile[] {
  // An installer has the same ID as its download format.
  const fleetInstallerIds = downloadFormatIds.filter((installerId) => Boolean(findFleetSupport(installerId)))
  return fleetInstallerIds.flatMap((installerId) => {
    const { files } = buildFleetGuide(fleet, { ...request, installerId }, fileInput, operations)
    return files.map((file) => ({ ...file, name: `${installerId}/${file.name}` }))
  })
}

/** Builds the files of one virtual cluster for all installers. */
function buildSingleClusterBundle({
  request,
  decision,
  fileInput,
}: DeliveryContext): readonly DownloadFile[] {
  const readmeDetails = {
    shareLink: request.shareLink,
    foundSecrets: decision.foundSecrets,
    secretHandling: decision.secretHandling,
  }
  return buildBundleFiles(fileInput).map((file) =>
    appendReadmeSections(withShareLink(file, request.shareLink), readmeDetails),
  )
}

/** Builds the files and steps for the selected installer, including the steps that deal with secrets. */
function buildInstallerGuide(fleet: Fleet | null, context: DeliveryContext): InstallGuide {
  const { request, decision, fileInput, operations } = context
  const hasSecretValues = decision.foundSecrets.inValues.length > 0
  // A secret in a comment reaches the files only if secrets are included.
  const hasSecretComment = decision.foundSecrets.isInText && decision.secretHandling === 'included'
  const guide = fleet
    ? buildFleetGuide(fleet, request, fileInput, operations)
    : buildSingleClusterGuide(request, fileInput, { hasSecrets: hasSecretValues || hasSecretComment })

  const secretStepsInput = {
    target: getDownloadFormat(request.installerId),
    shell: request.shell,
    // `one` is the kind of a single virtual cluster without a fleet.
    kind: fleet?.kind ?? 'one',
    files: guide.files,
  }
  const hasPlaceholders = hasSecretValues && decision.secretHandling === 'placeholders'
  const placeholderSteps = hasPlaceholders
    ? listStepsToReplacePlaceholders(secretStepsInput, secretPlaceholder)
    : []
  // This list is empty unless the guide has separate files with secrets.
  const separateFileSteps = listStepsToStoreSecrets(secretStepsInput)
  return {
    ...guide,
    steps: insertBeforeFilesAreRead(guide.steps, [...placeholderSteps, ...separateFileSteps]),
  }
}

/** Inserts steps before the first step that reads the files, or at the start if there is none. */
function insertBeforeFilesAreRead(
  steps: readonly InstallStep[],
  secretSteps: readonly InstallStep[],
): readonly InstallStep[] {
  const firstReaderIndex = steps.findIndex(({ readsFiles }) => readsFiles)
  return steps.toSpliced(Math.max(firstReaderIndex, 0), 0, ...secretSteps)
}
