/** IP addresses and ranges as Kubernetes reads them. From 1.36 on, leading zeros, mapped addresses and superfluous bits are rejected. */
interface Address {
  readonly bits: 32 | 128
  readonly value: bigint
}
interface Range {
  readonly bits: number
  readonly length: number
  readonly base: bigint
}

const join = (parts: readonly string[], size: bigint, prefix = ''): bigint =>
  parts.reduce((sum, part) => (sum << size) | BigInt(prefix + part), 0n)

function parseIpv4(text: string, isStrict: boolean): bigint | null {
  const parts = text.split('.')
  const isValid = parts.every(
    (part) => /^\d+$/.test(part) && Number(part) < 256 && !(isStrict && /^0\d/.test(part)),
  )
  return parts.length === 4 && isValid ? join(parts, 8n) : null
}

function parseIpv6(text: string): bigint | null {
  const last = text.slice(text.lastIndexOf(':') + 1)
  const tail = last.includes('.') ? parseIpv4(last, true) : undefined
  if (tail === null) return null
  const hex =
    tail === undefined
      ? text
      : text.slice(0, -last.length) + `${(tail >> 16n).toString(16)}:${(tail & 0xffffn).toString(16)}`
  const halves = hex.split('::').map((half) => (half === '' ? [] : half.split(':')))
  const [left = [], right] = halves
  const missing = 8 - left.length - (right?.length ?? 0)
  if (halves.length > 2 || (right ? missing < 1 : missing !== 0)) return null
  const groups = [...left, ...Array.from({ length: right ? missing : 0 }, () => '0'), ...(right ?? [])]
  return groups.every((group) => /^[0-9a-f]{1,4}$/i.test(group)) ? join(groups, 16n, '0x') : null
}

export function parseIpAddress(text: string, isStrict = false): Address | null {
  if (!text.includes(':')) {
    const value = parseIpv4(text, isStrict)
    return value === null ? null : { bits: 32, value }
  }
  const value = parseIpv6(text)
  if (value === null) return null
  if (value >> 32n !== 0xff_ffn) return { bits: 128, value }
  return isStrict ? null : { bits: 32, value: value & 0xff_ff_ff_ffn }
}

export function parseRange(text: string, isStrict = false): Range | null {
  const [, address = '', size = ''] = /^([^/]+)\/(\d+)$/.exec(text) ?? []
  const parsed = parseIpAddress(address, isStrict)
  const bits = address.includes(':') ? 128 : 32
  const length = Number(size)
  if (!parsed || length > bits || (isStrict && /^0\d/.test(size))) return null
  const free = BigInt(bits - length)
  const base = (parsed.value >> free) << free
  return isStrict && base !== parsed.value ? null : { bits, length, base }
}

export const isInside = (inner: Range, outer: Range): boolean =>
  inner.bits === outer.bits &&
  inner.length > outer.length &&
  inner.base >> BigInt(outer.bits - outer.length) === outer.base >> BigInt(outer.bits - outer.length)

/** Addresses that a Service cannot have: unspecified, loopback and link-local. */
export function isLocalAddress({ bits, value }: Address): boolean {
  if (value === 0n) return true
  if (bits === 32) return value >> 24n === 127n || value >> 16n === 0xa9_fen || value >> 8n === 0xe0_00_00n
  return (
    value === 1n || value >> 118n === 0x3_fan || (value >> 120n === 0xffn && (value >> 112n) % 16n === 2n)
  )
}

/** Whether a range is inside another one, or the same. A single address counts as a range, too. */
export function rangeContains(outer: string, inner: string): boolean {
  const [large, small] = [outer, inner].map((text) =>
    parseRange(text.includes('/') ? text : `${text}/${text.includes(':') ? 128 : 32}`),
  )
  if (!large || !small) return false
  return (
    isInside(small, large) ||
    (small.bits === large.bits && small.length === large.length && small.base === large.base)
  )
}
