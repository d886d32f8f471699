import { t } from '../../../i18n/index.ts'
import { blockedDestinations, type Destination } from '../../cluster/topology/destinations.ts'
import { dnsEgress } from '../../chart/facts/cloud-networks.ts'
import { defects, hasDefect } from '../../chart/facts/defects.ts'
import { dataSourceOf } from '../../cluster/topology/data-source.ts'
import { hostDocuments } from '../../cluster/topology/host-manifests.ts'
import { paths } from '../../cluster/topology/paths.ts'
import { controlPlaneEnv } from '../../cluster/topology/proxy.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import type { Example, Problem, Rule, RuleContext } from './rule.ts'
import { addHostManifest, editList, fix } from './fixes.ts'
import { withFixedIn } from './wording.ts'

const enabled = pathOf('policies.networkPolicy.enabled')
const ingress = pathOf('policies.networkPolicy.controlPlane.ingress')
const template = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'

const isOn = ({ values }: RuleContext): boolean => read.flag(values, enabled)

/** The setting for additional egress rules; null before 0.25, which needs a host manifest instead. */
export function egressRulesPath(minor: number, side: 'controlPlane' | 'workload'): Path | null {
  if (minor >= 31) return pathOf(`policies.networkPolicy.${side}.egress`)
  const key = side === 'workload' ? 'extraWorkloadRules' : 'extraControlPlaneRules'
  return minor >= 25 ? pathOf(`policies.networkPolicy.${key}`) : null
}

const dnsPaths = (minor: number): readonly Path[] =>
  [egressRulesPath(minor, 'controlPlane'), egressRulesPath(minor, 'workload')].filter((path) => path !== null)

/** Whether the manifests for the host cluster contain a NetworkPolicy. */
export const hasOwnNetworkPolicy = (values: JsonObject): boolean =>
  hostDocuments(values).some((text) => /^\s*kind:\s*["']?NetworkPolicy["']?\s*$/m.test(text))

const openshiftDns = dnsEgress.openshift ?? {}

/** The port of the external store; null if the data source does not contain its type. */
export function externalStorePort({ values, topology }: RuleContext): number | null {
  if (topology.store === 'external-etcd') {
    const port = /:(\d{1,5})$/.exec(read.text(values, [...paths.externalEtcd, 'endpoint']))?.[1]
    return port === undefined ? 2379 : Number(port)
  }
  const source = read.text(values, paths.dataSource)
  const { scheme } = dataSourceOf(source)
  const port = /:(\d{1,5})\)?(?:[/?]|$)/.exec(source)?.[1]
  if (scheme === 'mysql') return Number(port ?? 3306)
  return scheme.startsWith('postgres') ? Number(port ?? 5432) : null
}

/** Whether an egress or ingress rule allows a port. A rule without ports allows all. */
export function admitsPort(rule: Json, port: number | null): boolean {
  const ports = read.list(rule, ['ports'])
  return port === null || ports.length === 0 || ports.some((item) => read.number(item, ['port']) === port)
}

function cutOff(isEtcd: boolean, port: number | null): string {
  if (port === null) return t`The network policy blocks the connection to the database.`
  return isEtcd
    ? t`The network policy blocks port ${port}, so the control plane cannot reach etcd.`
    : t`The network policy blocks port ${port}, so the control plane cannot reach the database.`
}

/** A host manifest with one egress rule, for charts without a setting for it. `release` also selects the pods of etcd. */
export const egressPolicy = (
  name: string,
  pods: 'control plane' | 'release',
  rule: string,
): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-${name}
spec:
  podSelector:
    matchLabels:${pods === 'release' ? '' : '\n      app: vcluster'}
      release: {{ .Release.Name | quote }}
  policyTypes:
    - Egress
  egress:
    - ${rule}
`

const policy = (port: number): string =>
  egressPolicy('store', 'control plane', `ports:\n        - port: ${port}\n          protocol: TCP`)

/** Whether an egress rule may lead to the DNS pods of OpenShift. One for other namespaces does not, even without ports. */
function allowsOpenshiftDns(rule: Json): boolean {
  const names = read
    .list(rule, ['to'])
    .map((peer) => read.text(peer, ['namespaceSelector', 'matchLabels', 'kubernetes.io/metadata.name']))
  return (
    admitsPort(rule, 5353) &&
    (names.length === 0 || names.some((name) => ['', 'openshift-dns'].includes(name)))
  )
}

function isOnlyDns(rule: Json): boolean {
  const ports = read.list(rule, ['ports']).map((item) => read.number(item, ['port']))
  return ports.length > 0 && ports.every((port) => port === 53 || port === 5353)
}

const isPrivate = (range: Json): boolean =>
  typeof range === 'string' && /^(?:10|172\.(?:1[6-9]|2\d|3[01])|192\.168)\./.test(range)

/** The range that workloads may reach, with its exceptions. `cidr` is empty if public egress is disabled. */
export function publicEgressOf({ values, minor }: RuleContext) {
  const path = pathOf(
    `policies.networkPolicy.${minor >= 31 ? 'workload.publicEgress' : 'outgoingConnections.ipBlock'}`,
  )
  const isOpen = minor < 31 || read.flag(values, [...path, 'enabled'])
  return {
    path,
    cidr: isOpen ? read.text(values, [...path, 'cidr']) : '',
    except: read.list(values, [...path, 'except']),
  }
}

/** Whether workloads can reach the internet, but not private networks, as in the defaults. */
function isPublicOnly(context: RuleContext): boolean {
  const { cidr, except } = publicEgressOf(context)
  const own = egressRulesPath(context.minor, 'workload')
  return (
    cidr === '0.0.0.0/0' &&
    except.some(isPrivate) &&
    (!own || read.list(context.values, own).every(isOnlyDns))
  )
}

const database = (networkPolicy: JsonObject, rest: JsonObject = {}): Example => ({
  overrides: {
    controlPlane: {
      backingStore: {
        database: { external: { enabled: true, dataSource: 'postgres://vc@db.example.com:5432/team' } },
      },
    },
    policies: { networkPolicy: { enabled: true, ...networkPolicy } },
    ...rest,
  },
})
function blocked(
  context: RuleContext,
  kind: Destination['kind'],
  path: Path,
  message: (port: number) => string,
): readonly Problem[] {
  const { values, minor } = context
  if (!isOn(context) || hasOwnNetworkPolicy(values)) return []
  const egress = egressRulesPath(minor, 'controlPlane')
  const rules = egress ? read.list(values, egress).filter((rule) => !isOnlyDns(rule)) : []
  const { port } =
    blockedDestinations(values).find(
      (one) => one.kind === kind && !rules.some((rule) => admitsPort(rule, one.port)),
    ) ?? {}
  if (port === undefined) return []
  const open = egress && editList.append(context, egress, { ports: [{ port, protocol: 'TCP' }] })
  return [
    {
      paths: [enabled, path],
      message: message(port),
      ...(open && { fix: fix.confirm(t`Allow egress to port ${port}`, open) }),
    },
  ]
}

const apiFlags = 'controlPlane.distro.k8s.apiServer.extraArgs'.split('.')
const signingInAt = (issuer: string): Example => ({
  chart: '0.36',
  overrides: {
    controlPlane: {
      distro: { k8s: { apiServer: { extraArgs: [`--oidc-issuer-url=${issuer}`, '--oidc-client-id=shop'] } } },
    },
    policies: { networkPolicy: { enabled: true } },
  },
})
const proxied = (value: string, networkPolicy: JsonObject = {}): Example => ({
  chart: '0.36',
  overrides: {
    controlPlane: { statefulSet: { env: [{ name: 'HTTPS_PROXY', value }] } },
    policies: { networkPolicy: { enabled: true, ...networkPolicy } },
  },
})
const plain: Example = { overrides: { policies: { networkPolicy: { enabled: true } } } }

/** Traffic that the network policies of the chart allow or block. */
export const networkPolicyRules: readonly Rule[] = [
  {
    id: 'netpol-api-blocked',
    severity: 'warning',
    versions: { from: '0.31', to: '0.33' },
    title: 'Network policy blocks the API from outside',
    why: 'The policies of this version omit port 8443 for clients outside: kubectl, Ingress, load balancers and joined nodes. Fixed in 0.33.2.',
    docs: ['loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.31.3'],
    check(context) {
      if (!hasDefect(context.catalog.chartVersion, 'netpol-api-blocked')) return []
      if (!isOn(context) || read.list(context.values, ingress).some((rule) => admitsPort(rule, 8443)))
        return []
      const open = editList.append(context, ingress, { ports: [{ port: 8443, protocol: 'TCP' }] })
      return [
        {
          paths: [enabled, ingress],
          message: withFixedIn(
            t`The network policy blocks port 8443 from outside.`,
            ...defects['netpol-api-blocked'].fixedIn,
          ),
          fix: fix.confirm(t`Allow ingress to port 8443`, open),
        },
      ]
    },
    examples: {
      bad: [
        { ...plain, chart: '0.31' },
        { ...plain, chart: '0.32' },
        { ...plain, chart: '0.33', cluster: { previous: { chart: '0.33', version: '0.33.1', values: {} } } },
      ],
      good: [
        { ...plain, chart: '0.33' },
        {},
        {
          overrides: {
            policies: {
              networkPolicy: { enabled: true, controlPlane: { ingress: [{ ports: [{ port: 8443 }] }] } },
            },
          },
        },
      ],
    },
  },
  {
    id: 'netpol-cni',
    severity: 'info',
    title: 'Network policies may not be enforced',
    why: 'Not every network plugin enforces them.',
    docs: ['loft-sh/vcluster-docs configure/vcluster-yaml/policies/network-policy.mdx'],
    check: (context) =>
      isOn(context)
        ? [
            {
              paths: [enabled],
              message: t`The network plugin of the host cluster must support network policies.`,
            },
          ]
        : [],
    examples: { bad: [plain], good: [{}] },
  },
  {
    id: 'netpol-dns-labels',
    severity: 'warning',
    title: 'Network policies block DNS on OpenShift',
    why: 'They allow DNS only to pods with the label k8s-app: kube-dns in kube-system. OpenShift runs its DNS elsewhere.',
    docs: [template],
    check(context) {
      if (!isOn(context) || context.cluster.platform !== 'openshift') return []
      const message = t`The network policies block the DNS of OpenShift: allow egress to ports 53 and 5353.`
      if (context.minor < 25) return [{ paths: [enabled], message }]
      const closed = dnsPaths(context.minor).filter(
        (path) => !read.list(context.values, path).some(allowsOpenshiftDns),
      )
      if (closed.length === 0) return []
      const edits = closed.map((path) => editList.append(context, path, openshiftDns))
      return [{ paths: [enabled], message, fix: fix.confirm(t`Allow DNS`, ...edits) }]
    },
    examples: {
      bad: [
        { ...plain, cluster: { platform: 'openshift' } },
        ...['0.24', '0.25'].map((chart): Example => ({
          ...plain,
          chart,
          cluster: { platform: 'openshift' },
        })),
      ],
      good: [
        plain,
        {
          chart: '0.36',
          cluster: { platform: 'openshift' },
          overrides: {
            policies: {
              networkPolicy: {
                enabled: true,
                controlPlane: { egress: [openshiftDns] },
                workload: { egress: [openshiftDns] },
              },
            },
          },
        },
      ],
    },
  },
  {
    id: 'netpol-external-store',
    severity: 'error',
    needs: 'store',
    title: 'Network policy blocks the store',
    why: 'By default, the control plane may connect only to certain ports. It will not start if it cannot reach its external database or etcd.',
    docs: [template, 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.24.2'],
    check(context) {
      const { topology, values, minor } = context
      if (!isOn(context) || (topology.store !== 'external-database' && topology.store !== 'external-etcd'))
        return []
      const port = externalStorePort(context)
      const egress = egressRulesPath(minor, 'controlPlane')
      const isOpen =
        egress === null
          ? hasOwnNetworkPolicy(values)
          : read.list(values, egress).some((rule) => admitsPort(rule, port) && !isOnlyDns(rule))
      if (isOpen) return []
      const number = port ?? 5432
      const open =
        egress === null
          ? addHostManifest(values, policy(number))
          : editList.append(context, egress, { ports: [{ port: number, protocol: 'TCP' }] })
      return [
        {
          paths: [enabled, ...(egress === null ? [] : [egress])],
          message: cutOff(topology.store === 'external-etcd', port),
          fix: fix.confirm(t`Allow egress to port ${number}`, open),
        },
      ]
    },
    examples: {
      bad: [
        database({}),
        ...['0.24', '0.25'].map((chart) => ({ ...database({}), chart })),
        ...[
          { database: { external: { enabled: true, dataSource: 'postgres://vc@db.example.com/team' } } },
          { database: { external: { enabled: true, dataSource: 'mysql://vc@tcp(db.example.com)/team' } } },
          { etcd: { external: { enabled: true, endpoint: 'etcd.example.com' } } },
        ].map((backingStore: JsonObject) => ({
          chart: '0.36',
          ...database({}, { controlPlane: { backingStore } }),
        })),
      ],
      good: [
        plain,
        { chart: '0.36', ...database({ controlPlane: { egress: [{ ports: [{ port: 5432 }] }] } }) },
        {
          chart: '0.28',
          ...database({ extraControlPlaneRules: [{ to: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }] }),
        },
      ],
    },
  },
  {
    id: 'netpol-issuer-blocked',
    severity: 'warning',
    title: 'Network policy blocks the OIDC issuer',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. Without the keys of the issuer, the API server rejects all of its tokens.',
    docs: [template],
    check: (context) =>
      blocked(
        context,
        'issuer',
        apiFlags,
        (port) => t`The network policy blocks port ${port} of the OIDC issuer, so users cannot sign in.`,
      ),
    examples: {
      bad: [signingInAt('https://dex.example.com:5556/dex')],
      good: [signingInAt('https://dex.example.com/dex'), signingInAt('https://dex.example.com:8443')],
    },
  },
  {
    id: 'netpol-proxy-blocked',
    severity: 'warning',
    title: 'Network policy blocks the HTTP proxy',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. Without its proxy, it reaches nothing outside the host cluster.',
    docs: [template],
    check: (context) =>
      blocked(
        context,
        'proxy',
        controlPlaneEnv,
        (port) => t`The network policy blocks port ${port}, so the control plane cannot reach its proxy.`,
      ),
    examples: {
      bad: [proxied('http://proxy.example.com:3128'), proxied('http://proxy.example.com')],
      good: [
        plain,
        proxied('https://proxy.example.com'),
        proxied('http://proxy.example.com:3128', { controlPlane: { egress: [{ ports: [{ port: 3128 }] }] } }),
      ],
    },
  },
  {
    id: 'netpol-private-egress',
    severity: 'info',
    title: 'Workloads cannot reach private networks',
    why: 'They can reach the internet, but not ranges such as 10.0.0.0/8 and 192.168.0.0/16, where company databases often run.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: (context) =>
      isOn(context) && isPublicOnly(context)
        ? [
            {
              paths: [enabled],
              message: t`The network policy allows egress to the internet, but blocks private ranges such as 10.0.0.0/8.`,
            },
          ]
        : [],
    examples: {
      bad: [
        plain,
        {
          chart: '0.36',
          overrides: {
            policies: {
              networkPolicy: {
                enabled: true,
                workload: { egress: [{ ports: [{ port: 53 }, { port: 5353 }] }] },
              },
            },
          },
        },
      ],
      good: [
        {},
        {
          chart: '0.36',
          overrides: {
            policies: { networkPolicy: { enabled: true, workload: { publicEgress: { enabled: false } } } },
          },
        },
        {
          chart: '0.28',
          overrides: {
            policies: {
              networkPolicy: {
                enabled: true,
                outgoingConnections: { ipBlock: { except: ['169.254.0.0/16'] } },
              },
            },
          },
        },
        {
          chart: '0.31',
          overrides: {
            policies: { networkPolicy: { enabled: true, workload: { publicEgress: { enabled: false } } } },
          },
        },
      ],
    },
  },
  {
    id: 'netpol-private-nodes',
    severity: 'info',
    versions: { from: '0.33' },
    hides: ['netpol-private-egress'],
    title: 'Workloads on private nodes are not covered',
    why: 'They do not run on the host cluster, so the chart creates only the policies for the control plane and for snapshots.',
    docs: [template],
    check: (context) =>
      isOn(context) && read.flag(context.values, ['privateNodes', 'enabled'])
        ? [
            {
              paths: [enabled, ['privateNodes', 'enabled']],
              message: t`These network policies apply only on the host cluster, so they do not isolate pods on private nodes.`,
            },
          ]
        : [],
    examples: {
      bad: [
        { overrides: { policies: { networkPolicy: { enabled: true } }, privateNodes: { enabled: true } } },
      ],
      good: [plain],
    },
  },
]
