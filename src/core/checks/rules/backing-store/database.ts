import { t } from '../../../../i18n/index.ts'
import { parseDataSource } from '../../../cluster/topology/data-source.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { isFileMounted } from '../../../cluster/topology/volumes.ts'
import type { Edit } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, editList } from '../../engine/fixes.ts'

// These rules check the password, backups and TLS of an external database that stores the state of the
// virtual cluster. Its "data source" is the connection string, and kine is the component that connects the
// API server to it.

function databaseExample(external: JsonObject, statefulSet: JsonObject = {}): RuleExample {
  return ruleExample.externalDatabase(external, statefulSet)
}

const docs = [
  'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/database/external.mdx',
]

const usesExternalDatabase = ({ values }: RuleContext): boolean =>
  read.isTrue(values, paths.externalDatabaseEnabled)

/**
 * Returns the parts of the data source, or null if the external database is disabled or has no data source.
 */
const parseExternalDataSource = ({ values }: RuleContext): ReturnType<typeof parseDataSource> | null =>
  read.isTrue(values, paths.externalDatabaseEnabled)
    ? parseDataSource(read.string(values, paths.externalDataSource))
    : null

const withPassword = { dataSource: 'postgres://vc:s3cret@db.example.com:5432/team_a?sslmode=verify-full' }
const withoutPassword = { dataSource: 'postgres://vc@db.example.com:5432/team_a?sslmode=verify-full' }
/** Password, backups and connections of an external database. */
export const databaseSecurityRules: readonly Rule[] = [
  {
    id: 'db-backup',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'This database is not managed by vCluster',
    why: 'The virtual cluster is only as available as its database.',
    docs,
    check: (context) =>
      usesExternalDatabase(context)
        ? [
            {
              paths: [paths.externalDatabaseEnabled],
              // Source: k3s-io/docs pull request 403.
              message:
                parseExternalDataSource(context)?.scheme === 'mysql'
                  ? t`You are responsible for backups and failover of the database. Use a single primary: auto_increment_increment must be 1, which Galera changes by default.`
                  : t`You are responsible for backups and failover of the database.`,
            },
          ]
        : [],
    examples: {
      bad: [databaseExample(withPassword), databaseExample({ dataSource: 'mysql://vc@tcp(db:3306)/a' })],
      good: [{}],
    },
  },
  {
    id: 'db-connections',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'The database may run out of connections',
    why: 'Each replica has its own connection pool. Since 0.26, kine flags can limit it.',
    docs: ['loft-sh/vcluster issue 64'],
    check: (context) =>
      usesExternalDatabase(context) && context.topology.controlPlaneReplicas > 1
        ? [
            {
              paths: [paths.controlPlaneReplicas],
              message: t`Each of the ${context.topology.controlPlaneReplicas} replicas opens its own connections to the database.`,
            },
          ]
        : [],
    examples: {
      bad: [
        databaseExample(withPassword, { highAvailability: { replicas: 3 } }),
        databaseExample(withPassword, { highAvailability: { replicas: 2 } }),
      ],
      good: [databaseExample(withPassword)],
    },
  },
  {
    id: 'db-password-in-logs',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'The log contains the database password',
    why: 'The control plane logs the full kine command, which the process list shows too. Restrict access to the log, and rotate the password.',
    docs: ['loft-sh/vcluster pkg/util/command/command.go@v0.36.1'],
    check: (context) =>
      parseExternalDataSource(context)?.password
        ? [
            {
              paths: [paths.externalDataSource],
              message: t`Everyone who may read the logs or processes of the pod sees the whole data source.`,
            },
          ]
        : [],
    examples: { bad: [databaseExample(withPassword)], good: [databaseExample(withoutPassword)] },
  },
  {
    id: 'db-placeholder',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Placeholder in the database address',
    why: 'The address comes from the documentation and still contains its placeholders.',
    docs,
    check(context) {
      const source = usesExternalDatabase(context)
        ? read.string(context.values, paths.externalDataSource)
        : ''
      const placeholder = /username:password|hostname|CONNECTION_STRING|CHANGE_ME/.exec(source)?.[0]
      if (placeholder === undefined) return []
      return [
        {
          paths: [paths.externalDataSource],
          message: t`The data source still contains the placeholder "${placeholder}".`,
        },
      ]
    },
    examples: {
      bad: [
        databaseExample({ dataSource: 'mysql://username:password@tcp(hostname:3306)/vcluster-1' }),
        databaseExample({ dataSource: 'postgres://vc:CHANGE_ME@db.example.com:5432/team' }),
      ],
      good: [databaseExample(withPassword)],
    },
  },
  {
    id: 'db-plaintext-password',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Database password in plain text',
    why: 'The control plane logs the full kine command, and two Secrets on the host cluster contain the password too. A data source cannot reference a Secret: use a connector or an identity provider, or keep the values file out of Git and restrict access to the log.',
    docs: [
      'loft-sh/vcluster issue 1755',
      'loft-sh/vcluster pkg/util/command/command.go@v0.36.1',
      'loft-sh/vcluster chart/templates/config-secret.yaml@v0.36.1',
    ],
    check: (context) =>
      parseExternalDataSource(context)?.password
        ? [
            {
              paths: [paths.externalDataSource],
              message: t`Anyone who can read this file or the log of the control plane can read the password.`,
            },
          ]
        : [],
    examples: { bad: [databaseExample(withPassword)], good: [databaseExample(withoutPassword)] },
  },
]

const caFilePath = [...paths.externalDatabase, 'caFile']
const certFilePath = [...paths.externalDatabase, 'certFile']
const keyFilePath = [...paths.externalDatabase, 'keyFile']
const tlsFilePaths = [caFilePath, certFilePath, keyFilePath]
const mountedCertificates = {
  persistence: {
    addVolumes: [{ name: 'db-tls', secret: { secretName: 'db-tls' } }],
    addVolumeMounts: [{ name: 'db-tls', mountPath: '/etc/db-tls', readOnly: true }],
  },
}

const hasTlsVolume = ({ values }: RuleContext): boolean =>
  read.list(values, paths.addVolumes).some((volume) => read.string(volume, ['name']) === 'db-tls')

/** Returns the edits that mount a Secret with the certificates at /etc/db-tls. */
function buildMountSecretEdits(context: RuleContext): readonly Edit[] {
  const secret = { name: 'db-tls', secret: { secretName: `${context.release.name}-db-tls` } }
  const mount = { name: 'db-tls', mountPath: '/etc/db-tls', readOnly: true }
  return [
    editList.append(context, paths.addVolumes, secret),
    editList.append(context, paths.addVolumeMounts, mount),
  ]
}

/**
 * Returns the edits that turn TLS on. kine uses TLS if a CA is set, unless the data source contains
 * sslmode=disable.
 */
function buildEnableTlsEdits(context: RuleContext): readonly Edit[] {
  const source = read.string(context.values, paths.externalDataSource)
  const mountEdits =
    isFileMounted(context.values, '/etc/db-tls/ca.crt') || hasTlsVolume(context)
      ? []
      : buildMountSecretEdits(context)
  return [
    editValue.set(caFilePath, '/etc/db-tls/ca.crt'),
    editValue.set(
      paths.externalDataSource,
      source.replace(/([?&])sslmode=disable(?=&|$)/, '$1sslmode=verify-full'),
    ),
    ...mountEdits,
  ]
}

/** TLS for the connection to an external database. */
export const databaseTlsRules: readonly Rule[] = [
  {
    id: 'db-tls-none',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Unencrypted database connection',
    why: 'All data of the virtual cluster, including its Secrets, crosses the network without TLS.',
    docs,
    check(context) {
      const source = parseExternalDataSource(context)
      if (!source?.isWellFormed || source.host === null || read.string(context.values, caFilePath) !== '')
        return []
      // Traffic to a Service (`mysql`, `mysql.db.svc`) or to the pod itself does not leave the cluster.
      const isInsideCluster =
        /(^|\.)svc(\.cluster\.local)?$|^127\.0\.0\.1$/.test(source.host) || !source.host.includes('.')
      if (isInsideCluster) return []
      // MySQL needs a `tls=` parameter to turn TLS on, and PostgreSQL needs `sslmode=disable` to turn it off.
      const isUnencrypted =
        source.scheme === 'mysql'
          ? !/(^|&)tls=/.test(source.query)
          : /(^|&)sslmode=disable(&|$)/.test(source.query)
      if (!isUnencrypted) return []
      return [
        {
          paths: [paths.externalDataSource, caFilePath],
          message: t`The connection to ${source.host} is not encrypted.`,
          fix: fix.toConfirm(t`Verify the server with a CA from a Secret`, ...buildEnableTlsEdits(context)),
        },
      ]
    },
    examples: {
      bad: [
        databaseExample({ dataSource: 'mysql://vc:x@tcp(db.example.com:3306)/team' }),
        databaseExample({ dataSource: 'postgres://vc:x@db.example.com:5432/team?sslmode=disable' }),
      ],
      good: [
        databaseExample(withPassword),
        databaseExample({ dataSource: 'mysql://vc:x@tcp(mysql.db.svc:3306)/team' }),
        databaseExample({ dataSource: 'mysql://vc:x@tcp(db.example.com:3306)/team?tls=true' }),
      ],
    },
  },
  {
    id: 'db-tls-not-mounted',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Database certificates are not mounted',
    why: 'The control plane reads them as files in its container, and exits if they are missing. Mount them from a volume.',
    docs: ['loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'],
    check(context) {
      const unmountedPaths = tlsFilePaths.filter((path) => {
        const file = read.string(context.values, path)
        return usesExternalDatabase(context) && file !== '' && !isFileMounted(context.values, file)
      })
      if (unmountedPaths.length === 0) return []
      const names = unmountedPaths.map((path) => read.string(context.values, path)).join(', ')
      const moveEdits = unmountedPaths.map((path) => {
        const file = read.string(context.values, path).split('/').at(-1) ?? ''
        return editValue.set(path, `/etc/db-tls/${file}`)
      })
      const isVolumeNameFree = !hasTlsVolume(context)
      const edits = [...buildMountSecretEdits(context), ...moveEdits]
      return [
        {
          paths: unmountedPaths,
          message: t`No volume mount of the control plane contains ${names}.`,
          ...(isVolumeNameFree ? { fix: fix.toConfirm(t`Mount them from a Secret`, ...edits) } : {}),
        },
      ]
    },
    examples: {
      bad: [
        databaseExample({ ...withPassword, caFile: '/etc/db-tls/ca.crt' }),
        databaseExample({ ...withPassword, caFile: 'ca.crt' }, mountedCertificates),
        databaseExample({ ...withPassword, caFile: '/etc/db/ca.crt' }),
      ],
      good: [
        databaseExample({ ...withPassword, caFile: '/etc/db-tls/ca.crt' }, mountedCertificates),
        databaseExample(withPassword),
      ],
    },
  },
  {
    id: 'db-tls-pair',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Incomplete client certificate',
    why: 'The control plane needs both the certificate and its key to log in to the database.',
    docs: ['k3s-io/kine pkg/tls/config.go'],
    check(context) {
      const hasCertificate = read.string(context.values, certFilePath) !== ''
      const hasKey = read.string(context.values, keyFilePath) !== ''
      if (!usesExternalDatabase(context) || hasCertificate === hasKey) return []
      const message = hasCertificate
        ? t`certFile is set, but keyFile is not.`
        : t`keyFile is set, but certFile is not.`
      return [{ paths: hasCertificate ? [keyFilePath, certFilePath] : [certFilePath, keyFilePath], message }]
    },
    examples: {
      bad: [databaseExample({ ...withPassword, certFile: '/etc/db-tls/tls.crt' }, mountedCertificates)],
      good: [
        databaseExample(
          { ...withPassword, certFile: '/etc/db-tls/tls.crt', keyFile: '/etc/db-tls/tls.key' },
          mountedCertificates,
        ),
        databaseExample({ ...withPassword, caFile: '/etc/db-tls/ca.crt' }, mountedCertificates),
      ],
    },
  },
  {
    id: 'db-tls-verify-full',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'The certificate must match the host name',
    why: 'Without an sslmode, kine uses verify-full as soon as certificate files are set.',
    docs: ['k3s-io/kine pkg/drivers/pgsql/pgsql.go'],
    check(context) {
      const source = parseExternalDataSource(context)
      const configuredPaths = tlsFilePaths.filter((path) => read.string(context.values, path) !== '')
      if (!source?.isWellFormed || !source.scheme.startsWith('postgres') || configuredPaths.length === 0)
        return []
      if (/(^|&)sslmode=/.test(source.query)) return []
      const message = t`The certificate of the database must be valid for ${source.host ?? t`its host`} (sslmode=verify-full).`
      return [{ paths: [...configuredPaths, paths.externalDataSource], message }]
    },
    examples: {
      bad: [
        databaseExample(
          { dataSource: 'postgres://vc@db.example.com:5432/team', caFile: '/etc/db-tls/ca.crt' },
          mountedCertificates,
        ),
      ],
      good: [databaseExample({ ...withPassword, caFile: '/etc/db-tls/ca.crt' }, mountedCertificates)],
    },
  },
]
