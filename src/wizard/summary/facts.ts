import { resolveDeploymentMode, getActiveFleet, resolveInstaller, toolNames } from '../../core/index.ts'
import { pluralSuffix, t, translate } from '../../i18n/index.ts'
import { intents, licences, platforms } from '../form/conditions.ts'
import { allPresets, presetOptions } from '../steps/start/presets.ts'
import type { SummaryRow } from './row.ts'
import type { Config, Cluster } from '../../core/config.ts'

// Builds the rows of the summary for everything that is not in the Helm values, such as names, host cluster,
// installer and accepted findings.

/**
 * Lists the names of the virtual clusters that get the values. A fleet is a group of virtual clusters that
 * share them.
 */
export function listReleaseNames({ cluster, release }: Config): readonly string[] {
  const fleet = getActiveFleet(cluster)
  return fleet?.kind === 'several' && fleet.names.length > 0 ? fleet.names : [release.name]
}

/** Joins the translated titles of the options that have one of the IDs. */
const joinTitles = (
  options: readonly { readonly id: string; readonly title: string }[],
  ...ids: readonly (string | null)[]
): string =>
  options
    .filter(({ id }) => ids.includes(id))
    .map(({ title }) => translate(title))
    .join(', ')

const describeHost = ({ platform, kubeVersion, nodes, zones }: Cluster): string =>
  [
    joinTitles(platforms, platform),
    kubeVersion,
    nodes !== null && t`${nodes} node${pluralSuffix(nodes)}`,
    zones !== null && t`${zones} zone${pluralSuffix(zones)}`,
  ]
    .filter(Boolean)
    .join(', ')

function buildNamesRow(config: Config): SummaryRow {
  const { name, namespace } = config.release
  const fleet = getActiveFleet(config.cluster)
  if (!fleet)
    return { id: 'names', step: 'start', title: t`Name`, words: t`${name} in the namespace ${namespace}` }
  const words = fleet.kind === 'several' ? fleet.names.join(', ') : t`One for each pull request`
  return { id: 'names', step: 'install', title: t`Names`, words, note: fleet.repository }
}

/** Builds all these rows. Those without a value are left out. */
export function buildFactRows(config: Config): readonly SummaryRow[] {
  // `mutes` are the accepted findings: a reason for each rule. A row's `words` are its value as text.
  const { cluster, start, mutes } = config
  const origin = joinTitles([...allPresets, ...presetOptions], start.presetId, ...start.presetOptions)
  const purpose = cluster.confirmed?.includes('purpose') ? cluster.intent : null
  return [
    buildNamesRow(config),
    {
      id: 'host',
      step: 'host',
      title: t`Host cluster`,
      words: describeHost(resolveDeploymentMode(config) ? { ...cluster, platform: null } : cluster),
    },
    { id: 'licence', step: 'host', title: t`Licence`, words: joinTitles(licences, cluster.licence) },
    {
      id: 'tool',
      step: 'install',
      title: t`Install with`,
      words: toolNames[resolveInstaller(config).tool].title,
    },
    { id: 'origin', step: 'start', title: t`Closest starting point`, words: origin },
    { id: 'purpose', step: 'findings', title: t`Purpose`, words: joinTitles(intents, purpose) },
    ...Object.entries(mutes).map(([rule, note]) => ({
      id: `mute/${rule}`,
      step: 'findings',
      title: t`Accepted finding`,
      words: rule,
      note,
    })),
  ].filter(({ words }) => words !== '')
}
