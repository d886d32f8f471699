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

/**
 * A kind of class, such as storage classes, that must not be synced in both directions, and the rule that
 * reports it.
 */
interface OneWayClasses {
  readonly ruleId: string
  /** The key in `sync.toHost` and `sync.fromHost`. */
  readonly syncKey: string
  readonly displayName: string
  readonly describeConflict: () => string
  readonly versions: NonNullable<Rule['versions']>
}

export const syncCustomResourcesRule: Rule = {
  id: 'sync-customresources',
  severity: 'error',
  versions: { from: '0.21' },
  stops: 'api',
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

export const syncDirectionRules: readonly Rule[] = [
  buildBothDirectionsRule({
    ruleId: 'sync-priorityclass-both',
    syncKey: 'priorityClasses',
    displayName: 'Priority classes',
    describeConflict: () => t`Priority classes are synced both to and from the host cluster.`,
    versions: { from: '0.21' },
  }),
  buildBothDirectionsRule({
    ruleId: 'sync-storageclass-both',
    syncKey: 'storageClasses',
    displayName: 'Storage classes',
    describeConflict: () => t`Storage classes are synced both to and from the host cluster.`,
    versions: {},
  }),
]

function buildBothDirectionsRule({
  ruleId,
  syncKey,
  displayName,
  describeConflict,
  versions,
}: OneWayClasses): Rule {
  const toHostPath = splitDottedPath(`sync.toHost.${syncKey}.enabled`)
  const fromHostPath = splitDottedPath(`sync.fromHost.${syncKey}.enabled`)
  const enabledSync = { [syncKey]: { enabled: true } }
  return {
    id: ruleId,
    severity: 'error',
    versions,
    title: `${displayName} can be synced in one direction only`,
    why: 'Sync them either from the host cluster or to it. With both, the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check({ values }) {
      const isEnabledToHost = read.isTrue(values, toHostPath)
      // The switch in `fromHost` can also be the string `auto`, which is no conflict.
      const isEnabledFromHost = read.switchAsString(values, fromHostPath) === 'true'
      if (!isEnabledToHost || !isEnabledFromHost) return []
      return [
        {
          paths: [toHostPath, fromHostPath],
          message: describeConflict(),
          fix: fix.toConfirm(t`Sync them from the host cluster`, editValue.set(toHostPath, false)),
          alternatives: [fix.toConfirm(t`Sync them to the host cluster`, editValue.set(fromHostPath, false))],
        },
      ]
    },
    examples: {
      bad: [{ overrides: { sync: { toHost: enabledSync, fromHost: enabledSync } } }],
      good: [{ overrides: { sync: { toHost: enabledSync } } }, {}],
    },
  }
}

// Builders for the examples of the rules. The empty example, `{}`, stands for the chart defaults.

function toHostExample(resource: JsonObject, otherOverrides: JsonObject = {}): RuleExample {
  return ruleExample.syncToHost(
    { customResources: { 'certificates.cert-manager.io': resource } },
    otherOverrides,
  )
}

function fromHostExample(resource: JsonObject): RuleExample {
  return ruleExample.syncFromHost({ customResources: { 'teams.example.com': resource } })
}
