import { type TargetId, targetOf } from '../../core/exchange/installers/index.ts'
import { type Omission, redact, redactConfig } from '../../core/exchange/share/index.ts'
import { type Config, deploymentModeOf, fleetOf, reviseText, type View } from '../../core/index.ts'

/** `apart`: in files that Git ignores. `hidden`: replaced by placeholders. `included`: left in place. */
export type SecretChoice = 'apart' | 'hidden' | 'included'

/** The secrets of a config. */
export interface FoundSecrets {
  readonly inValues: readonly Omission[]
  /** Whether a comment has one, or the editor's text while it is not valid. */
  readonly isInText: boolean
  /** The config with placeholders. */
  readonly redacted: Config
}

export function findSecrets(config: Config, view: Pick<View, 'minimal' | 'valuesYaml'>): FoundSecrets {
  const redacted = redactConfig({ ...config, text: view.valuesYaml }).config
  // Both texts then have the same values, so only their comments can differ.
  const [before, after] = [view.valuesYaml, redacted.text].map((text) =>
    reviseText(text, redacted.overrides, {}),
  )
  return {
    inValues: redact(view.minimal, config.notSecret).omitted,
    isInText: before !== after || redacted.invalidText !== config.invalidText,
    redacted,
  }
}

/** Whether the steps commit the files of a target. */
export const isForGit = (config: Config, target: TargetId): boolean =>
  fleetOf(config.cluster) !== null || targetOf(target).commit !== null

/** The choices that lead to a working installation, the default first; none without secrets. */
export function secretChoices(
  config: Config,
  target: TargetId,
  found: FoundSecrets,
): readonly SecretChoice[] {
  const { previous } = config.cluster
  if (found.inValues.length === 0) return found.isInText ? ['hidden', 'included'] : []
  // The commands of a plan, Standalone and Docker read a single file, which no step commits.
  if (deploymentModeOf(config) || (previous && !isForGit(config, target))) return ['included', 'hidden']
  return targetOf(target).encodesValues ? ['apart', 'included'] : ['apart', 'hidden', 'included']
}
