import {
  asMap,
  getAtPath,
  type Json,
  type JsonObject,
  type Parsed,
  formatValidators,
  parseIpAddress,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { RowShape } from '../../form/row-shape.ts'

// Reads and writes the part of a CoreDNS Corefile that forwards DNS zones to the user's servers. In the form,
// the zones are a map such as `corp.example: 10.0.0.2 10.0.0.3`.

/**
 * Matches the server block of one zone, on the port of vCluster's CoreDNS. It captures the zone and the
 * servers of its `forward` line.
 */
const serverBlockPattern =
  /^([\w.-]+):1053 \{\n(?:[ \t].*\n|\n)*?[ \t]+forward \. ([^\n{]*[^\s{]).*\n(?:[ \t].*\n|\n)*\}(?:\n|$)/gm

const asText = (value: Json | undefined): string => (typeof value === 'string' ? value : '')

/** Returns the zones that a file forwards, each with its servers, separated by spaces. */
export const parseZoneFile = (file: Json | undefined): JsonObject =>
  Object.fromEntries(
    [...asText(file).matchAll(serverBlockPattern)].map(([, zone = '', servers = '']) => [zone, servers]),
  )

/** Rewrites a file to have exactly these zones. Other text stays, and so do further plugins of a zone. */
export function writeZoneFile(file: Json | undefined, zones: Json | undefined): string | undefined {
  const existingBlocks = Object.fromEntries(
    [...asText(file).matchAll(serverBlockPattern)].map(([blockText, zone = '']) => [zone, blockText]),
  )
  const blocks = Object.entries(asMap(zones)).map(([zone, servers]) => {
    // Take the zone's block or a new one, and replace the servers in its `forward` line.
    const blockText =
      asText(getAtPath(existingBlocks, [zone])) ||
      `${zone}:1053 {\n    errors\n    cache 30\n    forward . SERVERS\n}`
    return blockText.replace(
      /^([ \t]+forward \. )[^\n{]*[^\s{]/m,
      (_, start: string) => start + asText(servers),
    )
  })
  const parts = [asText(file).replaceAll(serverBlockPattern, ''), ...blocks]
    .map((part) => part.trim())
    .filter(Boolean)
  return parts.length > 0 ? `${parts.join('\n')}\n` : undefined
}

function parseZone(text: string): Parsed<string> {
  const zone = text.trim().toLowerCase().replace(/\.$/, '')
  return /^(?:svc\.)?cluster\.local$/.test(zone)
    ? { ok: false, reason: t`The virtual cluster resolves ${zone} itself.` }
    : formatValidators['dns-subdomain'](zone)
}

/** The forward plugin takes at most 15 servers, and before CoreDNS 1.14.4 no host names. */
function parseServers(text: string): Parsed<string> {
  const servers = [...new Set(text.split(/[\s,;]+/).filter(Boolean))]
  return servers.length > 0 &&
    servers.length <= 15 &&
    servers.every((server) => parseIpAddress(server, { isStrict: true }))
    ? { ok: true, value: servers.join(' ') }
    : { ok: false, reason: t`Enter 1 to 15 IP addresses, such as 10.0.0.2, 10.0.0.3.` }
}

export const dnsZoneRows: RowShape = {
  type: 'object',
  rowNoun: () => t`DNS zone`,
  columns: [
    { title: () => t`domain`, example: 'corp.example', parse: parseZone },
    {
      title: () => t`list of servers`,
      separator: '=',
      example: '10.0.0.2, 10.0.0.3',
      isRequired: true,
      parse: parseServers,
    },
  ],
}
