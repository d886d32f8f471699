import { t } from '../../../../i18n/index.ts'
import { parseDataSource } from '../../../cluster/topology/data-source.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// These rules check how an external database, which stores the state of the virtual cluster, is operated: its
// backups, its connections and its password. The "data source" is the connection string, and kine is the
// component that connects the API server to the database.
//
// `hiddenIfSeveralEnabled: 'backing-stores'` hides the findings of a rule if the values enable several
// backing stores.

const externalDatabaseDocs = [
  'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/database/external.mdx',
]

/** Matches the placeholders of the documentation, as in `mysql://username:password@tcp(hostname:3306)/`. */
const placeholderPattern = /username:password|hostname|CONNECTION_STRING|CHANGE_ME/

const settingsWithPassword = {
  dataSource: 'postgres://vc:s3cret@db.example.com:5432/team_a?sslmode=verify-full',
}
const settingsWithoutPassword = { dataSource: 'postgres://vc@db.example.com:5432/team_a?sslmode=verify-full' }

export const databaseOperationRules: readonly Rule[] = [
  {
    id: 'db-backup',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'This database is not managed by vCluster',
    why: 'The virtual cluster is only as available as its database.',
    docs: externalDatabaseDocs,
    check(context) {
      if (!usesExternalDatabase(context)) return []
      const isMysql = parseDataSource(readExternalDataSource(context)).scheme === 'mysql'
      // The source of the advice for MySQL is k3s-io/docs pull request 403.
      const message = isMysql
        ? t`You are responsible for backups and failover of the database. Use a single primary: auto_increment_increment must be 1, which Galera changes by default.`
        : t`You are responsible for backups and failover of the database.`
      return [{ paths: [valuePaths.externalDatabaseEnabled], message }]
    },
    examples: {
      bad: [
        databaseExample(settingsWithPassword),
        databaseExample({ dataSource: 'mysql://vc@tcp(db:3306)/a' }),
      ],
      good: [{}],
    },
  },
  {
    id: 'db-connections',
    traits: { isOnlyFact: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The database may run out of connections',
    why: 'Each replica has its own connection pool. Since 0.26, kine flags can limit it.',
    docs: ['loft-sh/vcluster issue 64'],
    check(context) {
      const replicaCount = context.topology.controlPlaneReplicas
      if (!usesExternalDatabase(context) || replicaCount <= 1) return []
      const message = t`Each of the ${replicaCount} replicas opens its own connections to the database.`
      return [{ paths: [valuePaths.controlPlaneReplicas], message }]
    },
    examples: {
      bad: [
        databaseExample(settingsWithPassword, { highAvailability: { replicas: 3 } }),
        databaseExample(settingsWithPassword, { highAvailability: { replicas: 2 } }),
      ],
      good: [databaseExample(settingsWithPassword)],
    },
  },
  {
    id: 'db-password-in-logs',
    traits: { isOnlyFact: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The log contains the database password',
    why: 'The control plane logs the full kine command, which the process list shows too. Restrict access to the log, and rotate the password.',
    docs: ['loft-sh/vcluster pkg/util/command/command.go@v0.36.1'],
    check(context) {
      if (!hasPassword(context)) return []
      const message = t`Everyone who may read the logs or processes of the pod sees the whole data source.`
      return [{ paths: [valuePaths.externalDataSource], message }]
    },
    examples: {
      bad: [databaseExample(settingsWithPassword)],
      good: [databaseExample(settingsWithoutPassword)],
    },
  },
  {
    id: 'db-placeholder',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Placeholder in the database address',
    why: 'The address comes from the documentation and still contains its placeholders.',
    docs: externalDatabaseDocs,
    check(context) {
      const placeholder = placeholderPattern.exec(readExternalDataSource(context))?.[0]
      if (placeholder === undefined) return []
      return [
        {
          paths: [valuePaths.externalDataSource],
          message: t`The data source still contains the placeholder "${placeholder}".`,
        },
      ]
    },
    examples: {
      bad: [
        databaseExample({ dataSource: 'mysql://username:password@tcp(hostname:3306)/vcluster-1' }),
        databaseExample({ dataSource: 'postgres://vc:CHANGE_ME@db.example.com:5432/team' }),
      ],
      good: [databaseExample(settingsWithPassword)],
    },
  },
  {
    id: 'db-plaintext-password',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Database password in plain text',
    why: 'The control plane logs the full kine command, and two Secrets on the host cluster contain the password too. A data source cannot reference a Secret: use a connector or an identity provider, or keep the values file out of Git and restrict access to the log.',
    docs: [
      'loft-sh/vcluster issue 1755',
      'loft-sh/vcluster pkg/util/command/command.go@v0.36.1',
      'loft-sh/vcluster chart/templates/config-secret.yaml@v0.36.1',
    ],
    check(context) {
      if (!hasPassword(context)) return []
      const message = t`Anyone who can read this file or the log of the control plane can read the password. Keep the file out of Git, and restrict access to the log.`
      return [{ paths: [valuePaths.externalDataSource], message }]
    },
    examples: {
      bad: [databaseExample(settingsWithPassword)],
      good: [databaseExample(settingsWithoutPassword)],
    },
  },
]

export function usesExternalDatabase({ values }: RuleContext): boolean {
  return read.isTrue(values, valuePaths.externalDatabaseEnabled)
}

/** Returns the data source, or an empty string if there is none or the external database is disabled. */
export function readExternalDataSource(context: RuleContext): string {
  return usesExternalDatabase(context) ? read.string(context.values, valuePaths.externalDataSource) : ''
}

function hasPassword(context: RuleContext): boolean {
  return usesExternalDatabase(context) && parseDataSource(readExternalDataSource(context)).password !== ''
}

/** Builds an example with an external database. `statefulSet` has settings for the control plane. */
export function databaseExample(databaseSettings: JsonObject, statefulSet: JsonObject = {}): RuleExample {
  return ruleExample.externalDatabase(databaseSettings, statefulSet)
}
