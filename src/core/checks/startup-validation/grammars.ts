import { parseDnsLabel, parseDnsSubdomain, parseLabelValue } from '../../text/formats/names.ts'
import { parseIpAddress } from '../../text/formats/ip.ts'

/** How the control plane reads texts, where that differs from the formats of Kubernetes. */

export const isNamespace = (text: string): boolean => parseDnsLabel(text).ok

export const isObjectName = (text: string): boolean => parseDnsSubdomain(text).ok

export const isLabelValue = (text: string): boolean => parseLabelValue(text).ok

/** `*`, `key`, `key=value`, `key:effect` or `key=value:effect`. Only the value is checked. */
export function isToleration(text: string): boolean {
  const [taint = '', ...effects] = text.split(':')
  const [, value = '', ...more] = taint.split('=')
  return effects.length <= 1 && more.length === 0 && isLabelValue(value)
}

/** Like Kubernetes, and unlike the form: a unit without a number is zero. */
export const isQuantity = (text: string): boolean =>
  text !== '' &&
  !/^[-+]?\.?[PE]i$/.test(text) &&
  /^[-+]?\d*(?:\.\d*)?(?:[numkMGTPE]|[KMGTPE]i|[eE][-+]?\d{1,18})?$/.test(text)

/** `host:port` as Go splits it: neither part is checked, but IPv6 addresses need brackets. */
export function isHostPort(text: string): boolean {
  const last = text.lastIndexOf(':')
  if (last < 0) return false
  if (!text.startsWith('[')) return !text.slice(0, last).includes(':') && !/[[\]]/.test(text)
  const end = text.indexOf(']')
  return end >= 0 && end + 1 === last && !text.slice(1).includes('[') && !text.slice(last).includes(']')
}

/** An IP address without zone. Go rejects leading zeros in IPv4, but accepts it mapped to IPv6. */
export const isGoAddress = (text: string): boolean => parseIpAddress(text, !text.includes(':')) !== null

/** The number of host bits of an address range such as `10.96.0.0/12`; null if it is not one. */
export function hostBits(text: string): number | null {
  const [address = '', mask = '', ...more] = text.split('/')
  const size = address.includes(':') ? 128 : 32
  const isRange = more.length === 0 && /^\d{1,3}$/.test(mask) && Number(mask) <= size
  return isGoAddress(address) && isRange ? size - Number(mask) : null
}

/** The API group in the key of a custom resource: `example.com` for `teams.example.com/v1`. */
export function apiGroupOf(key: string): string {
  const [resource = ''] = key.split('/')
  return resource.includes('.') ? resource.slice(resource.indexOf('.') + 1) : ''
}

export const countOf = (text: string, part: string): number => text.split(part).length - 1
