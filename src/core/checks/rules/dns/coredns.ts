import { t } from '../../../../i18n/index.ts'
import { valuePaths, hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleContext, RawFinding, RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import {
  buildInitManifestExample,
  type InitManifest,
  initManifestPaths,
  listInitManifests,
  mayCreateObject,
} from '../manifests/parse-init-manifests.ts'

// These rules check CoreDNS, the DNS server of the virtual cluster. It runs in its own pods, or "embedded" in
// the control plane. Its configuration file is the Corefile.

/** A block of the Corefile that starts with a line such as `example.com .:1053 {`. */
interface ServerBlock {
  readonly lineIndex: number
  /** The text before the brace, such as `example.com .:1053`. */
  readonly addresses: string
}

const enabledPath = [...valuePaths.coredns, 'enabled']
const embeddedPath = [...valuePaths.coredns, 'embedded']
const deploymentPath = [...valuePaths.coredns, 'deployment']
const overwriteConfigPath = [...valuePaths.coredns, 'overwriteConfig']
const resolveDnsPath = splitDottedPath('networking.resolveDNS')
const hostFallbackPath = splitDottedPath('networking.advanced.fallbackHostCluster')
const podSyncPath = splitDottedPath('sync.toHost.pods.enabled')
const docs = ['loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx']

/** An address without a port has this port. */
const defaultDnsPort = '53'
/** The Service kube-dns sends queries to this port of CoreDNS. */
const serviceTargetPort = '1053'

/** Matches the port of an address, such as the `:1053` of `.:1053`. */
const portPattern = /:(?<port>\d+)$/
/** Matches each address in `example.com, dns://.:53`. */
const addressPattern = /[^\s,]+/g
/** Matches an environment variable, such as `{$PORT}`, whose braces are not a block. */
const variablePattern = /\{[$%][^{}]*\}/g

export const corednsRules: readonly Rule[] = [
  {
    id: 'coredns-disabled',
    severity: ({ values }) => (hasPrivateNodes(values) ? 'info' : 'warning'),
    title: 'No DNS in the virtual cluster',
    why: 'Service names resolve only if you install your own DNS server. On shared nodes, the syncer also waits for its Service before it creates any pod.',
    docs,
    check({ values }) {
      if (!isCorednsDisabled(values) || !runsPods(values) || mayProvideDnsService(values)) return []
      return [
        {
          paths: [enabledPath],
          stops: 'workloads',
          message: hasPrivateNodes(values)
            ? t`CoreDNS is disabled, so Service names do not resolve.`
            : t`CoreDNS is disabled, so no workload starts until the Service kube-system/kube-dns exists.`,
          fix: fix.toConfirm(t`Enable CoreDNS`, editValue.unset(enabledPath)),
        },
      ]
    },
    examples: {
      bad: [corednsExample({ enabled: false })],
      good: [
        {},
        buildInitManifestExample(
          {
            manifests: 'apiVersion: v1\nkind: Service\nmetadata: {name: kube-dns, namespace: kube-system}\n',
          },
          corednsExample({ enabled: false }).overrides,
        ),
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
    check({ values, overrides }) {
      const hasDeploymentSettings = getAtPath(overrides, deploymentPath) !== undefined
      if (!read.isTrue(values, embeddedPath) || !hasDeploymentSettings) return []
      return [
        {
          paths: [deploymentPath],
          message: t`CoreDNS runs inside the control-plane pods, so coredns.deployment has no effect.`,
          fix: fix.safe(t`Remove the settings`, editValue.unset(deploymentPath)),
        },
      ]
    },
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
    check({ values }) {
      if (!read.isTrue(values, hostFallbackPath)) return []
      return [
        {
          paths: [hostFallbackPath],
          message: t`CoreDNS forwards unknown names to the host cluster, so tenants can discover its Services.`,
        },
      ]
    },
    examples: {
      bad: [{ overrides: { networking: { advanced: { fallbackHostCluster: true } } } }],
      good: [{}],
    },
  },
  {
    id: 'coredns-port',
    severity: 'error',
    stops: 'dns',
    title: 'CoreDNS listens on the wrong port',
    why: 'The Service kube-dns sends queries to port 1053 of CoreDNS. A server block without a port listens on port 53.',
    docs: ['loft-sh/vcluster pkg/coredns/template.go@v0.36.1', 'loft-sh/vcluster-docs PR 2336'],
    check: checkListeningPort,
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
    check({ values }) {
      const hasDnsRules = read.list(values, resolveDnsPath).length > 0
      if (!hasDnsRules || read.isTrue(values, embeddedPath)) return []
      return [
        {
          paths: [resolveDnsPath, embeddedPath],
          message: t`networking.resolveDNS has no effect: CoreDNS is not embedded.`,
          fix: fix.toConfirm(t`Use embedded CoreDNS`, editValue.set(embeddedPath, true)),
        },
      ]
    },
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

/** CoreDNS runs unless it is explicitly switched off, by the boolean `false` or by the string "false". */
export function isCorednsDisabled(values: JsonObject): boolean {
  return read.switchAsString(values, enabledPath) === 'false'
}

/**
 * Checks whether tenants can run pods. Without synced pods or private nodes, the virtual cluster is only an
 * API, and nothing uses its DNS.
 */
export function runsPods(values: JsonObject): boolean {
  const syncsPods = read.switchAsString(values, podSyncPath) !== 'false'
  return syncsPods || hasPrivateNodes(values)
}

/** Checks whether tenants get their DNS from the Deployment in vCluster's own manifests. */
export function usesDefaultDeployment(values: JsonObject): boolean {
  return (
    !isCorednsDisabled(values) &&
    !read.isTrue(values, embeddedPath) &&
    read.string(values, [...valuePaths.coredns, 'overwriteManifests']) === '' &&
    runsPods(values)
  )
}

/** Checks whether the user's manifests, or a Helm chart that mentions DNS, may bring the Service kube-dns. */
export function mayProvideDnsService(
  values: JsonObject,
  otherManifests: readonly InitManifest[] = [],
): boolean {
  const service = { kind: 'Service', name: 'kube-dns', namespace: 'kube-system' }
  return (
    /coredns|kube-dns/.test(JSON.stringify(read.list(values, initManifestPaths.helm))) ||
    mayCreateObject([...otherManifests, ...listInitManifests(values)], service)
  )
}

function checkListeningPort({ values }: RuleContext): readonly RawFinding[] {
  const corefile = read.string(values, overwriteConfigPath)
  // A custom Service may send its queries to any port.
  const hasCustomService =
    read.string(values, [...valuePaths.coredns, 'overwriteManifests']) !== '' ||
    read.list(values, [...valuePaths.coredns, 'service', 'spec', 'ports']).length > 0
  if (isCorednsDisabled(values) || hasCustomService) return []
  const ports = findServerBlocks(corefile).flatMap(({ addresses }) =>
    addresses.split(/[\s,]+/).map(parsePort),
  )
  // An environment variable, such as `{$PORT}`, may hold the right port.
  const hasVariable = corefile.includes('{$')
  if (ports.length === 0 || ports.includes(serviceTargetPort) || hasVariable) return []
  const finding = {
    paths: [overwriteConfigPath],
    message: t`No server block listens on port 1053, so DNS queries get no answer.`,
  }
  if (!ports.includes(defaultDnsPort)) return [finding]
  const edit = editValue.set(overwriteConfigPath, replaceDefaultPorts(corefile))
  return [{ ...finding, fix: fix.safe(t`Listen on port 1053`, edit) }]
}

function findServerBlocks(corefile: string): readonly ServerBlock[] {
  const blocks: ServerBlock[] = []
  let braceDepth = 0
  for (const [lineIndex, line] of corefile.split('\n').entries()) {
    const [textBeforeComment = ''] = line.split('#')
    const code = textBeforeComment.replaceAll(variablePattern, '').trim()
    const startsTopLevelBlock = braceDepth === 0 && code.endsWith('{')
    const isSnippet = code.startsWith('(') // such as `(shared) {`
    if (startsTopLevelBlock && !isSnippet) blocks.push({ lineIndex, addresses: code.slice(0, -1).trim() })
    braceDepth += countOccurrences(code, '{') - countOccurrences(code, '}')
  }
  return blocks
}

function countOccurrences(text: string, character: string): number {
  return text.split(character).length - 1
}

/** Returns `1053` for `.:1053`, and the default port for an address without one. */
function parsePort(address: string): string {
  return portPattern.exec(address)?.groups?.['port'] ?? defaultDnsPort
}

/**
 * Makes all servers on port 53 listen on the target port of the Service: `.:53` and `.` both become `.:1053`.
 */
function replaceDefaultPorts(corefile: string): string {
  const lines = corefile.split('\n')
  for (const { lineIndex, addresses } of findServerBlocks(corefile)) {
    const newAddresses = addresses.replaceAll(addressPattern, replaceDefaultPort)
    lines[lineIndex] = (lines[lineIndex] ?? '').replace(addresses, newAddresses)
  }
  return lines.join('\n')
}

function replaceDefaultPort(address: string): string {
  if (parsePort(address) !== defaultDnsPort) return address
  return `${address.replace(portPattern, '')}:${serviceTargetPort}`
}

/**
 * Builds a rule example with settings for CoreDNS, and optionally with other settings under `controlPlane`.
 */
export function corednsExample(
  corednsSettings: JsonObject,
  otherControlPlaneSettings: JsonObject = {},
): RuleExample {
  return ruleExample.controlPlane({ ...otherControlPlaneSettings, coredns: corednsSettings })
}

function corefileExample(server: string): RuleExample {
  return corednsExample({
    overwriteConfig: `${server} {\n  kubernetes cluster.local\n  forward . /etc/resolv.conf {\n    max_fails 0\n  }\n}\n`,
  })
}
