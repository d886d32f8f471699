import { t } from '../../../../i18n/index.ts'
import { dnsEgressByPlatform } from '../../../chart/facts/cloud-networks.ts'
import { defects, hasDefect } from '../../../chart/facts/defects.ts'
import type { Json, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import {
  allowsPort,
  findEgressRulesPath,
  allowsOnlyDns,
  readEgressRules,
  readPeerNamespaces,
  readPublicEgress,
} from './egress.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { appendFixedInVersions } from '../../engine/wording.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// These rules report traffic that the network policies of the chart block: to the API, to the DNS of
// OpenShift, and to private networks.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const controlPlaneIngressPath = splitDottedPath('policies.networkPolicy.controlPlane.ingress')
const networkPolicyTemplateSource = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'
const privateNodesEnabledPath = ['privateNodes', 'enabled']

const apiPort = 8443
const openshiftDnsPort = 5353
const openshiftDnsEgress = dnsEgressByPlatform.openshift ?? {}
/** Matches ranges that start in 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16. */
const privateRangePattern = /^(?:10|172\.(?:1[6-9]|2\d|3[01])|192\.168)\./

const defaultPolicyExample: RuleExample = { overrides: { policies: { networkPolicy: { enabled: true } } } }

export const networkPolicyRules: readonly Rule[] = [
  {
    id: 'netpol-api-blocked',
    traits: { causesTimeouts: true, isVersionBug: true },
    severity: 'warning',
    versions: { from: '0.31', to: '0.33' },
    title: 'Network policy blocks the API from outside',
    why: 'The policies of this version omit port 8443 for clients outside: kubectl, Ingress, load balancers and joined nodes. Fixed in 0.33.2.',
    docs: ['loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.31.3'],
    check: checkIngressToApi,
    examples: {
      bad: [
        { ...defaultPolicyExample, chart: '0.31' },
        { ...defaultPolicyExample, chart: '0.32' },
        // A running cluster stays on its patch release, here 0.33.1. A new one gets the fixed release.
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
        {
          chart: '0.32',
          ...ruleExample.networkPolicy({ controlPlane: { ingress: [{ ports: [{ protocol: 'TCP' }] }] } }),
        },
      ],
    },
  },
  {
    id: 'netpol-dns-labels',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policies block DNS on OpenShift',
    why: 'They allow DNS only to pods with the label k8s-app: kube-dns in kube-system. OpenShift runs its DNS elsewhere.',
    docs: [networkPolicyTemplateSource],
    check: checkEgressToOpenshiftDns,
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
    traits: { causesTimeouts: true },
    severity: 'info',
    title: 'Workloads cannot reach private networks',
    why: 'They can reach the internet, but not ranges such as 10.0.0.0/8 and 192.168.0.0/16, where company databases often run.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check(context) {
      if (!hasNetworkPolicies(context) || !canWorkloadsReachOnlyInternet(context)) return []
      const message = t`The network policy allows egress to the internet, but blocks private ranges such as 10.0.0.0/8.`
      return [{ paths: [networkPolicyEnabledPath], message }]
    },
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
    docs: [networkPolicyTemplateSource],
    check(context) {
      if (!hasNetworkPolicies(context) || !hasPrivateNodes(context.values)) return []
      const message = t`These network policies apply only on the host cluster, so they do not isolate pods on private nodes.`
      return [{ paths: [networkPolicyEnabledPath, privateNodesEnabledPath], message }]
    },
    examples: {
      bad: [
        { overrides: { policies: { networkPolicy: { enabled: true } }, privateNodes: { enabled: true } } },
      ],
      good: [defaultPolicyExample],
    },
  },
]

function hasNetworkPolicies({ values }: RuleContext): boolean {
  return read.isTrue(values, networkPolicyEnabledPath)
}

/** Reports a chart version whose policies omit the port of the API, unless the values allow that port. */
function checkIngressToApi(context: RuleContext): readonly RawFinding[] {
  if (!hasDefect(context.catalog.chartVersion, 'netpol-api-blocked') || !hasNetworkPolicies(context))
    return []
  const ingressRules = read.list(context.values, controlPlaneIngressPath)
  if (ingressRules.some((ingressRule) => allowsPort(ingressRule, apiPort))) return []

  const versionsWithoutDefect = defects['netpol-api-blocked'].fixedIn
  const allowEdit = editList.append(context, controlPlaneIngressPath, {
    ports: [{ port: apiPort, protocol: 'TCP' }],
  })
  return [
    {
      paths: [networkPolicyEnabledPath, controlPlaneIngressPath],
      message: appendFixedInVersions(
        t`The network policy blocks port 8443 from outside.`,
        ...versionsWithoutDefect,
      ),
      fix: fix.toConfirm(t`Allow ingress to port 8443`, allowEdit),
    },
  ]
}

function checkEgressToOpenshiftDns(context: RuleContext): readonly RawFinding[] {
  if (!hasNetworkPolicies(context) || context.cluster.platform !== 'openshift') return []
  const message = t`The network policies block the DNS of OpenShift: allow egress to ports 53 and 5353.`
  const egressRulesPaths = listEgressRulesPaths(context.chartMinor)
  // Charts before 0.25 have no setting for egress rules, so there is no fix.
  if (egressRulesPaths.length === 0) return [{ paths: [networkPolicyEnabledPath], message }]

  const pathsWithoutDns = egressRulesPaths.filter(
    (path) => !read.list(context.values, path).some(allowsOpenshiftDns),
  )
  if (pathsWithoutDns.length === 0) return []
  const edits = pathsWithoutDns.map((path) => editList.append(context, path, openshiftDnsEgress))
  return [{ paths: [networkPolicyEnabledPath], message, fix: fix.toConfirm(t`Allow DNS`, ...edits) }]
}

function listEgressRulesPaths(chartMinor: number): readonly Path[] {
  const paths = [findEgressRulesPath(chartMinor, 'controlPlane'), findEgressRulesPath(chartMinor, 'workload')]
  return paths.filter((path) => path !== null)
}

/**
 * Checks whether an egress rule may allow traffic to the DNS pods of OpenShift. A rule that is limited to
 * other namespaces does not, even if it allows all ports.
 */
function allowsOpenshiftDns(egressRule: Json): boolean {
  const namespaces = readPeerNamespaces(egressRule)
  const mayReachAllNamespaces = namespaces === null
  const mayReachDnsNamespace = mayReachAllNamespaces || namespaces.includes('openshift-dns')
  return mayReachDnsNamespace && allowsPort(egressRule, openshiftDnsPort)
}

/** Checks whether workloads can reach the internet but no private networks, as with the chart defaults. */
function canWorkloadsReachOnlyInternet(context: RuleContext): boolean {
  const { cidr, exceptedRanges } = readPublicEgress(context)
  const allowsInternet = cidr === '0.0.0.0/0'
  const exceptsPrivateRange = exceptedRanges.some(
    (range) => typeof range === 'string' && privateRangePattern.test(range),
  )
  return allowsInternet && exceptsPrivateRange && readEgressRules(context, 'workload').every(allowsOnlyDns)
}
