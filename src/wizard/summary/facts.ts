import {
  resolveDeploymentMode,
  getActiveFleet,
  resolveInstaller,
  installerTraitsById,
} from '../../core/index.ts'
import { pluralSuffix, t, translate } from '../../i18n/index.ts'
import { intents, licences, platforms } from '../form/conditions.ts'
import { allPresets, availablePresetOptions } from '../steps/start/presets.ts'
import type { SummaryRow } from './row.ts'
import type { Config, StatedClusterFacts } from '../../core/config.ts'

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

const describeHost = ({ platform, kubeVersion, nodes, zones }: StatedClusterFacts): string =>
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
    return {
      id: 'names',
      stepId: 'start',
      title: t`Name`,
      valueText: t`${name} in the namespace ${namespace}`,
    }
  const words = fleet.kind === 'several' ? fleet.names.join(', ') : t`One for each pull request`
  return {
    id: 'names',
    stepId: 'install',
    title: t`Names`,
    valueText: words,
    secondaryText: fleet.repository,
  }
}

/** Builds all these rows. Those without a value are left out. */
export function buildFactRows(config: Config): readonly SummaryRow[] {
  // `mutes` are the accepted findings: a reason for each rule. A row's `words` are its value as text.
  const { cluster, start, mutes } = config
  const origin = joinTitles(
    [...allPresets, ...availablePresetOptions],
    start.presetId,
    ...start.presetOptions,
  )
  const purpose = cluster.confirmed?.includes('purpose') ? cluster.intent : null
  return [
    buildNamesRow(config),
    {
      id: 'host',
      stepId: 'host',
      title: t`Host cluster`,
      valueText: describeHost(resolveDeploymentMode(config) ? { ...cluster, platform: null } : cluster),
    },
    { id: 'licence', stepId: 'host', title: t`Licence`, valueText: joinTitles(licences, cluster.licence) },
    {
      id: 'tool',
      stepId: 'install',
      title: t`Install with`,
      valueText: installerTraitsById[resolveInstaller(config).tool].title,
    },
    { id: 'origin', stepId: 'start', title: t`Closest starting point`, valueText: origin },
    { id: 'purpose', stepId: 'findings', title: t`Purpose`, valueText: joinTitles(intents, purpose) },
    ...Object.entries(mutes).map(([rule, note]) => ({
      id: `mute/${rule}`,
      stepId: 'findings',
      title: t`Accepted finding`,
      valueText: rule,
      secondaryText: note,
    })),
  ].filter(({ valueText }) => valueText !== '')
}
