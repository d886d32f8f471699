import { hasEtcdPods, whenSettingIsTrue } from '../../form/conditions.ts'
import { toRow, defineField } from '../../form/field.ts'
import type { FieldEntry, FormRow, Step } from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { readStoreId } from './stores.ts'

// The form of the Backing store step: the table of stores, followed by one group of settings for each store.
// A group is shown only while its store is in use.

const store = 'controlPlane.backingStore'
const deploy = `${store}.etcd.deploy`
const embedded = `${store}.etcd.embedded`
const sqlite = `${store}.database.embedded`
const database = `${store}.database.external`
const externalEtcd = `${store}.etcd.external`

const etcdQuotaHelp = 'The volume needs 2.5 times the size of etcd’s quota.'

const defineFlagsField = (path: string, help: string, example: string): FieldEntry =>
  defineField(`${path}.extraArgs`, 'Extra flags', help, example)

const etcdServicesFold: FormRow = {
  title: 'Services',
  entries: [
    defineField(
      `${deploy}.service.enabled`,
      'Client Service',
      'Sends requests only to members that are ready.',
    ),
    defineField(
      `${deploy}.service.annotations`,
      'Client Service annotations',
      'For the Service that the control plane connects to.',
      yamlExamples.annotations,
    ),
    defineField(
      `${deploy}.headlessService.annotations`,
      'Headless Service annotations',
      'For the Service that gives each member a DNS name.',
      yamlExamples.annotations,
    ),
  ],
}

/** These fields are shown only if they have a value, because they are rarely useful. */
const unusualSettingsFold: FormRow = {
  title: 'Unusual settings',
  entries: [
    defineField(`${deploy}.statefulSet.enabled`, 'etcd StatefulSet', 'The chart creates the etcd pods.'),
    defineField(
      `${embedded}.migrateFromDeployedEtcd`,
      'Migrate from deployed etcd',
      'Copies the data of the old etcd at the first start.',
    ),
    defineField(`${sqlite}.identityProvider`, 'Identity provider', 'A SQLite file needs no login.'),
    defineField(
      `${sqlite}.caFile`,
      'CA file',
      'A SQLite file has no server to verify.',
      '/etc/db-tls/ca.crt',
    ),
    defineField(
      `${sqlite}.certFile`,
      'Client certificate file',
      'A SQLite file needs no certificate.',
      '/etc/db-tls/tls.crt',
    ),
    defineField(`${sqlite}.keyFile`, 'Client key file', 'A SQLite file needs no key.', '/etc/db-tls/tls.key'),
  ].map((entry) => ({ ...entry, isHiddenUnlessSet: true })),
}

export const backingStoreStep: Step = {
  id: 'backing-store',
  groups: [
    { title: 'Where state is stored', isTitleHidden: true, customComponent: 'stores' },
    {
      title: 'SQLite',
      when: (_, { effective }) => readStoreId(effective) === 'sqlite',
      collapsibleSections: [
        {
          title: 'Data source and flags',
          entries: [
            defineField(
              `${sqlite}.dataSource`,
              'Data source',
              'With another SQLite file, the cluster starts empty.',
              'sqlite:///data/state.db?_journal=WAL',
            ),
            defineFlagsField(
              sqlite,
              'Flags for kine, which lets Kubernetes use SQLite.',
              yamlExamples.kineArgs,
            ),
          ],
        },
      ],
    },
    {
      title: 'Embedded etcd',
      when: whenSettingIsTrue(`${embedded}.enabled`),
      collapsibleSections: [
        {
          title: 'Flags, snapshots and defragmentation',
          entries: [
            defineFlagsField(embedded, etcdQuotaHelp, yamlExamples.etcdArgs),
            {
              path: `${embedded}.snapshotCount`,
              title: 'Snapshot count',
              help: 'Lower values use less memory, but write to disk more often.',
              unit: 'writes',
              example: '10000',
              format: 'positive',
            },
            {
              path: `${embedded}.defragTimeout`,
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
          entries: [defineFlagsField(`${deploy}.statefulSet`, etcdQuotaHelp, yamlExamples.etcdArgs)],
        },
        etcdServicesFold,
      ],
    },
    {
      title: 'External etcd',
      when: whenSettingIsTrue(`${externalEtcd}.enabled`),
      rows: [
        defineField(
          `${externalEtcd}.endpoint`,
          'Endpoint',
          'One host:port. For several members, use a Service.',
          'etcd-client.etcd.svc:2379',
        ),
        defineField(
          `${externalEtcd}.tls.caFile`,
          'CA file',
          'Path in the container. Mount it from a Secret.',
          '/etc/etcd-client/ca.crt',
        ),
        defineField(
          `${externalEtcd}.tls.certFile`,
          'Client certificate',
          'Identifies the control plane to etcd.',
          '/etc/etcd-client/tls.crt',
        ),
        defineField(
          `${externalEtcd}.tls.keyFile`,
          'Client key',
          'The private key of the client certificate.',
          '/etc/etcd-client/tls.key',
        ),
      ].map(toRow),
    },
    {
      title: 'External database',
      when: whenSettingIsTrue(`${database}.enabled`),
      rows: [
        defineField(
          `${database}.dataSource`,
          'Connection string',
          'The password ends up in a Secret and in the pod log.',
          'postgres://vcluster:CHANGE_ME@postgres.db.svc:5432/my_vcluster?sslmode=verify-full',
        ),
        defineField(
          `${database}.connector`,
          'Platform connector',
          'The platform creates the database and its user.',
          'my-connector',
        ),
        {
          path: `${database}.identityProvider`,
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
            defineField(
              `${database}.caFile`,
              'CA file',
              'PostgreSQL connections then verify the host name.',
              '/etc/db-tls/ca.crt',
            ),
            defineField(
              `${database}.certFile`,
              'Client certificate',
              'Needs the client key too.',
              '/etc/db-tls/tls.crt',
            ),
            defineField(
              `${database}.keyFile`,
              'Client key',
              'Needs the client certificate too.',
              '/etc/db-tls/tls.key',
            ),
          ],
        },
        {
          title: 'Extra flags',
          entries: [
            defineFlagsField(
              database,
              'For small databases, limit the connections here.',
              yamlExamples.kineArgs,
            ),
          ],
        },
      ],
    },
    { title: 'Other settings in your file', collapsibleSections: [unusualSettingsFold] },
  ],
}
