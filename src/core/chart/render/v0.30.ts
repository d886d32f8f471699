import type { ServicePort } from 'kubernetes-types/core/v1'
import type {
  NetworkPolicyEgressRule,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicySpec,
} from 'kubernetes-types/networking/v1'
import { isTruthyInGo, printAndParseUnquoted, toGoStringOrEmpty } from '../../text/go/print.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { isObject, type Json } from '../../text/json.ts'
import {
  type TemplateContext,
  type NetworkParts,
  HelmError,
  type KubernetesObject,
  type Template,
  deriveOlderChart,
} from './context.ts'
import { policyPeers } from './templates/policies.ts'
import { emulateUnquotedValue, emulateToYamlItems } from './templates/helm-idioms.ts'
import { buildSleepModeWakePorts } from './templates/services.ts'
import { chart as newer } from './v0.31.ts'
import { hasOldBehaviour } from '../facts/old-behaviours.ts'
import { whenTruthy, whenAll } from './templates/conditions.ts'
import { buildChartMetadata, mergeAnnotations } from './templates/metadata.ts'

// The templates of vCluster chart 0.30, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions.

const runsKonnectivity = whenAll(
  whenTruthy('privateNodes.enabled'),
  whenTruthy('controlPlane.advanced.konnectivity.server.enabled'),
)

/** Builds the ports of the konnectivity server for private nodes, by name. */
export const buildKonnectivityPorts = (
  context: TemplateContext,
  ports: Readonly<Record<string, number>>,
): readonly ServicePort[] =>
  runsKonnectivity(context)
    ? Object.entries(ports).map(([name, port]) => ({ name, port, protocol: 'TCP' }))
    : []

// The Service has a port for konnectivity.
const networkParts = {
  buildExtraServicePorts: (context) => [
    ...buildKonnectivityPorts(context, { konnectivity: 8132 }),
    ...buildSleepModeWakePorts(context),
  ],
} satisfies Partial<NetworkParts>

/**
 * Selects the host's DNS. Some releases look for it by the label of the virtual cluster's, and so block it.
 */
const buildHostDnsPeer = (context: TemplateContext): NetworkPolicyPeer =>
  hasOldBehaviour(context, 'wrong-host-dns-label')
    ? { ...policyPeers.hostDns, podSelector: { matchLabels: { 'k8s-app': 'vcluster-kube-dns' } } }
    : policyPeers.hostDns

/**
 * The control plane can reach API servers everywhere, all pods of its namespace, the host's DNS and, unless
 * disabled, the platform.
 */
const buildControlPlaneEgress = (context: TemplateContext): NetworkPolicyEgressRule[] => [
  { ports: [{ port: 443 }, { port: 8443 }, { port: 6443 }] },
  {
    to: [
      { podSelector: {} },
      buildHostDnsPeer(context),
      ...(isTruthyInGo(context.getValue('policies.networkPolicy.outgoingConnections.platform'))
        ? [policyPeers.platform]
        : []),
    ],
  },
]

const simpleWord = /^[\w./]*$/

/**
 * Reproduces `{{ range list }}- {{ . }}{{ end }}`: each item is printed without quotes, and then read as
 * YAML. Returns null if nothing is printed.
 * @throws TemplateError('manifest') if an item breaks the YAML
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the target field determines the type
function renderUnquotedItems<T>(list: Json | undefined): T {
  const items = Array.isArray(list) ? list.map((item: Json) => renderUnquotedItem(item)) : []
  return (items.length > 0 ? items : null) as T
}

/**
 * Parses the item in front of a second one. If the list then does not have two items, the text has broken it.
 */
function renderUnquotedItem(value: Json): Json {
  const text = toGoStringOrEmpty(value)
  if (simpleWord.test(text)) return printAndParseUnquoted(text)
  const document = fromYaml(`list:\n  - ${text}\n  - next\n`)
  const items = isObject(document) ? document['list'] : null
  if (!Array.isArray(items) || items.length !== 2)
    throw new HelmError('manifest', `${JSON.stringify(text)} is not a valid list item`)
  return items[0] as Json
}

const ipBlockSection = 'policies.networkPolicy.outgoingConnections.ipBlock'

/**
 * Workloads can reach the control plane, any DNS server, each other and external addresses, except private
 * ones.
 */
const buildWorkloadEgress = (context: TemplateContext): NetworkPolicyEgressRule[] => [
  { ports: [{ port: 443 }, { port: 8443 }], to: [policyPeers.controlPlane(context)] },
  {
    ports: [
      { port: 53, protocol: 'UDP' },
      { port: 53, protocol: 'TCP' },
    ],
  },
  {
    to: [
      policyPeers.workloads(context),
      {
        ipBlock: {
          cidr: emulateUnquotedValue(context.getValue(`${ipBlockSection}.cidr`)),
          except: renderUnquotedItems(context.getValue(`${ipBlockSection}.except`)),
        },
      },
    ],
  },
]

// templates/networkpolicy.yaml has two policies, which restrict only outgoing traffic.

const policySection = 'policies.networkPolicy'

/** The user's own rules, which follow the chart's. */
type ExtraRules = (
  context: TemplateContext,
  policy: 'Workload' | 'ControlPlane',
) => readonly NetworkPolicyEgressRule[]

/** Creates the template of the egress policies for workloads and control plane. */
export const createEgressPolicyTemplate =
  (extraRules: ExtraRules): Template =>
  (context) => {
    if (!isTruthyInGo(context.getValue(`${policySection}.enabled`))) return []
    return [
      buildEgressPolicy(context, 'vc-work', context.versionSpecific.getPolicyNamespace(context), {
        ...policyPeers.workloads(context),
        egress: [...buildWorkloadEgress(context), ...extraRules(context, 'Workload')],
      }),
      buildEgressPolicy(context, 'vc-cp', emulateUnquotedValue(context.release.namespace), {
        ...policyPeers.controlPlane(context),
        egress: [...buildControlPlaneEgress(context), ...extraRules(context, 'ControlPlane')],
      }),
    ]
  }

type Spec = Pick<NetworkPolicySpec, 'podSelector' | 'egress'>

const buildEgressPolicy = (
  context: TemplateContext,
  name: string,
  namespace: string,
  spec: Spec,
): KubernetesObject & NetworkPolicy => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: buildChartMetadata(context, {
    name: `${name}-${context.release.name}`,
    namespace,
    labels: context.getValue(`${policySection}.labels`),
    annotations: mergeAnnotations.preferGlobal(context, `${policySection}.annotations`),
  }),
  spec: { ...spec, policyTypes: ['Egress'] },
})

/** The user's rules at the end of a policy. */
const readUserEgressRules: ExtraRules = (context, policy) =>
  emulateToYamlItems(context.getValue(`policies.networkPolicy.extra${policy}Rules`))

/** Chart 0.30, as changes to 0.31. */
export const chart = deriveOlderChart(newer, {
  templates: {
    'networkpolicy.yaml': createEgressPolicyTemplate(readUserEgressRules),
    'pod-disruption-budget.yaml': null,
  },
  versionSpecific: networkParts,
})
