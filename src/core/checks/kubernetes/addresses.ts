import { t } from '../../../i18n/index.ts'
import { parseIpAddress, parseIpRange } from '../../text/formats/ip.ts'
import type { FormatCheck } from './formats.ts'

// Validates IP addresses and ranges as the API server does. A check returns the reason why a text is invalid,
// or '' if it is valid.

/** Kubernetes parses addresses more strictly from 1.36 on. */
const firstStrictKubeMinor = 36

export const checkIpAddressFormat: FormatCheck = (text, { kubeMinor }) => {
  const isStrict = kubeMinor >= firstStrictKubeMinor
  if (parseIpAddress(text, { isStrict })) return ''
  return t`use an IP address without leading zeros`
}

export const checkCidrFormat: FormatCheck = (text, { kubeMinor }) => {
  const isStrict = kubeMinor >= firstStrictKubeMinor
  if (parseIpRange(text, { isStrict })) return ''
  return t`use a range such as 10.9.8.0/24, with the first address of the range`
}
