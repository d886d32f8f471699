import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import {
  bundle,
  fillInStep,
  fleetSupportOf,
  type InstallStep,
  secretsStep,
  type TargetFile,
  targetFiles,
  type TargetId,
  targetIds,
  type TargetInput,
  targetOf,
} from '../../core/exchange/installers/index.ts'
import { fleetOf } from '../../core/index.ts'
import { finishReadme, withLink } from './file-notes.ts'
import { fleetGuide, type InstallGuide, noGuide, singleGuide } from './guides.ts'
import type { BoundChart, DeliveryRequest } from './request.ts'
import { findSecrets, type FoundSecrets, isForGit, type SecretChoice, secretChoices } from './secrets.ts'

export interface Delivery extends InstallGuide {
  readonly found: FoundSecrets
  /** The offered ways to handle secrets, the default first. Empty if there are no secrets. */
  readonly choices: readonly SecretChoice[]
  readonly choice: SecretChoice
  /**
   * The key under which the user's `choice` is remembered. It changes with the paths of the secrets and with the default choice, so that
   * including a password for Docker does not count as consent to commit it to Git.
   */
  readonly question: string
}

/**
 * Computes the files and install steps that a user can copy or download, and how secrets are handled in them. The output tabs, the Install
 * step, the save dialog and the zip only present this result.
 */
export function deliver(request: DeliveryRequest, chart: BoundChart): Delivery {
  const { config, view, target, parcel, answers } = request
  const found = findSecrets(config, view)
  const isInvalid = parcel === 'text' && config.invalidText !== null
  const choices = secretChoices(config, target, isInvalid ? { ...found, inValues: [] } : found)
  const question = JSON.stringify([choices[0], found.inValues.map(({ path }) => path)])
  const choice = choices.find((offered) => offered === answers[question]) ?? choices[0] ?? 'included'
  const decision = { found, choices, choice, question }
  const input = inputFor(request, decision, chart)
  return { ...decision, ...contents(request, input, decision, chart) }
}

type Decision = Pick<Delivery, 'found' | 'choices' | 'choice'>

/** The input for the file writers, with secrets included, moved to private files or replaced by placeholders, according to `choice`. */
function inputFor(
  request: DeliveryRequest,
  { found, choices, choice }: Decision,
  chart: BoundChart,
): TargetInput {
  const { config, catalog, view, parcel, target, ociChart } = request
  const input = { config, catalog, view, secrets: null, options: { ociChart: ociChart || null } }
  if (choice === 'included') return input
  const secrets = { omitted: found.inValues }
  // Keep the real values, but use the redacted text: comments go into committed files, and may contain secrets.
  if (choice === 'apart')
    return { ...input, secrets, view: chart.derive({ ...config, text: found.redacted.text }) }
  // Settings with placeholders also go into the files that Git ignores. Otherwise, the user would fill them in and commit the secrets.
  const isApart = parcel === 'tool' && isForGit(config, target) && choices.includes('apart')
  return {
    ...input,
    config: found.redacted,
    view: chart.derive(found.redacted),
    secrets: isApart ? secrets : null,
  }
}

function contents(
  request: DeliveryRequest,
  input: TargetInput,
  decision: Decision,
  chart: BoundChart,
): InstallGuide {
  const { config, parcel, target, shell, link } = request
  const { found, choice } = decision
  const { invalidText } = input.config
  if (parcel === 'text' && invalidText !== null)
    return onlyFiles([{ name: 'values.yaml', text: invalidText, language: 'yaml' }])
  const fleet = fleetOf(config.cluster)
  if (parcel === 'everything' && fleet) {
    const filesFor = (id: TargetId) =>
      fleetGuide(fleet, { ...request, target: id }, input, chart).files.map((file) => ({
        ...file,
        name: `${id}/${file.name}`,
      }))
    return onlyFiles(targetIds.filter((id) => fleetSupportOf(id)).flatMap(filesFor))
  }
  if (parcel === 'everything')
    return onlyFiles(bundle(input).map((file) => finishReadme(withLink(file, link), { link, found, choice })))
  // A running virtual cluster that is deployed from Git gets only a values file: generated files must not replace the user's own.
  if (parcel !== 'tool' || (config.cluster.previous && isForGit(config, target))) {
    const result = targetFiles(parcel === 'manifests' ? parcel : 'values', input)
    return result.ok ? onlyFiles(result.files) : noGuide(result.message)
  }
  const hasSecrets = found.inValues.length > 0 || (found.isInText && choice === 'included')
  const guide = fleet ? fleetGuide(fleet, request, input, chart) : singleGuide(request, input, hasSecrets)
  const installation = { target: targetOf(target), shell, kind: fleet?.kind ?? 'one', files: guide.files }
  const isLeftOut = choice === 'hidden' && found.inValues.length > 0
  const added = [
    ...(isLeftOut ? fillInStep(installation, secretPlaceholder) : []),
    ...secretsStep(installation),
  ]
  return { ...guide, steps: beforeFilesAreRead(guide.steps, added) }
}

const onlyFiles = (files: readonly TargetFile[]): InstallGuide => ({ ...noGuide(null), files })

function beforeFilesAreRead(
  steps: readonly InstallStep[],
  added: readonly InstallStep[],
): readonly InstallStep[] {
  const first = steps.findIndex(({ readsFiles }) => readsFiles)
  return steps.toSpliced(Math.max(first, 0), 0, ...added)
}
