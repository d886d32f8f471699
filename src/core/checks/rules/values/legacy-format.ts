import { t } from '../../../../i18n/index.ts'
import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { supportsSetting } from '../../../chart/catalog/fields.ts'
import type { JsonObject } from '../../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule } from '../../engine/rule.ts'

// vCluster 0.20 changed the format of the values completely. This rule recognizes settings in the older
// format.

/** Top-level keys that exist only in charts before 0.20. */
const legacyTopLevelKeys = [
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
 * These old settings are in sections that current charts still have. Today they have another name or value,
 * or no equivalent, so moving them is not enough.
 */
const legacyNestedKeys = [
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

const keysOfBothFormats = new Set(['plugin', 'pro', 'rbac', 'serviceCIDR', 'sync', 'telemetry'])

/**
 * Checks whether the whole file is in the old format, which means that it has no setting that only current
 * charts know.
 */
const isLegacyFile = (overrides: JsonObject, catalog: Catalog): boolean =>
  !Object.keys(overrides).some((key) => supportsSetting(catalog, [key]) && !keysOfBothFormats.has(key)) &&
  !['toHost', 'fromHost'].some((key) => getAtPath(overrides, ['sync', key]) !== undefined)

export const legacyValuesFormatRule: Rule = {
  id: 'legacy-values-format',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  hidesSameSettingFindingsOf: ['value-key-unknown'],
  title: 'Outdated values format',
  why: 'Charts since 0.20 cannot read this file. The vCluster CLI 0.30 converts it, with "vcluster convert config --distro=DISTRO".',
  docs: ['loft-sh/vcluster config/legacyconfig@v0.24.2'],
  check({ overrides, catalog, schemaRejections }) {
    const isWholeFileLegacy = isLegacyFile(overrides, catalog)
    // Each key is named up to its first part that the chart does not know: `sync.nodes` for
    // `sync.nodes.syncAllNodes`.
    const legacyKeys = [...legacyTopLevelKeys, ...(isWholeFileLegacy ? legacyNestedKeys : [])]
      .filter((path) => getAtPath(overrides, path) !== undefined)
      .flatMap((path) => {
        const firstUnknownIndex = path.findIndex(
          (_, index) => !supportsSetting(catalog, path.slice(0, index + 1)),
        )
        return firstUnknownIndex < 0 ? [] : [path.slice(0, firstUnknownIndex + 1).join('.')]
      })
    if (legacyKeys.length === 0) return []
    const names = [...new Set(legacyKeys)]
    const message = isWholeFileLegacy
      ? t`Settings in the format before 0.20: ${names.join(', ')}. Convert the whole file with "vcluster-wizard convert", or import it.`
      : t`Settings in the format before 0.20: ${names.join(', ')}. Replace them with current ones.`
    // Converting the file resolves all schema errors, so this finding covers them too. A single old key may
    // just be a mistake in a current file.
    const rejectedPaths =
      isWholeFileLegacy && names.length > 1
        ? schemaRejections.flatMap(({ path }) => (path?.length ? [path] : []))
        : []
    return [{ paths: [...names.map(splitDottedPath), ...rejectedPaths], message }]
  },
  examples: {
    bad: [
      { overrides: { syncer: { extraArgs: ['--tls-san=a.example.com'] } } },
      { overrides: { enableHA: true } },
      { overrides: { sync: { nodes: { enabled: true, syncAllNodes: true } } } },
    ],
    good: [ruleExample.controlPlane({ proxy: { extraSANs: ['a.example.com'] } })],
  },
}
