import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  checkSyncedGateways,
  checkNamespaceMappings,
  checkObjectMappings,
} from '../../startup-validation/index.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { reportStartupRejections } from '../values/startup-rejected.ts'

// A mapping says which objects of the host cluster appear in the virtual cluster, and under which name. These
// rules check the mappings of Gateways, ConfigMaps, Secrets and namespaces.

const gatewaySyncExample = (settings: JsonObject): RuleExample =>
  ruleExample.syncFromHost({ gateways: { enabled: true, ...settings } })
const buildMappings = (map: JsonObject): JsonObject => ({ mappings: { byName: map } })

export const syncGatewaysRule: Rule = {
  id: 'sync-gateways',
  severity: 'error',
  versions: { from: '0.35' },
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
}

const mappedKinds = ['configMaps', 'secrets']
/** As the source of a mapping, the empty key matches all objects in the namespace of the release. */
const emptySource = ''

const configMapsExample = (byName: JsonObject): RuleExample =>
  ruleExample.syncFromHost({ configMaps: { enabled: true, mappings: { byName } } })
const namespacesExample = (byName: JsonObject): RuleExample =>
  ruleExample.syncToHost({ namespaces: { enabled: true, mappings: { byName } } })

export const syncMappingRules: readonly Rule[] = [
  {
    id: 'sync-mapping-name-ignored',
    severity: 'warning',
    title: 'The mapping syncs more than this object',
    why: 'An empty source matches all objects in the namespace of the virtual cluster. They keep their names, and the name given here has no effect.',
    docs: ['loft-sh/vcluster pkg/syncer/translator/from_config_translator.go@v0.36.1'],
    check: ({ values }) =>
      mappedKinds.flatMap((kind) => {
        const mappingsPath = splitDottedPath(`sync.fromHost.${kind}.mappings.byName`)
        const target = read.string(values, [...mappingsPath, emptySource])
        // Takes `my-cm` from `team/my-cm`, but nothing from `team/*`.
        const name = /^[^/]+\/([^/*]+)$/.exec(target)?.[1]
        if (name === undefined || !read.isTrue(values, splitDottedPath(`sync.fromHost.${kind}.enabled`)))
          return []
        const edits = [
          editValue.unset([...mappingsPath, emptySource]),
          editValue.set([...mappingsPath, `/${name}`], target),
        ]
        const message = t`"" syncs everything in the namespace, not just ${name}.`
        return [
          {
            paths: [[...mappingsPath, emptySource]],
            message,
            fix: fix.toConfirm(t`Sync only ${name}`, ...edits),
          },
        ]
      }),
    examples: {
      bad: [{ chart: '0.29', ...configMapsExample({ '': 'team/my-cm' }) }],
      good: [configMapsExample({ '/my-cm': 'team/my-cm' }), {}],
    },
  },
  {
    id: 'sync-mappings',
    severity: 'error',
    versions: { from: '0.23' },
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
    severity: 'error',
    versions: { from: '0.26' },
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
