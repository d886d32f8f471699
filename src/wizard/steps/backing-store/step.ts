import { hasEtcdPods, whenSettingIsTrue } from '../../form/conditions.ts'
import { toRow } from '../../form/field.ts'
import type { FieldEntry, FormRow, Step } from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { postgresSecretFields } from './postgres-secret.ts'
import { readStoreId } from './stores.ts'

// The form of the Backing store step: the table of stores, followed by one group of settings for each store.
// A group is shown only while its store is in use.

const backingStorePath = 'controlPlane.backingStore'
const deployedEtcdPath = `${backingStorePath}.etcd.deploy`
const embeddedEtcdPath = `${backingStorePath}.etcd.embedded`
const sqlitePath = `${backingStorePath}.database.embedded`
const externalDatabasePath = `${backingStorePath}.database.external`
const externalEtcdPath = `${backingStorePath}.etcd.external`

/**
 * The example for the flags of etcd sets `--quota-backend-bytes`, which is the quota that this text means.
 */
const etcdFlagsHelp = 'The volume needs 2.5 times the size of etcd’s quota.'

const defineFlagsField = (sectionPath: string, texts: { help: string; example: string }): FieldEntry => ({
  path: `${sectionPath}.extraArgs`,
  title: 'Extra flags',
  ...texts,
})

const etcdServicesSection: FormRow = {
  title: 'Services',
  entries: [
    {
      path: `${deployedEtcdPath}.service.enabled`,
      title: 'Client Service',
      help: 'Sends requests only to members that are ready.',
    },
    {
      path: `${deployedEtcdPath}.service.annotations`,
      title: 'Client Service annotations',
      help: 'For the Service that the control plane connects to.',
      example: yamlExamples.annotations,
    },
    {
      path: `${deployedEtcdPath}.headlessService.annotations`,
      title: 'Headless Service annotations',
      help: 'For the Service that gives each member a DNS name.',
      example: yamlExamples.annotations,
    },
  ],
}

/** These fields are shown only if they have a value, because they are rarely useful. */
const unusualSettingsSection: FormRow = {
  title: 'Unusual settings',
  entries: [
    {
      path: `${deployedEtcdPath}.statefulSet.enabled`,
      title: 'etcd StatefulSet',
      help: 'The chart creates the etcd pods.',
    },
    {
      path: `${embeddedEtcdPath}.migrateFromDeployedEtcd`,
      title: 'Migrate from deployed etcd',
      help: 'Copies the data of the old etcd at the first start.',
    },
    {
      path: `${sqlitePath}.identityProvider`,
      title: 'Identity provider',
      help: 'A SQLite file needs no login.',
    },
    {
      path: `${sqlitePath}.caFile`,
      title: 'CA file',
      help: 'A SQLite file has no server to verify.',
      example: '/etc/db-tls/ca.crt',
    },
    {
      path: `${sqlitePath}.certFile`,
      title: 'Client certificate file',
      help: 'A SQLite file needs no certificate.',
      example: '/etc/db-tls/tls.crt',
    },
    {
      path: `${sqlitePath}.keyFile`,
      title: 'Client key file',
      help: 'A SQLite file needs no key.',
      example: '/etc/db-tls/tls.key',
    },
  ].map((entry) => ({ ...entry, isHiddenUnlessSet: true })),
}

export const backingStoreStep: Step = {
  id: 'backing-store',
  groups: [
    { title: 'Where state is stored', isTitleHidden: true, customComponent: 'stores' },
    {
      title: 'SQLite',
      when: (_, { effectiveValues }) => readStoreId(effectiveValues) === 'sqlite',
      collapsibleSections: [
        {
          title: 'Data source and flags',
          entries: [
            {
              path: `${sqlitePath}.dataSource`,
              title: 'Data source',
              help: 'With another SQLite file, the cluster starts empty.',
              example: 'sqlite:///data/state.db?_journal=WAL',
            },
            defineFlagsField(sqlitePath, {
              help: 'Flags for kine, which lets Kubernetes use SQLite.',
              example: yamlExamples.kineArgs,
            }),
          ],
        },
      ],
    },
    {
      title: 'Embedded etcd',
      when: whenSettingIsTrue(`${embeddedEtcdPath}.enabled`),
      collapsibleSections: [
        {
          title: 'Flags, snapshots and defragmentation',
          entries: [
            defineFlagsField(embeddedEtcdPath, { help: etcdFlagsHelp, example: yamlExamples.etcdArgs }),
            {
              path: `${embeddedEtcdPath}.snapshotCount`,
              title: 'Snapshot count',
              help: 'Lower values use less memory, but write to disk more often.',
              unit: 'writes',
              example: '10000',
              format: 'positive',
            },
            {
              path: `${embeddedEtcdPath}.defragTimeout`,
              title: 'Defragmentation timeout',
              help: 'If it takes longer at startup, the control plane exits.',
              example: '5m',
              format: 'go-duration',
            },
          ],
        },
      ],
    },
    {
      title: 'Deployed etcd',
      when: hasEtcdPods,
      collapsibleSections: [
        {
          title: 'Extra flags',
          entries: [
            defineFlagsField(`${deployedEtcdPath}.statefulSet`, {
              help: etcdFlagsHelp,
              example: yamlExamples.etcdArgs,
            }),
          ],
        },
        etcdServicesSection,
      ],
    },
    {
      title: 'External etcd',
      when: whenSettingIsTrue(`${externalEtcdPath}.enabled`),
      rows: [
        {
          path: `${externalEtcdPath}.endpoint`,
          title: 'Endpoint',
          help: 'One host:port. For several members, use a Service.',
          example: 'etcd-client.etcd.svc:2379',
        },
        {
          path: `${externalEtcdPath}.tls.caFile`,
          title: 'CA file',
          help: 'Path in the container. Mount it from a Secret.',
          example: '/etc/etcd-client/ca.crt',
        },
        {
          path: `${externalEtcdPath}.tls.certFile`,
          title: 'Client certificate',
          help: 'Identifies the control plane to etcd.',
          example: '/etc/etcd-client/tls.crt',
        },
        {
          path: `${externalEtcdPath}.tls.keyFile`,
          title: 'Client key',
          help: 'The private key of the client certificate.',
          example: '/etc/etcd-client/tls.key',
        },
      ].map(toRow),
    },
    {
      title: 'External database',
      when: whenSettingIsTrue(`${externalDatabasePath}.enabled`),
      rows: [
        {
          path: `${externalDatabasePath}.dataSource`,
          title: 'Connection string',
          help: 'A password here ends up in the file and in the pod log.',
          example: 'postgres://vcluster:CHANGE_ME@postgres.db.svc:5432/my_vcluster?sslmode=verify-full',
        },
        ...postgresSecretFields,
        {
          path: `${externalDatabasePath}.connector`,
          title: 'Platform connector',
          help: 'The platform creates the database and its user.',
          example: 'my-connector',
        },
        {
          path: `${externalDatabasePath}.identityProvider`,
          title: 'Identity provider',
          help: 'An IAM role needs no password.',
          options: ['', 'aws'],
          optionLabels: { '': 'password', aws: 'AWS IAM role' },
        },
      ].map(toRow),
      collapsibleSections: [
        {
          title: 'TLS',
          entries: [
            {
              path: `${externalDatabasePath}.caFile`,
              title: 'CA file',
              help: 'PostgreSQL connections then verify the host name.',
              example: '/etc/db-tls/ca.crt',
            },
            {
              path: `${externalDatabasePath}.certFile`,
              title: 'Client certificate',
              help: 'Needs the client key too.',
              example: '/etc/db-tls/tls.crt',
            },
            {
              path: `${externalDatabasePath}.keyFile`,
              title: 'Client key',
              help: 'Needs the client certificate too.',
              example: '/etc/db-tls/tls.key',
            },
          ],
        },
        {
          title: 'Extra flags',
          entries: [
            defineFlagsField(externalDatabasePath, {
              help: 'For small databases, limit the connections here.',
              example: yamlExamples.kineArgs,
            }),
          ],
        },
      ],
    },
    { title: 'Other settings in your file', collapsibleSections: [unusualSettingsSection] },
  ],
}
