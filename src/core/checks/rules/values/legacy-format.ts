import { t } from '../../../../i18n/index.ts'
import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { supportsSetting } from '../../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { findLegacyMove } from './legacy-moves.ts'

// vCluster 0.20 changed the format of the values completely. This rule recognizes settings in the older
// format.

/** Top-level keys that exist only in charts before 0.20. */
const legacyTopLevelPaths = [
  'vcluster',
  'syncer',
  'storage',
  'etcd',
  'api',
  'controller',
  'scheduler',
  'ingress',
  'service',
  'isolation',
  'multiNamespaceMode',
  'proxy',
  'coredns',
  'mapServices',
  'fallbackHostDns',
  'enableHA',
  'defaultImageRegistry',
  'securityContext',
  'monitoring',
  'init',
].map(splitDottedPath)

/**
 * Legacy settings inside sections that current charts still have. Each has been renamed or removed, or now
 * takes other values.
 */
const legacyNestedPaths = [
  'rbac.clusterRole.create',
  'rbac.role.create',
  'rbac.role.excludedApiResources',
  'rbac.role.extended',
  'sync.fake-nodes',
  'sync.fake-persistentvolumes',
  'sync.generic',
  'sync.hoststorageclasses',
  'sync.legacy-storageclasses',
  'sync.nodes.enableScheduler',
  'sync.nodes.fakeKubeletIPs',
  'sync.nodes.nodeSelector',
  'sync.nodes.reservedResources',
  'sync.nodes.syncAllNodes',
  'sync.nodes.syncNodeChanges',
  'sync.pods.ephemeralContainers',
  'sync.pods.status',
  'telemetry.disabled',
].map(splitDottedPath)

const topLevelKeysOfBothFormats = new Set(['plugin', 'pro', 'rbac', 'serviceCIDR', 'sync', 'telemetry'])

export const legacyValuesFormatRule: Rule = {
  id: 'legacy-values-format',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  hidesSameSettingFindingsOf: ['value-key-unknown'],
  title: 'Outdated values format',
  why: 'Charts since 0.20 cannot read this file. The vCluster CLI 0.30 converts it, with "vcluster convert config --distro=DISTRO".',
  docs: ['loft-sh/vcluster config/legacyconfig@v0.24.2'],
  check: checkLegacySettings,
  examples: {
    bad: [
      { overrides: { syncer: { extraArgs: ['--tls-san=a.example.com'] } } },
      { overrides: { enableHA: true } },
      { overrides: { sync: { nodes: { enabled: true, syncAllNodes: true } } } },
      {
        overrides: {
          syncer: { resources: { limits: { memory: '3Gi' } } },
          sync: { toHost: { ingresses: { enabled: true } } },
        },
      },
    ],
    good: [ruleExample.controlPlane({ proxy: { extraSANs: ['a.example.com'] } })],
  },
}

function checkLegacySettings(context: RuleContext): readonly RawFinding[] {
  const { overrides, catalog, schemaRejections } = context
  const isWholeFileLegacy = !hasCurrentFormatSetting(overrides, catalog)
  // The advice to convert suits only a file that is old as a whole. In a current file, an old nested key is
  // left to the rule for unknown keys.
  const candidatePaths = isWholeFileLegacy
    ? [...legacyTopLevelPaths, ...legacyNestedPaths]
    : legacyTopLevelPaths
  const dottedPaths = listUnknownDottedPaths(candidatePaths, overrides, catalog)
  if (dottedPaths.length === 0) return []

  const settingNames = dottedPaths.join(', ')
  const message = isWholeFileLegacy
    ? t`Settings in the format before 0.20: ${settingNames}. Convert the whole file with "vcluster-wizard convert", or import it.`
    : t`Settings in the format before 0.20: ${settingNames}. Replace them with current ones.`
  const findingPaths = dottedPaths.map(splitDottedPath)
  const move = isWholeFileLegacy ? null : findLegacyMove(context, findingPaths)
  if (move) return [{ ...move, paths: findingPaths, message: `${message} ${move.message}` }]

  // A single old key may just be a mistake in a current file.
  const needsConversion = isWholeFileLegacy && dottedPaths.length > 1
  if (needsConversion) {
    // Converting the file resolves all schema errors, so this finding covers their paths too.
    for (const { path = [] } of schemaRejections) {
      if (path.length > 0) findingPaths.push(path)
    }
  }
  return [{ paths: findingPaths, message }]
}

/** Checks whether the file has a setting that only charts from 0.20 on know. */
function hasCurrentFormatSetting(overrides: JsonObject, catalog: Catalog): boolean {
  const isCurrentOnlyKey = (key: string): boolean =>
    supportsSetting(catalog, [key]) && !topLevelKeysOfBothFormats.has(key)
  if (Object.keys(overrides).some(isCurrentOnlyKey)) return true
  return ['toHost', 'fromHost'].some((direction) => getAtPath(overrides, ['sync', direction]) !== undefined)
}

/**
 * Lists the candidates that are set although the chart does not know them, without duplicates. Each is cut
 * after its first unknown key: `sync.nodes.syncAllNodes` becomes `sync.nodes`.
 */
function listUnknownDottedPaths(
  candidatePaths: readonly Path[],
  overrides: JsonObject,
  catalog: Catalog,
): readonly string[] {
  const dottedPaths = new Set<string>()
  for (const path of candidatePaths) {
    if (getAtPath(overrides, path) === undefined) continue
    const unknownPrefix = findShortestUnknownPrefix(path, catalog)
    if (unknownPrefix) dottedPaths.add(unknownPrefix.join('.'))
  }
  return [...dottedPaths]
}

function findShortestUnknownPrefix(path: Path, catalog: Catalog): Path | null {
  for (let length = 1; length <= path.length; length++) {
    const prefix = path.slice(0, length)
    if (!supportsSetting(catalog, prefix)) return prefix
  }
  return null
}
