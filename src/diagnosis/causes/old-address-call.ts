import type { ParsedOutput } from '../evidence/evidence.ts'
import type { PastedObject } from '../evidence/seen-object.ts'

// A pod of a virtual cluster reaches the Kubernetes API at the address of the control plane's Service. If the
// Service gets a new address, a running pod keeps calling the old address. This file detects that in a pasted
// text that has both the log of the pod and the output of `kubectl get services`.

/** A failed call to the Kubernetes API at an address that the Service no longer has. */
interface OldAddressCall {
  /** The line of the pasted text that shows the call. */
  readonly lineIndex: number
  readonly serviceName: string
  /** The address that the Service has now. */
  readonly currentAddress: string
}

/** Finds a failed call of a pod that does not use the current address of the control plane's Service. */
export function findOldAddressCall({ objects, messageLines }: ParsedOutput): OldAddressCall | null {
  const services = objects.filter(isControlPlaneService)
  if (services.length === 0) return null
  const failedCalls = [...messageLines.entries()].filter(([, text]) => isFailedCallOfPod(text))
  for (const service of services) {
    const currentAddress = getServiceAddress(service)
    for (const [lineIndex, text] of failedCalls) {
      if (!text.includes(currentAddress)) return { lineIndex, serviceName: service.name, currentAddress }
    }
  }
  return null
}

const ipAddressStartPattern = /^\d+\./
/** Matches the names of the Services that the chart creates besides the Service of the control plane. */
const extraServicePattern = /-(?:headless|lb|etcd)$/

/**
 * Assumes that any Service with an IP address is that of the control plane, unless its name says otherwise.
 */
function isControlPlaneService(object: PastedObject): boolean {
  if (object.kind !== 'service') return false
  const hasIpAddress = ipAddressStartPattern.test(getServiceAddress(object))
  return hasIpAddress && !extraServicePattern.test(object.name)
}

function getServiceAddress({ cellsByColumn }: PastedObject): string {
  return cellsByColumn['CLUSTER-IP'] ?? ''
}

/** Matches a failed request to the Kubernetes API at an IP address. */
const failedApiCallPattern =
  /Get "https:\/\/\d+\.\d+\.\d+\.\d+:443\/api\/v1\/.*(?:no route to host|i\/o timeout|refused)/
/**
 * Matches a line that vCluster itself writes. A line of the control plane has a `"component"`. A line of the
 * vCluster CLI looks like `12:00:00 fatal …`.
 */
const vclusterLogLinePattern = /"component"|^\S* ?\S* (?:fatal|debug)/

function isFailedCallOfPod(lineText: string): boolean {
  return !vclusterLogLinePattern.test(lineText) && failedApiCallPattern.test(lineText)
}
