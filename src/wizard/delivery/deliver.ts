import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import {
  buildBundleFiles,
  buildFillInSecretsSteps,
  getFleetSupport,
  type InstallStep,
  buildSecretsSteps,
  type TargetFile,
  buildTargetFiles,
  type TargetId,
  targetIds,
  type DownloadInput,
  getTarget,
} from '../../core/exchange/installers/index.ts'
import { getActiveFleet } from '../../core/index.ts'
import { finishReadme, withShareLink } from './file-notes.ts'
import { buildFleetGuide, type InstallGuide, buildEmptyGuide, buildSingleClusterGuide } from './guides.ts'
import type { BoundChart, DeliveryRequest } from './request.ts'
import {
  findSecrets,
  type FoundSecrets,
  isCommittedToGit,
  type SecretChoice,
  listSecretChoices,
} from './secrets.ts'

// Turns a finished config into what the user takes away: files and install steps for an installer such as
// Helm or Flux (the "target").
//
// Secrets in the values are `included` as they are, `hidden` behind placeholders, or kept `apart` in files
// that Git ignores. A fleet is a group of virtual clusters that share their values.
//
// The `parcel` of a request says what the user wants: the editor's `text`, the rendered `manifests`, the
// files for one `tool`, or `everything`.

/** The files and install steps, and how the secrets in them were handled. */
export interface Delivery extends InstallGuide {
  /** The secrets that were found in the config. */
  readonly found: FoundSecrets
  /** The offered ways to handle secrets, the default first. Empty if there are no secrets. */
  readonly choices: readonly SecretChoice[]
  /** The way that was used: the user's choice, or else the default. */
  readonly choice: SecretChoice
  /**
   * The key under which the user's `choice` is remembered. It changes with the paths of the secrets and with
   * the default choice, so that including a password for Docker does not count as consent to commit it to
   * Git.
   */
  readonly question: string
}

/**
 * Computes the files and install steps that a user can copy or download, and how secrets are handled in them.
 * The output tabs, the Install step, the save dialog and the zip only present this result.
 */
export function deliver(request: DeliveryRequest, chart: BoundChart): Delivery {
  const { config, view, target, parcel, answers: rememberedChoices } = request

  // 1. Decide how to handle secrets. Editor text that cannot be parsed is delivered instead of the values, so
  //    their secrets do not count then.
  const foundSecrets = findSecrets(config, view)
  const isInvalidText = parcel === 'text' && config.invalidText !== null
  const relevantSecrets = isInvalidText ? { ...foundSecrets, inValues: [] } : foundSecrets
  const choices = listSecretChoices(config, target, relevantSecrets)
  const choiceKey = JSON.stringify([choices[0], foundSecrets.inValues.map(({ path }) => path)])
  const secretChoice =
    choices.find((offeredChoice) => offeredChoice === rememberedChoices[choiceKey]) ??
    choices[0] ??
    'included'
  const decision = { found: foundSecrets, choices, choice: secretChoice, question: choiceKey }

  // 2. Write the files and steps accordingly.
  const input = buildTargetInput(request, decision, chart)
  return { ...decision, ...buildGuide(request, input, decision, chart) }
}

type SecretDecision = Pick<Delivery, 'found' | 'choices' | 'choice'>

/**
 * Builds the input for the file writers. Depending on `choice`, secrets are included, moved to private files
 * or replaced by placeholders.
 */
function buildTargetInput(
  request: DeliveryRequest,
  { found: foundSecrets, choices, choice }: SecretDecision,
  chart: BoundChart,
): DownloadInput {
  const { config, catalog, view, parcel, target, ociChart } = request
  const input = { config, catalog, view, secrets: null, options: { ociChart: ociChart || null } }
  if (choice === 'included') return input
  const secrets = { redactedSecrets: foundSecrets.inValues }
  // Keep the real values, but use the redacted text: comments go into committed files, and may contain
  // secrets.
  if (choice === 'apart')
    return { ...input, secrets, view: chart.derive({ ...config, text: foundSecrets.redacted.text }) }
  // Settings with placeholders also go into the files that Git ignores. Otherwise, the user would fill them
  // in and commit the secrets.
  const usesPrivateFiles = parcel === 'tool' && isCommittedToGit(config, target) && choices.includes('apart')
  return {
    ...input,
    config: foundSecrets.redacted,
    view: chart.derive(foundSecrets.redacted),
    secrets: usesPrivateFiles ? secrets : null,
  }
}

/** Builds the files and steps that `request.parcel` asks for. */
function buildGuide(
  request: DeliveryRequest,
  input: DownloadInput,
  decision: SecretDecision,
  chart: BoundChart,
): InstallGuide {
  const { config, parcel, target, shell, link } = request
  const { found: foundSecrets, choice } = decision
  const { invalidText } = input.config
  if (parcel === 'text' && invalidText !== null)
    return buildGuideWithoutSteps([{ name: 'values.yaml', text: invalidText, language: 'yaml' }])

  const fleet = getActiveFleet(config.cluster)
  if (parcel === 'everything' && fleet) {
    const buildFleetFiles = (id: TargetId) =>
      buildFleetGuide(fleet, { ...request, target: id }, input, chart).files.map((file) => ({
        ...file,
        name: `${id}/${file.name}`,
      }))
    return buildGuideWithoutSteps(targetIds.filter((id) => getFleetSupport(id)).flatMap(buildFleetFiles))
  }
  if (parcel === 'everything')
    return buildGuideWithoutSteps(
      buildBundleFiles(input).map((file) =>
        finishReadme(withShareLink(file, link), { link, found: foundSecrets, choice }),
      ),
    )

  // A running virtual cluster that is deployed from Git gets only a values file: generated files must not
  // replace the user's own.
  const isRunningFromGit = parcel === 'tool' && config.cluster.previous && isCommittedToGit(config, target)
  if (parcel !== 'tool' || isRunningFromGit) {
    const result = buildTargetFiles(parcel === 'manifests' ? parcel : 'values', input)
    return result.ok ? buildGuideWithoutSteps(result.files) : buildEmptyGuide(result.message)
  }

  // The files and steps for one tool.
  const hasSecrets = foundSecrets.inValues.length > 0 || (foundSecrets.isInText && choice === 'included')
  const guide = fleet
    ? buildFleetGuide(fleet, request, input, chart)
    : buildSingleClusterGuide(request, input, hasSecrets)
  const installation = { target: getTarget(target), shell, kind: fleet?.kind ?? 'one', files: guide.files }
  const hasPlaceholders = choice === 'hidden' && foundSecrets.inValues.length > 0
  const secretSteps = [
    ...(hasPlaceholders ? buildFillInSecretsSteps(installation, secretPlaceholder) : []),
    ...buildSecretsSteps(installation),
  ]
  return { ...guide, steps: insertBeforeFilesAreRead(guide.steps, secretSteps) }
}

const buildGuideWithoutSteps = (files: readonly TargetFile[]): InstallGuide => ({
  ...buildEmptyGuide(null),
  files,
})

/** Inserts steps before the first step that reads the files, or at the start if there is none. */
function insertBeforeFilesAreRead(
  steps: readonly InstallStep[],
  secretSteps: readonly InstallStep[],
): readonly InstallStep[] {
  const firstReaderIndex = steps.findIndex(({ readsFiles }) => readsFiles)
  return steps.toSpliced(Math.max(firstReaderIndex, 0), 0, ...secretSteps)
}
