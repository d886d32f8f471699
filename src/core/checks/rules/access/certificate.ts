import { t } from '../../../../i18n/index.ts'
import {
  extractValidHost,
  extractHost,
  looksLikeIpAddress,
  isHostName,
} from '../../../text/formats/host-name.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'

// These rules check that the certificate of the virtual cluster's API server is valid for the hosts that
// clients connect to. `extraSANs` is the setting that adds names (subject alternative names) to it.

const extraSansPath = splitDottedPath('controlPlane.proxy.extraSANs')
const tlsRoutePath = splitDottedPath('controlPlane.tlsRoute')
const ingressHostPath = splitDottedPath('controlPlane.ingress.host')
const serviceSpecPath = splitDottedPath('controlPlane.service.spec')
const kubeConfigPath = splitDottedPath('exportKubeConfig')
const additionalSecretsPath = [...kubeConfigPath, 'additionalSecrets']
const certificateSource = 'loft-sh/vcluster pkg/server/cert/cert.go@v0.36.1'
const accessGuide = 'loft-sh/vcluster-docs manage/accessing-vcluster.mdx'

/**
 * Lists the server hosts of the exported kubeconfigs, each with the path of its setting. Insecure kubeconfigs
 * are skipped.
 */
function listExportedHosts({
  values,
}: RuleContext): readonly { readonly path: Path; readonly host: string }[] {
  const exportPaths = [
    kubeConfigPath,
    ...read.list(values, additionalSecretsPath).map((_, index) => [...additionalSecretsPath, `${index}`]),
  ]
  return exportPaths
    .filter((path) => !read.isTrue(values, [...path, 'insecure']))
    .map((path) => [...path, 'server'])
    .flatMap((path) => {
      const host = extractHost(read.string(values, path))
      return host === null ? [] : [{ path, host }]
    })
}

/** Matches `team-a` and `team-a.vcluster-team-a`: a Service name, with or without its namespace. */
const releaseServicePattern = /^[-a-z0-9]+(?:\.[a-z0-9]+-[-a-z0-9]+)?$/

/** Turns `a.example.com` into `*.example.com`. A wildcard in a certificate stands for exactly one label. */
const toWildcardName = (host: string): string => host.replace(/^[^.]*(?=\.)/, '*')

export const matchesCertificateName = (name: string, host: string): boolean =>
  name === host || name === toWildcardName(host)

/**
 * Returns a function that checks whether the certificate includes a host. The control plane adds the
 * addresses of the Service and of nodes while it runs, so any IP address counts as included if the Service
 * has such addresses.
 */
function createCertificateHostTest({
  values,
  release,
  assumedInputs,
}: RuleContext): (host: string) => boolean {
  const type = read.string(values, [...serviceSpecPath, 'type'])
  const domain = read.string(values, splitDottedPath('networking.advanced.clusterDomain'))
  const hasAddresses =
    type === 'NodePort' ||
    type === 'LoadBalancer' ||
    read.isTrue(values, splitDottedPath('controlPlane.standalone.enabled'))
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
    extractHost(read.string(values, splitDottedPath('controlPlane.endpoint'))),
    read.string(values, [...serviceSpecPath, 'clusterIP']),
    ...read.list(values, extraSansPath),
  ]
  const certificateNames = new Set(
    names.filter((name) => typeof name === 'string').map((name) => name.toLowerCase()),
  )
  const isReleaseNameUnknown = assumedInputs?.includes('name') === true
  return (host) => {
    if (certificateNames.has(host) || certificateNames.has(toWildcardName(host))) return true
    if (looksLikeIpAddress(host) && (host === '127.0.0.1' || hasAddresses)) return true
    // If nobody stated the name of the release, any name of this form may be its own Service.
    if (isReleaseNameUnknown && releaseServicePattern.test(host)) return true
    // AWS gives load balancers a name instead of an address.
    return type === 'LoadBalancer' && host.endsWith('.amazonaws.com')
  }
}

const exportExample = (exportKubeConfig: JsonObject, controlPlane: JsonObject = {}): RuleExample => ({
  overrides: { controlPlane, exportKubeConfig },
})
const buildSanSettings = (...extraSANs: readonly string[]): JsonObject => ({ proxy: { extraSANs } })
const loadBalancerSettings = { service: { spec: { type: 'LoadBalancer' } } }
const sampleServer = 'https://team-a.example.com'

export const certificateRules: readonly Rule[] = [
  {
    id: 'export-server-san',
    severity: 'warning',
    title: 'Certificate is not valid for the kubeconfig server',
    why: 'kubectl rejects the connection. The certificate includes the host of the Ingress, the addresses of the Service and extraSANs, but not the server of the exported kubeconfig.',
    docs: [certificateSource, accessGuide],
    check(context) {
      const { values } = context
      // Another rule reports the host of the TLSRoute.
      const routeHost = read.isTrue(values, [...tlsRoutePath, 'enabled'])
        ? read.string(values, [...tlsRoutePath, 'host'])
        : ''
      const isIncluded = createCertificateHostTest(context)
      const missingHosts = listExportedHosts(context).filter(
        ({ host }) => host !== routeHost.toLowerCase() && !isIncluded(host),
      )
      const hosts = [...new Set(missingHosts.map(({ host }) => host))]
      if (hosts.length === 0) return []
      const suggestedFix = fix.safe(
        t`Add it to the certificate`,
        editList.append(context, extraSansPath, ...hosts),
      )
      return missingHosts.map(({ path, host }) => ({
        paths: [path, extraSansPath],
        message: t`The API server certificate does not include ${host}: add it to extraSANs.`,
        fix: suggestedFix,
      }))
    },
    examples: {
      bad: [
        exportExample({ server: sampleServer }, loadBalancerSettings),
        exportExample({ server: 'https://my-vcluster.vcluster-my-vcluster.svc.cluster.local:443' }),
        exportExample({ server: 'https://203.0.113.7:6443' }),
        exportExample({ server: sampleServer }, buildSanSettings('*.team-a.example.com')),
        {
          chart: '0.36',
          ...exportExample({ additionalSecrets: [{ name: 'argocd', server: sampleServer }] }),
        },
      ],
      good: [
        {},
        exportExample({ server: sampleServer }, buildSanSettings('team-a.example.com')),
        exportExample({ server: sampleServer }, buildSanSettings('*.example.com')),
        exportExample({ server: sampleServer }, { ingress: { enabled: true, host: 'team-a.example.com' } }),
        exportExample({ server: 'https://my-vcluster.vcluster-my-vcluster' }),
        exportExample({ server: 'https://team-a.vcluster-team-a:443' }),
        exportExample({ server: 'https://203.0.113.7' }, loadBalancerSettings),
        { chart: '0.36', ...exportExample({ server: sampleServer, insecure: true }) },
      ],
    },
  },
  {
    id: 'san-invalid',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    title: 'Invalid name for the certificate',
    why: 'extraSANs takes host names and IP addresses. A URL or port is written to the certificate as it is, and then matches no connection.',
    docs: [certificateSource],
    check(context) {
      const isIncluded = createCertificateHostTest(context)
      return read.list(context.values, extraSansPath).flatMap((name, index) => {
        if (typeof name !== 'string' || looksLikeIpAddress(name) || isHostName(name, { isRelaxed: true }))
          return []
        const path = [...extraSansPath, String(index)]
        const isIpRange = /\/\d+$/.test(name) // such as 10.0.0.0/8
        const host = isIpRange ? null : extractValidHost(name)
        // Only a host that is missing because of this entry makes a connection fail.
        const isHarmless = host === null || isIncluded(host)
        return [
          {
            paths: [path],
            ...(isHarmless && { severity: 'info' as const }),
            message: t`"${name}" is not a host name or IP address, so the certificate is not valid for it.`,
            ...(host !== null && {
              fix: fix.safe(t`Use ${host}`, editList.replace(context, path, host)),
            }),
          },
        ]
      })
    },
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
