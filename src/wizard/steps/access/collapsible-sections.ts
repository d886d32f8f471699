import {
  isObject,
  type Json,
  type JsonObject,
  asList,
  defaultConfig,
  type Config,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { findAccessMethod } from './methods.ts'
import { firstTlsHostLens, firstTlsSecretLens } from './ingress-tls.ts'
import { extractAddress } from './address.ts'
import { beforeVersion, whenSettingIsTrue, getDottedValue } from '../../form/conditions.ts'
import type { ConfigCondition, FormRow, FieldEntry } from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { listExtraSans, readAddressText } from './address-settings.ts'

// The collapsible sections of the Access step, for settings that few people need: Ingress, Service,
// certificate names, kubeconfig and RBAC.

const servicePath = 'controlPlane.service'
const ingressPath = 'controlPlane.ingress'
const tlsPath = `${ingressPath}.spec.tls`
const kubeconfigAccountPath = 'exportKubeConfig.serviceAccount'
const controlPlaneAccountPath = 'controlPlane.advanced.serviceAccount'

/** Builds the condition that the Service of the API server has this type. */
export const whenServiceTypeIs =
  (type: string): ConfigCondition =>
  (_, { effectiveValues }) =>
    getDottedValue(effectiveValues, `${servicePath}.spec.type`) === type

const isNodePortService = whenServiceTypeIs('NodePort')
const isLoadBalancerService = whenServiceTypeIs('LoadBalancer')

/**
 * A load balancer always has a field for the node port. With a NodePort Service, a port in the address of the
 * API sets the node port, so the field is needed only if the address has none.
 */
const needsNodePortField: ConfigCondition = (config, view) => {
  if (isLoadBalancerService(config, view)) return true
  if (!isNodePortService(config, view)) return false
  const apiAddress = extractAddress(readAddressText(view.effectiveValues))
  return apiAddress === null || apiAddress.port === null
}

const serviceSection: FormRow = {
  title: 'Service annotations and ports',
  entries: [
    {
      path: `${servicePath}.annotations`,
      title: 'Service annotations',
      help: 'For the load balancer or ExternalDNS.',
      example: yamlExamples.annotations,
    },
    { path: `${servicePath}.labels`, title: 'Service labels', help: '', example: yamlExamples.labels },
    {
      path: `${servicePath}.httpsNodePort`,
      title: 'API node port',
      help: 'Usually 30000 to 32767. With 0, Kubernetes assigns one.',
      format: 'natural',
      when: needsNodePortField,
    },
    {
      path: `${servicePath}.kubeletNodePort`,
      title: 'Kubelet proxy node port',
      help: 'Usually 30000 to 32767. With 0, Kubernetes assigns one.',
      format: 'natural',
      when: isNodePortService,
    },
    {
      path: `${servicePath}.spec.ports`,
      title: 'Service ports',
      help: 'Replaces all ports. Keep https, from 443 to 8443.',
      example: '- name: https\n  port: 443\n  targetPort: 8443',
    },
  ],
}

/** Holds if there are more TLS entries or hosts than the fields "TLS Secret" and "TLS host" can show. */
const hasSeveralTlsEntriesOrHosts: ConfigCondition = (_, { effectiveValues }) => {
  const [firstEntry, secondEntry] = asList(getDottedValue(effectiveValues, tlsPath))
  const hasSeveralHosts = isObject(firstEntry) && asList(firstEntry['hosts']).length > 1
  return secondEntry !== undefined || hasSeveralHosts
}

const ingressSection: FormRow = {
  title: 'Ingress annotations and TLS',
  when: whenSettingIsTrue(`${ingressPath}.enabled`),
  entries: [
    {
      path: `${ingressPath}.annotations`,
      title: 'Ingress annotations',
      help: 'The defaults are for ingress-nginx.',
      example: yamlExamples.annotations,
    },
    { path: `${ingressPath}.labels`, title: 'Ingress labels', help: '', example: yamlExamples.labels },
    {
      path: tlsPath,
      title: 'TLS Secret',
      help: 'If TLS ends at the Ingress, clients need a token.',
      format: 'dns-subdomain',
      lens: firstTlsSecretLens,
    },
    {
      path: tlsPath,
      title: 'TLS host',
      help: 'Usually the address of the API.',
      lens: firstTlsHostLens,
    },
    {
      path: tlsPath,
      title: 'TLS entries',
      help: '',
      example: '- hosts: [api.example.com]\n  secretName: api-tls',
      when: hasSeveralTlsEntriesOrHosts,
    },
    {
      path: `${ingressPath}.pathType`,
      title: 'Path type',
      help: 'Some controllers need Prefix.',
      options: ['ImplementationSpecific', 'Prefix', 'Exact'],
    },
  ],
}

/** Lists the extra names in the certificate, apart from the address of the API. */
function listOtherCertificateNames(effectiveValues: JsonObject): readonly Json[] {
  const extraNames = listExtraSans(effectiveValues)
  if (findAccessMethod(effectiveValues) === undefined) return extraNames
  const apiAddress = extractAddress(readAddressText(effectiveValues))
  return extraNames.filter((name) => name !== apiAddress?.host)
}

const certificateNamesSection: FormRow = {
  title: 'Other names in the certificate (SANs)',
  summarise: (_, { effectiveValues }) =>
    listOtherCertificateNames(effectiveValues)
      .map((name) => toNonEmptyTextOr(name, ''))
      .join(', ') || t`none`,
  entries: [
    {
      path: 'controlPlane.proxy.extraSANs',
      title: 'Extra SANs',
      help: 'Clients reject the API under any other name.',
      example: '- api.example.com',
    },
  ],
}

/**
 * Since 0.24, `additionalSecrets` replaces `secret`, which still works. So the fields for `secret` are shown
 * for older charts, and for users who have set it.
 */
const shouldShowLegacySecret: ConfigCondition = (config, view) =>
  beforeVersion('0.24')(config, view) ||
  getDottedValue(view.minimalOverrides, 'exportKubeConfig.secret') !== undefined

const hasKubeconfigServiceAccount: ConfigCondition = (_, { minimalOverrides }) =>
  getDottedValue(minimalOverrides, kubeconfigAccountPath) !== undefined

/** Holds if the API cannot be reached from outside the host cluster. */
const isInternalOnly: ConfigCondition = (_, { effectiveValues }) =>
  findAccessMethod(effectiveValues) === undefined

/** The example ends with the address of the release's Service, which the certificate includes. */
function defineServerExample(prefix = ''): Pick<FieldEntry, 'example' | 'buildExample'> {
  const buildExample = ({ name, namespace }: Config['release']): string =>
    `${prefix}https://${name}.${namespace}`
  return { example: buildExample(defaultConfig.release), buildExample }
}

const kubeconfigSection: FormRow = {
  title: 'Kubeconfig as a Secret',
  entries: [
    {
      path: 'exportKubeConfig.additionalSecrets',
      title: 'Additional Secrets',
      help: 'Each needs a server. Without its own account: full access.',
      ...defineServerExample('- name: team-a-kubeconfig\n  server: '),
    },
    {
      path: 'exportKubeConfig.secret.name',
      title: 'Additional Secret name',
      help: 'A copy of the kubeconfig under this name.',
      format: 'dns-subdomain',
      when: shouldShowLegacySecret,
    },
    {
      path: 'exportKubeConfig.secret.namespace',
      title: 'Namespace of the Secret',
      help: 'Empty: the namespace of the virtual cluster.',
      format: 'dns-label',
      when: shouldShowLegacySecret,
    },
    {
      path: 'exportKubeConfig.context',
      title: 'Context name',
      help: 'The name of the context in the kubeconfig.',
    },
    {
      path: 'exportKubeConfig.server',
      title: 'Address of the API',
      help: 'The server in the exported kubeconfig.',
      ...defineServerExample(),
      when: isInternalOnly,
    },
    {
      path: `${kubeconfigAccountPath}.name`,
      title: 'Service account for a token',
      help: 'Replaces your own certificate, also in vcluster connect.',
      format: 'dns-subdomain',
    },
    {
      path: `${kubeconfigAccountPath}.namespace`,
      title: 'Service account namespace',
      help: 'Empty: kube-system.',
      format: 'dns-label',
      when: hasKubeconfigServiceAccount,
    },
    {
      path: `${kubeconfigAccountPath}.clusterRole`,
      title: 'Service account ClusterRole',
      help: 'Your own rights. For fewer, use an additional Secret.',
      example: 'cluster-admin',
      when: hasKubeconfigServiceAccount,
    },
    {
      path: 'exportKubeConfig.insecure',
      title: 'Skip TLS verification',
      help: 'Clients then accept any certificate.',
    },
  ],
}

const exampleRbacRules = "- apiGroups: ['']\n  resources: [endpoints]\n  verbs: [get, list]"
const autoOrBooleanOptions = ['auto', 'true', 'false']

const permissionsSection: FormRow = {
  title: 'Permissions on the host cluster (RBAC)',
  entries: [
    {
      path: 'rbac.role.enabled',
      title: 'Create the Role',
      help: 'If off, you must grant its permissions yourself.',
    },
    {
      path: 'rbac.role.extraRules',
      title: 'Extra Role rules',
      help: 'For the control plane, in its namespace.',
      example: exampleRbacRules,
    },
    {
      path: 'rbac.clusterRole.enabled',
      title: 'Create the ClusterRole',
      help: 'If off, features that need it fail.',
      options: autoOrBooleanOptions,
    },
    {
      path: 'rbac.clusterRole.extraRules',
      title: 'Extra ClusterRole rules',
      help: 'For the control plane, in the whole host cluster.',
      example: exampleRbacRules,
    },
    {
      path: 'rbac.enableVolumeSnapshotRules.enabled',
      title: 'Permissions for volume snapshots',
      help: 'Requires a ClusterRole.',
      // Some charts have the setting without a default.
      options: ['', ...autoOrBooleanOptions],
    },
    {
      path: `${controlPlaneAccountPath}.name`,
      title: 'Control-plane service account',
      help: 'Empty: vc- followed by the release name.',
      format: 'dns-subdomain',
    },
    {
      path: `${controlPlaneAccountPath}.annotations`,
      title: 'Service account annotations',
      help: 'For example, a cloud role for the control plane.',
      example: yamlExamples.annotations,
    },
  ],
}

export const rarelyNeededAccessSections: readonly FormRow[] = [
  ingressSection,
  serviceSection,
  certificateNamesSection,
  kubeconfigSection,
  permissionsSection,
]
