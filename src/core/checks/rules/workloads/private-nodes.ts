import { t } from '../../../../i18n/index.ts'
import { type JsonObject } from '../../../text/json.ts'
import { isHostPort, listSharedNodeSwitchPaths } from '../../startup-validation/index.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Severity } from '../../../cluster/topology/severity.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// With private nodes, a virtual cluster has its own worker machines instead of running its pods on the host
// cluster. These rules report the settings that do not work with them, and check that the nodes can reach the
// API.

const privateNodesEnabledPath = splitDottedPath('privateNodes.enabled')
const endpointPath = splitDottedPath('controlPlane.endpoint')
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const pathsIgnoredWithPrivateNodes = ['sync', 'networking.replicateServices', 'sleep', 'sleepMode'].map(
  splitDottedPath,
)
/** Each of these switches makes the API reachable without a load balancer or node ports. */
const apiAccessSwitches = [
  'controlPlane.ingress.enabled',
  'controlPlane.tlsRoute.enabled',
  'controlPlane.advanced.kubeVip.enabled',
  'privateNodes.vpn.enabled',
  'controlPlane.standalone.enabled',
]
/** Later charts have only the distribution k8s. */
const lastMinorWithOtherDistros = 32
/** Matches `a.example.com:443` and `[2001:db8::1]:443`. */
const usableEndpointPattern = /^(\[[0-9a-f:]+\]|[^:/\s]+):\d{1,5}$/i
const validationSource = 'loft-sh/vcluster pkg/config/validation.go@v0.36.1'

// Data for the examples of the rules.
const loadBalancerOverrides = { controlPlane: { service: { spec: { type: 'LoadBalancer' } } } }

export const privateNodeIgnoredSettingRules: readonly Rule[] = [
  {
    id: 'private-nodes-ignored',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { from: '0.26' },
    title: 'Private nodes ignore these settings',
    why: 'With private nodes, nothing is synced with the host cluster, Services are not replicated, and the virtual cluster does not sleep.',
    docs: ['loft-sh/vcluster-docs _fragments/private-nodes-limitations.mdx'],
    check: checkIgnoredSettings,
    examples: {
      bad: [privateNodesExample({ sync: { toHost: { ingresses: { enabled: true } } } })],
      good: [privateNodesExample({}), {}],
    },
  },
]

export const privateNodeRules: readonly Rule[] = [
  {
    id: 'private-nodes-conflict',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { from: '0.26' },
    stops: 'api',
    title: 'Not supported with private nodes',
    why: 'This setting relies on syncing to the host cluster, which private nodes do not use. The control plane exits at startup.',
    docs: [validationSource],
    check: checkUnsupportedFeatures,
    examples: {
      bad: [
        privateNodesExample({ controlPlane: { coredns: { embedded: true } } }),
        privateNodesExample({ integrations: { metricsServer: { enabled: true } } }),
        {
          ...privateNodesExample({ experimental: { isolatedControlPlane: { enabled: true } } }),
          chart: '0.27',
        },
        { ...privateNodesExample({ controlPlane: { distro: { k3s: { enabled: true } } } }), chart: '0.32' },
      ],
      good: [privateNodesExample(), ruleExample.controlPlane({ coredns: { embedded: true } })],
    },
  },
  {
    id: 'private-nodes-endpoint',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: getEndpointSeverity,
    versions: { from: '0.26' },
    stops: 'api',
    title: 'Invalid control-plane endpoint',
    why: 'Private nodes reach the API at this host:port. The control plane exits if the port is missing, or if private nodes are disabled.',
    docs: [validationSource],
    check: checkEndpoint,
    examples: {
      bad: [
        privateNodesExample({ controlPlane: { endpoint: 'https://a.example.com' } }),
        ruleExample.controlPlane({ endpoint: 'a.example.com:443' }),
      ],
      good: [privateNodesExample({ controlPlane: { endpoint: 'a.example.com:443' } }), {}],
    },
  },
  {
    id: 'private-nodes-reach',
    severity: 'warning',
    versions: { from: '0.26' },
    title: 'Private nodes cannot reach the API',
    why: 'They are outside the host cluster. They need a load balancer, node ports, an Ingress or kube-vip.',
    docs: ['loft-sh/vcluster-docs deploy/worker-nodes/private-nodes'],
    check: checkApiAccess,
    examples: { bad: [privateNodesExample()], good: [privateNodesExample(loadBalancerOverrides), {}] },
  },
]

function checkIgnoredSettings({ values, overrides }: RuleContext): readonly RawFinding[] {
  if (!hasPrivateNodes(values)) return []
  const configuredPaths = pathsIgnoredWithPrivateNodes.filter(
    (path) => getAtPath(overrides, path) !== undefined,
  )
  if (configuredPaths.length === 0) return []
  const formattedPaths = configuredPaths.map((path) => path.join('.')).join(', ')
  const message =
    configuredPaths.length === 1
      ? t`With private nodes, ${formattedPaths} has no effect.`
      : t`With private nodes, ${formattedPaths} have no effect.`
  return [{ paths: configuredPaths, message }]
}

function checkUnsupportedFeatures({ values, chartMinor }: RuleContext): readonly RawFinding[] {
  if (!hasPrivateNodes(values)) return []
  // These switches need shared nodes. The list includes k3s for older charts, but not k0s.
  const dottedSwitchPaths = [...listSharedNodeSwitchPaths(chartMinor)]
  if (chartMinor <= lastMinorWithOtherDistros) dottedSwitchPaths.push('controlPlane.distro.k0s.enabled')
  const enabledSwitchPaths = dottedSwitchPaths
    .map(splitDottedPath)
    .filter((path) => read.isTrue(values, path))
  return enabledSwitchPaths.map((path) => ({
    paths: [path, privateNodesEnabledPath],
    message: t`${path.join('.')} does not work with private nodes.`,
    fix: fix.toConfirm(t`Disable it`, editValue.set(path, false)),
  }))
}

/**
 * An endpoint that no node can use is only a warning if the control plane still starts. It does so whenever
 * it can split the text at a colon, because it validates neither the host nor the port.
 */
function getEndpointSeverity({ values }: RuleContext): Severity {
  const canControlPlaneStart = hasPrivateNodes(values) && isHostPort(read.string(values, endpointPath))
  return canControlPlaneStart ? 'warning' : 'error'
}

function checkEndpoint({ values }: RuleContext): readonly RawFinding[] {
  const endpoint = read.string(values, endpointPath)
  if (endpoint === '') return []
  if (!hasPrivateNodes(values)) {
    return [
      {
        paths: [endpointPath, privateNodesEnabledPath],
        message: t`controlPlane.endpoint is only for private nodes.`,
        fix: fix.safe(t`Remove the endpoint`, editValue.unset(endpointPath)),
      },
    ]
  }
  if (usableEndpointPattern.test(endpoint)) return []
  return [{ paths: [endpointPath], message: t`"${endpoint}" is not of the form host:port.` }]
}

function checkApiAccess({ values }: RuleContext): readonly RawFinding[] {
  if (!hasPrivateNodes(values)) return []
  const serviceType = read.string(values, serviceTypePath) || 'ClusterIP'
  const hasEndpoint = read.string(values, endpointPath) !== ''
  const hasOtherAccess = apiAccessSwitches.some((dottedPath) =>
    read.isTrue(values, splitDottedPath(dottedPath)),
  )
  if (serviceType !== 'ClusterIP' || hasEndpoint || hasOtherAccess) return []
  return [
    {
      paths: [serviceTypePath, privateNodesEnabledPath],
      message: t`The API has only a ClusterIP, which private nodes cannot reach.`,
      fix: fix.toConfirm(t`Use a load balancer`, editValue.set(serviceTypePath, 'LoadBalancer')),
    },
  ]
}

function privateNodesExample(otherOverrides: JsonObject = {}): RuleExample {
  return { overrides: { privateNodes: { enabled: true }, ...otherOverrides } }
}
