import { t } from '../../../../i18n/index.ts'
import { dnsEgress } from '../../../chart/facts/cloud-networks.ts'
import { defects, hasDefect } from '../../../chart/facts/defects.ts'
import type { Json, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { allowsPort, findEgressRulesPath, allowsOnlyDns, readPublicEgress } from './egress.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { appendFixedReleases } from '../../engine/wording.ts'

// These rules report traffic that the network policies of the chart block: to the API, to the DNS of
// OpenShift, and to private networks.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const controlPlaneIngressPath = splitDottedPath('policies.networkPolicy.controlPlane.ingress')
const networkPolicyTemplate = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'

const hasNetworkPolicies = ({ values }: RuleContext): boolean => read.isTrue(values, networkPolicyEnabledPath)

const listEgressPaths = (minor: number): readonly Path[] =>
  [findEgressRulesPath(minor, 'controlPlane'), findEgressRulesPath(minor, 'workload')].filter(
    (path) => path !== null,
  )

const openshiftDnsEgress = dnsEgress.openshift ?? {}
const openshiftDnsPort = 5353

/**
 * Checks whether an egress rule may allow traffic to the DNS pods of OpenShift. A rule for other namespaces
 * does not, even without ports.
 */
function allowsOpenshiftDns(rule: Json): boolean {
  const namespaces = read
    .list(rule, ['to'])
    .map((peer) => read.string(peer, ['namespaceSelector', 'matchLabels', 'kubernetes.io/metadata.name']))
  // The name is empty for a peer that does not select one namespace by name.
  const mayReachNamespace =
    namespaces.length === 0 || namespaces.some((name) => name === '' || name === 'openshift-dns')
  return allowsPort(rule, openshiftDnsPort) && mayReachNamespace
}

/** Matches ranges that start in 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16. */
const isPrivateRange = (range: Json): boolean =>
  typeof range === 'string' && /^(?:10|172\.(?:1[6-9]|2\d|3[01])|192\.168)\./.test(range)

/** Checks whether workloads can reach the internet but no private networks, as with the chart defaults. */
function isPublicOnly(context: RuleContext): boolean {
  const { cidr, except } = readPublicEgress(context)
  const workloadEgressPath = findEgressRulesPath(context.chartMinor, 'workload')
  return (
    cidr === '0.0.0.0/0' &&
    except.some(isPrivateRange) &&
    (!workloadEgressPath || read.list(context.values, workloadEgressPath).every(allowsOnlyDns))
  )
}

const defaultPolicyExample: RuleExample = { overrides: { policies: { networkPolicy: { enabled: true } } } }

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
      if (
        !hasNetworkPolicies(context) ||
        read.list(context.values, controlPlaneIngressPath).some((rule) => allowsPort(rule, 8443))
      )
        return []
      const allowEdit = editList.append(context, controlPlaneIngressPath, {
        ports: [{ port: 8443, protocol: 'TCP' }],
      })
      return [
        {
          paths: [networkPolicyEnabledPath, controlPlaneIngressPath],
          message: appendFixedReleases(
            t`The network policy blocks port 8443 from outside.`,
            ...defects['netpol-api-blocked'].fixedIn,
          ),
          fix: fix.toConfirm(t`Allow ingress to port 8443`, allowEdit),
        },
      ]
    },
    examples: {
      bad: [
        { ...defaultPolicyExample, chart: '0.31' },
        { ...defaultPolicyExample, chart: '0.32' },
        {
          ...defaultPolicyExample,
          chart: '0.33',
          cluster: { previous: { chart: '0.33', version: '0.33.1', values: {} } },
        },
      ],
      good: [
        { ...defaultPolicyExample, chart: '0.33' },
        {},
        ruleExample.networkPolicy({ controlPlane: { ingress: [{ ports: [{ port: 8443 }] }] } }),
      ],
    },
  },
  {
    id: 'netpol-dns-labels',
    severity: 'warning',
    title: 'Network policies block DNS on OpenShift',
    why: 'They allow DNS only to pods with the label k8s-app: kube-dns in kube-system. OpenShift runs its DNS elsewhere.',
    docs: [networkPolicyTemplate],
    check(context) {
      if (!hasNetworkPolicies(context) || context.cluster.platform !== 'openshift') return []
      const message = t`The network policies block the DNS of OpenShift: allow egress to ports 53 and 5353.`
      // Charts before 0.25 have no setting for egress rules, so there is no fix.
      if (context.chartMinor < 25) return [{ paths: [networkPolicyEnabledPath], message }]
      const pathsWithoutDns = listEgressPaths(context.chartMinor).filter(
        (path) => !read.list(context.values, path).some(allowsOpenshiftDns),
      )
      if (pathsWithoutDns.length === 0) return []
      const edits = pathsWithoutDns.map((path) => editList.append(context, path, openshiftDnsEgress))
      return [{ paths: [networkPolicyEnabledPath], message, fix: fix.toConfirm(t`Allow DNS`, ...edits) }]
    },
    examples: {
      bad: [
        { ...defaultPolicyExample, cluster: { platform: 'openshift' } },
        ...['0.24', '0.25'].map((chart): RuleExample => ({
          ...defaultPolicyExample,
          chart,
          cluster: { platform: 'openshift' },
        })),
      ],
      good: [
        defaultPolicyExample,
        {
          chart: '0.36',
          cluster: { platform: 'openshift' },
          ...ruleExample.networkPolicy({
            controlPlane: { egress: [openshiftDnsEgress] },
            workload: { egress: [openshiftDnsEgress] },
          }),
        },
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
      hasNetworkPolicies(context) && isPublicOnly(context)
        ? [
            {
              paths: [networkPolicyEnabledPath],
              message: t`The network policy allows egress to the internet, but blocks private ranges such as 10.0.0.0/8.`,
            },
          ]
        : [],
    examples: {
      bad: [
        defaultPolicyExample,
        {
          chart: '0.36',
          ...ruleExample.networkPolicy({ workload: { egress: [{ ports: [{ port: 53 }, { port: 5353 }] }] } }),
        },
      ],
      good: [
        {},
        { chart: '0.36', ...ruleExample.networkPolicy({ workload: { publicEgress: { enabled: false } } }) },
        {
          chart: '0.28',
          ...ruleExample.networkPolicy({ outgoingConnections: { ipBlock: { except: ['169.254.0.0/16'] } } }),
        },
        { chart: '0.31', ...ruleExample.networkPolicy({ workload: { publicEgress: { enabled: false } } }) },
      ],
    },
  },
  {
    id: 'netpol-private-nodes',
    severity: 'info',
    versions: { from: '0.33' },
    hidesAllFindingsOf: ['netpol-private-egress'],
    title: 'Workloads on private nodes are not covered',
    why: 'They do not run on the host cluster, so the chart creates only the policies for the control plane and for snapshots.',
    docs: [networkPolicyTemplate],
    check: (context) =>
      hasNetworkPolicies(context) && read.isTrue(context.values, ['privateNodes', 'enabled'])
        ? [
            {
              paths: [networkPolicyEnabledPath, ['privateNodes', 'enabled']],
              message: t`These network policies apply only on the host cluster, so they do not isolate pods on private nodes.`,
            },
          ]
        : [],
    examples: {
      bad: [ruleExample.networkPolicy({}, { privateNodes: { enabled: true } })],
      good: [defaultPolicyExample],
    },
  },
]
