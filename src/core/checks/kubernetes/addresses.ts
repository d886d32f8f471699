import { t } from '../../../i18n/index.ts'
import { parseIpAddress, parseIpRange } from '../../text/formats/ip.ts'
import type { FormatCheck } from './formats.ts'

// Validates IP addresses and ranges as the API server does. A check returns the reason why a text is invalid,
// or '' if it is valid. `kube` is the Kubernetes minor version; parsing is stricter from 1.36 on.

const firstStrictKubeMinor = 36

export const checkIpAddressFormat: FormatCheck = (text, { kubeMinor }) =>
  parseIpAddress(text, kubeMinor >= firstStrictKubeMinor) ? '' : t`use an IP address without leading zeros`

export const checkCidrFormat: FormatCheck = (text, { kubeMinor }) =>
  parseIpRange(text, kubeMinor >= firstStrictKubeMinor)
    ? ''
    : t`use a range such as 10.9.8.0/24, with the first address of the range`
