import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { isIpAddressForGo } from '../../startup-validation/index.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the setting `fallbackDns`. With network policies, CoreDNS asks the servers in it when the
// DNS of the host cluster does not answer.

const fallbackDnsPath = splitDottedPath('policies.networkPolicy.fallbackDns')
const imagePath = [...paths.coredns, 'deployment', 'image']
const corefileTemplate = 'loft-sh/vcluster pkg/coredns/template.go@v0.36.1'

/** Returns the value of `fallbackDns`, or an empty string if the Corefile does not use it. */
function readFallbackServers({ values }: RuleContext): string {
  const isUnused =
    !read.isTrue(values, splitDottedPath('policies.networkPolicy.enabled')) ||
    read.isTrue(values, splitDottedPath('networking.advanced.fallbackHostCluster')) ||
    read.switchAsString(values, [...paths.coredns, 'enabled']) === 'false' ||
    ['overwriteConfig', 'overwriteManifests'].some(
      (key) => read.string(values, [...paths.coredns, key]) !== '',
    )
  return isUnused ? '' : read.string(values, fallbackDnsPath).trim()
}

/**
 * Checks whether CoreDNS accepts this server: an IP address with an optional port, or a file such as
 * resolv.conf. The embedded CoreDNS can read the files of the control plane; otherwise it has only its own.
 * Sources: coredns/coredns plugin/pkg/parse/host.go and plugin/forward/setup.go, v1.8.4 to v1.14.2.
 */
function isValidServer(text: string, isEmbedded: boolean): boolean {
  // `tls://1.1.1.1` has a scheme; without one, the whole text is the address.
  const [, scheme = 'dns', address = text] = /^([a-z\d]+):\/\/(.*)$/.exec(text) ?? []
  if (scheme !== 'dns' && scheme !== 'tls') return false
  if (address.startsWith('/')) return isEmbedded || /^\/etc\/(?:resolv\.conf$|coredns\/)/.test(address)
  // Takes the host from `[2001:db8::1]:53` or `10.0.0.11:5353`, and removes an IPv6 zone such as `%eth0`.
  const [, ipv6Host, hostBeforePort] = /^(?:\[([^\]]*)\](?::[^:]*)?|([^:]*):[^:]*)$/.exec(address) ?? []
  const host = ipv6Host ?? hostBeforePort ?? address
  return isIpAddressForGo(host.replace(/%[^%]*$/, ''))
}

const hostNamePattern = /^[a-z][-a-z\d.]*$/i

const toSortableVersion = (major: number, minor: number, patch: number): number =>
  major * 1e6 + minor * 1e3 + patch

/** From 1.14.4 on, CoreDNS also accepts host names. The images of vCluster 0.36 are older. */
function acceptsHostNames({ values }: RuleContext): boolean {
  const image = read.string(values, imagePath)
  if (image === '') return false
  const versionMatch = /:v?(\d+)\.(\d+)\.(\d+)/.exec(image)
  const [major = 0, minor = 0, patch = 0] = versionMatch?.slice(1).map(Number) ?? []
  const isVersionUnknown = major === 0
  return isVersionUnknown || toSortableVersion(major, minor, patch) >= toSortableVersion(1, 14, 4)
}

const networkPolicyExample = (settings: { readonly fallbackDns?: string }, coredns = {}): RuleExample => ({
  overrides: { controlPlane: { coredns }, policies: { networkPolicy: { enabled: true, ...settings } } },
})

export const dnsForwardingRules: readonly Rule[] = [
  {
    id: 'netpol-fallback-dns',
    severity: 'info',
    title: 'Queries may leak to a public DNS server',
    why: 'With network policies, CoreDNS asks the server in fallbackDns if the DNS of the host cluster does not answer. The default is a public server of Google.',
    docs: [corefileTemplate, 'loft-sh/vcluster issue 1406'],
    check(context) {
      const servers = readFallbackServers(context)
      if (servers === '' || getAtPath(context.overrides, fallbackDnsPath) !== undefined) return []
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
    title: 'CoreDNS does not start with this DNS server',
    why: 'With network policies, the value is written to the Corefile. CoreDNS exits unless it consists of IP addresses with spaces between them, so the virtual cluster has no DNS.',
    docs: [corefileTemplate, 'https://coredns.io/plugins/forward/'],
    check(context) {
      const servers = readFallbackServers(context)
      const isValid = (text: string): boolean =>
        isValidServer(text, read.isTrue(context.values, [...paths.coredns, 'embedded']))
      const invalidServer = servers.split(/\s+/).find((text) => text !== '' && !isValid(text))
      if (invalidServer === undefined) return []
      if (acceptsHostNames(context) && hostNamePattern.test(invalidServer)) return []
      const addresses = servers.split(/[\s,;]+/).filter(Boolean)
      const spaceSeparated = addresses.join(' ')
      return [
        {
          paths: [fallbackDnsPath],
          message: t`CoreDNS exits, because "${invalidServer}" in fallbackDns is not an IP address.`,
          ...(addresses.every(isValid) && {
            fix: fix.safe(t`Use ${spaceSeparated}`, editValue.set(fallbackDnsPath, spaceSeparated)),
          }),
        },
      ]
    },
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
