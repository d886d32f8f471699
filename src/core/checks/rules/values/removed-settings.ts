import { t } from '../../../../i18n/index.ts'
import { findChartSetting } from '../../../chart/catalog/fields.ts'
import { movedSettings } from '../../../chart/catalog/moved-settings.ts'
import { findSettingMove } from '../../../chart/catalog/moves.ts'
import { formatPath, getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import type { Rule, RawFinding, RuleContext, Fix } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatChartVersion } from '../../../text/formats/minor.ts'

// Newer charts remove or move some settings. This rule reports those that the running virtual cluster uses,
// and that would make its upgrade fail.

interface RemovedSetting {
  readonly dottedPath: string
  /** The first minor version of the chart without the setting. */
  readonly removedInMinor: number
}

/** If a path occurs several times in `movedSettings`, its last entry tells when it was removed. */
const removalMinorsByDottedPath: ReadonlyMap<string, number> = new Map(
  movedSettings.map((move) => [move.oldPath.join('.'), move.removedInMinor]),
)

// Data for the examples of the rule.
const egressRules = [{ ports: [{ port: 5432, protocol: 'TCP' }] }]
const oldPolicies = { policies: { networkPolicy: { extraControlPlaneRules: egressRules } } }
const clusterStoreOverrides = {
  integrations: {
    externalSecrets: { sync: { clusterStores: { enabled: true, selector: { labels: { team: 'a' } } } } },
  },
}

export const valueKeyRemovedRule: Rule = {
  id: 'value-key-removed-on-upgrade',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  hidesSameSettingFindingsOf: ['value-key-unknown'],
  title: 'Setting was removed in the new version',
  why: 'An upgrade with the old values fails before anything is changed.',
  docs: ['loft-sh/vcluster config/warnings.go@v0.36.1', 'loft-sh/vcluster chart/values.schema.json@v0.36.1'],
  check: checkRemovedSettings,
  examples: {
    bad: [
      {
        chart: '0.36',
        overrides: oldPolicies,
        cluster: { previous: { chart: '0.30', values: oldPolicies } },
      },
      {
        chart: '0.29',
        overrides: clusterStoreOverrides,
        cluster: { previous: { chart: '0.28', values: clusterStoreOverrides } },
      },
      {
        chart: '0.25',
        overrides: { experimental: { reuseNamespace: true } },
        cluster: { previous: { chart: '0.24', values: { experimental: { reuseNamespace: true } } } },
      },
    ],
    good: [
      {
        chart: '0.30',
        overrides: oldPolicies,
        cluster: { previous: { chart: '0.28', values: oldPolicies } },
      },
      { chart: '0.36', cluster: { previous: { chart: '0.30', values: oldPolicies } } },
      {
        chart: '0.32',
        overrides: oldPolicies,
        cluster: { previous: { chart: '0.31', values: oldPolicies } },
      },
    ],
  },
}

function checkRemovedSettings(context: RuleContext): readonly RawFinding[] {
  const removedSettings = listRemovedSettingsInUse(context)
  // If both a section and a setting in it were removed, only the setting is reported.
  const containsRemovedSetting = (section: RemovedSetting): boolean =>
    removedSettings.some(({ dottedPath }) => dottedPath.startsWith(`${section.dottedPath}.`))
  return removedSettings
    .filter((setting) => !containsRemovedSetting(setting))
    .map(({ dottedPath, removedInMinor }) => ({
      paths: [splitDottedPath(dottedPath)],
      message: t`${dottedPath} was removed in 0.${removedInMinor}, so chart ${formatChartVersion(context.catalog.minor)} rejects it.`,
      fix: buildMoveOrRemoveFix(context, dottedPath),
    }))
}

/** Lists the settings that the upgrade removes, and that both the running and the new overrides have. */
function listRemovedSettingsInUse(context: RuleContext): readonly RemovedSetting[] {
  const { chartMinor, overrides, catalog } = context
  // `runningCluster` and `cluster.previous` both describe the release that runs now.
  const runningMinor = context.runningCluster?.chartMinor
  const runningOverrides = context.cluster.previous?.values
  const isUpgrade = runningMinor !== undefined && runningOverrides !== undefined && runningMinor < chartMinor
  if (!isUpgrade) return []

  const removedSettings: RemovedSetting[] = []
  for (const [dottedPath, removedInMinor] of removalMinorsByDottedPath) {
    const isRemovedByUpgrade = removedInMinor > runningMinor && removedInMinor <= chartMinor
    if (!isRemovedByUpgrade) continue
    const path = splitDottedPath(dottedPath)
    const isInUse =
      getAtPath(runningOverrides, path) !== undefined && getAtPath(overrides, path) !== undefined
    // Other rules report the settings that the schema still has.
    if (isInUse && findChartSetting(catalog, path) === null)
      removedSettings.push({ dottedPath, removedInMinor })
  }
  return removedSettings
}

/** Moves the value to the setting that replaces it, or removes it if there is none. */
function buildMoveOrRemoveFix({ overrides, catalog }: RuleContext, dottedPath: string): Fix {
  const path = splitDottedPath(dottedPath)
  const move = findSettingMove(overrides, path, catalog)
  // The first edit of a move only removes the old setting.
  const setsNewValue = move !== null && move.edits.length > 1
  if (!setsNewValue) return fix.toConfirm(t`Remove ${dottedPath}`, editValue.unset(path))
  const newSettingNames = move.newPaths.map(formatPath).join(', ')
  return fix.toConfirm(t`Move it to ${newSettingNames}`, ...move.edits)
}
