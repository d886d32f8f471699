import { type TargetId, getTarget } from '../../core/exchange/installers/index.ts'
import { type RedactedSecret, redact, redactConfig } from '../../core/exchange/share/index.ts'
import {
  resolveDeploymentMode,
  getActiveFleet,
  writeOverridesIntoText,
  type DerivedView,
} from '../../core/index.ts'
import type { Config } from '../../core/config.ts'

// Finds the passwords and other secrets in a config, and decides which ways of handling them the user is
// offered before downloading files.

/** `apart`: in files that Git ignores. `hidden`: replaced by placeholders. `included`: left in place. */
export type SecretChoice = 'apart' | 'hidden' | 'included'

/** The secrets of a config. */
export interface FoundSecrets {
  readonly inValues: readonly RedactedSecret[]
  /** Whether a secret is in a YAML comment, or in editor text that cannot be parsed. */
  readonly isInText: boolean
  /** The config with placeholders. */
  readonly redacted: Config
}

export function findSecrets(
  config: Config,
  view: Pick<DerivedView, 'minimalOverrides' | 'valuesYaml'>,
): FoundSecrets {
  const redactedConfig = redactConfig({ ...config, text: view.valuesYaml }).config
  // Write the redacted values into both texts, so that any remaining difference is in the comments.
  const [originalText, redactedText] = [view.valuesYaml, redactedConfig.text].map((text) =>
    writeOverridesIntoText(text, redactedConfig.overrides),
  )
  return {
    inValues: redact(view.minimalOverrides, config.notSecret).redactedSecrets,
    isInText: originalText !== redactedText || redactedConfig.invalidText !== config.invalidText,
    redacted: redactedConfig,
  }
}

/** Checks whether the install steps for a tool (`target`) commit its files to Git. */
export const isCommittedToGit = (config: Config, target: TargetId): boolean =>
  getActiveFleet(config.cluster) !== null || getTarget(target).commitEffect !== null

/**
 * Lists the choices that lead to a working installation, the default first. Returns none if there are no
 * secrets.
 */
export function listSecretChoices(
  config: Config,
  target: TargetId,
  foundSecrets: FoundSecrets,
): readonly SecretChoice[] {
  const { previous: runningRelease } = config.cluster
  if (foundSecrets.inValues.length === 0) return foundSecrets.isInText ? ['hidden', 'included'] : []
  // Upgrade plans, Standalone and Docker read a single file that is never committed, so separate secret files
  // are not offered.
  const isStandaloneOrDocker = resolveDeploymentMode(config) !== null
  const hasUpgradePlan = runningRelease && !isCommittedToGit(config, target)
  if (isStandaloneOrDocker || hasUpgradePlan) return ['included', 'hidden']
  // If the tool encodes the values, the user could not fill in placeholders.
  return getTarget(target).encodesValues ? ['apart', 'included'] : ['apart', 'hidden', 'included']
}
