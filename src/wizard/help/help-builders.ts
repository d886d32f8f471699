import type { HelpTable } from '../form/step.ts'

// Builds the help texts for structures that occur in several places of the values, such as label selectors
// and volume mounts. Most parameters are words that are inserted into the sentences.
//
// Each table maps the dotted path of a setting to its title and help. `[]` stands for a list item. A table
// with the key `''` describes a section without naming it, and the caller gives it a path with `nestHelp`.
// The other tables are spread into the section that has their keys.

/**
 * Moves a table below a path. Below `a`, the key `b` becomes `a.b`, `[].b` becomes `a[].b`, and the empty key
 * becomes `a`.
 */
export function nestHelp(parentPath: string, table: HelpTable): HelpTable {
  const nestPath = (path: string): string => {
    const needsDot = path !== '' && !path.startsWith('[]')
    return needsDot ? `${parentPath}.${path}` : `${parentPath}${path}`
  }
  return Object.fromEntries(Object.entries(table).map(([path, entry]) => [nestPath(path), entry]))
}

/**
 * The Service of a product's API in the host cluster. `defaultLocation` is a phrase such as "virt-api in
 * kubevirt".
 */
export const buildApiServiceHelp = (productName: string, defaultLocation: string): HelpTable => ({
  '': {
    title: 'API Service',
    help: `Location of the ${productName} in the host cluster. Empty means ${defaultLocation}.`,
  },
  service: { title: 'Service', help: `Service of the ${productName} in the host cluster.` },
  'service.name': { title: 'Name', help: `Name of the ${productName} Service.` },
  'service.namespace': { title: 'Namespace', help: `Namespace of the ${productName} Service.` },
  'service.port': { title: 'Port', help: `Port of the ${productName} Service.` },
})

/**
 * The settings of pods that vCluster deploys into the virtual cluster, for a component such as "kube-proxy".
 */
export const buildDeployedPodsHelp = (componentName: string): HelpTable => ({
  image: {
    title: 'Image',
    help: `Full reference of the image for ${componentName}. If empty, vCluster chooses the image.`,
  },
  imagePullPolicy: {
    title: 'Pull policy',
    help: `When a node pulls the image of ${componentName}: IfNotPresent, Always or Never.`,
  },
  nodeSelector: { title: 'Node selector', help: `Labels that a node must have to run ${componentName}.` },
  priorityClassName: { title: 'Priority class', help: `Priority class of the pods of ${componentName}.` },
  tolerations: { title: 'Tolerations', help: `Taints that the pods of ${componentName} tolerate.` },
  extraEnv: { title: 'Environment variables', help: `Variables added to the container of ${componentName}.` },
  extraArgs: {
    title: 'Extra arguments',
    help: `Flags added to the command of ${componentName}, one per entry.`,
  },
})

/** The keys `selector` and `selector.labels`: vCluster's own simple selector, which has no expressions. */
export const buildSelectorLabelsHelp = (pluralName: string, selectorHelp: string): HelpTable => ({
  selector: { title: 'Selector', help: selectorHelp },
  'selector.labels': { title: 'Labels', help: `Selects only ${pluralName} with all of these labels.` },
})

interface SelectorTexts {
  readonly title?: string
  /** What is selected, such as "StorageClasses". */
  readonly pluralName: string
  /** A sentence about the whole selector. */
  readonly help: string
}

/** A Kubernetes label selector, with `matchLabels` and `matchExpressions`. */
export const buildLabelSelectorHelp = ({
  title = 'Selector',
  pluralName,
  help,
}: SelectorTexts): HelpTable => ({
  '': { title, help },
  matchLabels: { title: 'Labels', help: `Selects only ${pluralName} with all of these labels.` },
  matchExpressions: {
    title: 'Label conditions',
    help: `Selects only ${pluralName} whose labels meet all of these conditions.`,
  },
  'matchExpressions[]': { title: 'Label condition', help: `One condition on a label of ${pluralName}.` },
  'matchExpressions[].key': { title: 'Label', help: 'Key of the label to check.' },
  'matchExpressions[].operator': { title: 'Operator', help: 'In, NotIn, Exists or DoesNotExist.' },
  'matchExpressions[].values': {
    title: 'Values',
    help: 'Values to compare with, for In and NotIn. Exists and DoesNotExist take none.',
  },
})

interface MetadataOwner {
  /** The name of the object in a sentence, such as "Ingress" or "service account". */
  readonly object: string
  /** Which annotation applies if a global one has the same key. The chart's templates differ in this. */
  readonly annotationPrecedence: 'own' | 'global'
}

/** Labels and annotations of an object that the chart creates. */
export const buildMetadataHelp = ({ object, annotationPrecedence }: MetadataOwner): HelpTable => ({
  labels: { title: 'Labels', help: `Labels added to the built-in ones of the ${object}.` },
  annotations: {
    title: 'Annotations',
    help:
      annotationPrecedence === 'own'
        ? `Annotations of the ${object}. They override global annotations with the same key.`
        : `Annotations of the ${object}. Global annotations with the same key override them.`,
  },
})

/** Which objects of the host cluster are synced, and under which names. */
export const buildNameMappingsHelp = (pluralName: string): HelpTable => ({
  mappings: {
    title: 'Mappings',
    help: `Which ${pluralName} of the host cluster are synced, and to where in the virtual cluster.`,
  },
  'mappings.byName': {
    title: 'By name',
    help: 'Maps host namespace/name to virtual namespace/name. Use namespace/* for a whole namespace.',
  },
})

interface TrafficDirection {
  /** Whose traffic the rules are about: "the control plane" or "workloads". */
  readonly subject: string
  readonly direction: 'ingress' | 'egress'
}

/**
 * The other end of a NetworkPolicy rule. `accessPhrase` is "allowed in" for a source, and "reachable" for a
 * destination.
 */
const buildPeerHelp = (accessPhrase: string): HelpTable => ({
  ...nestHelp(
    'podSelector',
    buildLabelSelectorHelp({
      title: 'Pods',
      pluralName: 'pods',
      help: `Pods that are ${accessPhrase}, by their labels.`,
    }),
  ),
  ...nestHelp(
    'namespaceSelector',
    buildLabelSelectorHelp({
      title: 'Namespaces',
      pluralName: 'namespaces',
      help: `Namespaces whose pods are ${accessPhrase}, by their labels.`,
    }),
  ),
  ipBlock: { title: 'IP range', help: `Addresses that are ${accessPhrase}; not together with selectors.` },
  'ipBlock.cidr': { title: 'CIDR', help: 'The range, such as 10.20.0.0/16.' },
  'ipBlock.except': { title: 'Exceptions', help: 'Parts of the range that stay blocked.' },
})

const networkPortsHelp: HelpTable = {
  '': { title: 'Ports', help: 'Ports that the rule allows. Empty means all ports.' },
  '[]': { title: 'Port', help: 'One port, or a range of ports.' },
  '[].port': { title: 'Port', help: 'Number or name of the port, or the first number of a range.' },
  '[].endPort': { title: 'Last port', help: 'Last port of a range that starts with the port above.' },
  '[].protocol': { title: 'Protocol', help: 'TCP, UDP or SCTP. Empty means TCP.' },
}

/** NetworkPolicy rules for one direction, added to those of the chart. */
export const buildNetworkRulesHelp = ({ subject, direction }: TrafficDirection): HelpTable => {
  const isIngress = direction === 'ingress'
  const peersKey = isIngress ? 'from' : 'to'
  const accessPhrase = isIngress ? 'allowed in' : 'reachable'
  return nestHelp(direction, {
    '': {
      title: isIngress ? 'Incoming traffic' : 'Outgoing traffic',
      help: isIngress
        ? `Rules that allow more traffic to ${subject}.`
        : `Rules that allow ${subject} to reach more destinations.`,
    },
    '[]': {
      title: 'Rule',
      help: 'Allows traffic on ports from or to peers. A rule without peers applies to all of them.',
    },
    [`[].${peersKey}`]: {
      title: isIngress ? 'Sources' : 'Destinations',
      help: `Pods and addresses that are ${accessPhrase}. Empty means all of them.`,
    },
    [`[].${peersKey}[]`]: {
      title: isIngress ? 'Source' : 'Destination',
      help: 'Pods, namespaces or addresses. With both selectors, only matching pods in matching namespaces.',
    },
    ...nestHelp(`[].${peersKey}[]`, buildPeerHelp(accessPhrase)),
    ...nestHelp('[].ports', networkPortsHelp),
  })
}

/** Patches that change single fields during sync, for objects such as "Ingresses". */
export const buildPatchesHelp = (pluralName: string): HelpTable => ({
  patches: { title: 'Patches', help: `Rules that change single fields of ${pluralName} during sync.` },
  'patches[]': {
    title: 'Patch',
    help: 'One field and how it changes: through an expression, as a reference or as labels.',
  },
  'patches[].path': {
    title: 'Field',
    help: 'The field to change, such as spec.containers[*].name, where [*] means every entry.',
  },
  'patches[].expression': {
    title: 'Expression',
    help: 'JavaScript expression for the new value. The variable value holds the current one.',
  },
  'patches[].reverseExpression': {
    title: 'Reverse expression',
    help: 'JavaScript expression for changes that are synced in the opposite direction.',
  },
  'patches[].labels': {
    title: 'Labels',
    help: 'Treats the field as labels and rewrites them during sync. Has no settings of its own.',
  },
  'patches[].reference': {
    title: 'Reference',
    help: 'Treats the field as the name of another object, and updates it when sync renames that object.',
  },
  'patches[].reference.apiVersion': { title: 'API version', help: 'API version of the other object.' },
  'patches[].reference.apiVersionPath': {
    title: 'API version path',
    help: 'Path of the API version, relative to the field. If nothing is found, the fixed API version is used.',
  },
  'patches[].reference.kind': { title: 'Kind', help: 'Kind of the other object.' },
  'patches[].reference.kindPath': {
    title: 'Kind path',
    help: 'Path of the kind, relative to the field. If nothing is found, the fixed kind is used.',
  },
  'patches[].reference.namePath': {
    title: 'Name path',
    help: 'Path of the name, relative to the field.',
  },
  'patches[].reference.namespacePath': {
    title: 'Namespace path',
    help: 'Path of the namespace, relative to the field. Without it, the namespace of the synced object is used.',
  },
})

/** The RBAC rules that a plugin adds to the "Role" or "ClusterRole" of the control plane. */
export const buildPluginRbacHelp = (roleKind: string): HelpTable => ({
  '': {
    title: `Extra permissions in the ${roleKind}`,
    help: `Permissions that the plugin adds to the ${roleKind} of the control plane.`,
  },
  extraRules: {
    title: 'Extra rules',
    help: `Rules added to the control plane's ${roleKind} in the host cluster.`,
  },
  'extraRules[]': { title: 'Rule', help: 'Allowed operations on resources.' },
  'extraRules[].apiGroups': {
    title: 'API groups',
    help: 'API groups of the resources. An empty string means the core group.',
  },
  'extraRules[].resources': { title: 'Resources', help: 'Plural names of the resources, or * for all.' },
  'extraRules[].resourceNames': {
    title: 'Resource names',
    help: 'Restricts the rule to objects with these names.',
  },
  'extraRules[].verbs': {
    title: 'Verbs',
    help: 'Allowed operations, such as get, list or update, or * for all.',
  },
  'extraRules[].nonResourceURLs': {
    title: 'URLs',
    help: 'API paths that are not resources. Only valid in a ClusterRole.',
  },
})

/** Requests and limits. `containerPhrase` says whose they are, such as "each CoreDNS pod". */
export const buildResourcesHelp = (containerPhrase: string): HelpTable => ({
  '': { title: 'Resources', help: `Resource requests and limits of ${containerPhrase}.` },
  requests: {
    title: 'Requests',
    help: `CPU, memory and ephemeral storage that the scheduler reserves for ${containerPhrase}.`,
  },
  limits: {
    title: 'Limits',
    help: `Maximum CPU, memory and ephemeral storage of ${containerPhrase}. Must not be lower than the requests.`,
  },
})

interface ServiceAccountTexts {
  readonly title: string
  /** What runs under the account, such as "control plane". */
  readonly usedBy: string
  /** What precedes the release name in the default name of the account, such as `vc-`. */
  readonly defaultNamePrefix: string
}

/** A service account in the host namespace. */
export const buildServiceAccountHelp = ({
  title,
  usedBy,
  defaultNamePrefix,
}: ServiceAccountTexts): HelpTable => ({
  '': { title, help: `Account in the host namespace for the ${usedBy}.` },
  enabled: {
    title: 'Create the account',
    help: `Creates the account for the ${usedBy}. If off, enter the name of an existing account.`,
  },
  name: {
    title: 'Name',
    help: `Name of the account. Empty means ${defaultNamePrefix} followed by the release name.`,
  },
  'imagePullSecrets[]': { title: 'Pull secret', help: 'One Secret with credentials for an image registry.' },
  'imagePullSecrets[].name': { title: 'Secret', help: 'Name of the Secret in the host namespace.' },
  ...buildMetadataHelp({ object: 'service account', annotationPrecedence: 'own' }),
})

interface SectionWithSwitchTexts {
  readonly title: string
  readonly sectionHelp: string
  /** A text such as "Deploy MetalLB". */
  readonly switchTitle: string
  readonly switchHelp: string
}

/** A section and its switch, the setting `enabled`. */
export const buildSwitchHelp = ({
  title,
  sectionHelp,
  switchTitle,
  switchHelp,
}: SectionWithSwitchTexts): HelpTable => ({
  '': { title, help: sectionHelp },
  enabled: { title: switchTitle, help: switchHelp },
})

interface SyncedKindTexts {
  readonly title: string
  /** The name of the kind in a sentence, such as "Ingresses". */
  readonly pluralName: string
  /** Whether the objects are synced to or from the host cluster. */
  readonly direction: 'to' | 'from'
  readonly switchHelp: string
}

/** Help for one synced kind: its section, switch and patches. */
export const buildSyncedKindHelp = ({
  title,
  pluralName,
  direction,
  switchHelp,
}: SyncedKindTexts): HelpTable => ({
  '': {
    title,
    help:
      direction === 'to'
        ? `How ${pluralName} are synced from the virtual cluster to the host cluster.`
        : `How ${pluralName} are synced from the host cluster to the virtual cluster.`,
  },
  enabled: { title: `Sync ${pluralName}`, help: switchHelp },
  ...buildPatchesHelp(pluralName),
})

/**
 * The items of a list of volume mounts. `containerPhrase` is a text such as "the control-plane container".
 */
export const buildVolumeMountsHelp = (containerPhrase: string): HelpTable => ({
  '[]': { title: 'Mount', help: `One volume and where it is mounted in ${containerPhrase}.` },
  '[].name': { title: 'Volume', help: 'Name of the volume. It must be one of the volumes of the pod.' },
  '[].mountPath': {
    title: 'Mount path',
    help: `Directory or file in ${containerPhrase}. It must not contain a colon.`,
  },
  '[].subPath': { title: 'Sub-path', help: 'Mounts only this path of the volume instead of its root.' },
  '[].subPathExpr': {
    title: 'Sub-path with variables',
    help: 'Same as the sub-path, but expands environment variables in the form $(NAME). Set only one of the two.',
  },
  '[].readOnly': { title: 'Read-only', help: `Prevents ${containerPhrase} from writing to the volume.` },
  '[].mountPropagation': {
    title: 'Mount propagation',
    help: 'Whether later mounts below the path propagate between host and container. Empty means no propagation.',
  },
})

const webhookClientConfigHelp: HelpTable = {
  '': { title: 'Address', help: 'How to reach the webhook: a Service in the host cluster, or a URL.' },
  url: { title: 'URL', help: 'URL of a webhook that is not a Service, starting with https://.' },
  caBundle: {
    title: 'CA bundle',
    help: 'CA certificates that are trusted for the webhook, as base64-encoded PEM.',
  },
  service: { title: 'Service', help: 'Service in the host cluster that runs the webhook.' },
  'service.name': { title: 'Name', help: 'Name of the Service.' },
  'service.namespace': { title: 'Namespace', help: 'Namespace of the Service.' },
  'service.path': { title: 'Path', help: 'Path of the requests to the Service.' },
  'service.port': { title: 'Port', help: 'Port of the Service. The default is 443.' },
}

interface WebhookTexts {
  readonly webhookType: 'validating' | 'mutating'
  /** What the webhooks may do to an object, such as "change or reject". */
  readonly allowedAction: string
}

/** One item in the `webhooks` of a webhook configuration. */
const buildWebhookHelp = (allowedAction: string): HelpTable => ({
  '': { title: 'Webhook', help: 'One webhook and the requests that are sent to it.' },
  name: { title: 'Name', help: 'Full name of the webhook, such as policy.example.com.' },
  rules: { title: 'Rules', help: `Operations and resources that the webhook may ${allowedAction}.` },
  failurePolicy: {
    title: 'Failure policy',
    help: 'What happens to requests if the webhook does not respond: Fail rejects them, Ignore allows them.',
  },
  matchPolicy: {
    title: 'Match policy',
    help: 'Whether rules also apply to the same resource in other API versions (Equivalent) or not (Exact).',
  },
  matchConditions: {
    title: 'Match conditions',
    help: 'CEL conditions that a request must also meet, 64 at most.',
  },
  namespaceSelector: {
    title: 'Namespace selector',
    help: 'Sends only objects in namespaces with these labels.',
  },
  objectSelector: { title: 'Object selector', help: 'Sends only objects with these labels.' },
  sideEffects: {
    title: 'Side effects',
    help: 'Whether the webhook has side effects: None or NoneOnDryRun.',
  },
  timeoutSeconds: {
    title: 'Timeout',
    help: 'Seconds to wait for a response before the call fails.',
  },
  admissionReviewVersions: {
    title: 'Review versions',
    help: 'AdmissionReview versions that the webhook accepts, in order of preference.',
  },
  ...nestHelp('clientConfig', webhookClientConfigHelp),
})

/** A list of ValidatingWebhookConfigurations or MutatingWebhookConfigurations. */
export const buildWebhookConfigurationsHelp = ({ webhookType, allowedAction }: WebhookTexts): HelpTable => ({
  '': {
    title: `Webhooks: ${webhookType}`,
    help: `Configurations of webhooks that ${allowedAction} objects of the virtual cluster.`,
  },
  '[]': { title: 'Webhook configuration', help: `One configuration with its ${webhookType} webhooks.` },
  '[].apiVersion': {
    title: 'API version',
    help: 'API version of the configuration: admissionregistration.k8s.io/v1.',
  },
  '[].kind': { title: 'Kind', help: 'Kind of the configuration.' },
  '[].metadata': { title: 'Metadata', help: 'Name, labels and annotations of the configuration.' },
  '[].metadata.name': { title: 'Name', help: 'Name of the configuration in the virtual cluster.' },
  '[].metadata.labels': { title: 'Labels', help: 'Labels of the configuration in the virtual cluster.' },
  '[].metadata.annotations': {
    title: 'Annotations',
    help: 'Annotations of the configuration in the virtual cluster.',
  },
  '[].webhooks': { title: 'Webhooks', help: 'The webhooks of the configuration.' },
  ...nestHelp('[].webhooks[]', buildWebhookHelp(allowedAction)),
})
