import { t } from '../../../../i18n/index.ts'
import { parseDataSource } from '../../../cluster/topology/data-source.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'
import { readExternalDataSource, usesExternalDatabase } from './database.ts'
import { findControlPlaneDataLocation } from '../persistence/data-volume.ts'

// These rules check the address of an external database that stores the state of the virtual cluster. The
// address is either a "data source" (a connection string), or a "connector" that gets it from vCluster
// Platform. kine is the component that connects the API server to the database.

const connectorPath = [...valuePaths.externalDatabase, 'connector']
const startupSource = 'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'
const mysqlDriverSource = 'k3s-io/kine pkg/drivers/mysql/mysql.go@v0.13.14'
const postgresDriverSource = 'k3s-io/kine pkg/drivers/pgsql/pgsql.go@v0.13.14'

const postgresUrl = 'postgres://vc:s3cret@db.example.com:5432/team_a?sslmode=verify-full'

export const externalDatabaseRules: readonly Rule[] = [
  {
    id: 'db-datasource-and-connector',
    severity: 'warning',
    versions: { from: '0.21' },
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Two addresses for one database',
    why: 'A connector gets the address from vCluster Platform, a data source sets it here. Use one of them.',
    docs: [
      'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/database/external.mdx',
    ],
    check(context) {
      const hasConnector = read.string(context.values, connectorPath) !== ''
      if (readExternalDataSource(context) === '' || !hasConnector) return []
      return [
        {
          paths: [connectorPath, valuePaths.externalDataSource],
          message: t`The external database has both a data source and a connector.`,
          fix: fix.toConfirm(t`Remove the connector`, editValue.unset(connectorPath)),
        },
      ]
    },
    examples: {
      bad: [dataSourceExample(postgresUrl, { connector: 'main' })],
      good: [dataSourceExample(postgresUrl), dataSourceExample('', { connector: 'main' })],
    },
  },
  {
    id: 'db-datasource-required',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'No database address',
    why: 'The control plane needs a data source or a vCluster Platform connector. Otherwise it exits at startup.',
    docs: [startupSource],
    check(context) {
      const hasAddress =
        readExternalDataSource(context) !== '' || read.string(context.values, connectorPath) !== ''
      if (!usesExternalDatabase(context) || hasAddress) return []
      return [
        {
          paths: [valuePaths.externalDataSource, valuePaths.externalDatabaseEnabled],
          message: t`The external database is enabled, but has neither a data source nor a connector.`,
        },
      ]
    },
    examples: { bad: [dataSourceExample('')], good: [dataSourceExample(postgresUrl)] },
  },
  {
    id: 'db-localhost',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Database address points to the pod itself',
    why: 'In the control-plane pod, localhost is the pod itself, where no database runs.',
    docs: [startupSource],
    check(context) {
      const host = parseDataSource(readExternalDataSource(context)).host
      if (host === null || !['localhost', '127.0.0.1', '::1'].includes(host)) return []
      // A proxy for the database, such as that of Cloud SQL, runs beside the control plane.
      const hasSidecar = ['sidecarContainers', 'initContainers'].some(
        (key) => read.list(context.values, [...valuePaths.controlPlaneStatefulSet, key]).length > 0,
      )
      if (hasSidecar) return []
      return [
        {
          paths: [valuePaths.externalDataSource],
          message: t`The database host ${host} is the control-plane pod itself.`,
        },
      ]
    },
    examples: {
      bad: [
        dataSourceExample('postgres://vc@localhost:5432/team'),
        dataSourceExample('mysql://vc:x@tcp(127.0.0.1:3306)/team'),
      ],
      good: [dataSourceExample(postgresUrl)],
    },
  },
  {
    id: 'db-mysql-format',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Invalid database address',
    why: 'A MySQL address is not a URL: without tcp(...), host:port is read as a network name, and the control plane exits.',
    docs: [mysqlDriverSource],
    check(context) {
      const parsedDataSource = parseDataSource(readExternalDataSource(context))
      if (parsedDataSource.scheme !== 'mysql' || parsedDataSource.isWellFormed) return []
      const message = t`MySQL needs the form mysql://user:password@tcp(host:port)/database.`
      if (parsedDataSource.correctedDataSource === null)
        return [{ paths: [valuePaths.externalDataSource], message }]
      return [
        {
          paths: [valuePaths.externalDataSource],
          message,
          fix: fix.safe(
            t`Use tcp(host:port)`,
            editValue.set(valuePaths.externalDataSource, parsedDataSource.correctedDataSource),
          ),
        },
      ]
    },
    examples: {
      bad: [
        dataSourceExample('mysql://vc:s3cret@db.example.com:3306/team_a'),
        dataSourceExample('mysql://db.example.com'),
      ],
      good: [
        dataSourceExample('mysql://vc:s3cret@tcp(db.example.com:3306)/team_a'),
        dataSourceExample('mysql://vc:s3cret@unix(/run/mysqld/mysqld.sock)/team_a'),
        dataSourceExample('mysql://vc:s3cret@tcp(db.example.com:3306)/'),
      ],
    },
  },
  {
    id: 'db-name-case',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Database name becomes lowercase',
    why: 'For PostgreSQL, kine converts database names to lowercase, so it may use a different database.',
    docs: [postgresDriverSource],
    check(context) {
      const parsedDataSource = parseDataSource(readExternalDataSource(context))
      if (!parsedDataSource.scheme.startsWith('postgres') || !parsedDataSource.isWellFormed) return []
      const lowercaseName = parsedDataSource.database.toLowerCase()
      if (parsedDataSource.database === lowercaseName) return []
      const lowercaseEdit = editValue.set(
        valuePaths.externalDataSource,
        parsedDataSource.formatWithDatabaseName(lowercaseName),
      )
      const message = t`kine changes the database name "${parsedDataSource.database}" to "${lowercaseName}".`
      return [
        { paths: [valuePaths.externalDataSource], message, fix: fix.safe(t`Use lowercase`, lowercaseEdit) },
      ]
    },
    examples: {
      bad: [dataSourceExample('postgres://vc@db.example.com:5432/TeamA')],
      good: [dataSourceExample(postgresUrl)],
    },
  },
  {
    id: 'db-name-missing',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Virtual clusters may overwrite each other',
    why: 'All virtual clusters without a database name share the database "kubernetes".',
    docs: [mysqlDriverSource, postgresDriverSource],
    check(context) {
      const parsedDataSource = parseDataSource(readExternalDataSource(context))
      if (
        !parsedDataSource.isWellFormed ||
        parsedDataSource.scheme === 'sqlite' ||
        parsedDataSource.database !== ''
      )
        return []
      const suggestedName = context.release.name.replaceAll('-', '_')
      const message = t`The data source has no database name, so "kubernetes" is used.`
      return [
        {
          paths: [valuePaths.externalDataSource],
          message,
          fix: fix.safe(
            t`Use the database ${suggestedName}`,
            editValue.set(
              valuePaths.externalDataSource,
              parsedDataSource.formatWithDatabaseName(suggestedName),
            ),
          ),
        },
      ]
    },
    examples: {
      bad: [
        dataSourceExample('mysql://vc:s3cret@tcp(db.example.com:3306)/'),
        dataSourceExample('postgres://vc:s3cret@db.example.com:5432'),
        dataSourceExample('postgres://vc:s3cret@db.example.com:5432/?sslmode=require'),
      ],
      good: [dataSourceExample(postgresUrl)],
    },
  },
  {
    id: 'db-postgres-format',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Invalid database address',
    why: 'The data source must be a valid URL, or the control plane exits. Percent-encode /, ?, #, % and spaces in user name and password.',
    docs: [postgresDriverSource],
    check(context) {
      const parsedDataSource = parseDataSource(readExternalDataSource(context))
      if (!parsedDataSource.scheme.startsWith('postgres') || parsedDataSource.isWellFormed) return []
      const message = t`The PostgreSQL data source is not a valid URL: percent-encode special characters in user name and password.`
      if (parsedDataSource.correctedDataSource === null)
        return [{ paths: [valuePaths.externalDataSource], message }]
      const encodeEdit = editValue.set(valuePaths.externalDataSource, parsedDataSource.correctedDataSource)
      return [
        {
          paths: [valuePaths.externalDataSource],
          message,
          fix: fix.safe(t`Encode user and password`, encodeEdit),
        },
      ]
    },
    examples: {
      bad: [
        dataSourceExample('postgres://vc:p@ss/w#rd@db.example.com:5432/team'),
        dataSourceExample('postgres://vc:100%@db.example.com:5432/team'),
        dataSourceExample('postgres://'),
      ],
      good: [
        dataSourceExample(postgresUrl),
        dataSourceExample('postgres://vc:p%40ss@db.example.com:5432/team'),
        dataSourceExample('postgres://vc:p@ss:1@db.example.com:5432/team'),
      ],
    },
  },
  {
    id: 'db-scheme',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Unsupported database',
    why: 'The data source must start with mysql:// or postgres://. Otherwise the control plane exits.',
    docs: ['k3s-io/kine pkg/drivers/factory.go@v0.16.4'],
    check(context) {
      const dataSource = readExternalDataSource(context)
      const { scheme } = parseDataSource(dataSource)
      const isSupported = ['mysql', 'postgres', 'postgresql', 'sqlite'].includes(scheme)
      if (dataSource === '' || isSupported) return []
      const message =
        scheme === ''
          ? t`The data source does not specify the type of database.`
          : t`vCluster does not support ${scheme}:// as a database.`
      return [{ paths: [valuePaths.externalDataSource], message }]
    },
    examples: {
      bad: [
        dataSourceExample('vc:s3cret@tcp(db.example.com:3306)/team'),
        dataSourceExample('mongodb://db.example.com/team'),
      ],
      good: [
        dataSourceExample(postgresUrl),
        dataSourceExample('mysql://vc:s3cret@tcp(db.example.com:3306)/team'),
      ],
    },
  },
  {
    id: 'db-sqlite-as-external',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'SQLite data is lost with the pod',
    why: 'Each replica gets its own file in its pod, normally without a persistent volume. vCluster does not reject this, because an external database does not count as SQLite.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.24.2'],
    check: checkSqliteFile,
    examples: {
      bad: [dataSourceExample('sqlite:///data/state.db'), sqliteOnVolumeExample(2)],
      good: [dataSourceExample(postgresUrl), sqliteOnVolumeExample(1)],
    },
  },
]

/** A SQLite file is safe only with a single replica that has a persistent volume. */
function checkSqliteFile(context: RuleContext): readonly RawFinding[] {
  if (!readExternalDataSource(context).startsWith('sqlite://')) return []
  const { controlPlaneReplicas } = context.topology
  const hasSeveralReplicas = controlPlaneReplicas > 1
  const file = /^sqlite:\/\/(?:file:)?(\/[^?]*)/.exec(readExternalDataSource(context))?.[1]
  if (!hasSeveralReplicas && findControlPlaneDataLocation(context, file)?.kind !== 'emptyDir') return []
  const message = hasSeveralReplicas
    ? t`Each of the ${controlPlaneReplicas} replicas would keep its own SQLite file.`
    : t`The data source is a SQLite file inside the control-plane pod: if the pod is replaced, the virtual cluster starts empty.`
  const edits = [editValue.unset(valuePaths.externalDatabase), ...buildSingleReplicaEdits(context.values)]
  return [
    {
      paths: hasSeveralReplicas
        ? [valuePaths.externalDataSource, valuePaths.controlPlaneReplicas]
        : [valuePaths.externalDataSource],
      message,
      fix: fix.toConfirm(t`Use the embedded database with 1 replica`, ...edits),
    },
  ]
}

function dataSourceExample(dataSource: string, otherSettings: JsonObject = {}): RuleExample {
  return ruleExample.externalDatabase({ dataSource, ...otherSettings })
}

function sqliteOnVolumeExample(replicas: number): RuleExample {
  return ruleExample.externalDatabase(
    { dataSource: 'sqlite:///data/state.db' },
    { highAvailability: { replicas }, persistence: { volumeClaim: { enabled: true } } },
  )
}
