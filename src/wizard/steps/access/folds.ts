import { isObject, type Json, type JsonObject, asList } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { findAccessMethod, readAddressText, listExtraSans } from './methods.ts'
import { extractAddress } from './address.ts'
import { beforeVersion, whenSettingIsTrue, getDottedValue } from '../../form/conditions.ts'
import { defineField } from '../../form/field.ts'
import type { ConfigCondition, FormRow, Lens } from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'

// The collapsible sections ("folds") of the Access step, for settings that few people need: Ingress, Service,
// certificate names, kubeconfig and RBAC.
//
// `defineField` takes the path, the title, the help, an example, and the condition under which the field is
// shown.

const servicePath = 'controlPlane.service'
const ingressPath = 'controlPlane.ingress'
const tlsPath = `${ingressPath}.spec.tls`
const tokenAccountPath = 'exportKubeConfig.serviceAccount'
const hostAccountPath = 'controlPlane.advanced.serviceAccount'

/** Holds if the Service has this type. */
export const hasServiceType =
  (type: string): ConfigCondition =>
  (_, { effective }) =>
    getDottedValue(effective, `${servicePath}.spec.type`) === type

const isNodePort = hasServiceType('NodePort')

/**
 * Holds if the node port needs its own field. For a NodePort Service, a port in the address of the API
 * already sets it.
 */
const asksNodePort: ConfigCondition = (config, view) =>
  isNodePort(config, view)
    ? extractAddress(readAddressText(view.effective))?.port == null
    : hasServiceType('LoadBalancer')(config, view)

const serviceFold: FormRow = {
  title: 'Service annotations and ports',
  entries: [
    defineField(
      `${servicePath}.annotations`,
      'Service annotations',
      'For the load balancer or ExternalDNS.',
      yamlExamples.annotations,
    ),
    defineField(`${servicePath}.labels`, 'Service labels', '', yamlExamples.labels),
    {
      path: `${servicePath}.httpsNodePort`,
      title: 'API node port',
      help: 'Usually 30000 to 32767. With 0, Kubernetes assigns one.',
      format: 'natural',
      when: asksNodePort,
    },
    {
      path: `${servicePath}.kubeletNodePort`,
      title: 'Kubelet proxy node port',
      help: 'Usually 30000 to 32767. With 0, Kubernetes assigns one.',
      format: 'natural',
      when: isNodePort,
    },
    defineField(
      `${servicePath}.spec.ports`,
      'Service ports',
      'Replaces all ports. Keep https, from 443 to 8443.',
      '- name: https\n  port: 443\n  targetPort: 8443',
    ),
  ],
}

/**
 * Lets a field edit the Secret or the first host of the first TLS entry. An entry without properties is
 * removed.
 */
const buildFirstTlsLens = (name: 'secretName' | 'hosts'): Lens => ({
  partName: name,
  type: 'string',
  read: (entries) => {
    const [first] = asList(entries)
    const value = isObject(first) ? first[name] : undefined
    return name === 'hosts' ? asList(value)[0] : value
  },
  write: (entries, part) => {
    const [first, ...otherEntries] = asList(entries)
    const { [name]: oldValue, ...otherProperties }: JsonObject = isObject(first) ? first : {}
    // `part` is the new text of the field, or undefined if it is empty. It replaces only the first host.
    const hosts = [...(part === undefined ? [] : [part]), ...asList(oldValue).slice(1)]
    const value = name === 'hosts' && hosts.length > 0 ? hosts : part
    const entry = value === undefined ? otherProperties : { ...otherProperties, [name]: value }
    const newEntries = Object.keys(entry).length > 0 ? [entry, ...otherEntries] : otherEntries
    return newEntries.length > 0 ? newEntries : undefined
  },
})

/** Holds if there are more TLS entries or hosts than the two simple fields can show. */
const hasMoreTls: ConfigCondition = (_, { effective }) => {
  const [first, second] = asList(getDottedValue(effective, tlsPath))
  return second !== undefined || (isObject(first) && asList(first['hosts']).length > 1)
}

const ingressFold: FormRow = {
  title: 'Ingress annotations and TLS',
  when: whenSettingIsTrue(`${ingressPath}.enabled`),
  entries: [
    defineField(
      `${ingressPath}.annotations`,
      'Ingress annotations',
      'The defaults are for ingress-nginx.',
      yamlExamples.annotations,
    ),
    defineField(`${ingressPath}.labels`, 'Ingress labels', '', yamlExamples.labels),
    {
      path: tlsPath,
      title: 'TLS Secret',
      help: 'If TLS ends at the Ingress, clients need a token.',
      format: 'dns-subdomain',
      lens: buildFirstTlsLens('secretName'),
    },
    {
      path: tlsPath,
      title: 'TLS host',
      help: 'Usually the address of the API.',
      lens: buildFirstTlsLens('hosts'),
    },
    defineField(tlsPath, 'TLS entries', '', '- hosts: [api.example.com]\n  secretName: api-tls', hasMoreTls),
    {
      path: `${ingressPath}.pathType`,
      title: 'Path type',
      help: 'Some controllers need Prefix.',
      options: ['ImplementationSpecific', 'Prefix', 'Exact'],
    },
  ],
}

/** Lists the extra names in the certificate, apart from the address of the API. */
function listOtherCertificateNames(effective: JsonObject): readonly Json[] {
  const apiHost = findAccessMethod(effective) && extractAddress(readAddressText(effective))?.host
  return listExtraSans(effective).filter((name) => name !== apiHost)
}

const namesFold: FormRow = {
  title: 'Other names in the certificate (SANs)',
  summarise: (_, { effective }) =>
    listOtherCertificateNames(effective)
      .map((name) => toTextOrFallback(name, ''))
      .join(', ') || t`none`,
  entries: [
    defineField(
      'controlPlane.proxy.extraSANs',
      'Extra SANs',
      'Clients reject the API under any other name.',
      '- api.example.com',
    ),
  ],
}

/** Since 0.24, `additionalSecrets` replaces `secret`, which still works. */
const usesOneSecret: ConfigCondition = (config, view) =>
  beforeVersion('0.24')(config, view) ||
  getDottedValue(view.minimalOverrides, 'exportKubeConfig.secret') !== undefined

const hasAccount: ConfigCondition = (_, { minimalOverrides }) =>
  getDottedValue(minimalOverrides, tokenAccountPath) !== undefined

const kubeconfigFold: FormRow = {
  title: 'Kubeconfig as a Secret',
  entries: [
    defineField(
      'exportKubeConfig.additionalSecrets',
      'Additional Secrets',
      'More kubeconfigs. Each needs its own server.',
      '- name: team-a-kubeconfig\n  namespace: team-a\n  server: https://my-vcluster.vcluster-my-vcluster',
    ),
    {
      path: 'exportKubeConfig.secret.name',
      title: 'Additional Secret name',
      help: 'A copy of the kubeconfig under this name.',
      format: 'dns-subdomain',
      when: usesOneSecret,
    },
    {
      path: 'exportKubeConfig.secret.namespace',
      title: 'Namespace of the Secret',
      help: 'Empty: the namespace of the virtual cluster.',
      format: 'dns-label',
      when: usesOneSecret,
    },
    defineField('exportKubeConfig.context', 'Context name', 'The name of the context in the kubeconfig.'),
    defineField(
      'exportKubeConfig.server',
      'Address of the API',
      'The server in the exported kubeconfig.',
      'https://my-vcluster.vcluster-my-vcluster',
      (_, { effective }) => findAccessMethod(effective) === undefined,
    ),
    {
      path: `${tokenAccountPath}.name`,
      title: 'Service account for a token',
      help: 'Its token replaces the client certificate.',
      format: 'dns-subdomain',
    },
    {
      path: `${tokenAccountPath}.namespace`,
      title: 'Service account namespace',
      help: 'Empty: kube-system.',
      format: 'dns-label',
      when: hasAccount,
    },
    defineField(
      `${tokenAccountPath}.clusterRole`,
      'Service account ClusterRole',
      'What the token may do in the virtual cluster.',
      'view',
      hasAccount,
    ),
    defineField('exportKubeConfig.insecure', 'Skip TLS verification', 'Clients then accept any certificate.'),
  ],
}

const exampleRbacRules = "- apiGroups: ['']\n  resources: [endpoints]\n  verbs: [get, list]"
const autoOrBooleanOptions = ['auto', 'true', 'false']

const permissionsFold: FormRow = {
  title: 'Permissions on the host cluster (RBAC)',
  entries: [
    defineField('rbac.role.enabled', 'Create the Role', 'If off, you must grant its permissions yourself.'),
    defineField(
      'rbac.role.extraRules',
      'Extra Role rules',
      'For the control plane, in its namespace.',
      exampleRbacRules,
    ),
    {
      path: 'rbac.clusterRole.enabled',
      title: 'Create the ClusterRole',
      help: 'If off, features that need it fail.',
      options: autoOrBooleanOptions,
    },
    defineField(
      'rbac.clusterRole.extraRules',
      'Extra ClusterRole rules',
      'For the control plane, in the whole host cluster.',
      exampleRbacRules,
    ),
    {
      path: 'rbac.enableVolumeSnapshotRules.enabled',
      title: 'Permissions for volume snapshots',
      help: 'Requires a ClusterRole.',
      // Some charts have the setting without a default.
      options: ['', ...autoOrBooleanOptions],
    },
    {
      path: `${hostAccountPath}.name`,
      title: 'Control-plane service account',
      help: 'Empty: vc- followed by the release name.',
      format: 'dns-subdomain',
    },
    defineField(
      `${hostAccountPath}.annotations`,
      'Service account annotations',
      'For example, a cloud role for the control plane.',
      yamlExamples.annotations,
    ),
  ],
}

export const accessFolds: readonly FormRow[] = [
  ingressFold,
  serviceFold,
  namesFold,
  kubeconfigFold,
  permissionsFold,
]
