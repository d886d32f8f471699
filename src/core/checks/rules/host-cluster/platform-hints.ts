import { t } from '../../../../i18n/index.ts'
import type { StatedClusterFacts } from '../../../config.ts'
import {
  firstKubernetesVersions,
  isOlderKubernetesVersion,
  getPlatformFacts,
} from '../../../chart/facts/platform.ts'
import { getTestedKubernetesRange } from '../../../chart/facts/support.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'

// These rules give hints about the platform of the host cluster, such as GKE or k3s: components that it
// lacks, and upgrades that it makes automatically.

const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const servicePortsPath = splitDottedPath('controlPlane.service.spec.ports')
const ingressEnabledPath = splitDottedPath('controlPlane.ingress.enabled')
const ingressClassPath = splitDottedPath('controlPlane.ingress.spec.ingressClassName')

/**
 * Says that the platform has no ingress-nginx, which the chart's annotations are written for. Returns null if
 * it may have it.
 */
function describeMissingNginx({ platform, kubeVersion }: StatedClusterFacts): string | null {
  const since = firstKubernetesVersions.withoutNginx
  // Null means that the platform has no Ingress controller, and undefined that we do not know.
  const builtInClass = getPlatformFacts(platform).ingressClass
  if (builtInClass === null) return t`This platform includes no Ingress controller: install one first.`
  if (builtInClass !== undefined)
    return t`This platform includes the Ingress class ${builtInClass}, but not ingress-nginx.`
  if ((platform !== 'rke2' && platform !== 'aks') || isOlderKubernetesVersion(kubeVersion, since)) return null
  const name = platform === 'rke2' ? 'RKE2' : 'AKS Automatic'
  return t`Since ${since}, new clusters of ${name} no longer include ingress-nginx.`
}

const loadBalancerExample = (cluster: Partial<StatedClusterFacts>): RuleExample => ({
  ...ruleExample.controlPlane({ service: { spec: { type: 'LoadBalancer' } } }),
  cluster,
})
const ingressExample = (cluster: Partial<StatedClusterFacts>): RuleExample => ({
  ...ruleExample.controlPlane({ ingress: { enabled: true, host: 'a.example.com' } }),
  cluster,
})
const k3sPortExample = (port: number): RuleExample => ({
  ...ruleExample.controlPlane({
    service: { spec: { type: 'LoadBalancer', ports: [{ name: 'https', port, targetPort: 8443 }] } },
  }),
  cluster: { platform: 'k3s' },
})

export const platformHintRules: readonly Rule[] = [
  {
    id: 'gke-auto-upgrade',
    severity: 'info',
    title: 'GKE upgrades the host cluster automatically',
    why: 'Later versions of Kubernetes are untested, but usually work.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/maintenance-windows-and-exclusions'],
    check({ cluster: { platform, kubeVersion }, catalog }) {
      const [, newest] = getTestedKubernetesRange(catalog.minor) ?? []
      if (platform !== 'gke' || kubeVersion === null || !newest) return []
      if (isOlderKubernetesVersion(kubeVersion, newest)) return []
      const message = t`GKE upgrades automatically beyond ${newest}, the latest tested version. A maintenance exclusion delays that.`
      return [{ paths: [], configField: 'cluster.kubeVersion', message }]
    },
    examples: {
      bad: [{ chart: '0.38', cluster: { platform: 'gke', kubeVersion: '1.36' } }],
      good: [{ chart: '0.38', cluster: { platform: 'gke', kubeVersion: '1.35' } }],
    },
  },
  {
    id: 'ingress-controller-missing',
    severity: 'info',
    title: 'The Ingress may have no controller',
    why: 'Another controller ignores the annotations for ingress-nginx, and needs its own setting for TLS passthrough.',
    docs: ['rancher/rke2-docs docs/reference/ingress_migration.md'],
    check({ values, cluster, host }) {
      // An empty class name may stand for ingress-nginx too. `webapprouting` is the one of AKS.
      const nginxClassPattern = /^$|nginx|webapprouting/
      const className = read.string(values, ingressClassPath)
      if (!read.isTrue(values, ingressEnabledPath) || !nginxClassPattern.test(className)) return []
      const classes = host?.ingressClasses
      if (!classes) {
        const message = describeMissingNginx(cluster)
        return message === null ? [] : [{ paths: [ingressEnabledPath], message }]
      }
      // Other rules report a named class that is missing, and a host cluster without any.
      if (className !== '' || classes.length === 0 || classes.some((name) => nginxClassPattern.test(name)))
        return []
      const message = `${t`The host cluster has no ${'IngressClass'} ${'nginx'}.`} ${t`It has ${classes.slice(0, 5).join(', ')}.`}`
      return [{ paths: [ingressEnabledPath], title: t`No Ingress class for nginx`, message }]
    },
    examples: {
      bad: [
        ingressExample({ platform: 'k3s' }),
        ingressExample({ platform: 'rke2' }),
        ingressExample({ platform: 'talos' }),
      ],
      good: [ingressExample({ platform: 'rke2', kubeVersion: '1.35' }), { cluster: { platform: 'k3s' } }],
    },
  },
  {
    id: 'lb-missing',
    severity: 'info',
    title: 'The Service may get no address',
    why: 'Kubernetes itself provides no load balancers.',
    docs: [
      'https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer',
      'https://docs.k3s.io/networking/networking-services',
    ],
    check({ values, cluster }) {
      if (read.string(values, serviceTypePath) !== 'LoadBalancer') return []
      if (getPlatformFacts(cluster.platform).hasLoadBalancer === false) {
        const message = t`This platform includes no load balancer: install one first, such as MetalLB.`
        return [{ paths: [serviceTypePath], message }]
      }
      const ports = read.list(values, servicePortsPath).map((port) => read.number(port, ['port']))
      if (cluster.platform !== 'k3s' || (ports.length > 0 && !ports.includes(443))) return []
      const message = t`On k3s, only one load balancer can use port 443 of a node, and Traefik does by default.`
      return [{ paths: [serviceTypePath], message }]
    },
    examples: {
      bad: [
        loadBalancerExample({ platform: 'rke2' }),
        loadBalancerExample({ platform: 'talos' }),
        loadBalancerExample({ platform: 'k3s' }),
        k3sPortExample(443),
      ],
      good: [loadBalancerExample({ platform: 'gke' }), k3sPortExample(444)],
    },
  },
]
