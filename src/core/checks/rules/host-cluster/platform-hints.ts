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
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { findContradictingPlatform } from '../../../cluster/host/find-platform.ts'
import { platformTitles } from '../../../cluster/host/platform-titles.ts'

// These rules give hints about the platform of the host cluster, such as GKE or k3s: components that it
// lacks, and upgrades that it makes automatically.

const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const servicePortsPath = splitDottedPath('controlPlane.service.spec.ports')
const ingressEnabledPath = splitDottedPath('controlPlane.ingress.enabled')
const ingressClassPath = splitDottedPath('controlPlane.ingress.spec.ingressClassName')

/**
 * Matches the names of Ingress classes that may stand for ingress-nginx: `nginx`, and `webapprouting` on AKS.
 */
const nginxClassPattern = /nginx|webapprouting/
const maxListedClasses = 5
const httpsPort = 443

export const platformHintRules: readonly Rule[] = [
  {
    id: 'platform-mismatch',
    severity: 'warning',
    requiredHostFacts: ['platform'],
    title: 'The nodes belong to another platform',
    why: 'Storage classes and node labels follow the chosen platform. Either that choice is wrong, or kubectl used another cluster.',
    docs: ['https://kubernetes.io/docs/tasks/access-application-cluster/configure-access-multiple-clusters/'],
    check({ cluster, host }) {
      const platform = findContradictingPlatform(cluster.platform, host)
      if (!platform || !cluster.platform) return []
      const title = platformTitles[platform]
      return [
        {
          paths: [],
          configField: 'cluster.platform',
          message: t`You chose ${platformTitles[cluster.platform]}, but the nodes are those of ${title}. Change the platform, or check the context of kubectl.`,
          fix: { kind: 'confirm', title: t`Use ${title}`, patch: { cluster: { platform } } },
        },
      ]
    },
    examples: {
      bad: [{ cluster: { platform: 'gke' }, host: { platform: 'eks' } }],
      good: [
        { cluster: { platform: 'eks' }, host: { platform: 'eks' } },
        { cluster: { platform: 'talos' }, host: { platform: 'bare-metal' } },
        { cluster: { platform: 'aks' }, host: { platform: 'other' } },
        { cluster: { platform: 'bare-metal' }, host: { platform: 'k3s' } },
      ],
    },
  },
  {
    id: 'gke-auto-upgrade',
    severity: 'info',
    title: 'GKE upgrades the host cluster automatically',
    why: 'Later versions of Kubernetes are untested, but usually work.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/maintenance-windows-and-exclusions'],
    check({ cluster: { platform, kubeVersion }, catalog }) {
      const [, newestTestedVersion] = getTestedKubernetesRange(catalog.minor) ?? []
      if (platform !== 'gke' || kubeVersion === null || !newestTestedVersion) return []
      if (isOlderKubernetesVersion(kubeVersion, newestTestedVersion)) return []
      const message = t`GKE upgrades automatically beyond ${newestTestedVersion}, the latest tested version. A maintenance exclusion delays that.`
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
    check: checkNginxAvailable,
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
    check(context) {
      const isLoadBalancer = read.string(context.values, serviceTypePath) === 'LoadBalancer'
      if (!isLoadBalancer) return []
      const message = explainMissingAddress(context)
      return message === null ? [] : [{ paths: [serviceTypePath], message }]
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

/** Reports an Ingress that is meant for ingress-nginx, on a host cluster that does not seem to have it. */
function checkNginxAvailable({ values, cluster, host }: RuleContext): readonly RawFinding[] {
  const className = read.string(values, ingressClassPath)
  const needsNginx = read.isTrue(values, ingressEnabledPath) && mayStandForNginx(className)
  if (!needsNginx) return []

  const hostIngressClasses = host?.ingressClasses
  if (!hostIngressClasses) {
    // The Ingress classes of the host cluster are unknown, so we judge by the platform that the user has
    // stated.
    const message = describeMissingNginx(cluster)
    return message === null ? [] : [{ paths: [ingressEnabledPath], message }]
  }

  // Other rules report a named class that is missing, and a host cluster without any class.
  const hasNamedClass = className !== ''
  if (hasNamedClass || hostIngressClasses.length === 0) return []
  if (hostIngressClasses.some(mayStandForNginx)) return []
  // The fixed words are interpolated, so that this text shares its translation with the texts for other
  // classes.
  const missingText = t`The host cluster has no ${'IngressClass'} ${'nginx'}.`
  const existingText = t`It has ${hostIngressClasses.slice(0, maxListedClasses).join(', ')}.`
  const message = `${missingText} ${existingText}`
  return [{ paths: [ingressEnabledPath], title: t`No Ingress class for nginx`, message }]
}

/** An Ingress without a class counts too, because the chart's annotations are written for ingress-nginx. */
function mayStandForNginx(className: string): boolean {
  return className === '' || nginxClassPattern.test(className)
}

/**
 * Says that the platform has no ingress-nginx, which the chart's annotations are written for. Returns null if
 * the platform may have it.
 */
function describeMissingNginx({ platform, kubeVersion }: StatedClusterFacts): string | null {
  // The class is null for a platform without an Ingress controller, and undefined if the facts do not say.
  // The facts name only classes other than nginx, such as `traefik`.
  const builtInClass = getPlatformFacts(platform).builtInIngressClass
  const hasNoController = builtInClass === null
  if (hasNoController) return t`This platform includes no Ingress controller: install one first.`
  const isBuiltInClassKnown = builtInClass !== undefined
  if (isBuiltInClassKnown)
    return t`This platform includes the Ingress class ${builtInClass}, but not ingress-nginx.`

  const hasDroppedNginx = platform === 'rke2' || platform === 'aks'
  const firstVersionWithoutNginx = firstKubernetesVersions.withoutIngressNginx
  if (!hasDroppedNginx || isOlderKubernetesVersion(kubeVersion, firstVersionWithoutNginx)) return null
  const platformName = platform === 'rke2' ? 'RKE2' : 'AKS Automatic'
  return t`Since ${firstVersionWithoutNginx}, new clusters of ${platformName} no longer include ingress-nginx.`
}

/**
 * Says why a LoadBalancer Service may get no address: the platform has no load balancer, or its port is
 * taken. Returns null if neither is expected.
 */
function explainMissingAddress({ values, cluster }: RuleContext): string | null {
  if (getPlatformFacts(cluster.platform).hasBuiltInLoadBalancer === false) {
    return t`This platform includes no load balancer: install one first, such as MetalLB.`
  }
  const customPorts = read.list(values, servicePortsPath).map((port) => read.number(port, ['port']))
  // Without custom ports, the Service of the chart uses port 443.
  const usesHttpsPort = customPorts.length === 0 || customPorts.includes(httpsPort)
  if (cluster.platform === 'k3s' && usesHttpsPort) {
    return t`On k3s, only one load balancer can use port 443 of a node, and Traefik does by default.`
  }
  return null
}

function loadBalancerExample(cluster: Partial<StatedClusterFacts>): RuleExample {
  return { ...ruleExample.controlPlane({ service: { spec: { type: 'LoadBalancer' } } }), cluster }
}

function ingressExample(cluster: Partial<StatedClusterFacts>): RuleExample {
  return { ...ruleExample.controlPlane({ ingress: { enabled: true, host: 'a.example.com' } }), cluster }
}

function k3sPortExample(port: number): RuleExample {
  const spec = { type: 'LoadBalancer', ports: [{ name: 'https', port, targetPort: 8443 }] }
  return { ...ruleExample.controlPlane({ service: { spec } }), cluster: { platform: 'k3s' } }
}
