import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { isIpAddressForGo } from '../../startup-validation/index.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { isCorednsDisabled } from './coredns.ts'
import type { JsonObject } from '../../../text/json.ts'

// These rules check the setting `fallbackDns`. With network policies, CoreDNS asks the servers in it when the
// DNS of the host cluster does not answer.

const fallbackDnsPath = splitDottedPath('policies.networkPolicy.fallbackDns')
const imagePath = [...valuePaths.coredns, 'deployment', 'image']
const corefileTemplateSource = 'loft-sh/vcluster pkg/coredns/template.go@v0.36.1'

/** Matches a server with a scheme, such as `tls://1.1.1.1`. */
const schemeAndAddressPattern = /^(?<scheme>[a-z\d]+):\/\/(?<address>.*)$/
/** Matches `[2001:db8::1]`, with or without a port. */
const bracketedHostPattern = /^\[(?<host>[^\]]*)\](?::[^:]*)?$/
/** Matches an address with exactly one colon, such as `10.0.0.11:5353`. */
const hostAndPortPattern = /^(?<host>[^:]*):[^:]*$/
/** Matches the zone of an IPv6 address, such as the `%eth0` of `fe80::1%eth0`. */
const ipv6ZonePattern = /%[^%]*$/
/** Matches `/etc/resolv.conf` and the files in `/etc/coredns`, which the pod of CoreDNS has. */
const corednsFilePattern = /^\/etc\/(?:resolv\.conf$|coredns\/)/
/** Matches `dns.example.org`. */
const hostNamePattern = /^[a-z][-a-z\d.]*$/i
/** Matches the version in `coredns/coredns:1.14.4`. */
const imageVersionPattern = /:v?(?<major>\d+)\.(?<minor>\d+)\.(?<patch>\d+)/

export const dnsForwardingRules: readonly Rule[] = [
  {
    id: 'netpol-fallback-dns',
    traits: { causesTimeouts: true },
    severity: 'info',
    title: 'Queries may leak to a public DNS server',
    why: 'With network policies, CoreDNS asks the server in fallbackDns if the DNS of the host cluster does not answer. The default is a public server of Google.',
    docs: [corefileTemplateSource, 'loft-sh/vcluster issue 1406'],
    check(context) {
      if (!doesCorefileUseFallback(context)) return []
      const servers = readFallbackServers(context)
      if (servers === '') return []
      const isChosenByUser = getAtPath(context.overrides, fallbackDnsPath) !== undefined
      if (isChosenByUser) return []
      return [
        {
          paths: [fallbackDnsPath],
          message: t`If the DNS of the host cluster fails, CoreDNS asks ${servers}: set fallbackDns to a server of your own.`,
        },
      ]
    },
    examples: {
      bad: [networkPolicyExample({})],
      good: [{}, networkPolicyExample({ fallbackDns: '10.0.0.10' })],
    },
  },
  {
    id: 'fallback-dns-invalid',
    severity: 'error',
    stops: 'dns',
    title: 'CoreDNS does not start with this DNS server',
    why: 'With network policies, the value is written to the Corefile. CoreDNS exits unless it consists of IP addresses with spaces between them, so the virtual cluster has no DNS.',
    docs: [corefileTemplateSource, 'https://coredns.io/plugins/forward/'],
    check: checkFallbackServersAreValid,
    examples: {
      bad: [
        ...[
          'dns.example.org',
          '10.0.0.10, 10.0.0.11',
          '10.0.0.300',
          '10.0.0.010',
          'https://1.1.1.1',
          '2001:db8::zz',
          '/etc/upstream.conf',
        ].map((servers) => networkPolicyExample({ fallbackDns: servers })),
        networkPolicyExample(
          { fallbackDns: 'dns.example.org' },
          { deployment: { image: 'coredns/coredns:1.14.3' } },
        ),
        networkPolicyExample(
          { fallbackDns: 'dns.example.org 10.0.0.300' },
          { deployment: { image: 'coredns/coredns:1.14.4' } },
        ),
      ],
      good: [
        ...[
          '10.0.0.10 10.0.0.11:5353',
          '2001:db8::1',
          '[2001:db8::1]:53',
          'tls://1.1.1.1',
          '/etc/resolv.conf',
        ].map((servers) => networkPolicyExample({ fallbackDns: servers })),
        ruleExample.policies({ networkPolicy: { fallbackDns: 'dns.example.org' } }),
        networkPolicyExample(
          { fallbackDns: 'dns.example.org' },
          { deployment: { image: 'coredns/coredns:1.14.4' } },
        ),
        networkPolicyExample({ fallbackDns: 'dns.example.org' }, { enabled: false }),
      ],
    },
  },
]

function doesCorefileUseFallback({ values }: RuleContext): boolean {
  const usesNetworkPolicy = read.isTrue(values, splitDottedPath('policies.networkPolicy.enabled'))
  const fallsBackToHostCluster = read.isTrue(
    values,
    splitDottedPath('networking.advanced.fallbackHostCluster'),
  )
  if (!usesNetworkPolicy || fallsBackToHostCluster || isCorednsDisabled(values)) return false
  const isCorefileReplaced = ['overwriteConfig', 'overwriteManifests'].some(
    (key) => read.string(values, [...valuePaths.coredns, key]) !== '',
  )
  return !isCorefileReplaced
}

function readFallbackServers({ values }: RuleContext): string {
  return read.string(values, fallbackDnsPath).trim()
}

function checkFallbackServersAreValid(context: RuleContext): readonly RawFinding[] {
  if (!doesCorefileUseFallback(context)) return []
  const servers = readFallbackServers(context)
  const mayBeAcceptedHostName = (server: string): boolean =>
    mayAcceptHostNames(context) && hostNamePattern.test(server)
  const invalidServer = servers
    .split(/\s+/)
    .find((server) => server !== '' && !isValidServer(context, server) && !mayBeAcceptedHostName(server))
  if (invalidServer === undefined) return []
  const finding = {
    paths: [fallbackDnsPath],
    message: t`CoreDNS exits, because "${invalidServer}" in fallbackDns is not an IP address.`,
  }
  // There is a fix if only the separators are wrong, as in `10.0.0.10, 10.0.0.11`.
  const addresses = servers.split(/[\s,;]+/).filter(Boolean)
  if (!addresses.every((address) => isValidServer(context, address))) return [finding]
  const correctedServers = addresses.join(' ')
  return [
    {
      ...finding,
      fix: fix.safe(t`Use ${correctedServers}`, editValue.set(fallbackDnsPath, correctedServers)),
    },
  ]
}

/**
 * Checks whether CoreDNS accepts this server: an IP address with an optional port, or a file such as
 * resolv.conf. The embedded CoreDNS can read the files of the control plane, a separate CoreDNS only its own.
 * Sources: coredns/coredns plugin/pkg/parse/host.go and plugin/forward/setup.go, v1.8.4 to v1.14.2.
 */
function isValidServer({ values }: RuleContext, server: string): boolean {
  const parts = schemeAndAddressPattern.exec(server)?.groups
  const scheme = parts?.['scheme'] ?? 'dns'
  // Without a scheme, the whole text is the address.
  const address = parts?.['address'] ?? server
  if (scheme !== 'dns' && scheme !== 'tls') return false
  const isFile = address.startsWith('/')
  if (!isFile) return isIpAddressForGo(stripPortAndZone(address))
  const isEmbedded = read.isTrue(values, [...valuePaths.coredns, 'embedded'])
  return isEmbedded || corednsFilePattern.test(address)
}

/** Returns `10.0.0.11` for `10.0.0.11:5353`, and `fe80::1` for `[fe80::1%eth0]:53`. */
function stripPortAndZone(address: string): string {
  const match = bracketedHostPattern.exec(address) ?? hostAndPortPattern.exec(address)
  const host = match?.groups?.['host'] ?? address
  return host.replace(ipv6ZonePattern, '')
}

/**
 * From 1.14.4 on, CoreDNS also accepts host names. The default images of vCluster 0.36 are older, but a
 * custom image of unknown version may be new enough.
 */
function mayAcceptHostNames({ values }: RuleContext): boolean {
  const customImage = read.string(values, imagePath)
  if (customImage === '') return false
  const version = imageVersionPattern.exec(customImage)?.groups
  if (!version) return true
  const { major, minor, patch } = version
  // A tag such as `0.1.0` is taken to be the numbering of a custom build.
  const hasCustomNumbering = Number(major) === 0
  if (hasCustomNumbering) return true
  return toSortableVersion(Number(major), Number(minor), Number(patch)) >= toSortableVersion(1, 14, 4)
}

/** Returns 1,014,004 for version 1.14.4. */
function toSortableVersion(major: number, minor: number, patch: number): number {
  return major * 1e6 + minor * 1e3 + patch
}

function networkPolicyExample(policySettings: JsonObject, corednsSettings: JsonObject = {}): RuleExample {
  return {
    overrides: {
      controlPlane: { coredns: corednsSettings },
      policies: { networkPolicy: { enabled: true, ...policySettings } },
    },
  }
}
