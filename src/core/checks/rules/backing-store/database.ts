import { t } from '../../../../i18n/index.ts'
import { isPostgresUrl, parseDataSource } from '../../../cluster/topology/data-source.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { controlPlaneEnvPath } from '../../../cluster/topology/env-variables.ts'
import {
  buildRemovePasswordEdits,
  defaultPostgresSecret,
  readPostgresSecret,
  withPostgresSecret,
} from '../../../cluster/topology/postgres-login.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix, isInstalled } from '../../engine/fixes.ts'
import type { Fix, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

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
const passwordFromSecret = { env: withPostgresSecret([], defaultPostgresSecret) }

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
    id: 'db-password-secret-unused',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    hidesSameSettingFindingsOf: ['db-plaintext-password'],
    title: 'The Secret with the password is not used',
    why: 'kine reads PGPASSWORD only if the connection string has no password. A colon after the user counts as an empty one.',
    docs: ['jackc/pgx pgconn/config.go@v5.8.0'],
    check(context) {
      const secret = readPostgresSecret(read.list(context.values, controlPlaneEnvPath))
      const edits = usesExternalDatabase(context) ? buildRemovePasswordEdits(context.values) : []
      if (!secret || edits.length === 0) return []
      return [
        {
          paths: [valuePaths.externalDataSource],
          message: t`The password of the connection string wins over the Secret ${secret.name}, even if it is empty.`,
          fix: fix.toConfirm(t`Remove the password`, ...edits),
        },
      ]
    },
    examples: {
      bad: [
        databaseExample(settingsWithPassword, passwordFromSecret),
        databaseExample({ dataSource: 'postgres://vc:@db.example.com/team_a' }, passwordFromSecret),
        databaseExample(
          { dataSource: 'postgres://db.example.com/team_a?password=x&user=vc' },
          passwordFromSecret,
        ),
      ],
      good: [
        databaseExample(settingsWithoutPassword, passwordFromSecret),
        databaseExample(settingsWithPassword),
      ],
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
    why: 'The control plane logs the full kine command, and two Secrets on the host cluster contain the password too. For PostgreSQL, the variable PGPASSWORD can take it from a Secret. That has run with kine, but not in the Pro image, whose start of kine is closed source. A connector or an identity provider needs no password either.',
    docs: [
      'loft-sh/vcluster issue 1755',
      'loft-sh/vcluster pkg/util/command/command.go@v0.36.1',
      'loft-sh/vcluster chart/templates/config-secret.yaml@v0.36.1',
    ],
    check(context) {
      if (!hasPassword(context)) return []
      const paths = [valuePaths.externalDataSource]
      const problem = t`Anyone who can read this file or the log of the control plane can read the password.`
      if (!canReadPasswordFromSecret(context))
        return [
          { paths, message: `${problem} ${t`Keep the file out of Git, and restrict access to the log.`}` },
        ]
      const message = `${problem} ${t`Take it from a Secret through PGPASSWORD, or keep the file out of Git.`}`
      // A running control plane must not depend on something that we have not tried in its image.
      return [{ paths, message, ...(!isInstalled(context) && { fix: buildSecretFix(context) }) }]
    },
    examples: {
      bad: [
        databaseExample(settingsWithPassword),
        databaseExample({ dataSource: 'mysql://vc:s3cret@tcp(db:3306)/a' }),
      ],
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

function canReadPasswordFromSecret(context: RuleContext): boolean {
  return (
    isPostgresUrl(readExternalDataSource(context)) &&
    resolveDistro(context.values, context.chartMinor) === 'k8s'
  )
}

function buildSecretFix({ values }: RuleContext): Fix {
  const variables = read.list(values, controlPlaneEnvPath)
  return fix.toConfirm(
    t`Use the Secret ${defaultPostgresSecret.name}`,
    ...buildRemovePasswordEdits(values),
    editValue.set(controlPlaneEnvPath, withPostgresSecret(variables, defaultPostgresSecret)),
  )
}

/** Builds an example with an external database. `statefulSet` has settings for the control plane. */
export function databaseExample(databaseSettings: JsonObject, statefulSet: JsonObject = {}): RuleExample {
  return ruleExample.externalDatabase(databaseSettings, statefulSet)
}
