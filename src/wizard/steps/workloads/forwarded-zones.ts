import {
  asMap,
  type Json,
  type JsonObject,
  type Parsed,
  parsersByFormat,
  parseIpAddress,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { RowShape } from '../../form/row-shape.ts'

// Reads and writes the part of a CoreDNS Corefile that forwards DNS zones to the user's servers. In the form,
// the zones are a map such as `corp.example: 10.0.0.2 10.0.0.3`.

/** Matches any number of lines that are indented or empty. */
const blockLinesRegexText = String.raw`(?:[ \t].*\n|\n)*`
/** Matches the start of a line such as `forward . 10.0.0.2`, from its indentation up to the first server. */
const forwardPrefixRegexText = String.raw`[ \t]+forward \. `
/**
 * Matches the servers of a `forward` line. They end before the options in braces, or at the end of the line.
 */
const serversRegexText = String.raw`[^\n{]*[^\s{]`

/**
 * Matches the server block of one zone, on the port of vCluster's CoreDNS:
 *
 *     corp.example:1053 {
 *         errors
 *         forward . 10.0.0.2 10.0.0.3
 *     }
 */
const serverBlockPattern = new RegExp(
  [
    String.raw`^(?<zone>[\w.-]+):1053 \{\n`,
    // The `?` makes this stop at the first `forward` line.
    `${blockLinesRegexText}?`,
    String.raw`${forwardPrefixRegexText}(?<servers>${serversRegexText}).*\n`,
    blockLinesRegexText,
    String.raw`\}(?:\n|$)`,
  ].join(''),
  'gm',
)

/** Matches a line such as `    forward . 10.0.0.2` up to its last server. */
const forwardLinePattern = new RegExp(`^(?<prefix>${forwardPrefixRegexText})${serversRegexText}`, 'm')

/** Matches `cluster.local` and `svc.cluster.local`. */
const clusterZonePattern = /^(?:svc\.)?cluster\.local$/
const serverSeparatorPattern = /[\s,;]+/

/** The limit of CoreDNS's forward plugin. */
const maxServerCount = 15

interface ServerBlock {
  readonly zone: string
  readonly servers: string
  readonly text: string
}

/** Returns the zones that a Corefile text forwards, each with its servers, separated by spaces. */
export function parseForwardedZones(corefileText: Json | undefined): JsonObject {
  return Object.fromEntries(listServerBlocks(corefileText).map(({ zone, servers }) => [zone, servers]))
}

/**
 * Returns the Corefile text with exactly these zones, or undefined if no text is left. In the block of an
 * existing zone, only the servers change. Text outside the blocks of zones stays.
 */
export function withForwardedZones(
  corefileText: Json | undefined,
  serversByZone: Json | undefined,
): string | undefined {
  const oldBlocks = listServerBlocks(corefileText)
  const newBlockTexts = Object.entries(asMap(serversByZone)).map(([zone, servers]) => {
    const oldBlock = oldBlocks.findLast((block) => block.zone === zone)
    return oldBlock
      ? replaceServers(oldBlock.text, asText(servers))
      : formatServerBlock(zone, asText(servers))
  })
  const otherText = asText(corefileText).replaceAll(serverBlockPattern, '')
  const parts = [otherText, ...newBlockTexts].map((part) => part.trim()).filter(Boolean)
  return parts.length > 0 ? `${parts.join('\n')}\n` : undefined
}

function listServerBlocks(corefileText: Json | undefined): readonly ServerBlock[] {
  return [...asText(corefileText).matchAll(serverBlockPattern)].map((match) => {
    const { zone = '', servers = '' } = match.groups ?? {}
    return { zone, servers, text: match[0] }
  })
}

function formatServerBlock(zone: string, servers: string): string {
  return `${zone}:1053 {\n    errors\n    cache 30\n    forward . ${servers}\n}`
}

function replaceServers(blockText: string, servers: string): string {
  return blockText.replace(forwardLinePattern, (_, prefix: string) => prefix + servers)
}

function asText(value: Json | undefined): string {
  return typeof value === 'string' ? value : ''
}

function parseZone(text: string): Parsed<string> {
  const zone = text.trim().toLowerCase().replace(/\.$/, '')
  if (clusterZonePattern.test(zone))
    return { ok: false, reason: t`The virtual cluster resolves ${zone} itself.` }
  return parsersByFormat['dns-subdomain'](zone)
}

/** Accepts only IP addresses, because the forward plugin takes no host names before CoreDNS 1.14.4. */
function parseServers(text: string): Parsed<string> {
  const servers = [...new Set(text.split(serverSeparatorPattern).filter(Boolean))]
  const isCountAllowed = servers.length > 0 && servers.length <= maxServerCount
  const areAllAddresses = servers.every((server) => parseIpAddress(server, { isStrict: true }))
  if (isCountAllowed && areAllAddresses) return { ok: true, value: servers.join(' ') }
  return { ok: false, reason: t`Enter 1 to 15 IP addresses, such as 10.0.0.2, 10.0.0.3.` }
}

/** Describes the form's editor for the zones, which has one row for each zone: `domain = list of servers`. */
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
