import { type TargetId, targetOf } from '../../core/exchange/installers/index.ts'
import { type Omission, redact, redactConfig } from '../../core/exchange/share/index.ts'
import { type Config, deploymentModeOf, fleetOf, reviseText, type View } from '../../core/index.ts'

/** `apart`: in files that Git ignores. `hidden`: replaced by placeholders. `included`: left in place. */
export type SecretChoice = 'apart' | 'hidden' | 'included'

/** The secrets of a config. */
export interface FoundSecrets {
  readonly inValues: readonly Omission[]
  /** Whether a secret is in a YAML comment, or in editor text that cannot be parsed. */
  readonly isInText: boolean
  /** The config with placeholders. */
  readonly redacted: Config
}

export function findSecrets(config: Config, view: Pick<View, 'minimal' | 'valuesYaml'>): FoundSecrets {
  const redacted = redactConfig({ ...config, text: view.valuesYaml }).config
  // Write the redacted values into both texts, so that any remaining difference is in the comments.
  const [before, after] = [view.valuesYaml, redacted.text].map((text) =>
    reviseText(text, redacted.overrides, {}),
  )
  return {
    inValues: redact(view.minimal, config.notSecret).omitted,
    isInText: before !== after || redacted.invalidText !== config.invalidText,
    redacted,
  }
}

/** Whether the install steps commit the target's files to Git. */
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
  // Upgrade plans, Standalone and Docker read a single file that is never committed, so separate secret files are not offered.
  if (deploymentModeOf(config) || (previous && !isForGit(config, target))) return ['included', 'hidden']
  return targetOf(target).encodesValues ? ['apart', 'included'] : ['apart', 'hidden', 'included']
}
