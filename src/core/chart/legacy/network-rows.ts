import { t } from '../../../i18n/index.ts'
import { type LegacyRow, legacyConversions } from './row.ts'

// Converts the Service, ingress and DNS values of the charts before 0.20.
//
// Each row moves the value of an old key (`from`) to the first key in `to` that the new chart has. `convert`
// changes the value on the way, and `hint` is shown to the user. `dropReason` says why the value is dropped
// if there is no `to`, or if the new chart cannot take the value. A value that equals `oldDefault` is dropped
// silently.
//
// Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31.

const { keepIfPositive, keepIfTrue } = legacyConversions

const servicePath = 'controlPlane.service'
const ingressPath = 'controlPlane.ingress'
const coreDnsPath = 'controlPlane.coredns'

export const networkRows: readonly LegacyRow[] = [
  { from: 'service.type', to: [`${servicePath}.spec.type`] },
  { from: 'service.externalIPs', to: [`${servicePath}.spec.externalIPs`] },
  { from: 'service.externalTrafficPolicy', to: [`${servicePath}.spec.externalTrafficPolicy`] },
  buildLoadBalancerRow('loadBalancerIP', `${servicePath}.spec.loadBalancerIP`),
  buildLoadBalancerRow('loadBalancerSourceRanges', `${servicePath}.spec.loadBalancerSourceRanges`),
  buildLoadBalancerRow('loadBalancerClass', `${servicePath}.spec.loadBalancerClass`),
  buildLoadBalancerRow('loadBalancerAnnotations', `${servicePath}.annotations`),
  { from: 'service.httpsNodePort', to: [`${servicePath}.httpsNodePort`] },
  { from: 'service.kubeletNodePort', to: [`${servicePath}.kubeletNodePort`] },

  { from: 'ingress.enabled', to: [`${ingressPath}.enabled`] },
  { from: 'ingress.pathType', to: [`${ingressPath}.pathType`] },
  { from: 'ingress.host', to: [`${ingressPath}.host`] },
  { from: 'ingress.annotations', to: [`${ingressPath}.annotations`] },
  { from: 'ingress.ingressClassName', to: [`${ingressPath}.spec.ingressClassName`] },
  { from: 'ingress.tls', to: [`${ingressPath}.spec.tls`] },
  { from: 'ingress.apiVersion', dropReason: () => t`The chart supports only one version of this API.` },

  { from: 'coredns.enabled', to: [`${coreDnsPath}.enabled`] },
  { from: 'coredns.integrated', to: [`${coreDnsPath}.embedded`] },
  { from: 'coredns.fallback', to: ['policies.networkPolicy.fallbackDns'] },
  { from: 'coredns.replicas', to: [`${coreDnsPath}.deployment.replicas`], convert: keepIfPositive },
  { from: 'coredns.nodeSelector', to: [`${coreDnsPath}.deployment.nodeSelector`] },
  { from: 'coredns.image', to: [`${coreDnsPath}.deployment.image`] },
  { from: 'coredns.resources', to: [`${coreDnsPath}.deployment.resources`] },
  { from: 'coredns.podAnnotations', to: [`${coreDnsPath}.deployment.pods.annotations`] },
  { from: 'coredns.podLabels', to: [`${coreDnsPath}.deployment.pods.labels`] },
  { from: 'coredns.config', to: [`${coreDnsPath}.overwriteConfig`] },
  { from: 'coredns.manifests', to: [`${coreDnsPath}.overwriteManifests`] },
  { from: 'coredns.service.type', to: [`${coreDnsPath}.service.spec.type`] },
  { from: 'coredns.service.externalIPs', to: [`${coreDnsPath}.service.spec.externalIPs`] },
  {
    from: 'coredns.service.externalTrafficPolicy',
    to: [`${coreDnsPath}.service.spec.externalTrafficPolicy`],
  },
  { from: 'coredns.service.annotations', to: [`${coreDnsPath}.service.annotations`] },
  {
    from: 'coredns.plugin.enabled',
    dropReason: () => t`Define these rules in networking.resolveDNS.`,
    oldDefault: false,
  },
  {
    from: 'coredns.plugin.config',
    dropReason: () => t`DNS rules have a different format in networking.resolveDNS.`,
  },

  { from: 'fallbackHostDns', to: ['networking.advanced.fallbackHostCluster'] },
  { from: 'mapServices.fromVirtual', to: ['networking.replicateServices.toHost'] },
  { from: 'mapServices.fromHost', to: ['networking.replicateServices.fromHost'] },
  {
    from: 'multiNamespaceMode.enabled',
    to: ['sync.toHost.namespaces.enabled', 'experimental.multiNamespaceMode.enabled'],
    convert: keepIfTrue,
    hint: () => t`Charts since 0.26 also require namespace mappings: sync.toHost.namespaces.mappings.`,
  },
  {
    from: 'serviceCIDR',
    dropReason: () =>
      t`The Service IP range is detected automatically, unless networking.serviceCIDR is set.`,
  },
]

function buildLoadBalancerRow(serviceKey: string, newKey: string): LegacyRow {
  return {
    from: `service.${serviceKey}`,
    to: [newKey],
    condition: {
      path: 'service.type',
      requiredValue: 'LoadBalancer',
      dropReason: () => t`The old chart used this only for Services of type LoadBalancer.`,
    },
  }
}
