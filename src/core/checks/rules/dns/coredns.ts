import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check CoreDNS, the DNS server of the virtual cluster. It runs in its own pods, or "embedded" in
// the control plane. Its configuration file is the Corefile.

const enabledPath = [...paths.coredns, 'enabled']
const embeddedPath = [...paths.coredns, 'embedded']
const deploymentPath = [...paths.coredns, 'deployment']
const resolveDnsPath = splitDottedPath('networking.resolveDNS')
const hostFallbackPath = splitDottedPath('networking.advanced.fallbackHostCluster')
const podSyncPath = splitDottedPath('sync.toHost.pods.enabled')
const docs = ['loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx']

/**
 * Checks whether tenants can run pods. Without synced pods or private nodes, the virtual cluster is only an
 * API, and nothing uses its DNS.
 */
export const runsPods = (values: JsonObject): boolean =>
  read.switchAsString(values, podSyncPath) !== 'false' ||
  read.isTrue(values, splitDottedPath('privateNodes.enabled'))

export const corednsExample = (settings: JsonObject, controlPlane: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ ...controlPlane, coredns: settings })

const overwriteConfigPath = [...paths.coredns, 'overwriteConfig']

/**
 * Finds the server blocks of a Corefile. Returns the index of the line that starts each block, and the
 * addresses on that line.
 */
function findServerBlocks(
  corefile: string,
): readonly { readonly line: number; readonly addresses: string }[] {
  let depth = 0
  return corefile.split('\n').flatMap((text, line) => {
    // Removes the comment, and environment variables such as {$PORT}, whose braces are not a block.
    const code = (text.split('#')[0] ?? '').replaceAll(/\{[$%][^{}]*\}/g, '').trim()
    // A snippet has its name in parentheses.
    const isServer = depth === 0 && code.endsWith('{') && !code.startsWith('(')
    const openedBraces = code.split('{').length - 1
    const closedBraces = code.split('}').length - 1
    depth += openedBraces - closedBraces
    return isServer ? [{ line, addresses: code.slice(0, -1).trim() }] : []
  })
}

/** Returns `1053` for `.:1053`, and the default port for an address without one. */
const parsePort = (address: string): string => /:(\d+)$/.exec(address)?.[1] ?? '53'

/**
 * Changes port 53 to 1053 in a Corefile. Addresses without a port are changed too, because 53 is the default.
 */
function moveToServicePort(corefile: string): string {
  const lines = corefile.split('\n')
  for (const { line, addresses } of findServerBlocks(corefile)) {
    const movedAddresses = addresses.replaceAll(/[^\s,]+/g, (address) =>
      parsePort(address) === '53' ? `${address.replace(/:53$/, '')}:1053` : address,
    )
    lines[line] = (lines[line] ?? '').replace(addresses, movedAddresses)
  }
  return lines.join('\n')
}

const corefileExample = (server: string): RuleExample =>
  corednsExample({
    overwriteConfig: `${server} {\n  kubernetes cluster.local\n  forward . /etc/resolv.conf {\n    max_fails 0\n  }\n}\n`,
  })

export const corednsRules: readonly Rule[] = [
  {
    id: 'coredns-disabled',
    severity: 'info',
    title: 'No DNS in the virtual cluster',
    why: 'Service names resolve only if you install your own DNS server.',
    docs,
    check: ({ values }) =>
      read.switchAsString(values, enabledPath) === 'false' && runsPods(values)
        ? [
            {
              paths: [enabledPath],
              message: t`CoreDNS is disabled, so Service names do not resolve.`,
              fix: fix.toConfirm(t`Enable CoreDNS`, editValue.unset(enabledPath)),
            },
          ]
        : [],
    examples: {
      bad: [corednsExample({ enabled: false })],
      good: [
        {},
        {
          overrides: {
            controlPlane: { coredns: { enabled: false } },
            sync: { toHost: { pods: { enabled: false } } },
          },
        },
      ],
    },
  },
  {
    id: 'coredns-embedded-replicas',
    severity: 'info',
    title: 'Embedded CoreDNS ignores these settings',
    why: 'It runs in the control-plane pods and has no Deployment of its own.',
    docs,
    check: ({ values, overrides }) =>
      read.isTrue(values, embeddedPath) && getAtPath(overrides, deploymentPath) !== undefined
        ? [
            {
              paths: [deploymentPath],
              message: t`CoreDNS runs inside the control-plane pods, so coredns.deployment has no effect.`,
              fix: fix.safe(t`Remove the settings`, editValue.unset(deploymentPath)),
            },
          ]
        : [],
    examples: {
      bad: [corednsExample({ embedded: true, deployment: { replicas: 2 } })],
      good: [corednsExample({ deployment: { replicas: 2 } })],
    },
  },
  {
    id: 'coredns-host-dns-fallback',
    severity: 'info',
    title: 'Workloads can resolve Services of the host cluster',
    why: 'Names that the virtual cluster cannot resolve are forwarded to the DNS of the host cluster, which weakens isolation.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: ({ values }) =>
      read.isTrue(values, hostFallbackPath)
        ? [
            {
              paths: [hostFallbackPath],
              message: t`CoreDNS forwards unknown names to the host cluster, so tenants can discover its Services.`,
            },
          ]
        : [],
    examples: {
      bad: [{ overrides: { networking: { advanced: { fallbackHostCluster: true } } } }],
      good: [{}],
    },
  },
  {
    id: 'coredns-port',
    severity: 'error',
    title: 'CoreDNS listens on the wrong port',
    why: 'The Service kube-dns sends queries to port 1053 of CoreDNS. A server block without a port listens on port 53.',
    docs: ['loft-sh/vcluster pkg/coredns/template.go@v0.36.1', 'loft-sh/vcluster-docs PR 2336'],
    check({ values }) {
      const corefile = read.string(values, overwriteConfigPath)
      const hasCustomService =
        read.string(values, [...paths.coredns, 'overwriteManifests']) !== '' ||
        read.list(values, [...paths.coredns, 'service', 'spec', 'ports']).length > 0
      if (read.switchAsString(values, enabledPath) === 'false' || hasCustomService) return []
      const ports = findServerBlocks(corefile).flatMap(({ addresses }) =>
        addresses.split(/[\s,]+/).map(parsePort),
      )
      const hasVariable = corefile.includes('{$') // It may contain the port.
      if (ports.length === 0 || ports.includes('1053') || hasVariable) return []
      return [
        {
          paths: [overwriteConfigPath],
          message: t`No server block listens on port 1053, so DNS queries get no answer.`,
          ...(ports.includes('53') && {
            fix: fix.safe(
              t`Listen on port 1053`,
              editValue.set(overwriteConfigPath, moveToServicePort(corefile)),
            ),
          }),
        },
      ]
    },
    examples: {
      bad: [
        corefileExample('.:53'),
        corefileExample('.'),
        corefileExample('example.com, dns://.:53'),
        corefileExample('.:5353'),
      ],
      good: [
        {},
        corefileExample('.:1053'),
        corefileExample('example.com:53 .:1053'),
        corednsExample({ enabled: false, overwriteConfig: '.:53 {\n}\n' }),
        corednsExample({ overwriteConfig: '(shared) {\n  errors\n}\n' }),
      ],
    },
  },
  {
    id: 'resolvedns-embedded',
    severity: 'warning',
    title: 'Custom DNS rules have no effect',
    why: 'Only the embedded CoreDNS of the pro image supports them.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: ({ values }) =>
      read.list(values, resolveDnsPath).length > 0 && !read.isTrue(values, embeddedPath)
        ? [
            {
              paths: [resolveDnsPath, embeddedPath],
              message: t`networking.resolveDNS has no effect: CoreDNS is not embedded.`,
              fix: fix.toConfirm(t`Use embedded CoreDNS`, editValue.set(embeddedPath, true)),
            },
          ]
        : [],
    examples: {
      bad: [
        {
          overrides: {
            networking: { resolveDNS: [{ namespace: 'team', target: { hostNamespace: 'default' } }] },
          },
        },
      ],
      good: [{}],
    },
  },
]
