import type { HelpTable } from '../form/step.ts'
import { buildDeployedPodsHelp, buildSwitchHelp, nestHelp } from './object-settings.ts'
import { stacksHelp } from './stacks.ts'

// The help texts for the sections `deploy`, `exportKubeConfig`, `snapshots` and `experimental` of the
// values. Each table maps the dotted path of a setting to its title and help. `[]` stands for a list item,
// and the key `''` for the section itself. `nestHelp(path, table)` puts a table below a path.

const pullPolicy = {
  title: 'Pull policy',
  help: 'When a node pulls the image: IfNotPresent, Always or Never.',
}

const kubeProxy: HelpTable = {
  '': { title: 'kube-proxy', help: 'Routes Service traffic on private nodes.' },
  enabled: {
    help: 'Runs kube-proxy on private nodes. If off, the network plugin must replace it.',
  },
  config: { title: 'Configuration', help: 'Merged into the default KubeProxyConfiguration.' },
  ...buildDeployedPodsHelp('kube-proxy'),
}

const flannel: HelpTable = {
  '': { title: 'Flannel', help: 'The network plugin that vCluster can deploy.' },
  enabled: {
    help: 'Connects pods on private nodes. If off, install your own network plugin.',
  },
  image: { title: 'Image', help: 'Full reference of the Flannel image.' },
  initImage: { title: 'Init image', help: 'Full reference of the image for the Flannel init container.' },
  imagePullPolicy: pullPolicy,
}

const localPathProvisioner: HelpTable = {
  '': { title: 'Local path provisioner', help: 'Volumes on the local disks of private nodes.' },
  enabled: {
    help: 'Provides volumes from directories on the node that runs the pod.',
  },
  image: { title: 'Image', help: 'Full reference of the provisioner image.' },
  imagePullPolicy: pullPolicy,
  nodePath: { title: 'Directory', help: 'Directory on the nodes where volumes are created.' },
}

const kubeVirt: HelpTable = {
  '': {
    title: 'KubeVirt storage',
    help: 'Host cluster volumes for private nodes that are KubeVirt virtual machines.',
  },
  enabled: {
    title: 'Deploy KubeVirt storage',
    help: 'Creates volumes in the host namespace and attaches them to the virtual machines. The host cluster needs CDI.',
  },
  image: { title: 'Image', help: 'Full reference of the image for the storage plugin on the nodes.' },
  imagePullPolicy: pullPolicy,
  hostLabels: { title: 'Labels on the host', help: 'Labels added to the volume claims on the host cluster.' },
  storageClass: {
    title: 'Storage class',
    help: 'The storage class in the virtual cluster for these volumes.',
  },
  'storageClass.enabled': {
    title: 'Create the class',
    help: 'Creates the storage class in the virtual cluster.',
  },
  'storageClass.name': { title: 'Name', help: 'Name of the storage class in the virtual cluster.' },
  'storageClass.default': {
    title: 'Default class',
    help: 'Used for claims without a class. The chart rejects it together with the local path provisioner.',
  },
  'storageClass.hostStorageClassName': {
    title: 'Storage class of the host',
    help: 'Host cluster class that provides the volumes. Empty means the default class.',
  },
  'storageClass.hostVolumeMode': {
    title: 'Volume mode on the host',
    help: 'Filesystem or Block. If empty, CDI chooses.',
  },
  'storageClass.bus': {
    title: 'Bus',
    help: 'Bus that attaches the volume to the virtual machine, such as scsi.',
  },
}

const metallb: HelpTable = {
  '': { title: 'MetalLB', help: 'Addresses for Services of type LoadBalancer on private nodes.' },
  enabled: {
    title: 'Deploy MetalLB',
    help: 'Assigns an address from the pool to each LoadBalancer Service.',
  },
  controllerImage: { title: 'Controller image', help: 'Full reference of the MetalLB controller image.' },
  speakerImage: { title: 'Speaker image', help: 'Full reference of the MetalLB speaker image.' },
  ipAddressPool: {
    title: 'Address pool',
    help: 'Addresses that MetalLB assigns, and how it announces them.',
  },
  'ipAddressPool.addresses': {
    title: 'Addresses',
    help: 'Ranges of the pool, such as 10.0.0.10-10.0.0.20 or a CIDR.',
  },
  'ipAddressPool.l2Advertisement': {
    title: 'Layer 2',
    help: 'Announces the addresses on the local network (layer 2).',
  },
}

const applications: HelpTable = {
  '': { title: 'Applications', help: 'Argo CD Applications. Needs the Argo CD integration.' },
  '[]': { title: 'Application', help: 'One Application, defined here or generated from a template.' },
  '[].name': { title: 'Name', help: 'Base for the names of the created objects.' },
  '[].displayName': { title: 'Display name', help: 'Name shown to users.' },
  '[].target': { title: 'Target', help: 'Where it is deployed: vCluster (default) or host.' },
  '[].inline': { title: 'Definition', help: 'The full definition of the Application.' },
  '[].template': { title: 'Template', help: 'A template, used instead of a full definition.' },
  '[].template.name': { title: 'Name', help: 'Name of the template.' },
  '[].template.parameters': { title: 'Parameters', help: 'Values for the parameters of the template.' },
}

/** Components that vCluster deploys into the virtual cluster. */
export const deployHelp: HelpTable = nestHelp('deploy', {
  '': {
    title: 'Deployed components',
    help: 'Components that vCluster deploys into the virtual cluster, mostly for private nodes.',
  },
  ...nestHelp('kubeProxy', kubeProxy),
  cni: { title: 'Network plugin', help: 'How pods on private nodes are connected.' },
  ...nestHelp('cni.flannel', flannel),
  ...nestHelp('localPathProvisioner', localPathProvisioner),
  ...nestHelp('metallb', metallb),
  csi: {
    title: 'Storage drivers',
    help: 'Drivers that make host cluster storage available on private nodes.',
  },
  ...nestHelp('csi.kubeVirt', kubeVirt),
  ...nestHelp('stacks', stacksHelp),
  ...nestHelp('ingressNginx', {
    ...buildSwitchHelp({
      title: 'ingress-nginx',
      about: 'An Ingress controller in the virtual cluster.',
      action: 'Deploy ingress-nginx',
      effect:
        'Deploys ingress-nginx into the virtual cluster. Deprecated since chart 0.31, because the project is retired.',
    }),
    defaultIngressClass: {
      title: 'Default class',
      help: 'Makes its Ingress class the default in the virtual cluster.',
    },
  }),
  ...nestHelp(
    'metricsServer',
    buildSwitchHelp({
      title: 'Metrics server',
      about: 'Metrics of nodes and pods.',
      action: 'Deploy a metrics server',
      effect: 'Deploys a metrics server into the virtual cluster.',
    }),
  ),
  ...nestHelp(
    'volumeSnapshotController',
    buildSwitchHelp({
      title: 'Snapshot controller',
      about: 'The controller for volume snapshots.',
      action: 'Deploy the controller',
      effect:
        'Deploys the controller for volume snapshots into the virtual cluster. Rejected since chart 0.36.',
    }),
  ),
  argoCD: { title: 'Argo CD', help: 'What Argo CD deploys.' },
  ...nestHelp('argoCD.applications', applications),
})

const kubeConfigContent: HelpTable = {
  context: { title: 'Context name', help: 'Name of the context, cluster and user in the kubeconfig.' },
  server: {
    title: 'Server address',
    help: 'URL of the API server in the kubeconfig, with https://. Empty means https://localhost:8443.',
  },
  insecure: {
    title: 'Skip verification',
    help: 'Omits the CA from the kubeconfig, so that clients accept any certificate.',
  },
  serviceAccount: {
    title: 'Service account',
    help: 'Uses a service account token of the virtual cluster instead of a client certificate.',
  },
  'serviceAccount.name': {
    title: 'Name',
    help: 'Service account in the virtual cluster whose token is used.',
  },
  'serviceAccount.namespace': {
    title: 'Namespace',
    help: 'Namespace of the account in the virtual cluster. Empty means kube-system.',
  },
  'serviceAccount.clusterRole': {
    title: 'ClusterRole',
    help: 'ClusterRole in the virtual cluster to bind to the account.',
  },
}

const secret: HelpTable = {
  name: {
    title: 'Name',
    help: 'Name of the Secret. Empty means vc- followed by the name of the virtual cluster.',
  },
  namespace: {
    title: 'Namespace',
    help: 'Namespace of the Secret in the host cluster. Any namespace other than that of the control plane needs extra permissions.',
  },
}

/** The kubeconfig that the control plane writes into the host cluster. */
export const exportKubeConfigHelp: HelpTable = nestHelp('exportKubeConfig', {
  '': {
    title: 'Exported kubeconfig',
    help: 'Content and location of the kubeconfig that the control plane writes to a Secret.',
  },
  ...kubeConfigContent,
  secret: {
    title: 'Second Secret (older key)',
    help: 'Another Secret for the kubeconfig. Cannot be combined with additional Secrets, which replace it since 0.24.',
  },
  ...nestHelp('secret', secret),
  additionalSecrets: {
    help: 'More Secrets with a kubeconfig, each with its own content.',
  },
  'additionalSecrets[]': {
    title: 'Additional Secret',
    help: 'One more Secret. Needs a name or a namespace.',
  },
  ...nestHelp('additionalSecrets[]', { ...kubeConfigContent, ...secret }),
})

const buildCredentialHelp = (content: string): HelpTable => ({
  credential: { title: 'Credentials', help: 'The Secret with the credentials for this storage.' },
  'credential.secretName': { title: 'Secret', help: `Name of the Secret ${content}.` },
  'credential.secretNamespace': {
    title: 'Namespace',
    help: 'The namespace in the host cluster that contains the Secret.',
  },
})

const storage: HelpTable = {
  '': { title: 'Storage', help: 'Where snapshots are stored.' },
  type: { title: 'Type', help: 'The type of storage.' },
  s3: { title: 'S3', help: 'A bucket of Amazon S3 or a compatible service.' },
  's3.url': { title: 'URL', help: 'URL of the location in the bucket.' },
  ...nestHelp('s3', buildCredentialHelp('with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY')),
  oci: { title: 'OCI', help: 'A repository in a container registry.' },
  'oci.repository': { title: 'Repository', help: 'Repository that snapshots are pushed to.' },
  'oci.username': { title: 'User', help: 'User name for the registry.' },
  'oci.password': {
    title: 'Password',
    help: 'Password for the registry. Stored in plain text in the values file.',
  },
  ...nestHelp('oci', buildCredentialHelp('with the credentials for the registry')),
  container: { title: 'Container', help: 'A directory in the control-plane container.' },
  'container.path': { title: 'Path', help: 'Directory that snapshots are written to.' },
  'container.volume': { title: 'Volume', help: 'Volume to mount for the snapshots.' },
  'container.volume.name': { title: 'Name', help: 'Name of the volume.' },
  'container.volume.path': { title: 'Mount path', help: 'Directory where the volume is mounted.' },
  azure: { title: 'Azure', help: 'Azure Blob Storage.' },
  'azure.blobUrl': {
    title: 'URL',
    help: 'URL of the location in the blob storage, with container and path.',
  },
  ...nestHelp('azure', buildCredentialHelp('with a storage key or a service principal')),
}

/** Automatic snapshots. */
export const snapshotsHelp: HelpTable = nestHelp('snapshots', {
  '': { title: 'Snapshots', help: 'Scheduled snapshots of the virtual cluster.' },
  auto: {
    title: 'Automatic snapshots',
    help: 'When snapshots are taken, where they are stored and how long they are kept.',
  },
  'auto.schedule': { title: 'Schedule', help: 'When a snapshot is taken, as a cron expression.' },
  'auto.timezone': {
    title: 'Time zone',
    help: 'Time zone of the schedule, such as Europe/London. Empty means UTC.',
  },
  'auto.retention': { title: 'Retention', help: 'How long and how many snapshots are kept.' },
  'auto.retention.period': { title: 'Period', help: 'Number of days to keep a snapshot.' },
  'auto.retention.maxSnapshots': { title: 'Number', help: 'Maximum number of snapshots to keep.' },
  'auto.volumes': { title: 'Volumes', help: 'Whether snapshots include volume data.' },
  'auto.volumes.enabled': {
    title: 'Include volumes',
    help: 'Also takes snapshots of the volumes in the virtual cluster.',
  },
  ...nestHelp('auto.storage', storage),
})

/** The same settings before 0.32. No schema lists them, so only those with a field have help. */
export const legacySnapshotsHelp: HelpTable = Object.fromEntries(
  Object.entries(snapshotsHelp)
    .filter(([path]) => !path.includes('azure'))
    .filter(([path]) =>
      /\.(schedule|timezone|period|maxSnapshots|url|repository|secret\w+|name|path)$/.test(path),
    )
    .map(([path, entry]) => [path.replace('snapshots.auto', 'external.platform.autoSnapshot'), entry]),
)

const chart: HelpTable = {
  '': { title: 'Chart', help: 'Which chart is installed, and where it comes from.' },
  name: { title: 'Name', help: 'Name of the chart.' },
  repo: { title: 'Repository', help: 'URL of the chart repository.' },
  version: { title: 'Version', help: 'Version of the chart.' },
  username: { title: 'User', help: 'User name for the chart repository.' },
  password: {
    title: 'Password',
    help: 'Password for the chart repository. Stored in plain text in the values file.',
  },
  insecure: { title: 'Skip verification', help: 'Accepts any certificate from the chart repository.' },
}

const helm: HelpTable = {
  '': {
    help: 'Charts that the control plane installs after the manifests. It must be able to reach their repositories. Removing an entry uninstalls its release.',
  },
  '[]': { title: 'Helm chart', help: 'One chart that is installed in the virtual cluster.' },
  ...nestHelp('[].chart', chart),
  '[].release': { title: 'Release', help: 'Name and namespace of the release in the virtual cluster.' },
  '[].release.name': { title: 'Name', help: 'Name of the release.' },
  '[].release.namespace': { title: 'Namespace', help: 'Namespace of the release in the virtual cluster.' },
  '[].values': {
    title: 'Values',
    help: 'Values of the release, as YAML text. They can be read in the configuration Secret in the host cluster.',
  },
  '[].timeout': { title: 'Timeout', help: 'How long Helm waits for the release.' },
  '[].bundle': { title: 'Bundle', help: 'A packaged chart as base64 text, used instead of a repository.' },
}

/** Additional objects for the host cluster and the virtual cluster. */
export const experimentalDeployHelp: HelpTable = nestHelp('experimental.deploy', {
  '': {
    title: 'Additional objects',
    help: 'Manifests and charts that are deployed with the virtual cluster.',
  },
  host: { title: 'Host cluster', help: 'Manifests that the release creates in the host cluster.' },
  'host.manifests': {
    help: 'YAML documents for the host cluster, applied as they are. Separate them with ---.',
  },
  vcluster: { title: 'Virtual cluster', help: 'Manifests and charts for the virtual cluster.' },
  'vcluster.manifests': {
    help: 'YAML documents that the control plane applies to the virtual cluster as an administrator. Removing a document deletes its object. Manual changes are not repaired.',
  },
  'vcluster.manifestsTemplate': {
    help: 'Like the manifests, but filled in as a Go template first. Functions of Helm, such as quote, are not available.',
  },
  ...nestHelp('vcluster.helm', helm),
})

const buildContainerHelp = (name: string): HelpTable => ({
  image: { title: 'Image', help: `Image of the ${name} container.` },
  ports: { title: 'Ports', help: `Port mappings added to the ${name} container.` },
  volumes: { title: 'Volumes', help: `Volumes added to the ${name} container.` },
  env: { title: 'Environment variables', help: `Variables of the ${name} container, each as key=value.` },
  args: { title: 'Arguments', help: `Arguments added to docker run for the ${name} container.` },
})

/** Virtual clusters in Docker containers, started by the vCluster CLI. */
export const experimentalDockerHelp: HelpTable = nestHelp('experimental.docker', {
  '': { title: 'Docker', help: 'A virtual cluster in Docker containers, without a host cluster.' },
  enabled: {
    title: 'Runs in Docker',
    help: 'Set by vCluster itself when it runs in Docker. Do not change it.',
  },
  network: { title: 'Network', help: 'Docker network to use. Empty creates one.' },
  ...buildContainerHelp('control-plane'),
  nodes: { help: 'Additional containers that join as nodes.' },
  'nodes[]': { title: 'Node', help: 'One container that joins as a node.' },
  'nodes[].name': { title: 'Name', help: 'Name of the node. Empty means a random one.' },
  ...nestHelp('nodes[]', buildContainerHelp('node')),
  ...nestHelp(
    'registryProxy',
    buildSwitchHelp({
      title: 'Registry proxy',
      about: 'Images from the local Docker daemon.',
      action: 'Use local images',
      effect: 'Uses images from the local Docker daemon, which must use the containerd image store.',
    }),
  ),
  ...nestHelp('loadBalancer', {
    ...buildSwitchHelp({
      title: 'Load balancer',
      about: 'Services of type LoadBalancer.',
      action: 'Serve LoadBalancer Services',
      effect: 'Assigns an address to LoadBalancer Services.',
    }),
    forwardPorts: {
      title: 'Forward ports',
      help: 'Makes these addresses reachable from your machine, through port forwarding where needed.',
    },
  }),
})

const conditions: HelpTable = {
  '': { title: 'Conditions', help: 'Conditions that an object must meet for the patch to apply.' },
  '[]': { title: 'Condition', help: 'One check of a field of the object.' },
  '[].path': { title: 'Field', help: 'The field to check.' },
  '[].subPath': { title: 'Sub-field', help: 'The part of the field to check.' },
  '[].equal': { title: 'Equal', help: 'The value that the field must have.' },
  '[].notEqual': { title: 'Not equal', help: 'A value that the field must not have.' },
  '[].empty': { title: 'Empty', help: 'Whether the field must be empty or missing.' },
}

const patch: HelpTable = {
  op: { title: 'Operation', help: 'What happens to the field, such as add, replace, remove or rewriteName.' },
  path: { title: 'Field', help: 'The field to change.' },
  fromPath: { title: 'Source', help: 'Field of the other object that the value is copied from.' },
  value: { title: 'Value', help: 'New value of the field.' },
  regex: {
    title: 'Pattern',
    help: 'Regular expression that matches the name or namespace in the text.',
  },
  namePath: { title: 'Name path', help: 'Where the field contains the name of a child object.' },
  namespacePath: {
    title: 'Namespace path',
    help: 'Where the field contains the namespace of a child object.',
  },
  ignore: {
    title: 'Ignore',
    help: 'Leaves the field alone when patches are applied in the opposite direction.',
  },
  sync: { title: 'Also sync', help: 'Also syncs the objects that the field refers to.' },
  'sync.secret': { title: 'Secret', help: 'Also syncs the Secret that the field refers to.' },
  'sync.configmap': { title: 'ConfigMap', help: 'Also syncs the ConfigMap that the field refers to.' },
  ...nestHelp('conditions', conditions),
}

const buildPatchListHelp = (key: string, title: string, help: string): HelpTable => ({
  [key]: { title, help },
  [`${key}[]`]: { title: 'Patch', help: 'One change to a field.' },
  ...nestHelp(`${key}[]`, patch),
})

const kind: HelpTable = {
  apiVersion: { title: 'API version', help: 'API version of the objects.' },
  kind: { title: 'Kind', help: 'Kind of the objects.' },
}

const rule: HelpTable = {
  ...kind,
  optional: { title: 'Optional', help: 'Does not fail if the host cluster lacks this kind.' },
  replaceOnConflict: { title: 'Replace', help: 'Recreates the object if it cannot be updated.' },
  ...buildPatchListHelp('patches', 'Patches', 'Changes to the copy.'),
  ...buildPatchListHelp(
    'reversePatches',
    'Reverse patches',
    'Changes to the original, based on changes to the copy.',
  ),
}

const hook: HelpTable = {
  ...kind,
  verbs: { title: 'Verbs', help: 'Operations that trigger the patches.' },
  ...buildPatchListHelp('patches', 'Patches', 'Changes to the object before it is synced.'),
}

/** The generic sync of charts up to 0.27; custom resources under `sync` replace it. */
export const genericSyncHelp: HelpTable = nestHelp('experimental.genericSync', {
  '': {
    title: 'Generic sync',
    help: 'Rule-based sync of any kind of object, up to 0.27. Replaced by the custom resources under sync.',
  },
  version: { title: 'Version', help: 'Version of the rule format.' },
  export: { title: 'Exports', help: 'Kinds that are synced from the virtual cluster to the host cluster.' },
  'export[]': { title: 'Export', help: 'One kind that is synced to the host cluster.' },
  ...nestHelp('export[]', rule),
  'export[].selector': { title: 'Selector', help: 'Which objects are synced. Empty means all of them.' },
  'export[].selector.labelSelector': { title: 'Labels', help: 'Syncs only objects with these labels.' },
  import: { title: 'Imports', help: 'Kinds that are synced from the host cluster to the virtual cluster.' },
  'import[]': { title: 'Import', help: 'One kind that is synced to the virtual cluster.' },
  ...nestHelp('import[]', rule),
  hooks: { title: 'Hooks', help: 'Changes to objects that are already synced.' },
  'hooks.hostToVirtual': {
    title: 'From the host',
    help: 'Changes to objects that are synced to the virtual cluster.',
  },
  'hooks.hostToVirtual[]': {
    title: 'Hook',
    help: 'Changes to one kind that is synced to the virtual cluster.',
  },
  ...nestHelp('hooks.hostToVirtual[]', hook),
  'hooks.virtualToHost': {
    title: 'To the host',
    help: 'Changes to objects that are synced to the host cluster.',
  },
  'hooks.virtualToHost[]': { title: 'Hook', help: 'Changes to one kind that is synced to the host cluster.' },
  ...nestHelp('hooks.virtualToHost[]', hook),
  role: { title: 'Role', help: 'Permissions in the host namespace for these rules.' },
  'role.extraRules': { title: 'Extra rules', help: 'Rules added to the Role of the control plane.' },
  clusterRole: { title: 'ClusterRole', help: 'Permissions in the whole host cluster for these rules.' },
  'clusterRole.extraRules': {
    title: 'Extra rules',
    help: 'Rules added to the ClusterRole of the control plane.',
  },
})

const endpoint: HelpTable = {
  '': { title: 'Endpoint', help: 'One kubelet path to scrape.' },
  path: { title: 'Path', help: 'Kubelet path, appended to the API path of the node.' },
  params: { title: 'Parameters', help: 'URL parameters of the requests.' },
  'params.*': { title: 'Parameter', help: 'Values of one URL parameter.' },
  interval: { title: 'Interval', help: 'Time between two scrapes, such as 30s.' },
  scrapeTimeout: { title: 'Timeout', help: 'How long a scrape may take.' },
  extraRelabelings: {
    title: 'Relabelings',
    help: 'Relabelings of the target, added to those for node and instance.',
  },
  metricsRelabelings: { title: 'Metric relabelings', help: 'Relabelings of the metrics that are read.' },
}

/** A ServiceMonitor per node. */
export const nodeMonitorsHelp: HelpTable = nestHelp('experimental.nodeMonitors', {
  '': { title: 'Node monitors', help: 'ServiceMonitors for the kubelets of the nodes, one per node.' },
  '[]': { title: 'Node monitor', help: 'One ServiceMonitor definition, created for each node.' },
  '[].name': { title: 'Name', help: 'Name of the ServiceMonitors, followed by the node name.' },
  '[].nodeSelector': { title: 'Node selector', help: 'Labels of the nodes that get a ServiceMonitor.' },
  '[].labels': { title: 'Labels', help: 'Labels of the ServiceMonitors.' },
  '[].annotations': { title: 'Annotations', help: 'Annotations of the ServiceMonitors.' },
  '[].spec': { title: 'Spec', help: 'Further fields, merged into the spec of the ServiceMonitors.' },
  '[].endpoints': { title: 'Endpoints', help: 'What to scrape on each node.' },
  ...nestHelp('[].endpoints[]', endpoint),
})

const denyProxyRequests: HelpTable = {
  '': { title: 'Denied requests', help: 'API requests that the virtual cluster denies.' },
  '[]': { title: 'Denial', help: 'One group of denied requests.' },
  '[].name': { title: 'Name', help: 'Name of the group.' },
  '[].namespaces': { title: 'Namespaces', help: 'Namespaces that it applies to. Empty means all of them.' },
  '[].excludedUsers': { title: 'Exempt users', help: 'Users whose requests are never denied.' },
  '[].rules': { title: 'Rules', help: 'Which requests are denied; one match is enough.' },
  '[].rules[]': { title: 'Rule', help: 'Denied operations on resources.' },
  '[].rules[].apiGroups': { title: 'API groups', help: 'API groups of the resources, or * for all.' },
  '[].rules[].apiVersions': { title: 'API versions', help: 'API versions of the resources, or * for all.' },
  '[].rules[].resources': { title: 'Resources', help: 'Plural names of the resources.' },
  '[].rules[].operations': {
    title: 'Operations',
    help: 'Denied verbs, such as create or list, or only *.',
  },
  '[].rules[].scope': {
    title: 'Scope',
    help: 'Whether the rule applies to cluster-scoped or namespaced resources.',
  },
}

const proxy: HelpTable = {
  '': { title: 'Resource proxy', help: 'Resources that are served by another virtual cluster.' },
  customResources: {
    title: 'Custom resources',
    help: 'Custom resources that are stored in another virtual cluster, by kind, group and version.',
  },
  'customResources.*': {
    title: 'Custom resource',
    help: 'One kind of custom resource and the virtual cluster that stores it.',
  },
  'customResources.*.enabled': { title: 'Use the proxy', help: 'Forwards requests for this resource.' },
  'customResources.*.accessResources': {
    title: 'Access',
    help: 'Which objects are accessible: owned or all.',
  },
  'customResources.*.targetVirtualCluster': {
    title: 'Target',
    help: 'The virtual cluster that serves the resource.',
  },
  'customResources.*.targetVirtualCluster.name': { title: 'Name', help: 'Name of that virtual cluster.' },
  'customResources.*.targetVirtualCluster.project': {
    title: 'Project',
    help: 'Platform project of that virtual cluster. Empty means the same project.',
  },
}

const syncSettings: HelpTable = {
  '': { title: 'Sync settings', help: 'General settings for syncing.' },
  setOwner: {
    title: 'Set the owner',
    help: 'Makes the Service of the virtual cluster the owner of synced objects, so that they are deleted with it.',
  },
  hostMetricsBindAddress: {
    title: 'Host metrics address',
    help: 'Metrics address of the controllers for the host cluster.',
  },
  virtualMetricsBindAddress: {
    title: 'Virtual cluster metrics address',
    help: 'Metrics address of the controllers for the virtual cluster.',
  },
  targetNamespace: {
    title: 'Target namespace',
    help: 'Host namespace for synced objects. Removed in chart 0.29.',
  },
  disableSync: {
    title: 'Sync nothing',
    help: 'Disables syncing and most of the control plane. Removed in chart 0.26.',
  },
  rewriteKubernetesService: {
    title: 'Rewrite the kubernetes Service',
    help: 'Without syncing, points the kubernetes Service to the virtual cluster. Removed in chart 0.26.',
  },
  syncLabels: {
    title: 'Kept labels',
    help: 'Labels that stay unchanged when objects are synced to the host cluster. Removed in chart 0.21.',
  },
}

const certificates: HelpTable = {
  '': {
    title: 'Certificate paths',
    help: 'Where the control plane finds its certificates and its kubeconfig.',
  },
  kubeConfig: { title: 'kubeconfig', help: 'Path of the kubeconfig for the virtual cluster.' },
  serverCACert: { title: 'Server CA', help: 'Path of the CA for server certificates.' },
  serverCAKey: { title: 'Server CA key', help: 'Path of the CA key for server certificates.' },
  clientCACert: { title: 'Client CA', help: 'Path of the CA for client certificates.' },
  clientCAKey: { title: 'Client CA key', help: 'Path of the CA key for client certificates.' },
  requestHeaderCACert: {
    title: 'Request header CA',
    help: 'Path of the CA for requests from the API proxy.',
  },
}

const removedSettings: HelpTable = {
  isolatedControlPlane: {
    title: 'Isolated control plane',
    help: 'A control plane in a different cluster than its workloads, up to 0.27.',
  },
  'isolatedControlPlane.enabled': {
    title: 'Isolate the control plane',
    help: 'Runs workloads in a different cluster than the control plane.',
  },
  'isolatedControlPlane.headless': {
    title: 'Headless',
    help: 'Deploys what the workload cluster needs, without the control plane itself.',
  },
  'isolatedControlPlane.kubeConfig': {
    title: 'kubeconfig',
    help: 'Path of the kubeconfig for the workload cluster.',
  },
  'isolatedControlPlane.namespace': {
    title: 'Namespace',
    help: 'Namespace of the workloads in that cluster.',
  },
  'isolatedControlPlane.service': {
    title: 'Service',
    help: 'Service of the virtual cluster in the workload cluster.',
  },
  multiNamespaceMode: {
    title: 'Multi-namespace mode',
    help: 'A host namespace per namespace of the virtual cluster, up to 0.25.',
  },
  'multiNamespaceMode.enabled': {
    title: 'Use several namespaces',
    help: 'Maps each namespace of the virtual cluster to its own host namespace.',
  },
  'multiNamespaceMode.namespaceLabels': {
    title: 'Namespace labels',
    help: 'Labels added to the namespaces that are created in the host cluster.',
  },
  reuseNamespace: {
    title: 'Reuse the namespace',
    help: 'Allows more than one virtual cluster in the same host namespace.',
  },
}

/** Experimental settings, including those that later charts removed. */
export const experimentalHelp: HelpTable = nestHelp('experimental', {
  '': { title: 'Experimental', help: 'Settings that may change in any chart version.' },
  ...nestHelp('denyProxyRequests', denyProxyRequests),
  ...nestHelp('proxy', proxy),
  ...nestHelp('syncSettings', syncSettings),
  ...nestHelp('virtualClusterKubeConfig', certificates),
  ...removedSettings,
})
