import { t } from '../../../../i18n/index.ts'
import { findChartSetting } from '../../../chart/catalog/fields.ts'
import { movedSettings } from '../../../chart/catalog/moved-settings.ts'
import { findK3sDatastorePath } from '../../../cluster/topology/topology.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, formatPath, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// These rules report settings that still work, but that should be replaced: those that the chart marks as
// deprecated, and a backing store that is configured through k3s.

/** Matches deprecated settings that have a rule of their own, such as `controlPlane.distro.k3s`. */
const coveredByOtherRulesPattern = /distro|virtualScheduler|volumeSnapshot/i

const replacementsByDottedPath = indexReplacements()

export const deprecatedSettingRule: Rule = {
  id: 'value-deprecated',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'info',
  title: 'Deprecated setting',
  why: 'It still works in this version, but will be removed.',
  docs: ['loft-sh/vcluster chart/values.schema.json@v0.36.1'],
  check: (context) =>
    listDeprecatedPathsInUse(context).map((path) => reportDeprecatedSetting(path, context.overrides)),
  examples: {
    bad: [
      { chart: '0.36', overrides: { serviceCIDR: '10.96.0.0/12' } },
      { chart: '0.36', overrides: { exportKubeConfig: { secret: { name: 'kubeconfig' } } } },
      { chart: '0.24', overrides: { pro: true } },
      { chart: '0.36', overrides: { serviceCIDR: '10.96.0.0/12', privateNodes: { enabled: true } } },
    ],
    good: [{}],
  },
}

export const k3sDatastoreRule: Rule = {
  id: 'store-by-variable',
  isSkippedIfPlatformChoosesStore: true,
  severity: 'info',
  versions: { to: '0.32' },
  title: 'The store is configured outside backingStore',
  why: 'Only k3s reads this variable or flag. The chart still creates a volume for SQLite.',
  docs: ['loft-sh/vcluster issue 2475'],
  check({ values }) {
    const datastorePath = findK3sDatastorePath(values)
    if (!datastorePath) return []
    return [{ paths: [datastorePath], message: t`Set the store in backingStore.database.external instead.` }]
  },
  examples: {
    bad: [
      {
        chart: '0.32',
        ...ruleExample.statefulSet({ env: [{ name: 'K3S_DATASTORE_ENDPOINT', value: 'postgres://db' }] }),
      },
      {
        chart: '0.30',
        ...ruleExample.distro({ k3s: { enabled: true, extraArgs: ['--datastore-endpoint=mysql://db'] } }),
      },
    ],
    good: [{}],
  },
}

/**
 * Maps the dotted path of an old setting to that of its replacement. Source: config/config.go of
 * loft-sh/vcluster at v0.36.1.
 */
function indexReplacements(): Readonly<Record<string, string>> {
  const replacements: Record<string, string> = {
    serviceCIDR: 'networking.serviceCIDR',
    plugin: 'plugins',
    'exportKubeConfig.secret': 'exportKubeConfig.additionalSecrets',
  }
  for (const move of movedSettings) {
    // A moved setting can have several new paths, or none.
    const [firstNewPath] = move.successorPaths
    if (firstNewPath) replacements[move.oldPath.join('.')] = firstNewPath.join('.')
  }
  return replacements
}

function listDeprecatedPathsInUse({ catalog, overrides }: RuleContext): readonly Path[] {
  const isAcceptedByChart = (path: Path): boolean => {
    const setting = findChartSetting(catalog, path)
    return setting !== null && !setting.isRejectedByChart
  }
  return catalog.deprecated
    .filter((dottedPath) => !coveredByOtherRulesPattern.test(dottedPath))
    .map((dottedPath) => dottedPath.split('.'))
    .filter((path) => getAtPath(overrides, path) !== undefined && isAcceptedByChart(path))
}

function reportDeprecatedSetting(path: Path, overrides: JsonObject): RawFinding {
  const settingName = formatPath(path)
  const replacement = findReplacement(path, overrides)
  if (replacement === undefined)
    return {
      paths: [path],
      message: t`${settingName} is deprecated and has no replacement.`,
      fix: fix.toConfirm(t`Remove ${settingName}`, editValue.unset(path)),
    }

  const finding = { paths: [path], message: t`${settingName} is deprecated: use ${replacement}.` }
  const replacementPath = splitDottedPath(replacement)
  const value = getAtPath(overrides, path)
  // A map or list may need another structure in the new setting, so only a string can be moved as it is.
  const canMove = typeof value === 'string' && getAtPath(overrides, replacementPath) === undefined
  if (!canMove) return finding
  const moveEdits = [editValue.unset(path), editValue.set(replacementPath, value)]
  return { ...finding, fix: fix.toConfirm(t`Move it to ${replacement}`, ...moveEdits) }
}

/** Returns the dotted path of the setting to use instead, if there is one that takes effect. */
function findReplacement(path: Path, overrides: JsonObject): string | undefined {
  const dottedPath = path.join('.')
  // Only private nodes read networking.serviceCIDR. Source: pkg/util/servicecidr/servicecidr.go at v0.36.1.
  const isReplacementIgnored = dottedPath === 'serviceCIDR' && !hasPrivateNodes(overrides)
  return isReplacementIgnored ? undefined : replacementsByDottedPath[dottedPath]
}
