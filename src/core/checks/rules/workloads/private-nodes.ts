import { t } from '../../../../i18n/index.ts'
import { type JsonObject, type Path, isObject, type Json } from '../../../text/json.ts'
import {
  isHostPort,
  listRequiredKubeOvnSettings,
  listSharedNodeFeatures,
} from '../../startup-validation/index.ts'
import { findDuplicateIndexes } from '../../../text/values/group-by.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// With "private nodes", a virtual cluster has its own worker machines instead of running its pods on the host
// cluster. These rules check their networks, their access to the API, their node pools, and the features that
// do not work with them.

const podCidrPath = splitDottedPath('networking.podCIDR')
const serviceCidrPath = splitDottedPath('networking.serviceCIDR')
const privateNodesEnabledPath = splitDottedPath('privateNodes.enabled')

/** Matches a range such as `10.96.0.0/12`. */
const isIpv4Range = (cidr: string): boolean => /^\d{1,3}(?:\.\d{1,3}){3}\/\d{1,2}$/.test(cidr)

const networkingExample = (networking: JsonObject): RuleExample => ({
  overrides: { privateNodes: { enabled: true }, networking },
})

export const privateNodeCidrRule: Rule = {
  id: 'private-nodes-cidr',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { from: '0.26' },
  title: 'Pod and Service IP ranges overlap',
  why: 'Pods and Services of private nodes need separate ranges. Otherwise traffic may go to the wrong destination.',
  docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
  check({ values }) {
    const pods = read.string(values, podCidrPath)
    const services = read.string(values, serviceCidrPath)
    if (!read.isTrue(values, privateNodesEnabledPath) || !isIpv4Range(pods) || !isIpv4Range(services))
      return []
    if (!containsIpRange(pods, services) && !containsIpRange(services, pods)) return []
    return [
      {
        paths: [podCidrPath, serviceCidrPath],
        message: t`Pods (${pods}) and Services (${services}) may get the same address: use separate ranges.`,
        fix: fix.toConfirm(
          t`Use the default ranges`,
          editValue.unset(podCidrPath),
          editValue.unset(serviceCidrPath),
        ),
      },
    ]
  },
  examples: {
    bad: [
      networkingExample({ podCIDR: '10.96.0.0/11', serviceCIDR: '10.100.0.0/16' }),
      networkingExample({ podCIDR: '10.99.0.0/32', serviceCIDR: '10.99.0.0/16' }),
      networkingExample({ podCIDR: '10.99.255.255/32', serviceCIDR: '10.99.0.0/16' }),
    ],
    good: [
      networkingExample({ podCIDR: '10.64.0.0/16', serviceCIDR: '10.100.0.0/16' }),
      {},
      networkingExample({ podCIDR: '10.99.0.0/16', serviceCIDR: '10.100.0.0/16' }),
      networkingExample({ podCIDR: '10.99.0.0/33', serviceCIDR: '10.99.0.0/16' }),
      networkingExample({ podCIDR: '10.99.0.256/32', serviceCIDR: '10.99.0.0/16' }),
    ],
  },
}

const ignoredPaths = ['sync', 'networking.replicateServices', 'sleep', 'sleepMode'].map(splitDottedPath)

const privateNodesExample = (otherOverrides: JsonObject = {}): RuleExample => ({
  overrides: { privateNodes: { enabled: true }, ...otherOverrides },
})

export const privateNodeLimitRules: readonly Rule[] = [
  {
    id: 'private-nodes-ignored',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { from: '0.26' },
    title: 'Private nodes ignore these settings',
    why: 'With private nodes, nothing is synced with the host cluster, Services are not replicated, and the virtual cluster does not sleep.',
    docs: ['loft-sh/vcluster-docs _fragments/private-nodes-limitations.mdx'],
    check({ values, overrides }) {
      if (!read.isTrue(values, privateNodesEnabledPath)) return []
      const configuredPaths = ignoredPaths.filter((path) => getAtPath(overrides, path) !== undefined)
      if (configuredPaths.length === 0) return []
      const names = configuredPaths.map((path) => path.join('.')).join(', ')
      const message =
        configuredPaths.length === 1
          ? t`With private nodes, ${names} has no effect.`
          : t`With private nodes, ${names} have no effect.`
      return [{ paths: configuredPaths, message }]
    },
    examples: {
      bad: [privateNodesExample({ sync: { toHost: { ingresses: { enabled: true } } } })],
      good: [privateNodesExample({}), {}],
    },
  },
]

const endpointPath = splitDottedPath('controlPlane.endpoint')
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const validationSource = 'loft-sh/vcluster pkg/config/validation.go@v0.36.1'
/**
 * Matches `a.example.com:443` and `[2001:db8::1]:443`. It is stricter than `isHostPort`, which tells what the
 * control plane accepts.
 */
const usableEndpointPattern = /^(\[[0-9a-f:]+\]|[^:/\s]+):\d{1,5}$/i

const hasPrivateNodes = ({ values }: Pick<RuleContext, 'values'>): boolean =>
  read.isTrue(values, privateNodesEnabledPath)

/** Finds the enabled features that private nodes do not support. */
function findConflictingFeatures({ values, chartMinor }: RuleContext): readonly Path[] {
  const switches = [
    ...listSharedNodeFeatures(chartMinor),
    ...(chartMinor <= 32 ? ['controlPlane.distro.k0s.enabled'] : []),
  ]
  return switches.map(splitDottedPath).filter((path) => read.isTrue(values, path))
}

const loadBalancerOverrides = { controlPlane: { service: { spec: { type: 'LoadBalancer' } } } }

export const privateNodeRules: readonly Rule[] = [
  {
    id: 'private-nodes-conflict',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { from: '0.26' },
    title: 'Not supported with private nodes',
    why: 'This setting relies on syncing to the host cluster, which private nodes do not use. The control plane exits at startup.',
    docs: [validationSource],
    check(context) {
      const conflicts = hasPrivateNodes(context) ? findConflictingFeatures(context) : []
      return conflicts.map((path) => ({
        paths: [path, privateNodesEnabledPath],
        message: t`${path.join('.')} does not work with private nodes.`,
        fix: fix.toConfirm(t`Disable it`, editValue.set(path, false)),
      }))
    },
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
    // The control plane starts with any text around the colon, but no node can use it.
    severity: (context) =>
      hasPrivateNodes(context) && isHostPort(read.string(context.values, endpointPath)) ? 'warning' : 'error',
    versions: { from: '0.26' },
    title: 'Invalid control-plane endpoint',
    why: 'Private nodes reach the API at this host:port. The control plane exits if the port is missing, or if private nodes are disabled.',
    docs: [validationSource],
    check(context) {
      const endpoint = read.string(context.values, endpointPath)
      if (endpoint === '') return []
      if (!hasPrivateNodes(context))
        return [
          {
            paths: [endpointPath, privateNodesEnabledPath],
            message: t`controlPlane.endpoint is only for private nodes.`,
            fix: fix.safe(t`Remove the endpoint`, editValue.unset(endpointPath)),
          },
        ]
      if (usableEndpointPattern.test(endpoint)) return []
      return [{ paths: [endpointPath], message: t`"${endpoint}" is not of the form host:port.` }]
    },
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
    check(context) {
      const { values } = context
      const isClusterIp = (read.string(values, serviceTypePath) || 'ClusterIP') === 'ClusterIP'
      const otherAccessSwitches = [
        'controlPlane.ingress.enabled',
        'controlPlane.tlsRoute.enabled',
        'controlPlane.advanced.kubeVip.enabled',
        'privateNodes.vpn.enabled',
        'controlPlane.standalone.enabled',
      ]
      if (!hasPrivateNodes(context) || !isClusterIp || read.string(values, endpointPath) !== '') return []
      if (otherAccessSwitches.some((path) => read.isTrue(values, splitDottedPath(path)))) return []
      return [
        {
          paths: [serviceTypePath, privateNodesEnabledPath],
          message: t`The API has only a ClusterIP, which private nodes cannot reach.`,
          fix: fix.toConfirm(t`Use a load balancer`, editValue.set(serviceTypePath, 'LoadBalancer')),
        },
      ]
    },
    examples: { bad: [privateNodesExample()], good: [privateNodesExample(loadBalancerOverrides), {}] },
  },
]

const autoNodesPath = splitDottedPath('privateNodes.autoNodes')
const poolKinds = ['static', 'dynamic']
const operators = ['', 'In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt', 'GtOrEq', 'LtOrEq']

interface Pool {
  readonly path: Path
  readonly item: Json
}

const readPools = (values: JsonObject, parentPath: Path): readonly Pool[] =>
  poolKinds.flatMap((kind) =>
    read
      .list(values, [...parentPath, kind])
      .map((item, index) => ({ item, path: [...parentPath, kind, String(index)] })),
  )

/** Since 0.30, pools are grouped by provider. Before, each pool sets its provider. */
function listPools({ values }: RuleContext): readonly Pool[] {
  const providers = getAtPath(values, autoNodesPath)
  if (isObject(providers)) return readPools(values, autoNodesPath)
  return read
    .list(values, autoNodesPath)
    .flatMap((_, index) => readPools(values, [...autoNodesPath, String(index)]))
}

function checkProviders({ values }: RuleContext): readonly RawFinding[] {
  const providers = read.list(values, autoNodesPath)
  const repeatedIndexes = findDuplicateIndexes(providers, (item) => read.string(item, ['provider']))
  return providers.flatMap((item, index) => {
    const name = read.string(item, ['provider'])
    const providerPaths = [[...autoNodesPath, String(index), 'provider']]
    if (name === '') return [{ paths: providerPaths, message: t`Node pools need a provider.` }]
    return repeatedIndexes.has(index)
      ? [{ paths: providerPaths, message: t`The provider ${name} is listed twice: merge its pools.` }]
      : []
  })
}

function describeSelectorFault(item: Json): string | null {
  for (const term of [...read.list(item, ['nodeTypeSelector']), ...read.list(item, ['requirements'])]) {
    if (read.string(term, ['property']) === '') return t`a term of its selector has no property`
    const operator = read.string(term, ['operator'])
    if (!operators.includes(operator)) return t`"${operator}" is not a valid operator`
  }
  return null
}

function checkPools(context: RuleContext): readonly RawFinding[] {
  const pools = listPools(context)
  const repeatedIndexes = findDuplicateIndexes(pools, ({ item }) => read.string(item, ['name']))
  return pools.flatMap(({ item, path }, index): readonly RawFinding[] => {
    const name = read.string(item, ['name'])
    if (name === '') return [{ paths: [[...path, 'name']], message: t`A node pool needs a name.` }]
    if (repeatedIndexes.has(index))
      return [{ paths: [[...path, 'name']], message: t`Two node pools are called ${name}.` }]
    if ((read.number(item, ['quantity']) ?? 0) < 0) {
      const quantityPath = [...path, 'quantity']
      const suggestedFix = fix.safe(t`Use 0 nodes`, editValue.set(quantityPath, 0))
      return [
        {
          paths: [quantityPath],
          message: t`The pool ${name} cannot have fewer than 0 nodes.`,
          fix: suggestedFix,
        },
      ]
    }
    const fault = describeSelectorFault(item)
    return fault === null ? [] : [{ paths: [path], message: t`The node pool ${name} is invalid: ${fault}.` }]
  })
}

const autoNodesExample = (providers: readonly JsonObject[]): RuleExample => ({
  chart: '0.36',
  overrides: { privateNodes: { enabled: true, autoNodes: providers } },
})
const samplePool = { name: 'small', quantity: 1 }

export const autoNodesRule: Rule = {
  id: 'private-nodes-autonodes',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  versions: { from: '0.28' },
  title: 'Invalid node pools',
  why: 'Each group needs a unique provider, and each pool a unique name. Otherwise the control plane exits at startup.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
  check: (context) =>
    read.isTrue(context.values, privateNodesEnabledPath)
      ? [...checkProviders(context), ...checkPools(context)]
      : [],
  examples: {
    bad: [
      autoNodesExample([{ provider: '', static: [samplePool] }]),
      autoNodesExample([
        { provider: 'aws', static: [samplePool] },
        { provider: 'aws', static: [{ ...samplePool, name: 'big' }] },
      ]),
      autoNodesExample([{ provider: 'aws', static: [samplePool, samplePool] }]),
      autoNodesExample([{ provider: 'aws', static: [{ ...samplePool, quantity: -1 }] }]),
      {
        chart: '0.28',
        overrides: {
          privateNodes: {
            enabled: true,
            autoNodes: { static: [{ ...samplePool, provider: 'aws', name: '' }] },
          },
        },
      },
    ],
    good: [autoNodesExample([{ provider: 'aws', static: [samplePool], dynamic: [{ name: 'big' }] }]), {}],
  },
}

const kubeOvnPath = splitDottedPath('controlPlane.advanced.cloudControllerManager.kubeOvn')

const kubeOvnExample = (
  settings: JsonObject,
  otherOverrides: JsonObject = { privateNodes: { enabled: true } },
): RuleExample => ({
  chart: '0.37',
  ...ruleExample.controlPlane(
    { advanced: { cloudControllerManager: { kubeOvn: { enabled: true, ...settings } } } },
    otherOverrides,
  ),
})
const subnets = { vpc: 'team', loadBalancers: { externalSubnet: 'out' } }

export const kubeOvnSetupRule: Rule = {
  id: 'kube-ovn-setup',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  versions: { from: '0.37' },
  title: 'Incomplete Kube-OVN settings',
  why: 'Kube-OVN needs private nodes, a VPC and subnets. Otherwise the control plane exits at startup.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.37.0-rc.1'],
  check({ values }) {
    if (!read.isTrue(values, [...kubeOvnPath, 'enabled'])) return []
    if (!read.isTrue(values, privateNodesEnabledPath))
      return [
        {
          paths: [[...kubeOvnPath, 'enabled'], privateNodesEnabledPath],
          message: t`Kube-OVN works with private nodes only.`,
        },
      ]
    return listRequiredKubeOvnSettings(values)
      .filter((path) => read.string(values, splitDottedPath(path)) === '')
      .map((path) => ({ paths: [splitDottedPath(path)], message: t`Kube-OVN needs ${path}.` }))
  },
  examples: {
    bad: [
      kubeOvnExample({}),
      kubeOvnExample(subnets, {}),
      kubeOvnExample({ ...subnets, podRoutes: { enabled: true } }),
    ],
    good: [kubeOvnExample(subnets), {}],
  },
}
