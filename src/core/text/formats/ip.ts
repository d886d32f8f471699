// Parses and compares IP addresses and CIDR ranges as Kubernetes does.

interface ParseOptions {
  /**
   * Selects the rules of Kubernetes 1.36 and later, which reject leading zeros, IPv4-mapped IPv6 addresses
   * and bits beyond the prefix.
   */
  readonly isStrict?: boolean
}

interface IpAddress {
  /** The width of the address: 32 for IPv4, and 128 for IPv6. */
  readonly addressBits: number
  readonly value: bigint
}

interface IpRange {
  readonly addressBits: number
  readonly prefixLength: number
  readonly firstAddress: bigint
}

const ipv4Bits = 32
const ipv4ByteCount = 4
const ipv6Bits = 128
const ipv6GroupCount = 8
const bitsPerByte = 8n
const bitsPerGroup = 16n

/** The bits before the IPv4 address in an IPv4-mapped address, such as `::ffff:10.0.0.1`. */
const ipv4MappedPrefix = BigInt(0xffff)

const leadingZeroPattern = /^0\d/
const ipv6GroupPattern = /^[0-9a-f]{1,4}$/i
/** Matches `10.0.0.0/8`. */
const rangePattern = /^(?<addressText>[^/]+)\/(?<prefixText>\d+)$/

/** Returns null for an invalid address. An IPv4-mapped address yields the IPv4 address within it. */
export function parseIpAddress(text: string, { isStrict = false }: ParseOptions = {}): IpAddress | null {
  if (!text.includes(':')) {
    const value = parseIpv4(text, { allowsLeadingZeros: !isStrict })
    return value === null ? null : { addressBits: ipv4Bits, value }
  }
  const value = parseIpv6(text)
  if (value === null) return null
  const isIpv4Mapped = value >> BigInt(ipv4Bits) === ipv4MappedPrefix
  if (!isIpv4Mapped) return { addressBits: ipv6Bits, value }
  return isStrict ? null : { addressBits: ipv4Bits, value: BigInt.asUintN(ipv4Bits, value) }
}

/** Parses a range such as `10.0.0.0/8`. Returns null if it is invalid. */
export function parseIpRange(text: string, { isStrict = false }: ParseOptions = {}): IpRange | null {
  const { addressText = '', prefixText = '' } = rangePattern.exec(text)?.groups ?? {}
  const address = parseIpAddress(addressText, { isStrict })
  // The prefix counts the bits of the address as it is written: 128 even for an IPv4-mapped address.
  const addressBits = getAddressBits(addressText)
  const prefixLength = Number(prefixText)
  if (!address || prefixLength > addressBits) return null
  if (isStrict && leadingZeroPattern.test(prefixText)) return null
  const firstAddress = clearLastBits(address.value, addressBits - prefixLength)
  const hasBitsBeyondPrefix = firstAddress !== address.value
  if (isStrict && hasBitsBeyondPrefix) return null
  return { addressBits, prefixLength, firstAddress }
}

/**
 * Checks whether the inner range lies within the outer one, or is the same. A single address counts as a
 * range, too.
 */
export function containsIpRange(outerText: string, innerText: string): boolean {
  const outer = parseRangeOrAddress(outerText)
  const inner = parseRangeOrAddress(innerText)
  if (!outer || !inner) return false
  return inner.prefixLength >= outer.prefixLength && startsWithinRange({ outer, inner })
}

interface RangePair {
  readonly outer: IpRange
  readonly inner: IpRange
}

/** Checks whether the inner range lies within the outer one, and is smaller. */
export function isProperSubrange({ outer, inner }: RangePair): boolean {
  return inner.prefixLength > outer.prefixLength && startsWithinRange({ outer, inner })
}

function startsWithinRange({ outer, inner }: RangePair): boolean {
  if (inner.addressBits !== outer.addressBits) return false
  return clearLastBits(inner.firstAddress, outer.addressBits - outer.prefixLength) === outer.firstAddress
}

/** Checks for the addresses that a Service cannot have. */
export function isUnspecifiedLoopbackOrLinkLocal({ addressBits, value }: IpAddress): boolean {
  const isUnspecified = value === 0n
  if (isUnspecified) return true
  return addressBits === ipv4Bits ? isIpv4LoopbackOrLinkLocal(value) : isIpv6LoopbackOrLinkLocal(value)
}

function isIpv4LoopbackOrLinkLocal(address: bigint): boolean {
  const firstByte = (address >> 24n) % 256n
  const secondByte = (address >> 16n) % 256n
  const thirdByte = (address >> 8n) % 256n
  const isLoopback = firstByte === 127n
  const isLinkLocal = firstByte === 169n && secondByte === 254n
  const isLinkLocalMulticast = firstByte === 224n && secondByte === 0n && thirdByte === 0n
  return isLoopback || isLinkLocal || isLinkLocalMulticast
}

function isIpv6LoopbackOrLinkLocal(address: bigint): boolean {
  const firstGroup = Number(address >> (BigInt(ipv6Bits) - bitsPerGroup))
  const isLoopback = address === 1n // ::1
  const isLinkLocal = firstGroup >= 0xfe80 && firstGroup <= 0xfebf // fe80::/10
  const isLinkLocalMulticast = (firstGroup & 0xff0f) === 0xff02 // ffx2::/16
  return isLoopback || isLinkLocal || isLinkLocalMulticast
}

function parseRangeOrAddress(text: string): IpRange | null {
  return parseIpRange(text.includes('/') ? text : `${text}/${getAddressBits(text)}`)
}

function getAddressBits(addressText: string): number {
  return addressText.includes(':') ? ipv6Bits : ipv4Bits
}

function clearLastBits(value: bigint, bitCount: number): bigint {
  return (value >> BigInt(bitCount)) << BigInt(bitCount)
}

function parseIpv4(text: string, { allowsLeadingZeros }: { allowsLeadingZeros: boolean }): bigint | null {
  const byteTexts = text.split('.')
  if (byteTexts.length !== ipv4ByteCount) return null
  let address = 0n
  for (const byteText of byteTexts) {
    const isByte = /^\d+$/.test(byteText) && Number(byteText) < 256
    if (!isByte) return null
    if (!allowsLeadingZeros && leadingZeroPattern.test(byteText)) return null
    address = (address << bitsPerByte) | BigInt(byteText)
  }
  return address
}

function parseIpv6(text: string): bigint | null {
  const hexText = convertEmbeddedIpv4(text)
  if (hexText === null) return null
  const groups = listIpv6Groups(hexText)
  if (groups?.length !== ipv6GroupCount) return null
  let address = 0n
  for (const group of groups) {
    if (!ipv6GroupPattern.test(group)) return null
    address = (address << bitsPerGroup) | BigInt(`0x${group}`)
  }
  return address
}

/**
 * The end of an IPv6 address may be written as an IPv4 address, which never has leading zeros. This converts
 * it to two groups: `::10.0.0.1` becomes `::a00:1`. Returns null if the IPv4 address is invalid.
 */
function convertEmbeddedIpv4(text: string): string | null {
  const lastPartStart = text.lastIndexOf(':') + 1
  const lastPart = text.slice(lastPartStart)
  if (!lastPart.includes('.')) return text
  const ipv4 = parseIpv4(lastPart, { allowsLeadingZeros: false })
  if (ipv4 === null) return null
  const highGroup = ipv4 >> bitsPerGroup
  const lowGroup = ipv4 - (highGroup << bitsPerGroup)
  return `${text.slice(0, lastPartStart)}${highGroup.toString(16)}:${lowGroup.toString(16)}`
}

/**
 * Splits an address into groups, and replaces `::` with the groups of zeros that it stands for. Returns null
 * if `::` occurs twice, or stands for no group.
 */
function listIpv6Groups(hexText: string): readonly string[] | null {
  if (!hexText.includes('::')) return hexText.split(':')
  const halves = hexText.split('::').map((half) => (half === '' ? [] : half.split(':')))
  if (halves.length > 2) return null
  const [groupsBefore = [], groupsAfter = []] = halves
  const omittedCount = ipv6GroupCount - groupsBefore.length - groupsAfter.length
  if (omittedCount < 1) return null
  const zeroGroups = Array.from({ length: omittedCount }, () => '0')
  return [...groupsBefore, ...zeroGroups, ...groupsAfter]
}
