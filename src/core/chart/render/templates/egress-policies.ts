import type { LabelSelector } from 'kubernetes-types/meta/v1'
import type {
  NetworkPolicyEgressRule,
  NetworkPolicy,
  NetworkPolicyPeer,
} from 'kubernetes-types/networking/v1'
import { isTruthyInGo, printAndParseUnquoted, toGoStringOrEmpty } from '../../../text/go/print.ts'
import { fromYaml } from '../../../text/go/read-yaml.ts'
import { isObject, type Json } from '../../../text/json.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import { type TemplateContext, HelmError, type KubernetesObject, type Template } from '../context.ts'
import { emulateUnquotedValue, emulateToYamlItems } from './helm-idioms.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'
import { policyPeers } from './network-policies.ts'

// Ports templates/networkpolicy.yaml of the vCluster charts up to 0.30. It has two network policies, which
// restrict only outgoing traffic: one for the tenants' workloads, and one for the control plane.

interface EgressPolicyDetails {
  /** The name of the policy is this prefix and the name of the release. */
  readonly namePrefix: string
  readonly namespace: string
  readonly podSelector: LabelSelector
  readonly egress: NetworkPolicyEgressRule[]
}

const networkPolicyPath = 'policies.networkPolicy'
const ipBlockPath = 'policies.networkPolicy.outgoingConnections.ipBlock'

/**
 * Creates the template. `hasUserRules` tells whether the chart version lets the user append rules to each
 * policy.
 */
export function createEgressPolicyTemplate({ hasUserRules }: { readonly hasUserRules: boolean }): Template {
  return (context) => {
    if (!isTruthyInGo(context.getValue(`${networkPolicyPath}.enabled`))) return []
    const readUserRules = (key: string): readonly NetworkPolicyEgressRule[] =>
      hasUserRules ? emulateToYamlItems(context.getValue(`${networkPolicyPath}.${key}`)) : []
    const workloadPolicy = buildEgressPolicy(context, {
      namePrefix: 'vc-work',
      // How the chart prints the namespace of this policy depends on the chart version.
      namespace: context.versionSpecific.getPolicyNamespace(context),
      podSelector: policyPeers.workloads(context).podSelector,
      egress: [...buildWorkloadEgress(context), ...readUserRules('extraWorkloadRules')],
    })
    const controlPlanePolicy = buildEgressPolicy(context, {
      namePrefix: 'vc-cp',
      namespace: emulateUnquotedValue(context.release.namespace),
      podSelector: policyPeers.controlPlane(context).podSelector,
      egress: [...buildControlPlaneEgress(context), ...readUserRules('extraControlPlaneRules')],
    })
    return [workloadPolicy, controlPlanePolicy]
  }
}

function buildEgressPolicy(
  context: TemplateContext,
  { namePrefix, namespace, podSelector, egress }: EgressPolicyDetails,
): KubernetesObject & NetworkPolicy {
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: buildChartMetadata(context, {
      name: `${namePrefix}-${context.release.name}`,
      namespace,
      labels: context.getValue(`${networkPolicyPath}.labels`),
      annotations: mergeAnnotations.preferGlobal(context, `${networkPolicyPath}.annotations`),
    }),
    spec: { podSelector, egress, policyTypes: ['Egress'] },
  }
}

/**
 * Workloads can reach the control plane, any DNS server, each other and external addresses, except private
 * ones.
 */
function buildWorkloadEgress(context: TemplateContext): NetworkPolicyEgressRule[] {
  const controlPlaneRule = { ports: [{ port: 443 }, { port: 8443 }], to: [policyPeers.controlPlane(context)] }
  const dnsRule = {
    ports: [
      { port: 53, protocol: 'UDP' },
      { port: 53, protocol: 'TCP' },
    ],
  }
  const workloads = policyPeers.workloads(context)
  const externalAddresses: NetworkPolicyPeer = {
    ipBlock: {
      cidr: emulateUnquotedValue(context.getValue(`${ipBlockPath}.cidr`)),
      except: emulateUnquotedList(context.getValue(`${ipBlockPath}.except`)),
    },
  }
  return [controlPlaneRule, dnsRule, { to: [workloads, externalAddresses] }]
}

/**
 * The control plane can reach API servers everywhere, all pods of its namespace, the DNS of the host cluster
 * and, unless that is disabled, vCluster Platform.
 */
function buildControlPlaneEgress(context: TemplateContext): NetworkPolicyEgressRule[] {
  const apiServerPorts = [{ port: 443 }, { port: 8443 }, { port: 6443 }]
  const allPodsInNamespace = { podSelector: {} }
  const peers: NetworkPolicyPeer[] = [allPodsInNamespace, buildHostDnsPeer(context)]
  if (isTruthyInGo(context.getValue('policies.networkPolicy.outgoingConnections.platform'))) {
    peers.push(policyPeers.platform)
  }
  return [{ ports: apiServerPorts }, { to: peers }]
}

/**
 * Selects the DNS pods of the host cluster. Some chart versions mistakenly use the label of the virtual
 * cluster's DNS pods here, so their policy blocks the host's DNS.
 */
function buildHostDnsPeer(context: TemplateContext): NetworkPolicyPeer {
  if (!hasOldBehaviour(context, 'wrong-host-dns-label')) return policyPeers.hostDns
  return { ...policyPeers.hostDns, podSelector: { matchLabels: { 'k8s-app': 'vcluster-kube-dns' } } }
}

/**
 * Reproduces `{{ range list }}- {{ . }}{{ end }}`: each item is printed without quotes, and then read as
 * YAML. Returns null if nothing is printed.
 * @throws HelmError if an item breaks the YAML
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the target field determines the type
function emulateUnquotedList<T>(list: Json | undefined): T {
  const items = Array.isArray(list) ? list.map((item: Json) => emulateUnquotedItem(item)) : []
  return (items.length > 0 ? items : null) as T
}

/** Matches text that cannot break a YAML list, such as `10.0.0.0/8`. */
const plainItemPattern = /^[\w./]*$/

function emulateUnquotedItem(item: Json): Json {
  const text = toGoStringOrEmpty(item)
  if (plainItemPattern.test(text)) return printAndParseUnquoted(text)
  // Parse a list of this item and a dummy item. If YAML does not read exactly two items, the text has broken
  // the list.
  const document = fromYaml(`list:\n  - ${text}\n  - next\n`)
  const parsedItems = isObject(document) ? document['list'] : null
  if (!Array.isArray(parsedItems) || parsedItems.length !== 2) {
    throw new HelmError('manifest', `${JSON.stringify(text)} is not a valid list item`)
  }
  return parsedItems[0] as Json
}
