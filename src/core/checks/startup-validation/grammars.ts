import { parseDnsLabel, parseDnsSubdomain, parseLabelValue } from '../../text/formats/names.ts'
import { parseIpAddress } from '../../text/formats/ip.ts'

// Checks and takes apart names, quantities and addresses in the same way as the vCluster control plane does
// when it validates its values at startup.

/** Matches an optional number and an optional unit or exponent: `500m`, `1.5Gi`, `1e3`. */
const quantityPattern = /^[-+]?\d*(?:\.\d*)?(?:[numkMGTPE]|[KMGTPE]i|[eE][-+]?\d{1,18})?$/
/** Matches `Pi` or `Ei` without digits. */
const bareHugeUnitPattern = /^[-+]?\.?[PE]i$/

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
 * Checks for a quantity such as `500m`, `4Gi` or `1e3`. Like Kubernetes, and unlike our form, this accepts a
 * unit without a number, which means zero, except for `Pi` and `Ei`.
 */
export const isQuantity = (text: string): boolean =>
  text !== '' && quantityPattern.test(text) && !bareHugeUnitPattern.test(text)

/**
 * Checks whether Go can split a text into `host:port`. Neither part is validated, but IPv6 addresses need
 * brackets.
 */
export function isHostPort(text: string): boolean {
  const colonIndex = text.lastIndexOf(':')
  if (colonIndex < 0) return false
  if (!text.startsWith('[')) return !text.slice(0, colonIndex).includes(':') && !/[[\]]/.test(text)
  const bracketIndex = text.indexOf(']')
  return (
    bracketIndex >= 0 &&
    bracketIndex + 1 === colonIndex &&
    !text.slice(1).includes('[') &&
    !text.slice(colonIndex).includes(']')
  )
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
  const [address = '', mask = '', ...extraParts] = text.split('/')
  const addressBits = address.includes(':') ? 128 : 32
  const isRange = extraParts.length === 0 && /^\d{1,3}$/.test(mask) && Number(mask) <= addressBits
  return isIpAddressForGo(address) && isRange ? addressBits - Number(mask) : null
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
