import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule } from '../../engine/rule.ts'
import { fix, editValue } from '../../engine/fixes.ts'

// The flag `migrateFromDeployedEtcd` makes embedded etcd take over the data of deployed etcd. This rule
// reports the flag if embedded etcd is disabled.

export const unusedMigrationFlagRule: Rule = {
  id: 'store-migrate-flag-alone',
  isSkippedIfPlatformChoosesStore: true,
  // With SQLite, the user probably meant to move the data, and it does not move. With any other store, the
  // flag is only a leftover.
  severity: ({ topology }) => (topology.store === 'sqlite' ? 'warning' : 'info'),
  title: 'The migration flag has no effect',
  why: 'It tells embedded etcd to migrate the data of deployed etcd, but embedded etcd is disabled.',
  docs: ['loft-sh/vcluster chart/templates/_backingstore.tpl@v0.24.2'],
  check({ values }) {
    const isFlagSet = read.isTrue(values, valuePaths.migrateFromDeployedEtcd)
    if (!isFlagSet || read.isTrue(values, valuePaths.embeddedEtcdEnabled)) return []
    return [
      {
        paths: [valuePaths.migrateFromDeployedEtcd, valuePaths.embeddedEtcdEnabled],
        message: t`migrateFromDeployedEtcd has no effect: embedded etcd is disabled.`,
        fix: fix.toConfirm(t`Remove the flag`, editValue.unset(valuePaths.migrateFromDeployedEtcd)),
      },
    ]
  },
  examples: {
    bad: [ruleExample.storeAndStatefulSet({ etcd: { embedded: { migrateFromDeployedEtcd: true } } })],
    good: [
      ruleExample.storeAndStatefulSet({
        etcd: { embedded: { enabled: true, migrateFromDeployedEtcd: true } },
      }),
    ],
  },
}
