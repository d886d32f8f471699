import {
  resolveDeploymentMode,
  getFleetIfSupported,
  resolveInstaller,
  installerTraitsById,
  type Config,
} from '../../core/index.ts'
import { pluralSuffix, t, translate } from '../../i18n/index.ts'
import { intents, licences, platforms } from '../form/conditions.ts'
import { allPresets, allPresetOptions } from '../steps/start/presets.ts'
import type { SummaryRow } from './row.ts'

// Describes for the summary what a config holds besides its Helm values: the names of the virtual clusters,
// the host cluster, the installer, the starting point and the accepted findings.

interface TitledOption {
  readonly id: string
  readonly title: string
}

/** Builds the rows for the summary's section "Installation". Rows without a value are left out. */
export function buildInstallationRows(config: Config): readonly SummaryRow[] {
  const { cluster } = config
  const installerTitle = installerTraitsById[resolveInstaller(config).tool].title
  const isPurposeConfirmed = cluster.confirmed?.includes('purpose')
  // The purpose, such as production, is stored as `intent`.
  const purposeTitle = isPurposeConfirmed ? translateOptionTitle(intents, cluster.intent) : ''
  const rows: readonly SummaryRow[] = [
    buildNamesRow(config),
    { id: 'host', stepId: 'host', title: t`Host cluster`, valueText: describeHost(config) },
    {
      id: 'licence',
      stepId: 'host',
      title: t`Licence`,
      valueText: translateOptionTitle(licences, cluster.licence),
    },
    { id: 'tool', stepId: 'install', title: t`Install with`, valueText: installerTitle },
    {
      id: 'origin',
      stepId: 'start',
      title: t`Closest starting point`,
      valueText: describeStartingPoint(config),
    },
    { id: 'purpose', stepId: 'findings', title: t`Purpose`, valueText: purposeTitle },
    ...buildAcceptedFindingRows(config),
  ]
  return rows.filter(({ valueText }) => valueText !== '')
}

/**
 * Lists the names of the virtual clusters that get the values. A fleet is a group of virtual clusters that
 * share the values.
 */
export function listReleaseNames({ cluster, release }: Config): readonly string[] {
  const fleet = getFleetIfSupported(cluster)
  const hasListedNames = fleet?.kind === 'several' && fleet.names.length > 0
  return hasListedNames ? fleet.names : [release.name]
}

function buildNamesRow(config: Config): SummaryRow {
  const { name, namespace } = config.release
  const fleet = getFleetIfSupported(config.cluster)
  if (!fleet) {
    return {
      id: 'names',
      stepId: 'start',
      title: t`Name`,
      valueText: t`${name} in the namespace ${namespace}`,
    }
  }
  // A fleet has either a list of names, or one virtual cluster for each pull request.
  const valueText = fleet.kind === 'several' ? fleet.names.join(', ') : t`One for each pull request`
  return { id: 'names', stepId: 'install', title: t`Names`, valueText, secondaryText: fleet.repository }
}

/** Joins what is known of the platform, the Kubernetes version, and the numbers of nodes and zones. */
function describeHost(config: Config): string {
  const { platform, kubeVersion, nodes: nodeCount, zones: zoneCount } = config.cluster
  // Standalone and Docker have no host cluster, so the platform does not apply.
  const hasHostCluster = resolveDeploymentMode(config) === null
  const parts: string[] = []
  if (hasHostCluster) parts.push(translateOptionTitle(platforms, platform))
  if (kubeVersion) parts.push(kubeVersion)
  if (nodeCount !== null) parts.push(t`${nodeCount} node${pluralSuffix(nodeCount)}`)
  if (zoneCount !== null) parts.push(t`${zoneCount} zone${pluralSuffix(zoneCount)}`)
  return parts.filter(Boolean).join(', ')
}

/** Joins the titles of the starting point and of the options that are selected with it. */
function describeStartingPoint({ start }: Config): string {
  const selectedIds = new Set([start.presetId, ...start.presetOptions])
  return [...allPresets, ...allPresetOptions]
    .filter(({ id }) => selectedIds.has(id))
    .map(({ title }) => translate(title))
    .join(', ')
}

/** Builds a row for each rule that the user has muted. The page calls its findings "accepted". */
function buildAcceptedFindingRows({ mutes: reasonsByRuleId }: Config): readonly SummaryRow[] {
  return Object.entries(reasonsByRuleId).map(([ruleId, reason]) => ({
    id: `mute/${ruleId}`,
    stepId: 'findings',
    title: t`Accepted finding`,
    valueText: ruleId,
    secondaryText: reason,
  }))
}

/** Returns an empty text if no option has the ID. */
function translateOptionTitle(options: readonly TitledOption[], optionId: string | null): string {
  const option = options.find(({ id }) => id === optionId)
  return option ? translate(option.title) : ''
}
