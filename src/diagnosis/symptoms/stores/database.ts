import { buildSyncerLogCommand } from '../commands.ts'
import { settingContains, settingEquals, settingIsEmpty } from '../shared-conditions.ts'
import type { Cause, Symptom } from '../symptom.ts'

// The known messages about a failing SQL database or a failing kine. Kine is the adapter that lets the API
// server use an SQL database in place of etcd.

/** Shows the log of the control plane before its last restart. */
const crashLogCommand = buildSyncerLogCommand({ isPrevious: true })

/** Matches a failed connection to the default port of MySQL (3306) or PostgreSQL (5432). */
const databasePortUnreachablePattern = /dial tcp \S+:(3306|5432): (connect: connection refused|i\/o timeout)/

const storageClassPath = 'controlPlane.statefulSet.persistence.volumeClaim.storageClass'

const networkVolumeCause: Cause = {
  title: 'The volume is on a network file system',
  suspectSettingPaths: [storageClassPath],
  lintRuleId: 'storageclass-network-file',
  checkCommand: 'kubectl get storageclass',
  outputIfConfirmed: 'PROVISIONER of the class in use names nfs, efs or cephfs.',
  warningText: 'Do not replace the volume before you have a snapshot.',
  steps: [
    { text: 'If the cluster holds data, create a snapshot first.', runbook: 'back-up' },
    {
      text: 'Install a new virtual cluster on block storage, with controlPlane.statefulSet.persistence.volumeClaim.storageClass, and restore the snapshot there.',
    },
  ],
}

/**
 * Source: the source code of kine, and the issues and manual of vCluster.
 * @checked 2026-12-23
 */
export const databaseSymptoms: readonly Symptom[] = [
  // Source: vcluster issues 14, 646; k3s issue 5960.
  {
    id: 'kine-socket',
    rankedAs: 'startup-failure',
    patterns: [/chmod kine\.sock: no such file or directory/, /kine\.sock"?.*no such file/],
    meaning: 'The database cannot work on this volume.',
    causes: [networkVolumeCause],
  },
  // Source: the etcd client of the API server, which logs each request that times out.
  {
    id: 'kine-timeout',
    rankedAs: 'store-or-dependency-failure',
    patterns: [/kine\.sock"?.*(DeadlineExceeded|context deadline exceeded)/],
    meaning: 'The database does not answer in time.',
    causes: [
      {
        title: 'The control plane has too little CPU, or the backing store is slow',
        checkCommand: 'kubectl top pod --namespace=$NS',
        outputIfConfirmed: 'CPU is close to the limit of the control plane.',
        steps: [
          {
            text: 'Give the control plane more CPU. If it has enough, the backing store is too slow.',
            editsValuesFile: true,
          },
        ],
      },
      { ...networkVolumeCause, supportingConditions: [settingContains(storageClassPath, 'nfs')] },
    ],
  },
  // Source: kine.
  {
    id: 'database-login',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/password authentication failed for user/, /Access denied for user/, /no pg_hba\.conf entry/],
    meaning: 'The database rejects the login.',
    causes: [
      {
        title: 'The user, password or allowed addresses are wrong',
        suspectSettingPaths: ['controlPlane.backingStore.database.external.dataSource'],
        lintRuleId: 'db-postgres-format',
        checkCommand: crashLogCommand,
        outputIfConfirmed: 'The message names the user and the address that the database saw.',
        steps: [
          {
            text: 'Correct the login in dataSource, and encode special characters: @ becomes %40.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issues 1428, 1123.
  {
    id: 'database-unreachable',
    rankedAs: 'startup-failure',
    patterns: [
      /building kine: dial tcp/,
      databasePortUnreachablePattern,
      /lookup \S+ on \S+: no such host.*kine/,
    ],
    meaning: 'The control plane cannot reach the external database.',
    causes: [
      {
        title: 'A network policy blocks the database',
        requiredConditions: [settingEquals('policies.networkPolicy.enabled', true)],
        suspectSettingPaths: ['controlPlane.backingStore.database.external.dataSource'],
        lintRuleId: 'netpol-external-store',
        checkCommand: 'kubectl get networkpolicy --output=yaml --namespace=$NS',
        outputIfConfirmed:
          'No egress rule contains the address of the database, or it is listed under "except".',
        warningText: 'Do not remove the external database from the values: the cluster would start empty.',
        steps: [
          {
            text: 'Allow egress from the control plane to the database. Addresses under "except" are blocked, not allowed.',
          },
        ],
      },
      {
        title: 'The address is wrong, or the database is down',
        lintRuleId: 'db-localhost',
        checkCommand: crashLogCommand,
        outputIfConfirmed:
          'The message names another address than that of the database, or shows that the connection failed.',
        warningText: 'Do not remove the external database from the values: the cluster would start empty.',
        steps: [
          {
            text: 'Correct the address in dataSource. Inside the pod, localhost is the pod itself.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: kine pkg/drivers.
  {
    id: 'database-address',
    rankedAs: 'startup-failure',
    patterns: [
      /failed to parse datastore DSN URL/,
      /invalid datastore endpoint/,
      /invalid DSN: /,
      /configure external database: /,
    ],
    meaning: 'The address of the external database has the wrong format.',
    causes: [
      {
        title: 'dataSource is not a valid address',
        suspectSettingPaths: ['controlPlane.backingStore.database.external.dataSource'],
        lintRuleId: 'db-mysql-format',
        checkCommand: crashLogCommand,
        outputIfConfirmed: 'The message names the part that is wrong.',
        steps: [
          {
            text: 'Use postgres://USER:PASSWORD@HOST:5432/NAME or mysql://USER:PASSWORD@tcp(HOST:3306)/NAME.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/k8s/k8s.go.
  {
    id: 'database-address-missing',
    rankedAs: 'startup-failure',
    patterns: [/external datasource cannot be empty if external database is enabled/],
    meaning: 'The external database has no address.',
    causes: [
      {
        title: 'dataSource is empty',
        requiredConditions: [
          settingEquals('controlPlane.backingStore.database.external.enabled', true),
          settingIsEmpty('controlPlane.backingStore.database.external.dataSource'),
        ],
        lintRuleId: 'db-datasource-required',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'database.external is enabled, without dataSource and connector.',
        warningText:
          'Do not disable the external database to get the control plane running: the cluster would start empty.',
        steps: [{ text: 'Set dataSource, or a connector of vCluster Platform.', editsValuesFile: true }],
      },
    ],
  },
  // Source: vcluster-docs, connector iam database.
  {
    id: 'database-iam',
    rankedAs: 'startup-failure',
    patterns: [
      /role "rds_iam" does not exist/,
      /Plugin 'AWSAuthenticationPlugin' is not loaded/,
      /PAM authentication failed/,
      /gss authentication failed/,
    ],
    meaning: 'The database rejects the login with an IAM role.',
    causes: [
      {
        title: 'IAM authentication is not enabled in the database, or the role lacks the policy',
        suspectSettingPaths: ['controlPlane.backingStore.database.external'],
        checkCommand: 'kubectl get serviceaccount --namespace=$NS --output=yaml',
        outputIfConfirmed: 'The annotation names the IAM role.',
        steps: [
          {
            text: 'Enable IAM authentication in the database server, create the database user for it, and allow rds-db:connect in the policy of the role.',
          },
        ],
      },
    ],
  },
  // Source: kine.
  {
    id: 'database-missing',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/database "[^"]+" does not exist/, /Unknown database/],
    meaning: 'The database server does not have this database.',
    causes: [
      {
        title: 'The database does not exist, or its name is misspelled',
        suspectSettingPaths: ['controlPlane.backingStore.database.external.dataSource'],
        lintRuleId: 'db-name-missing',
        checkCommand: 'psql --list',
        outputIfConfirmed: 'The name in the message is missing.',
        warningText: 'Check the spelling first: a new database means an empty cluster.',
        steps: [
          {
            text: 'Correct the name in dataSource. For a new cluster, create the database, and give the user all rights on it.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 64.
  {
    id: 'database-connections',
    rankedAs: 'store-or-dependency-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/too many clients already/, /Too many connections/, /remaining connection slots are reserved/],
    meaning: 'The database has no free connections.',
    causes: [
      {
        title: 'Several virtual clusters share a small database server',
        lintRuleId: 'db-connections',
        checkCommand: "psql --command='select count(*) from pg_stat_activity'",
        outputIfConfirmed: 'The number is close to max_connections.',
        steps: [
          {
            text: 'Raise max_connections of the server, or limit kine with --datastore-max-open-connections in extraArgs.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: kine.
  {
    id: 'slow-sql',
    rankedAs: 'feature-failure',
    onlyFromSources: ['control-plane'],
    patterns: [/Slow SQL/],
    harmlessBelowShareOfLines: 1 / 100,
    meaning: 'The database answers too slowly. Single lines are harmless, but many of them lead to restarts.',
    causes: [
      {
        title: 'The disk or the node is too slow',
        suspectSettingPaths: [
          'controlPlane.statefulSet.persistence.volumeClaim.storageClass',
          'controlPlane.statefulSet.resources',
        ],
        lintRuleId: 'storageclass-hdd',
        checkCommand:
          'kubectl get pvc --output=custom-columns=NAME:.metadata.name,CLASS:.spec.storageClassName --namespace=$NS',
        outputIfConfirmed: 'CLASS uses hard disks or a network file system.',
        steps: [
          { text: 'Raise the CPU and memory requests of the control plane.', editsValuesFile: true },
          {
            text: 'If that is not enough, create a snapshot, and restore it into a new cluster with an SSD storage class.',
            runbook: 'back-up',
          },
        ],
      },
      {
        title: 'The cluster is too large for SQLite',
        suspectSettingPaths: ['controlPlane.backingStore'],
        lintRuleId: 'store-sqlite-production',
        checkCommand: 'kubectl exec service/$VC --container=syncer --namespace=$NS -- ls -lh /data/state.db',
        outputIfConfirmed: 'The file has several hundred MB or more.',
        steps: [{ text: 'Plan a new virtual cluster with etcd.' }],
      },
    ],
  },
]
