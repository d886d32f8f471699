import { t } from '../../../../i18n/index.ts'
import {
  extractValidHost,
  extractUncheckedHost,
  looksLikeIpAddress,
  isHostName,
} from '../../../text/formats/host-name.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editList, fix, editValue } from '../../engine/fixes.ts'

// These rules check that the certificate of the virtual cluster's API server is valid for the hosts that
// clients connect to. `extraSANs` is the setting that adds names (subject alternative names) to it.

/** The host in the `server` of an exported kubeconfig, and the path of that setting. */
interface KubeconfigServer {
  readonly path: Path
  readonly host: string
}

const extraSansPath = splitDottedPath('controlPlane.proxy.extraSANs')
const tlsRoutePath = splitDottedPath('controlPlane.tlsRoute')
const ingressHostPath = splitDottedPath('controlPlane.ingress.host')
const serviceSpecPath = splitDottedPath('controlPlane.service.spec')
const kubeConfigPath = splitDottedPath('exportKubeConfig')
const additionalSecretsPath = [...kubeConfigPath, 'additionalSecrets']
const certificateCodeLink = 'loft-sh/vcluster pkg/server/cert/cert.go@v0.36.1'
const accessGuideLink = 'loft-sh/vcluster-docs manage/accessing-vcluster.mdx'

/**
 * Matches the name of a Service, such as `team-a` or `team-a.vcluster-team-a`. The namespace must contain a
 * hyphen, so a domain such as `example.com` does not match.
 */
const serviceHostPattern = /^[-a-z0-9]+(?:\.[a-z0-9]+-[-a-z0-9]+)?$/
/** Matches the Service of a release in its default namespace: `team-a.vcluster-team-a`. */
const releaseHostPattern = /^(?<name>[-a-z0-9]+)\.vcluster-\k<name>$/

/** Matches the `/8` of `10.0.0.0/8`. */
const ipRangeSuffixPattern = /\/\d+$/
/** Matches the `a` of `a.example.com`. */
const firstLabelPattern = /^[^.]*(?=\.)/

// Data for the examples of the rules.
const loadBalancerSettings = { service: { spec: { type: 'LoadBalancer' } } }
const sampleServer = 'https://team-a.example.com'

export const certificateRules: readonly Rule[] = [
  {
    id: 'export-server-san',
    severity: 'warning',
    title: 'Certificate is not valid for the kubeconfig server',
    why: 'kubectl rejects the connection. The certificate includes the host of the Ingress, the addresses of the Service and extraSANs, but not the server of the exported kubeconfig.',
    docs: [certificateCodeLink, accessGuideLink],
    check: checkKubeconfigServers,
    examples: {
      bad: [
        buildKubeconfigExample({ server: sampleServer }, loadBalancerSettings),
        buildKubeconfigExample({ server: 'https://my-vcluster.vcluster-my-vcluster.svc.cluster.local:443' }),
        buildKubeconfigExample({ server: 'https://203.0.113.7:6443' }),
        buildKubeconfigExample({ server: sampleServer }, buildSanSettings('*.team-a.example.com')),
        {
          chart: '0.36',
          ...buildKubeconfigExample({ additionalSecrets: [{ name: 'argocd', server: sampleServer }] }),
        },
        {
          chart: '0.36',
          release: { name: 'shop', namespace: 'team' },
          ...buildKubeconfigExample({
            additionalSecrets: [{ name: 'ci', server: 'https://blog.vcluster-blog' }],
          }),
        },
      ],
      good: [
        {},
        buildKubeconfigExample({ server: sampleServer }, buildSanSettings('team-a.example.com')),
        buildKubeconfigExample({ server: sampleServer }, buildSanSettings('*.example.com')),
        buildKubeconfigExample(
          { server: sampleServer },
          { ingress: { enabled: true, host: 'team-a.example.com' } },
        ),
        buildKubeconfigExample({ server: 'https://my-vcluster.vcluster-my-vcluster' }),
        buildKubeconfigExample({ server: 'https://team-a.vcluster-team-a:443' }),
        buildKubeconfigExample({ server: 'https://203.0.113.7' }, loadBalancerSettings),
        { chart: '0.36', ...buildKubeconfigExample({ server: sampleServer, insecure: true }) },
      ],
    },
  },
  {
    id: 'san-invalid',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    title: 'Invalid name for the certificate',
    why: 'extraSANs takes host names and IP addresses. A URL or port is written to the certificate as it is, and then matches no connection.',
    docs: [certificateCodeLink],
    check: checkExtraSans,
    examples: {
      bad: [
        ruleExample.controlPlane(buildSanSettings('https://api.example.com:443')),
        ruleExample.controlPlane(buildSanSettings('api.example.com', '203.0.113.7:6443')),
        ruleExample.controlPlane(buildSanSettings('10.0.0.0/8')),
      ],
      good: [{}, ruleExample.controlPlane(buildSanSettings('*.example.com', '203.0.113.7', '2001:db8::7'))],
    },
  },
]

/**
 * Lists the names in a certificate that make it valid for a host: `a.example.com` itself, and
 * `*.example.com`. A wildcard stands for exactly one label.
 */
export function listMatchingCertificateNames(host: string): readonly string[] {
  return [host, host.replace(firstLabelPattern, '*')]
}

function checkKubeconfigServers(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  // The rule `tlsroute-san` reports the host of the TLSRoute.
  const hasRoute = read.isTrue(values, [...tlsRoutePath, 'enabled'])
  const routeHost = hasRoute ? read.string(values, [...tlsRoutePath, 'host']).toLowerCase() : ''
  const isInCertificate = createCertificateHostTest(context)
  const invalidServers = listServersOfSecureKubeconfigs(values).filter(
    ({ host }) => host !== routeHost && !isInCertificate(host),
  )
  if (invalidServers.length === 0) return []

  const missingHosts = new Set(
    invalidServers.map(({ host }) => host).filter((host) => !releaseHostPattern.test(host)),
  )
  const addHostsFix = fix.safe(
    t`Add it to the certificate`,
    editList.append(context, extraSansPath, ...missingHosts),
  )
  return invalidServers.map(({ path, host }) =>
    missingHosts.has(host)
      ? {
          paths: [path, extraSansPath],
          message: t`The API server certificate does not include ${host}: add it to extraSANs.`,
          fix: addHostsFix,
        }
      : reportOtherRelease(context, { path, host }),
  )
}

/** With that name in the certificate, the kubeconfig would still not reach this virtual cluster. */
function reportOtherRelease({ release }: RuleContext, { path, host }: KubeconfigServer): RawFinding {
  const server = `https://${release.name}.${release.namespace}`
  return {
    paths: [path],
    message: t`${host} is the address of a virtual cluster with another name or namespace.`,
    fix: fix.toConfirm(t`Use ${server}`, editValue.set(path, server)),
  }
}

/**
 * Lists the servers of the exported kubeconfigs. A kubeconfig with `insecure: true` is left out, because its
 * clients do not verify the certificate.
 */
function listServersOfSecureKubeconfigs(values: JsonObject): readonly KubeconfigServer[] {
  const secretPaths = read
    .list(values, additionalSecretsPath)
    .map((_, index) => [...additionalSecretsPath, `${index}`])
  const servers: KubeconfigServer[] = []
  for (const sectionPath of [kubeConfigPath, ...secretPaths]) {
    if (read.isTrue(values, [...sectionPath, 'insecure'])) continue
    const path = [...sectionPath, 'server']
    const host = extractUncheckedHost(read.string(values, path))
    if (host !== null) servers.push({ path, host })
  }
  return servers
}

function checkExtraSans(context: RuleContext): readonly RawFinding[] {
  const isInCertificate = createCertificateHostTest(context)
  const findings: RawFinding[] = []
  for (const [index, name] of read.list(context.values, extraSansPath).entries()) {
    if (typeof name !== 'string' || isValidCertificateName(name)) continue
    const path = [...extraSansPath, String(index)]
    const message = t`"${name}" is not a host name or IP address, so the certificate is not valid for it.`
    const intendedHost = ipRangeSuffixPattern.test(name) ? null : extractValidHost(name)
    if (intendedHost === null) {
      // The entry names no host that a client could fail to connect to.
      findings.push({ paths: [path], severity: 'info', message })
      continue
    }
    const useHostFix = fix.safe(t`Use ${intendedHost}`, editList.replace(context, path, intendedHost))
    if (isInCertificate(intendedHost)) {
      // Clients can connect despite the invalid entry.
      findings.push({ paths: [path], severity: 'info', message, fix: useHostFix })
    } else {
      findings.push({ paths: [path], message, fix: useHostFix })
    }
  }
  return findings
}

/** Unlike Kubernetes, a certificate also accepts uppercase, underscores and a final dot in a host name. */
function isValidCertificateName(name: string): boolean {
  return looksLikeIpAddress(name) || isHostName(name, { isRelaxed: true })
}

/** Returns a function that checks whether the certificate includes a host, or may include it at run time. */
function createCertificateHostTest(context: RuleContext): (host: string) => boolean {
  const { values, assumedInputs } = context
  const certificateNames = listKnownCertificateNames(context)
  const serviceType = read.string(values, [...serviceSpecPath, 'type'])
  const isStandalone = read.isTrue(values, splitDottedPath('controlPlane.standalone.enabled'))
  // With these Service types, or with Standalone, the running control plane adds the addresses of the Service
  // and of nodes, which we do not know.
  const mayIncludeAnyIp = serviceType === 'NodePort' || serviceType === 'LoadBalancer' || isStandalone
  const isReleaseNameUnknown = assumedInputs?.includes('name') === true
  return (host) => {
    if (listMatchingCertificateNames(host).some((name) => certificateNames.has(name))) return true
    if (host === '127.0.0.1') return true
    if (mayIncludeAnyIp && looksLikeIpAddress(host)) return true
    // If nobody stated the name of the release, any Service may be the Service of the release.
    if (isReleaseNameUnknown && serviceHostPattern.test(host)) return true
    // AWS gives load balancers a name instead of an address.
    return serviceType === 'LoadBalancer' && host.endsWith('.amazonaws.com')
  }
}

/** Lists the names in the certificate that are fixed or follow from the values, in lowercase. */
function listKnownCertificateNames({ values, release }: RuleContext): ReadonlySet<string> {
  const domain = read.string(values, splitDottedPath('networking.advanced.clusterDomain'))
  const apiServiceName = 'kubernetes.default.svc'
  const names = [
    'localhost',
    'kubernetes',
    'kubernetes.default',
    apiServiceName,
    `${apiServiceName}.${domain || 'cluster.local'}`,
    release.name,
    `${release.name}.${release.namespace}`,
    '*.nodes.vcluster.com',
    read.string(values, ingressHostPath),
    extractUncheckedHost(read.string(values, splitDottedPath('controlPlane.endpoint'))),
    read.string(values, [...serviceSpecPath, 'clusterIP']),
    ...read.list(values, extraSansPath),
  ]
  return new Set(names.filter((name) => typeof name === 'string').map((name) => name.toLowerCase()))
}

function buildKubeconfigExample(exportKubeConfig: JsonObject, controlPlane: JsonObject = {}): RuleExample {
  return { overrides: { controlPlane, exportKubeConfig } }
}

function buildSanSettings(...extraSANs: readonly string[]): JsonObject {
  return { proxy: { extraSANs } }
}
