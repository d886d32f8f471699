import type { StatedClusterFacts, Fleet } from '../../config.ts'
import { installerTraitsById } from '../../tool-names.ts'

// A fleet is a group of virtual clusters that share one values file and differ only in their name and
// namespace.

/**
 * The fleet settings, if the values are for several new virtual clusters and the tool supports that;
 * otherwise null.
 */
export function getActiveFleet({
  fleet,
  previous: runningRelease,
  tool = 'helm',
}: StatedClusterFacts): Fleet | null {
  if (!fleet || fleet.kind === 'one') return null
  const isNewInstallation = runningRelease === null
  return isNewInstallation && installerTraitsById[tool].hasFleet ? fleet : null
}

export const maxFleetSize = 100

/**
 * A valid name for a fleet member: short enough for the chart's suffixes, and not a YAML keyword, as the
 * chart does not quote it.
 */
export const fleetNamePattern =
  /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z](?:[-a-z0-9]{0,38}[a-z0-9])?$/

/**
 * A Git URL without a login, such as `https://example.com/team/repo` or `git@example.com:team/repo`, or the
 * empty text.
 */
export const fleetRepositoryPattern =
  /^(?:(?:https:\/\/[-\w.]+(?::\d{1,5})?\/|git@[-\w.]+:)[-\w./~]{1,200})?$/

export const toFleetNamespace = (name: string): string => `vcluster-${name}`

/**
 * The user types this where each virtual cluster's own name belongs. It is a valid name itself, so fields and
 * rules can check the value.
 */
export const namePlaceholder = 'each-vcluster'

/** Replaces a name where it is not part of a longer word. */
export const replaceName = (text: string, name: string, newName: string): string =>
  text.includes(name) && fleetNamePattern.test(name)
    ? text.replaceAll(new RegExp(`(?<![a-zA-Z0-9])${name}(?![a-zA-Z0-9])`, 'g'), () => newName)
    : text
