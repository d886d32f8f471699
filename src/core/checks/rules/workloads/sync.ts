import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { checkSyncedCustomResources } from '../../startup-validation/index.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { reportStartupRejections } from '../values/startup-rejected.ts'

// These rules report sync settings with which the control plane exits at startup: invalid custom resources,
// and classes that are synced both to and from the host cluster.

const toHostExample = (resource: JsonObject, otherOverrides: JsonObject = {}): RuleExample =>
  ruleExample.syncToHost({ customResources: { 'certificates.cert-manager.io': resource } }, otherOverrides)
const fromHostExample = (resource: JsonObject): RuleExample =>
  ruleExample.syncFromHost({ customResources: { 'teams.example.com': resource } })

export const syncCustomResourcesRule: Rule = {
  id: 'sync-customresources',
  severity: 'error',
  versions: { from: '0.21' },
  title: 'Invalid custom resource sync',
  why: 'At startup, the control plane checks the scope, mappings and patches of each custom resource, and whether something else already syncs it. It exits on any error.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
  check: (context) => reportStartupRejections(checkSyncedCustomResources(context), context),
  examples: {
    bad: [
      toHostExample({ enabled: true, scope: 'Cluster' }),
      { chart: '0.36', ...toHostExample({ enabled: true, patches: [{ path: 'spec.a' }] }) },
      fromHostExample({ enabled: true, scope: 'Namespaced' }),
      {
        chart: '0.36',
        ...toHostExample({ enabled: true }, { integrations: { certManager: { enabled: true } } }),
      },
    ],
    good: [
      toHostExample({
        enabled: true,
        scope: 'Namespaced',
        patches: [{ path: 'spec.a', expression: 'value' }],
      }),
      fromHostExample({ enabled: true, scope: 'Cluster' }),
      {},
    ],
  },
}

/** Builds a rule that reports a kind, such as `storageClasses`, that is synced in both directions. */
function buildBothDirectionsRule(
  id: string,
  kind: string,
  displayName: string,
  describeClash: () => string,
  firstChartVersion?: string,
): Rule {
  const toHostPath = splitDottedPath(`sync.toHost.${kind}.enabled`)
  const fromHostPath = splitDottedPath(`sync.fromHost.${kind}.enabled`)
  const enableSync = (direction: 'toHost' | 'fromHost') => ({ [direction]: { [kind]: { enabled: true } } })
  return {
    id,
    severity: 'error',
    versions: firstChartVersion === undefined ? {} : { from: firstChartVersion },
    title: `${displayName} can be synced in one direction only`,
    why: 'Sync them either from the host cluster or to it. With both, the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check: ({ values }) =>
      read.isTrue(values, toHostPath) && read.switchAsString(values, fromHostPath) === 'true'
        ? [
            {
              paths: [toHostPath, fromHostPath],
              message: describeClash(),
              fix: fix.toConfirm(t`Sync them from the host cluster`, editValue.set(toHostPath, false)),
              alternatives: [
                fix.toConfirm(t`Sync them to the host cluster`, editValue.set(fromHostPath, false)),
              ],
            },
          ]
        : [],
    examples: {
      bad: [{ overrides: { sync: { ...enableSync('toHost'), ...enableSync('fromHost') } } }],
      good: [{ overrides: { sync: enableSync('toHost') } }, {}],
    },
  }
}

export const syncDirectionRules: readonly Rule[] = [
  buildBothDirectionsRule(
    'sync-priorityclass-both',
    'priorityClasses',
    'Priority classes',
    () => t`Priority classes are synced both to and from the host cluster.`,
    '0.21',
  ),
  buildBothDirectionsRule(
    'sync-storageclass-both',
    'storageClasses',
    'Storage classes',
    () => t`Storage classes are synced both to and from the host cluster.`,
  ),
]
