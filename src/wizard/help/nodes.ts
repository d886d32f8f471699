import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for private nodes and automatic nodes. Each table maps the dotted path of a setting to its
// title and help. `[]` stands for a list item, `*` for any key of a map, and the key `''` for the section
// itself. `nestHelp(path, table)` puts a table below a path.

/** A registry server for containerd: one of a mirror's hosts, or its fallback. */
const buildRegistryEndpointHelp = (serverHelpText: string): HelpTable => ({
  server: { title: 'Server', help: serverHelpText },
  caCert: { title: 'CA files', help: 'Paths of the CA certificates that are trusted for this server.' },
  skipVerify: { title: 'Skip verification', help: 'Accepts any server certificate, and plain HTTP.' },
  capabilities: {
    title: 'Capabilities',
    help: 'Operations that the server supports. Empty means pull and resolve.',
  },
  overridePath: {
    title: 'Keep the path',
    help: 'Uses the path in the server address as the root of its API.',
  },
})

const mirrorsHelp: HelpTable = {
  '': { title: 'Mirrors', help: 'Alternative servers to pull images from, by registry, such as docker.io.' },
  '*': { title: 'Mirror', help: 'Servers for the images of one registry.' },
  ...nestHelp('*', buildRegistryEndpointHelp('Server to use if none of the hosts responds.')),
  '*.hosts': { title: 'Hosts', help: 'Servers to try, in this order.' },
  '*.hosts[]': { title: 'Host', help: 'One server that mirrors the images.' },
  ...nestHelp(
    '*.hosts[]',
    buildRegistryEndpointHelp('Address of the server, such as http://registry.example.com:5000.'),
  ),
}

const registryCredentialsHelp: HelpTable = {
  '': { title: 'Credentials', help: 'Credentials for containerd, by registry.' },
  '*': {
    title: 'Credentials of a registry',
    help: 'A user name and password, a token, or encoded credentials.',
  },
  '*.username': { title: 'User', help: 'User name for the registry.' },
  '*.password': {
    title: 'Password',
    help: 'Password for the registry. Stored in plain text in the values file.',
  },
  '*.identityToken': { title: 'Token', help: 'Token used instead of a user name and password.' },
  '*.auth': {
    title: 'Encoded credentials',
    help: 'Credentials as one encoded string, as in the Docker configuration file.',
  },
}

/** The container runtime of a node. */
const containerdHelp: HelpTable = {
  '': { title: 'containerd', help: 'The container runtime of the node.' },
  enabled: {
    title: 'Install containerd',
    help: 'Installs and configures containerd. If off, the node must already have a container runtime.',
  },
  pauseImage: {
    title: 'Pause image',
    help: 'Image of the container that holds the network namespace of each pod.',
  },
  importImages: {
    title: 'Imported images',
    help: 'Local image archives, or directories of them, to load into containerd.',
  },
  registry: { title: 'Registries', help: 'Mirrors and credentials for image registries.' },
  'registry.configPath': {
    title: 'Configuration path',
    help: "Directory of containerd's registry configuration.",
  },
  ...nestHelp('registry.mirrors', mirrorsHelp),
  ...nestHelp('registry.auth', registryCredentialsHelp),
}

/** Builds the help for the taints of some nodes, which are named by a phrase such as "nodes in the pool". */
const buildTaintsHelp = (nodesPhrase: string): HelpTable => ({
  '': { title: 'Taints', help: `Keep pods without a matching toleration off ${nodesPhrase}.` },
  '[]': { title: 'Taint', help: `One taint of ${nodesPhrase}.` },
  '[].key': { title: 'Key', help: 'Key of the taint, which tolerations must match.' },
  '[].value': { title: 'Value', help: 'Value of the taint. Can be empty.' },
  '[].effect': { title: 'Effect', help: 'NoSchedule, PreferNoSchedule or NoExecute.' },
})

const nodeRegistrationHelp: HelpTable = {
  '': { title: 'Node registration', help: 'How the kubelet registers with the API server.' },
  criSocket: { title: 'Runtime socket', help: 'Socket of the container runtime that the kubelet uses.' },
  imagePullPolicy: {
    title: 'Pull policy',
    help: 'When kubeadm pulls images while the node joins: IfNotPresent, Always or Never.',
  },
  ignorePreflightErrors: {
    title: 'Ignored checks',
    help: 'Preflight checks of kubeadm to ignore, such as Swap, or all.',
  },
  kubeletExtraArgs: {
    title: 'Kubelet flags',
    help: 'Flags for the kubelet, which override its configuration file.',
  },
  'kubeletExtraArgs[]': { title: 'Kubelet flag', help: 'One flag with its value.' },
  'kubeletExtraArgs[].name': { title: 'Flag', help: 'Name of the flag without leading dashes.' },
  'kubeletExtraArgs[].value': { title: 'Value', help: 'Value of the flag.' },
  ...nestHelp('taints', buildTaintsHelp('the node that joins')),
}

/** Builds the help for how a machine becomes a node. `machinePhrase` is a text such as "a private node". */
export const buildJoinNodeHelp = (machinePhrase: string): HelpTable => ({
  '': { title: 'Joining', help: `How ${machinePhrase} joins the cluster.` },
  preInstallCommands: {
    title: 'Commands before the installation',
    help: 'Shell commands that run before the container runtime and kubelet are installed.',
  },
  preJoinCommands: {
    title: 'Commands before the join',
    help: 'Shell commands that run before kubeadm join.',
  },
  postJoinCommands: { title: 'Commands after the join', help: 'Shell commands that run after kubeadm join.' },
  caCertPath: {
    title: 'CA file',
    help: 'Path on the node of the CA certificate for the API server.',
  },
  skipPhases: { title: 'Skipped phases', help: 'Phases of kubeadm join to skip.' },
  ...nestHelp('containerd', containerdHelp),
  ...nestHelp('nodeRegistration', nodeRegistrationHelp),
})

/** Conditions that choose among the node types of a provider. */
export const nodeTypeSelectorHelp: HelpTable = {
  '': { title: 'Node types', help: 'Conditions that a node type must meet to be used here.' },
  '[]': {
    title: 'Condition',
    help: 'One condition on a property of a node type. Set either one value or several.',
  },
  '[].property': { title: 'Property', help: 'Property of the node type to compare.' },
  '[].operator': { title: 'Operator', help: 'How to compare, such as In, NotIn or Exists. Empty means In.' },
  '[].value': { title: 'Value', help: 'The value to compare with.' },
  '[].values': { title: 'Values', help: 'The values to compare with.' },
}

const disruptionHelp: HelpTable = {
  '': { title: 'Disruption', help: 'When nodes are removed to save resources, and how many at once.' },
  consolidateAfter: {
    title: 'Wait',
    help: 'How long nodes must be underutilised before they are removed, such as 30s.',
  },
  consolidationPolicy: {
    title: 'Policy',
    help: 'Which nodes can be removed: WhenEmpty or WhenEmptyOrUnderutilized (default).',
  },
  budgets: {
    title: 'Budgets',
    help: 'How many nodes can be removed at once. The strictest active budget applies.',
  },
  'budgets[]': {
    title: 'Budget',
    help: 'One limit on how many nodes are removed at once, always or on a schedule.',
  },
  'budgets[].nodes': {
    title: 'Nodes',
    help: 'Maximum number or percentage of nodes removed at once, such as 10%.',
  },
  'budgets[].schedule': {
    title: 'Schedule',
    help: 'When the budget becomes active, as a cron expression. Empty means always.',
  },
  'budgets[].duration': {
    title: 'Duration',
    help: 'How long the budget then stays active, in hours and minutes.',
  },
}

/** Settings of both kinds of pools. */
const commonPoolHelp: HelpTable = {
  name: { title: 'Name', help: 'Unique name of the pool.' },
  profile: { title: 'Profile', help: 'Platform node profile for the nodes in the pool.' },
  nodeLabels: { title: 'Node labels', help: 'Labels for the nodes in the pool.' },
  terminationGracePeriod: {
    title: 'Termination grace period',
    help: 'How long a node is drained before its remaining pods are deleted, regardless of disruption budgets.',
  },
  ...nestHelp('taints', buildTaintsHelp('nodes in the pool')),
  ...nestHelp('nodeTypeSelector', nodeTypeSelectorHelp),
}

const staticPoolsHelp: HelpTable = {
  '': { title: 'Static pools', help: 'Pools with a fixed number of nodes.' },
  '[]': { title: 'Static pool', help: 'One pool with a fixed number of nodes.' },
  '[].quantity': { title: 'Number', help: 'Number of nodes in the pool.' },
  ...nestHelp('[]', commonPoolHelp),
}

const dynamicPoolsHelp: HelpTable = {
  '': {
    title: 'Dynamic pools',
    help: 'Pools that Karpenter scales with the pods that need nodes.',
  },
  '[]': { title: 'Dynamic pool', help: 'One pool that scales with the pods that need nodes.' },
  '[].limits': {
    title: 'Limits',
    help: 'Maximum resources of the whole pool, by resource, such as cpu.',
  },
  '[].expireAfter': { title: 'Lifetime', help: 'Age at which a node is removed, such as 720h.' },
  '[].weight': { title: 'Weight', help: 'Priority among pools that fit. A higher weight comes first.' },
  ...nestHelp('[].disruption', disruptionHelp),
  ...nestHelp('[]', commonPoolHelp),
}

/** Settings of pools in charts 0.28 and 0.29, where each pool has its own provider and requirements. */
const legacyPoolSettingsHelp: HelpTable = {
  provider: { title: 'Provider', help: 'Node provider that creates the nodes in the pool.' },
  ...nestHelp('requirements', nodeTypeSelectorHelp),
}

const poolListsHelp: HelpTable = {
  ...nestHelp('static', staticPoolsHelp),
  ...nestHelp('dynamic', dynamicPoolsHelp),
}

/** Matches the settings that pools have only since 0.30, such as `static[].profile`, and those below them. */
const newerPoolSettingPattern = /\.(?:nodeTypeSelector|profile)\b/

/** In charts 0.28 and 0.29, the lists of pools are directly below `autoNodes`, not below a provider. */
const legacyPoolListsHelp: HelpTable = {
  ...Object.fromEntries(
    Object.entries(poolListsHelp).filter(([path]) => !newerPoolSettingPattern.test(path)),
  ),
  ...nestHelp('static[]', legacyPoolSettingsHelp),
  ...nestHelp('dynamic[]', legacyPoolSettingsHelp),
}

const poolPropertiesEntry = {
  title: 'Properties',
  help: 'Provider settings for the nodes in this pool, by name.',
}

/** Nodes that a provider creates on demand, listed by provider since 0.30. */
export const autoNodesHelp: HelpTable = nestHelp('privateNodes.autoNodes', {
  '': {
    title: 'Automatic nodes',
    help: 'Nodes that a platform node provider creates for the virtual cluster.',
  },
  '[]': { title: 'Provider with pools', help: 'One node provider and its node pools.' },
  '[].provider': {
    title: 'Provider',
    help: 'Name of the node provider. Each provider can be used only once.',
  },
  '[].properties': { title: 'Properties', help: 'Provider settings by name, such as a region.' },
  ...nestHelp('[]', poolListsHelp),
  '[].static[].properties': poolPropertiesEntry,
  '[].dynamic[].properties': poolPropertiesEntry,
  ...legacyPoolListsHelp,
})

const autoUpgradeHelp: HelpTable = {
  '': { title: 'Automatic upgrade', help: 'Upgrades nodes to the Kubernetes version of the control plane.' },
  enabled: {
    title: 'Upgrade nodes',
    help: 'Runs pods that upgrade private nodes when the control plane version changes.',
  },
  concurrency: { title: 'Concurrency', help: 'How many nodes are upgraded in parallel.' },
  nodeSelector: {
    title: 'Node selector',
    help: 'Labels of the nodes to upgrade. Empty means all workers.',
  },
  image: { title: 'Image', help: 'Image of the upgrade pods. Empty means that of the control plane.' },
  imagePullPolicy: {
    title: 'Pull policy',
    help: 'When a node pulls the image: IfNotPresent, Always or Never.',
  },
  binariesPath: {
    title: 'Binaries',
    help: 'Directory of the Kubernetes binaries on the nodes. Empty means /usr/local/bin.',
  },
  cniBinariesPath: {
    title: 'CNI binaries',
    help: 'Directory of the network plugins on the nodes. Empty means /opt/cni/bin.',
  },
  bundleRepository: {
    title: 'Bundle repository',
    help: 'URL to download the Kubernetes binaries from.',
  },
  podSecurityContext: {
    title: 'Pod security context',
    help: 'Pod-level security settings for the upgrade pods.',
  },
  containerSecurityContext: {
    title: 'Container security context',
    help: 'User, privileges and capabilities of the upgrade container.',
  },
}

const nodeLoadBalancerHelp: HelpTable = {
  '': { title: 'Load balancer', help: 'How each node spreads its requests over the control-plane replicas.' },
  enabled: {
    title: 'Balance on the node',
    help: 'Spreads requests from the node across all control-plane replicas, so that they need no load balancer in front of them.',
  },
  kubeProxy: {
    title: 'Also for kube-proxy',
    help: 'Also routes kube-proxy requests through the load balancer.',
  },
  port: { title: 'Port', help: 'Port on the node that the load balancer listens on.' },
}

/** Nodes that belong only to the virtual cluster, without the pools of automatic nodes. */
export const privateNodesHelp: HelpTable = nestHelp('privateNodes', {
  '': {
    title: 'Private nodes',
    help: 'Nodes that belong only to the virtual cluster, instead of host cluster nodes.',
  },
  enabled: {
    help: 'Lets machines join the virtual cluster as nodes. Syncing is off, and several features are rejected.',
  },
  defaultProfile: {
    title: 'Default profile',
    help: 'Platform node profile for nodes without their own. Needs a platform connection.',
  },
  importNodeBinaries: {
    title: 'Ship node binaries',
    help: 'Copies node binaries to the control plane, so that nodes can join without internet access.',
  },
  kubelet: { title: 'Kubelet', help: 'Settings of the kubelets of all private nodes.' },
  'kubelet.config': {
    title: 'Configuration',
    help: 'Merged into the default KubeletConfiguration of the nodes.',
  },
  'kubelet.cgroupDriver': {
    title: 'Cgroup driver',
    help: 'How kubelets manage cgroups, such as systemd.',
  },
  ...nestHelp('autoUpgrade', autoUpgradeHelp),
  daemon: { title: 'Node daemon', help: 'A vCluster helper process on every private node.' },
  'daemon.enabled': { title: 'Run the daemon', help: 'Deploys the helper process to private nodes.' },
  ...nestHelp('daemon.controlPlaneLoadBalancer', nodeLoadBalancerHelp),
  ...nestHelp('joinNode', buildJoinNodeHelp('a private node')),
  vpn: { title: 'VPN', help: 'Connects nodes and the control plane across separate networks.' },
  'vpn.enabled': {
    help: 'Connects nodes to the control plane over a VPN. Needs the platform. Since 0.30, this cannot be changed later.',
  },
  'vpn.nodeToNode': { title: 'Between nodes', help: 'The VPN between the nodes themselves.' },
  'vpn.nodeToNode.enabled': {
    help: 'Also connects nodes to each other over the VPN, for nodes in different networks.',
  },
})
