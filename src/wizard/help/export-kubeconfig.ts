import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for the section `exportKubeConfig` of the values. Each table maps the dotted path of a
// setting to its title and help. `[]` stands for a list item, and the key `''` for the section itself.
// `nestHelp(path, table)` puts a table below a path.

const kubeConfigContentHelp: HelpTable = {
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

const kubeConfigSecretHelp: HelpTable = {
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
  ...kubeConfigContentHelp,
  secret: {
    title: 'Second Secret (older key)',
    help: 'Another Secret for the kubeconfig. Cannot be combined with additional Secrets, which replace it since 0.24.',
  },
  ...nestHelp('secret', kubeConfigSecretHelp),
  additionalSecrets: {
    help: 'More Secrets with a kubeconfig, each with its own content.',
  },
  'additionalSecrets[]': {
    title: 'Additional Secret',
    help: 'One more Secret. Needs a name or a namespace.',
  },
  ...nestHelp('additionalSecrets[]', { ...kubeConfigContentHelp, ...kubeConfigSecretHelp }),
})
