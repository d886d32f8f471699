import type * as Networking from 'kubernetes-types/networking/v1'
import { t } from '../../../i18n/index.ts'
import { isProperSubrange, parseIpRange } from '../../text/formats/ip.ts'
import { checkCidrFormat } from './addresses.ts'
import type { ChecksByKubernetesType } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { type ValidationContext, checkPortNumber } from './formats.ts'
import { explainValueIsRequired, explainAllowedValues } from './reasons.ts'

// Repeats the Kubernetes API server's validation of NetworkPolicies.

const allPolicyTypes = ['Ingress', 'Egress']

export const networkPolicyChecksByType: ChecksByKubernetesType = {
  NetworkPolicySpec: validatePolicyTypeCount,
  NetworkPolicyPeer: validatePeer,
  IPBlock: validateIpBlock,
  NetworkPolicyPort: validateEndPort,
}

/** A list that is longer than the list of all types must contain a repeated or unknown type. */
function validatePolicyTypeCount(
  { policyTypes = [] }: ApiServerDecoded<Networking.NetworkPolicySpec>,
  reporter: FaultReporter,
): void {
  if (policyTypes.length > allPolicyTypes.length) {
    reporter.reject(explainAllowedValues(allPolicyTypes), 'policyTypes')
  }
}

function validatePeer(peer: ApiServerDecoded<Networking.NetworkPolicyPeer>, reporter: FaultReporter): void {
  const hasSelector = Boolean(peer.podSelector || peer.namespaceSelector)
  if (!peer.ipBlock && !hasSelector) reporter.reject(explainValueIsRequired())
  if (peer.ipBlock && hasSelector) reporter.reject(t`ipBlock cannot be combined with selectors`)
}

function validateIpBlock(
  { cidr: blockCidr = '', except: exceptCidrs = [] }: ApiServerDecoded<Networking.IPBlock>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  if (blockCidr) reporter.rejectIfInvalid(checkCidrFormat(blockCidr, context), 'cidr')
  const blockRange = parseIpRange(blockCidr)
  for (const [index, exceptCidr] of exceptCidrs.entries()) {
    const formatFault = checkCidrFormat(exceptCidr, context)
    const exceptRange = parseIpRange(exceptCidr)
    const isNotInsideBlock =
      exceptRange && blockRange && !isProperSubrange({ outer: blockRange, inner: exceptRange })
    if (formatFault) {
      reporter.reject(formatFault, 'except', index)
    } else if (isNotInsideBlock) {
      reporter.reject(t`${exceptCidr} must be a smaller range inside ${blockCidr}`, 'except', index)
    }
  }
}

function validateEndPort(
  { port, endPort }: ApiServerDecoded<Networking.NetworkPolicyPort>,
  reporter: FaultReporter,
): void {
  if (endPort === undefined) return
  if (typeof port !== 'number') {
    reporter.reject(t`port must be a number`, 'endPort')
    return
  }
  const portNumberFault = checkPortNumber(endPort)
  if (endPort < port || portNumberFault) reporter.reject(t`use a port from ${port} to 65535`, 'endPort')
}
