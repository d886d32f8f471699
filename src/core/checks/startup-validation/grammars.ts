import { parseDnsLabel, parseDnsSubdomain, parseLabelValue } from '../../text/formats/names.ts'
import { parseIpAddress } from '../../text/formats/ip.ts'

// Checks and takes apart names, quantities and addresses in the same way as the vCluster control plane does
// when it validates its values at startup.

/** Matches an optional number and an optional unit or exponent: `500m`, `1.5Gi`, `1e3`. */
const quantityPattern = /^[-+]?\d*(?:\.\d*)?(?:[numkMGTPE]|[KMGTPE]i|[eE][-+]?\d{1,18})?$/
/** Matches `Pi` or `Ei` without digits. */
const bareHugeUnitPattern = /^[-+]?\.?[PE]i$/
/** Matches the length of a network prefix, such as the `12` of `10.96.0.0/12`. */
const prefixLengthPattern = /^\d{1,3}$/
const bracketPattern = /[[\]]/

const ipv4AddressBits = 32
const ipv6AddressBits = 128

export const isValidNamespaceName = (text: string): boolean => parseDnsLabel(text).ok

export const isValidObjectName = (text: string): boolean => parseDnsSubdomain(text).ok

export const isLabelValue = (text: string): boolean => parseLabelValue(text).ok

/**
 * Accepts `*`, `key`, `key=value`, `key:effect` and `key=value:effect`. The key and the effect may be any
 * text.
 */
export function isToleration(text: string): boolean {
  const [taint = '', ...effects] = text.split(':')
  const [, value = '', ...extraParts] = taint.split('=')
  return effects.length <= 1 && extraParts.length === 0 && isLabelValue(value)
}

/**
 * Checks for a quantity such as `500m`, `4Gi` or `1e3`. Unlike our form, Kubernetes also accepts a unit
 * without a number, such as `Gi`, and reads it as zero. Only `Pi` and `Ei` need a number.
 */
export const isQuantity = (text: string): boolean =>
  text !== '' && quantityPattern.test(text) && !bareHugeUnitPattern.test(text)

/**
 * Checks whether Go can split a text into `host:port`. Neither part is validated, but IPv6 addresses need
 * brackets.
 */
export function isHostPort(text: string): boolean {
  const portColonIndex = text.lastIndexOf(':')
  if (portColonIndex < 0) return false
  const host = text.slice(0, portColonIndex)
  if (!host.startsWith('[')) return !host.includes(':') && !bracketPattern.test(text)

  // The brackets must enclose the whole host, as in `[::1]:443`, and there must be no other brackets.
  const bracketedAddress = host.slice(1, -1)
  const port = text.slice(portColonIndex + 1)
  return host.endsWith(']') && !bracketPattern.test(bracketedAddress) && !bracketPattern.test(port)
}

/**
 * Checks for an IP address without an IPv6 zone such as `%eth0`. Go rejects leading zeros in IPv4, but
 * accepts them if the address is mapped to IPv6.
 */
export function isIpAddressForGo(text: string): boolean {
  const rejectsLeadingZeros = !text.includes(':')
  return parseIpAddress(text, { isStrict: rejectsLeadingZeros }) !== null
}

/**
 * Returns the number of host bits of an address range such as `10.96.0.0/12`, or null if the text is not a
 * range.
 */
export function countHostBits(text: string): number | null {
  const [address = '', prefixLength = '', ...extraParts] = text.split('/')
  const hasPrefixLength = extraParts.length === 0 && prefixLengthPattern.test(prefixLength)
  if (!hasPrefixLength || !isIpAddressForGo(address)) return null
  const addressBits = address.includes(':') ? ipv6AddressBits : ipv4AddressBits
  const hostBits = addressBits - Number(prefixLength)
  return hostBits >= 0 ? hostBits : null
}

/**
 * Returns the API group in the key of a custom resource: `example.com` for `teams.example.com/v1`, and '' for
 * `teams`.
 */
export function parseCustomResourceGroup(key: string): string {
  const [resource = ''] = key.split('/')
  return resource.includes('.') ? resource.slice(resource.indexOf('.') + 1) : ''
}

export const countSubstring = (text: string, part: string): number => text.split(part).length - 1
