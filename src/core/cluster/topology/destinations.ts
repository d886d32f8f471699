import type { JsonObject } from '../../text/json.ts'
import { apiFlag } from './api-flags.ts'
import { envVariables, proxyVariable } from './proxy.ts'

/** Something outside the virtual cluster that its control plane connects to. */
export interface Destination {
  readonly kind: 'proxy' | 'issuer'
  readonly port: number
}

/** The chart's network policy lets the control plane connect to these everywhere. */
const openPorts: ReadonlySet<number> = new Set([443, 6443, 8443])

/** Go's defaults apply to an address without a port. Null if a variable decides. */
function portOf(url: string): number | null {
  const [host = ''] = url
    .replace(/.*@/, '')
    .replace(/^\w+:\/\//, '')
    .split('/')
  const usual = url.startsWith('https:') ? 443 : url.startsWith('socks') ? 1080 : 80
  return host === '' || host.includes('$(') ? null : Number(/:(\d{1,5})$/.exec(host)?.[1] ?? usual)
}

/** The destinations on ports that the chart's network policy blocks, one for each port. */
export function blockedDestinations(values: JsonObject): readonly Destination[] {
  const variables = envVariables(values)
  const [https, http] = (['HTTPS_PROXY', 'HTTP_PROXY'] as const).map((name) => proxyVariable(variables, name))
  // Behind a proxy, the API server usually reaches the issuer through it.
  const issuer = https ? '' : apiFlag(values, '--oidc-issuer-url')
  const urls = [
    ['proxy', https?.value],
    ['proxy', http?.value],
    ['issuer', issuer.startsWith('https://') ? issuer : null],
  ] as const
  return urls
    .map(([kind, url]) => ({ kind, port: portOf(url ?? '') ?? 0 }))
    .filter(
      ({ port }, index, all) =>
        port > 0 &&
        port < 65_536 &&
        !openPorts.has(port) &&
        all.findIndex((one) => one.port === port) === index,
    )
}
