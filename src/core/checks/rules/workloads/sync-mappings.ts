import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  checkSyncedGateways,
  checkNamespaceMappings,
  checkObjectMappings,
} from '../../startup-validation/index.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { reportStartupRejections } from '../values/startup-rejected.ts'

// A mapping says which objects of the host cluster appear in the virtual cluster, and under which name. It is
// written as `source: target`. These rules check the mappings of Gateways, ConfigMaps, Secrets and
// namespaces.

const mappedKinds = ['configMaps', 'secrets']
/** As the source of a mapping, the empty key matches all objects in the namespace of the release. */
const emptySource = ''
/** Matches a target that names one object, such as `team/my-cm`, but not `team/*`. */
const singleObjectPattern = /^[^/]+\/(?<name>[^/*]+)$/

export const syncMappingRules: readonly Rule[] = [
  {
    id: 'sync-gateways',
    severity: 'error',
    versions: { from: '0.35' },
    stops: 'api',
    title: 'Invalid Gateway mappings',
    why: 'Each Gateway needs its own target outside the system namespaces, and each override a mapped Gateway. Otherwise the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check: (context) => reportStartupRejections(checkSyncedGateways(context), context),
    examples: {
      bad: [
        gatewaySyncExample({}),
        gatewaySyncExample(buildMappings({ 'platform/edge': 'kube-system/edge' })),
        gatewaySyncExample(buildMappings({ 'platform/*': 'team/*', 'platform/edge': 'shared/edge' })),
        gatewaySyncExample(buildMappings({ 'platform/*': 'team/edge' })),
        gatewaySyncExample({
          ...buildMappings({ 'platform/edge': 'team/edge' }),
          allowedRoutes: { overrides: [{ hostNamespace: 'platform', name: 'other' }] },
        }),
      ],
      good: [
        gatewaySyncExample(buildMappings({ 'platform/*': 'team/*', 'networking/edge': 'shared/edge' })),
        {},
      ],
    },
  },
  {
    id: 'sync-mapping-name-ignored',
    severity: 'warning',
    title: 'The mapping syncs more than this object',
    why: 'An empty source matches all objects in the namespace of the virtual cluster. They keep their names, and the name given here has no effect.',
    docs: ['loft-sh/vcluster pkg/syncer/translator/from_config_translator.go@v0.36.1'],
    check: ({ values }) => mappedKinds.flatMap((kind) => checkEmptySourceMapping(values, kind)),
    examples: {
      bad: [{ chart: '0.29', ...configMapsExample({ '': 'team/my-cm' }) }],
      good: [configMapsExample({ '/my-cm': 'team/my-cm' }), {}],
    },
  },
  {
    id: 'sync-mappings',
    severity: 'error',
    versions: { from: '0.23' },
    stops: 'api',
    title: 'Invalid mapping',
    why: 'Both sides have the form namespace/name. A wildcard maps to a wildcard or a namespace, and at least one mapping is required. Otherwise the control plane exits.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check: (context) => reportStartupRejections(checkObjectMappings(context), context),
    examples: {
      bad: [
        configMapsExample({}),
        configMapsExample({ 'Team_A/config': 'team/config' }),
        configMapsExample({ 'team/*': 'team/config' }),
      ],
      good: [
        configMapsExample({ 'team/config': 'team/config' }),
        configMapsExample({ 'team/*': 'team/*' }),
        {},
      ],
    },
  },
  {
    id: 'sync-namespaces',
    traits: { judgesConvertedValues: true },
    severity: 'error',
    versions: { from: '0.26' },
    stops: 'api',
    title: 'Invalid namespace mappings',
    why: 'At least one mapping is required, a wildcard must map to a wildcard, and each host namespace can be used once. Otherwise the control plane exits.',
    docs: [
      'loft-sh/vcluster pkg/util/namespaces/validation.go@v0.36.1',
      'loft-sh/vcluster config/config.go@v0.26.5',
    ],
    check: (context) => reportStartupRejections(checkNamespaceMappings(context), context),
    examples: {
      bad: [
        namespacesExample({}),
        namespacesExample({ a: 'host', b: 'host' }),
        namespacesExample({ 'team-*': 'host' }),
      ],
      good: [namespacesExample({ 'team-*': 'host-*' }), {}],
    },
  },
]

/** Reports a mapping from the empty source to one named object, such as `"": team/my-cm`. */
function checkEmptySourceMapping(values: JsonObject, kind: string): readonly RawFinding[] {
  if (!read.isTrue(values, splitDottedPath(`sync.fromHost.${kind}.enabled`))) return []
  const mappingsPath = splitDottedPath(`sync.fromHost.${kind}.mappings.byName`)
  const emptySourcePath = [...mappingsPath, emptySource]
  const target = read.string(values, emptySourcePath)
  const objectName = singleObjectPattern.exec(target)?.groups?.['name']
  if (objectName === undefined) return []

  // A source without a namespace, such as `/my-cm`, is that object in the namespace of the release.
  const singleSourcePath = [...mappingsPath, `/${objectName}`]
  const edits = [editValue.unset(emptySourcePath), editValue.set(singleSourcePath, target)]
  const message = t`"" syncs everything in the namespace, not just ${objectName}.`
  return [{ paths: [emptySourcePath], message, fix: fix.toConfirm(t`Sync only ${objectName}`, ...edits) }]
}

// Builders for the examples of the rules.

function gatewaySyncExample(settings: JsonObject): RuleExample {
  return ruleExample.syncFromHost({ gateways: { enabled: true, ...settings } })
}

function configMapsExample(byName: JsonObject): RuleExample {
  return ruleExample.syncFromHost({ configMaps: { enabled: true, ...buildMappings(byName) } })
}

function namespacesExample(byName: JsonObject): RuleExample {
  return ruleExample.syncToHost({ namespaces: { enabled: true, ...buildMappings(byName) } })
}

function buildMappings(byName: JsonObject): JsonObject {
  return { mappings: { byName } }
}
