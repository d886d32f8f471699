import type { Json, JsonObject } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { addressIn, apiAccess, certificateNamesIn, accessWayIn } from '../access.ts'
import { typedHost } from '../address.ts'
import { before, isOn, valueAt } from '../choices.ts'
import type { ConfigTest, StepEntry, FieldEntry, Step, Suggest } from '../step.ts'
import { textWords } from '../words.ts'

/** Whether the way has no setting of its own for the address. */
const isOnlyExported: ConfigTest = (_, { effective }) => {
  const way = accessWayIn(effective)
  return way !== undefined && way.host === undefined
}

const address = (path: string, help: string, when: ConfigTest): FieldEntry => ({
  path,
  title: 'Address of the API',
  help,
  when,
})

const classes: Suggest = ({ host }) => host?.ingressClasses?.map((value) => ({ value, note: '' })) ?? []

const ingressClass: FieldEntry = {
  path: 'controlPlane.ingress.spec.ingressClassName',
  title: 'Ingress class',
  help: 'Empty: the default class of the host cluster.',
  format: 'dns-subdomain',
  suggestions: classes,
  // Only a choice between several classes is worth a question.
  when: (config, view) =>
    isOn('controlPlane.ingress.enabled')(config, view) &&
    ((config.host?.ingressClasses?.length ?? 0) > 1 ||
      valueAt(view.effective, 'controlPlane.ingress.spec.ingressClassName') !== undefined),
}

/** Fields for the chosen way. The page shows the address as one field, whatever settings it is written to. */
const accessFields: readonly StepEntry[] = [
  address(
    'controlPlane.ingress.host',
    'Also for the certificate and the kubeconfig.',
    isOn('controlPlane.ingress.enabled'),
  ),
  address(
    'controlPlane.tlsRoute.host',
    'Also for the certificate and the kubeconfig.',
    isOn('controlPlane.tlsRoute.enabled'),
  ),
  address('exportKubeConfig.server', 'The server in the exported kubeconfig.', isOnlyExported),
  ingressClass,
  {
    path: 'controlPlane.tlsRoute.parentRefs',
    title: 'Gateway',
    help: 'Namespace and name of the Gateway to attach to.',
    example: '- name: public\n  namespace: infra',
    when: isOn('controlPlane.tlsRoute.enabled'),
  },
  {
    path: 'controlPlane.service.spec.loadBalancerSourceRanges',
    title: 'Source ranges',
    help: 'Allowed networks, such as 10.0.0.0/8. Empty allows all.',
    example: '- 10.0.0.0/8',
    when: (_, { effective }) => valueAt(effective, 'controlPlane.service.spec.type') === 'LoadBalancer',
  },
]

/** The names in the certificate besides the address of the API. */
function otherNames(effective: JsonObject): readonly Json[] {
  const own = typedHost(addressIn(effective))?.host
  return certificateNamesIn(effective).filter((name) => name !== own)
}

export const accessStep: Step = {
  id: 'access',
  groups: [
    {
      title: 'Access from outside',
      isPlain: true,
      block: 'access',
      decisions: [{ title: 'API access', entries: [apiAccess], more: accessFields }],
    },
    {
      title: 'Certificate and kubeconfig',
      isPlain: true,
      folds: [
        {
          title: 'Other names in the certificate (SANs)',
          says: (_, { effective }) =>
            otherNames(effective)
              .map((name) => textWords(name, ''))
              .join(', ') || t`none`,
          entries: [
            {
              path: 'controlPlane.proxy.extraSANs',
              title: 'Extra SANs',
              help: 'Clients reject the API under any other name.',
              example: '- api.example.com',
            },
          ],
        },
        {
          title: 'Kubeconfig as a Secret',
          entries: [
            {
              path: 'exportKubeConfig.additionalSecrets',
              title: 'Additional Secrets',
              help: 'Copies of the kubeconfig, also in other namespaces.',
              example: '- name: team-a-kubeconfig\n  namespace: team-a',
            },
            {
              path: 'exportKubeConfig.secret.name',
              title: 'Name of an additional Secret',
              help: 'A copy of the kubeconfig under this name.',
              format: 'dns-subdomain',
              when: before('0.24'),
            },
            {
              path: 'exportKubeConfig.secret.namespace',
              title: 'Namespace of the Secret',
              help: 'Empty: the namespace of the virtual cluster.',
              format: 'dns-label',
              when: before('0.24'),
            },
            {
              path: 'exportKubeConfig.context',
              title: 'Context name',
              help: 'The name of the context in the kubeconfig.',
            },
          ],
        },
      ],
    },
  ],
}
