import type { StatedClusterFacts, Fleet } from '../../config.ts'
import { installerTraitsById } from '../../tool-names.ts'

// A fleet is a group of virtual clusters that share one values file and differ only in their name and
// namespace.

/**
 * Returns the fleet settings if the values are for several new virtual clusters, and their installer supports
 * that. Otherwise returns null.
 */
export function getFleetIfSupported({
  fleet,
  previous,
  tool: installerId = 'helm',
}: StatedClusterFacts): Fleet | null {
  const isSingleCluster = !fleet || fleet.kind === 'one'
  if (isSingleCluster) return null
  const isNewInstallation = previous === null // `previous` is the release that runs now.
  const supportsFleets = installerTraitsById[installerId].hasFleet
  return isNewInstallation && supportsFleets ? fleet : null
}

export const maxFleetSize = 100

/**
 * Matches a valid name for one virtual cluster of a fleet, such as `team-a`. It has at most 40 characters, to
 * leave room for the chart's suffixes. It is not a YAML keyword such as `yes`, because the chart does not
 * quote it.
 */
export const fleetNamePattern =
  /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z](?:[-a-z0-9]{0,38}[a-z0-9])?$/

/**
 * A Git URL without a login, such as `https://example.com/team/repo` or `git@example.com:team/repo`, or the
 * empty text.
 */
export const fleetRepositoryPattern =
  /^(?:(?:https:\/\/[-\w.]+(?::\d{1,5})?\/|git@[-\w.]+:)[-\w./~]{1,200})?$/

/**
 * Returns `vcluster-NAME`, the usual name of a virtual cluster's namespace and of objects that belong to it.
 */
export const addVclusterPrefix = (name: string): string => `vcluster-${name}`

/**
 * Stands for the name of each virtual cluster in the shared values, as in `each-vcluster.example.com`. It is
 * a valid name itself, so fields and rules can check such a value.
 */
export const namePlaceholder = 'each-vcluster'

/**
 * Replaces the name of a virtual cluster wherever it is not part of a longer word. An invalid name is not
 * replaced.
 */
export function replaceName(text: string, name: string, newName: string): string {
  // A valid name has no characters with a special meaning in a regular expression.
  if (!text.includes(name) || !fleetNamePattern.test(name)) return text
  const wholeWordPattern = new RegExp(`(?<![a-zA-Z0-9])${name}(?![a-zA-Z0-9])`, 'g')
  return text.replaceAll(wholeWordPattern, () => newName)
}
