import type { HelpTable } from '../form/step.ts'
import { buildResourcesHelp, buildVolumeMountsHelp, nestHelp } from './help-builders.ts'

// The help texts for the backing stores, in which a virtual cluster keeps its state: SQLite, etcd or an
// external database. Each table maps the dotted path of a setting to its title and help. The key `''` stands
// for the section itself. `nestHelp(path, table)` puts a table below a path.

/**
 * The individual settings of each backing store. They have no titles, because their form fields provide
 * those.
 */
export const backingStoreFieldsHelp: HelpTable = nestHelp('controlPlane.backingStore', {
  'database.embedded.dataSource': {
    help: 'Location and options of the SQLite file. For any other database, use the external database instead.',
  },
  'database.embedded.identityProvider': {
    help: 'Passed to the database driver. Not needed for a SQLite file.',
  },
  'database.embedded.caFile': {
    help: 'CA certificate, passed to the database driver. Not needed for a SQLite file.',
  },
  'database.embedded.certFile': {
    help: 'Client certificate, passed to the database driver. Not needed for a SQLite file.',
  },
  'database.embedded.keyFile': {
    help: 'Key of the client certificate, passed to the database driver. Not needed for a SQLite file.',
  },
  'database.embedded.extraArgs': {
    help: 'Flags for kine, the etcd shim between the Kubernetes API server and SQLite.',
  },
  'etcd.embedded.migrateFromDeployedEtcd': {
    help: 'Copies the data from the deployed etcd of the same release, which keeps running until you turn this off again. If off, embedded etcd starts empty.',
  },
  'etcd.embedded.snapshotCount': {
    help: 'Number of committed writes after which etcd takes a snapshot and truncates its log. Lower values save memory, higher values save disk writes.',
  },
  'etcd.embedded.defragTimeout': {
    help: 'How long etcd may defragment its data at startup, such as 5m. The control plane exits if it takes longer. 0s skips it.',
  },
  'etcd.embedded.extraArgs': {
    help: 'Flags for embedded etcd, one per entry in the form --name=value, such as the database quota. With a higher quota, also increase the volume size to about 2.5 times the quota.',
  },
  'etcd.deploy.statefulSet.image.registry': {
    help: 'Registry host of the etcd image. The registry for all images overrides it.',
  },
  'etcd.deploy.statefulSet.image.repository': {
    help: 'Path of the etcd image, without the registry host.',
  },
  'etcd.deploy.statefulSet.image.tag': {
    help: 'etcd version. Leave it unset to follow the chart. Do not downgrade to an earlier minor version.',
  },
  'etcd.deploy.statefulSet.imagePullPolicy': {
    help: 'When a node pulls the etcd image. Empty means the Kubernetes default: Always for the tag latest, otherwise IfNotPresent.',
  },
  'etcd.deploy.statefulSet.resources.requests.cpu': {
    help: 'CPU that the scheduler reserves for each etcd member. The default is enough for test clusters; use at least 200m in production.',
  },
  'etcd.deploy.statefulSet.resources.requests.memory': {
    help: 'Memory that the scheduler reserves for each etcd member.',
  },
  'etcd.deploy.statefulSet.resources.limits.cpu': {
    help: 'Maximum CPU. Above it, etcd is throttled, which delays every write. Empty means no limit.',
  },
  'etcd.deploy.statefulSet.resources.limits.memory': {
    help: 'Maximum memory. Above it, the member is killed and restarted. Empty means no limit.',
  },
  'etcd.deploy.statefulSet.extraArgs': {
    help: 'Flags appended to the etcd command, one per entry in the form --name=value. With a higher database quota, also increase the volume size to about 2.5 times the quota.',
  },
  'etcd.deploy.statefulSet.env': {
    help: 'Added to the etcd container.',
  },
  'etcd.deploy.statefulSet.enabled': {
    help: 'If off, only the Services are created. You must then run etcd pods with the labels and certificates that the control plane expects.',
  },
  'etcd.deploy.service.enabled': {
    help: 'The API server reaches etcd through this Service. Without it, the headless Service is used, which also includes members that are not ready.',
  },
  'etcd.deploy.service.annotations': {
    help: 'Annotations of the etcd client Service.',
  },
  'etcd.deploy.headlessService.annotations': {
    help: 'Annotations of the headless Service that gives members their stable names.',
  },
  'etcd.deploy.statefulSet.labels': {
    help: 'Labels of the etcd StatefulSet. They are not applied to its pods, so pod selectors cannot use them.',
  },
  'etcd.deploy.statefulSet.annotations': {
    help: 'Annotations of the etcd StatefulSet.',
  },
  'etcd.deploy.statefulSet.pods.labels': {
    help: 'Labels of the etcd pods, usable in selectors. The keys app and release are reserved.',
  },
  'etcd.deploy.statefulSet.pods.annotations': {
    help: 'Annotations of the etcd pods, for example for a service mesh or Prometheus. Changes restart the members.',
  },
  'etcd.deploy.statefulSet.security.podSecurityContext': {
    help: 'Security context of the etcd pods; nothing is inherited from the control plane. If etcd runs as non-root, set fsGroup, or it cannot write to its volume.',
  },
  'etcd.deploy.statefulSet.security.containerSecurityContext': {
    help: 'Security context of the etcd container: user, privileges and capabilities.',
  },
  'etcd.deploy.statefulSet.enableServiceLinks': {
    help: 'Adds environment variables for every Service in the namespace to etcd. Turn it off in namespaces with many Services, where it slows down startup.',
  },
  'etcd.external.endpoint': {
    help: 'One host and port without a scheme. The connection always uses TLS. For several members, use the name of a Service or load balancer.',
  },
  'etcd.external.tls.caFile': {
    help: 'Path, in the control-plane container, of the CA that signed the server certificate of etcd. Mount it from a Secret with an additional volume.',
  },
  'etcd.external.tls.certFile': {
    help: 'Path of the client certificate in the container. The connection to etcd needs the certificate, its key and the CA.',
  },
  'etcd.external.tls.keyFile': {
    help: 'Path of the private key of the client certificate in the container.',
  },
  'database.external.dataSource': {
    help: 'Connection string of the database: a postgres:// URL, or mysql:// and the Go format user:password@tcp(host:port)/name. The password ends up in a Secret and in the pod log, so keep this value in a separate file.',
  },
  'database.external.connector': {
    help: 'Name of a vCluster Platform connector that creates the database and its user. Use it instead of a data source.',
  },
  'database.external.identityProvider': {
    help: 'With aws, the control plane authenticates to RDS with its IAM role, and the data source needs no password.',
  },
  'database.external.caFile': {
    help: 'Path, in the control-plane container, of the CA that signed the server certificate of the database. PostgreSQL connections then verify the host name, unless the data source says otherwise.',
  },
  'database.external.certFile': {
    help: 'Path of a client certificate in the container. Set it only together with the key file.',
  },
  'database.external.keyFile': {
    help: 'Path of the private key of the client certificate in the container.',
  },
  'database.external.extraArgs': {
    help: 'Flags for kine, the etcd shim between the Kubernetes API server and the database. Every replica has its own connection pool; limit it here for small servers.',
  },
})

const databaseSectionsHelp: HelpTable = {
  '': { title: 'Database', help: 'An SQL database as the store: a SQLite file or a server that you run.' },
  embedded: {
    title: 'Embedded database',
    help: 'A SQLite file in the control-plane pod, used if no other store is on.',
  },
  'embedded.enabled': {
    title: 'Use SQLite',
    help: 'Stores all objects in a SQLite file in the pod. Supports only one replica.',
  },
  external: { title: 'External database', help: 'A MySQL or PostgreSQL server that you run.' },
  'external.enabled': {
    title: 'Use an external database',
    help: 'Stores all objects in your database. Needs a data source or a connector.',
  },
}

const etcdStatefulSetHelp: HelpTable = {
  '': { title: 'etcd StatefulSet', help: 'The pods of the deployed etcd, one per member.' },
  highAvailability: { title: 'Availability', help: 'How many members the deployed etcd has.' },
  image: { title: 'Image', help: 'Registry, repository and version of the etcd image.' },
  persistence: { title: 'Persistence', help: 'Volumes of the etcd members.' },
  'persistence.volumeClaim': {
    title: 'Volume claim',
    help: 'The volume that each etcd member claims for its data.',
  },
  pods: { title: 'Pod metadata', help: 'Labels and annotations of the etcd pods.' },
  scheduling: {
    title: 'Scheduling',
    help: 'Where etcd members run in the host cluster, and how they are spread.',
  },
  security: { title: 'Security', help: 'Security contexts of the etcd pods and their container.' },
  ...nestHelp('resources', buildResourcesHelp('each etcd member')),
  ...nestHelp('persistence.addVolumeMounts', buildVolumeMountsHelp('the etcd container')),
}

const etcdSectionsHelp: HelpTable = {
  '': {
    title: 'etcd',
    help: 'etcd as the store: in the control plane, in its own pods, or one that you run.',
  },
  embedded: { title: 'Embedded etcd', help: 'etcd inside the control-plane pods, one member per replica.' },
  'embedded.enabled': {
    title: 'Use embedded etcd',
    help: 'Stores all objects in an etcd that runs in the control-plane pods.',
  },
  deploy: {
    title: 'Deployed etcd',
    help: 'etcd in its own pods, which the chart deploys alongside the control plane.',
  },
  'deploy.enabled': {
    title: 'Deploy etcd',
    help: 'Stores all objects in an etcd that the chart deploys in its own pods.',
  },
  'deploy.service': {
    title: 'etcd Service',
    help: 'The Service that the control plane uses to reach the deployed etcd.',
  },
  'deploy.headlessService': {
    title: 'Headless etcd Service',
    help: 'Gives every member of the deployed etcd its own DNS name.',
  },
  external: { title: 'External etcd', help: 'An etcd cluster that you run yourself.' },
  'external.enabled': {
    title: 'Use an external etcd',
    help: 'Stores all objects in your etcd. Needs its endpoint.',
  },
  'external.tls': {
    title: 'TLS files',
    help: 'Files for the connection to your etcd: CA, certificate and key.',
  },
  ...nestHelp('deploy.statefulSet', etcdStatefulSetHelp),
}

/** Switches and sections of the backing stores, which the wizard has no fields for. */
export const backingStoreSectionsHelp: HelpTable = nestHelp('controlPlane.backingStore', {
  '': {
    title: 'Backing store',
    help: 'Where the virtual cluster stores its objects. Only one store can be on.',
  },
  ...nestHelp('database', databaseSectionsHelp),
  ...nestHelp('etcd', etcdSectionsHelp),
})
