import { t } from '../../../../i18n/index.ts'
import { isEnabledWithExampleHostname } from '../../../cluster/topology/missing-values.ts'
import { extractHost } from '../../../text/formats/host-name.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { matchesCertificateName } from './certificate.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// These rules check how clients outside the host cluster reach the API server: through an Ingress, a TLSRoute
// or a load balancer, and with the kubeconfig that vCluster exports. `isEnabledWithExampleHostname` is true
// for an enabled Ingress or TLSRoute that has no host of its own.

/**
 * Matches the usual class names of controllers other than ingress-nginx. Any other class may belong to
 * ingress-nginx.
 */
const otherControllerPattern =
  /traefik|haproxy|cilium|contour|kong|istio|apisix|openshift|tailscale|cloudflare|azure|\b(?:alb|gce)\b/

const ingressPath = splitDottedPath('controlPlane.ingress')
const routePath = splitDottedPath('controlPlane.tlsRoute')
const extraSansPath = splitDottedPath('controlPlane.proxy.extraSANs')
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const serverPath = splitDottedPath('exportKubeConfig.server')
const secretPath = splitDottedPath('exportKubeConfig.secret')
const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
const ingressTemplate = 'loft-sh/vcluster chart/templates/ingress.yaml@v0.36.1'
const routeTemplate = 'loft-sh/vcluster chart/templates/tlsroute.yaml@v0.36.1'
const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'
const nginxAnnotationPrefix = 'nginx.ingress.kubernetes.io/'

const isEnabled = (context: RuleContext, path: Path): boolean =>
  read.isTrue(context.values, [...path, 'enabled'])
const readHost = (context: RuleContext, path: Path): string => read.string(context.values, [...path, 'host'])

/** The class of the Ingress is set either in its spec or in an older annotation. */
const classPaths = [
  [...ingressPath, 'spec', 'ingressClassName'],
  [...ingressPath, 'annotations', 'kubernetes.io/ingress.class'],
] as const
const [classInSpecPath] = classPaths
const findIngressClassPath = (context: RuleContext): Path =>
  classPaths.find((path) => read.string(context.values, path) !== '') ?? classInSpecPath

/**
 * Checks whether TLS is meant to end at the Ingress: the kubeconfig uses a token, or the Ingress has its own
 * certificate.
 */
function terminatesTlsOnPurpose({ values }: RuleContext): boolean {
  const usesToken = read.string(values, splitDottedPath('exportKubeConfig.serviceAccount.name')) !== ''
  if (usesToken) return true
  const passthrough = getAtPath(values, [
    ...ingressPath,
    'annotations',
    `${nginxAnnotationPrefix}ssl-passthrough`,
  ])
  if (formatValueForMessage(passthrough) === 'true') return false
  return read
    .list(values, [...ingressPath, 'spec', 'tls'])
    .some((tlsEntry) => read.string(tlsEntry, ['secretName']) !== '')
}

const ingressExample = (settings: JsonObject, otherSettings: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ ingress: { enabled: true, ...settings } }, otherSettings)
const routeExample = (settings: JsonObject, proxy: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ tlsRoute: { enabled: true, ...settings }, proxy })

const sampleServer = 'https://team-a.example.com'
const buildSecretOverrides = (item: JsonObject, otherSettings: JsonObject = {}): JsonObject => ({
  exportKubeConfig: { ...otherSettings, additionalSecrets: [{ name: 'team-a', ...item }] },
})

export const exposureRules: readonly Rule[] = [
  {
    id: 'export-secret-conflict',
    severity: 'error',
    versions: { from: '0.24' },
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Invalid kubeconfig Secrets',
    why: '"secret" is the old form of "additionalSecrets", and the chart accepts only one of them. An additional Secret needs a name or a namespace.',
    docs: ['loft-sh/vcluster chart/templates/_exportKubeConfig.tpl@v0.24.2'],
    check(context) {
      const additionalSecrets = read.list(context.values, additionalSecretsPath)
      const legacyName = read.string(context.values, [...secretPath, 'name']).trim()
      const legacyNamespace = read.string(context.values, [...secretPath, 'namespace']).trim()
      const hasLegacySecret = legacyName !== '' || legacyNamespace !== ''
      const namelessIndex = additionalSecrets.findIndex((item) =>
        ['name', 'namespace'].every((key) => read.string(item, [key]).trim() === ''),
      )
      if (hasLegacySecret && additionalSecrets.length > 0) {
        // The old form takes these settings from exportKubeConfig, but an additional Secret inherits nothing.
        const inheritedSettings = Object.entries(read.object(context.overrides, ['exportKubeConfig'])).filter(
          ([key]) => ['context', 'server', 'insecure', 'serviceAccount'].includes(key),
        )
        const movedSecret = {
          ...(legacyName ? { name: legacyName } : {}),
          ...(legacyNamespace ? { namespace: legacyNamespace } : {}),
          ...Object.fromEntries(inheritedSettings),
        }
        const edits = [
          editList.append(context, additionalSecretsPath, movedSecret),
          editValue.unset(secretPath),
        ]
        const message = t`exportKubeConfig has both "secret" and "additionalSecrets".`
        return [
          {
            paths: [secretPath, additionalSecretsPath],
            message,
            fix: fix.safe(t`Move it to additionalSecrets`, ...edits),
          },
        ]
      }
      if (namelessIndex < 0) return []
      return [
        {
          paths: [[...additionalSecretsPath, String(namelessIndex)]],
          message: t`An additional Secret needs a name or a namespace.`,
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.exportKubeConfig({
          secret: { name: 'a' },
          additionalSecrets: [{ name: 'b', namespace: 'c' }],
        }),
        ruleExample.exportKubeConfig({ additionalSecrets: [{ server: 'https://a.example.com' }] }),
        ruleExample.exportKubeConfig({
          server: 'https://a.example.com',
          context: 'a',
          secret: { name: 'a' },
          additionalSecrets: [{ name: 'b', server: 'https://b.example.com' }],
        }),
      ],
      good: [{}, ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'b' }] })],
    },
  },
  {
    id: 'export-secret-server',
    severity: 'warning',
    versions: { from: '0.24' },
    title: 'An additional kubeconfig points to localhost',
    why: 'An additional Secret inherits nothing from exportKubeConfig, not even the server.',
    docs: ['loft-sh/vcluster pkg/setup/controllers.go@v0.36.1'],
    check(context) {
      const mainServer = read.string(context.values, serverPath)
      const exposurePath = [ingressPath, routePath].find((path) => isEnabled(context, path))
      const isExposed =
        exposurePath !== undefined || read.string(context.values, serviceTypePath) === 'LoadBalancer'
      const pointsToLocalhost = ['localhost', '127.0.0.1'].includes(extractHost(mainServer) ?? '')
      const isUsedRemotely = mainServer === '' ? isExposed : !pointsToLocalhost
      if (!isUsedRemotely) return []
      const host =
        exposurePath && !isEnabledWithExampleHostname(context.values, exposurePath)
          ? readHost(context, exposurePath)
          : ''
      const exposedAddress = host === '' ? '' : `https://${host}`
      const address = mainServer || exposedAddress
      return read.list(context.values, additionalSecretsPath).flatMap((item, index) => {
        const name = read.string(item, ['name']) || read.string(item, ['namespace'])
        if (name === '' || read.string(item, ['server']) !== '') return []
        const path = [...additionalSecretsPath, String(index), 'server']
        return [
          {
            paths: [path],
            message: t`The kubeconfig for "${name}" has no server of its own, so it points to localhost.`,
            ...(/^https?:\/\//.test(address) && {
              fix: fix.toConfirm(t`Use ${address}`, editValue.set(path, address)),
            }),
          },
        ]
      })
    },
    examples: {
      bad: [
        { overrides: buildSecretOverrides({}, { server: sampleServer }) },
        ingressExample({ host: 'team-a.example.com' }, buildSecretOverrides({})),
      ],
      good: [
        { overrides: buildSecretOverrides({}) },
        { overrides: buildSecretOverrides({ server: sampleServer }, { server: sampleServer }) },
        { overrides: buildSecretOverrides({}, { server: 'https://localhost:8443' }) },
      ],
    },
  },
  {
    id: 'export-server-missing',
    severity: 'info',
    title: 'The kubeconfig works only with port forwarding',
    why: 'Without a server address, it points to localhost:8443.',
    docs: [chartValuesSource],
    check(context) {
      if (read.string(context.values, serverPath) !== '') return []
      const exposurePath = [ingressPath, routePath].find((path) => isEnabled(context, path))
      const hasLoadBalancer = read.string(context.values, serviceTypePath) === 'LoadBalancer'
      if (!exposurePath && !hasLoadBalancer) return []
      if (exposurePath && isEnabledWithExampleHostname(context.values, exposurePath)) return []
      const host = exposurePath ? readHost(context, exposurePath) : ''
      const fixPart =
        host === ''
          ? {}
          : { fix: fix.safe(t`Use https://${host}`, editValue.set(serverPath, `https://${host}`)) }
      return [
        {
          paths: [serverPath],
          message: t`The API is exposed, but the exported kubeconfig points to localhost.`,
          ...fixPart,
        },
      ]
    },
    examples: {
      bad: [
        ingressExample({ host: 'team-a.example.com' }),
        ruleExample.controlPlane({ service: { spec: { type: 'LoadBalancer' } } }),
      ],
      good: [
        {},
        ingressExample(
          { host: 'team-a.example.com' },
          { exportKubeConfig: { server: 'https://team-a.example.com' } },
        ),
      ],
    },
  },
  {
    id: 'export-server-scheme',
    severity: 'error',
    versions: { from: '0.29' },
    title: 'Invalid kubeconfig server',
    why: 'Since 0.29, it must be a URL that starts with https:// or http://. Otherwise the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check(context) {
      const server = read.string(context.values, serverPath)
      if (server === '' || /^https?:\/\//.test(server)) return []
      const httpsUrl = `https://${server.replace(/^[a-z]+:\/\//i, '')}`
      return [
        {
          paths: [serverPath],
          message: t`"${server}" must start with https://, or the control plane will not start.`,
          fix: fix.safe(t`Use ${httpsUrl}`, editValue.set(serverPath, httpsUrl)),
        },
      ]
    },
    examples: {
      bad: [ruleExample.exportKubeConfig({ server: 'team-a.example.com' })],
      good: [{}, ruleExample.exportKubeConfig({ server: 'https://team-a.example.com' })],
    },
  },
  {
    id: 'ingress-class',
    severity: ({ host }) => (host?.ingressClasses?.length === 0 ? 'warning' : 'info'),
    title: 'No Ingress class',
    why: 'The default class of the host cluster serves the Ingress, if there is one.',
    docs: [ingressTemplate],
    check: (context) =>
      isEnabled(context, ingressPath) && read.string(context.values, findIngressClassPath(context)) === ''
        ? [
            {
              paths: [classInSpecPath],
              message:
                context.host?.ingressClasses?.length === 0
                  ? t`The host cluster has no Ingress class, so probably nothing serves the Ingress.`
                  : t`The Ingress has no ingressClassName.`,
            },
          ]
        : [],
    examples: {
      bad: [ingressExample({ host: 'team-a.example.com' })],
      good: [{}, ingressExample({ host: 'a.example.com', spec: { ingressClassName: 'nginx' } })],
    },
  },
  {
    id: 'ingress-default-host',
    severity: 'warning',
    title: 'Placeholder host name',
    why: 'my-host.com is the example in the chart defaults. It also ends up in the certificate.',
    docs: [chartValuesSource],
    check: (context) =>
      [ingressPath, routePath]
        .filter((path) => isEnabledWithExampleHostname(context.values, path))
        .map((path) => ({
          paths: [[...path, 'host']],
          message: t`Unless another values file sets the host, the chart uses its example my-host.com.`,
        })),
    examples: { bad: [ingressExample({})], good: [ingressExample({ host: 'team-a.example.com' }), {}] },
  },
  {
    id: 'ingress-nginx-retired',
    severity: 'info',
    versions: { from: '0.32' },
    title: 'Retired Ingress controller',
    why: 'The default annotations are for ingress-nginx, which gets no more updates. Use a Gateway with TLS passthrough instead.',
    docs: [chartValuesSource],
    check: (context) =>
      isEnabled(context, ingressPath) &&
      Object.keys(read.object(context.values, [...ingressPath, 'annotations'])).some((key) =>
        key.startsWith(nginxAnnotationPrefix),
      )
        ? [
            {
              paths: [[...ingressPath, 'annotations']],
              message: t`The Ingress relies on ingress-nginx, which is retired.`,
            },
          ]
        : [],
    examples: { bad: [ingressExample({ host: 'team-a.example.com' })], good: [{}] },
  },
  {
    id: 'ingress-passthrough',
    severity: (context) => (terminatesTlsOnPurpose(context) ? 'info' : 'warning'),
    title: 'Client certificates do not reach the API server',
    why: 'The Ingress controller terminates TLS, so kubeconfigs with client certificates fail. Service account tokens still work.',
    docs: [chartValuesSource],
    check(context) {
      const path = [...ingressPath, 'annotations', `${nginxAnnotationPrefix}ssl-passthrough`]
      if (!isEnabled(context, ingressPath)) return []
      const className = read.string(context.values, findIngressClassPath(context))
      if (className === '' && context.cluster.platform === 'gke') {
        const nginxClass = context.host?.ingressClasses?.find((name) => name.includes('nginx')) ?? 'nginx'
        const message = t`On GKE, an Ingress without a class usually goes to the built-in controller, which terminates TLS.`
        return [
          {
            paths: [classInSpecPath],
            message,
            fix: fix.toConfirm(t`Use ${nginxClass}`, editValue.set(classInSpecPath, nginxClass)),
          },
        ]
      }
      // Another controller ignores the annotations for ingress-nginx, and needs one of its own.
      if (className !== '' && !className.includes('nginx')) {
        const hasPassthrough = Object.entries(
          read.object(context.values, [...ingressPath, 'annotations']),
        ).some(
          ([key, value]) =>
            key.endsWith('ssl-passthrough') &&
            !key.startsWith(nginxAnnotationPrefix) &&
            formatValueForMessage(value) === 'true',
        )
        if (hasPassthrough) return []
        const paths = [findIngressClassPath(context)]
        return otherControllerPattern.test(className)
          ? [{ paths, message: t`The annotations are for ingress-nginx, so ${className} terminates TLS.` }]
          : [
              {
                paths,
                severity: 'info',
                message: t`Unless ${className} is a class of ingress-nginx, it terminates TLS.`,
              },
            ]
      }
      // The controller is ingress-nginx. Its annotation is a chart default, so removing an override restores
      // it.
      if (formatValueForMessage(getAtPath(context.values, path)) === 'true') return []
      const fixEdit =
        getAtPath(context.overrides, path) === undefined ? editValue.set(path, 'true') : editValue.unset(path)
      const message =
        className === ''
          ? t`The Ingress has no annotation for TLS passthrough.`
          : t`The Ingress of class ${className} has no annotation for TLS passthrough.`
      return [
        {
          paths: [path],
          message,
          fix: fix.safe(t`Enable TLS passthrough (ingress-nginx)`, fixEdit),
        },
      ]
    },
    examples: {
      bad: [
        ingressExample({
          host: 'team-a.example.com',
          annotations: { 'nginx.ingress.kubernetes.io/ssl-passthrough': 'false' },
        }),
        ingressExample({ host: 'a.example.com', annotations: { 'kubernetes.io/ingress.class': 'traefik' } }),
        { ...ingressExample({ host: 'a.example.com' }), cluster: { platform: 'gke' } },
      ],
      good: [ingressExample({ host: 'team-a.example.com' }), {}],
    },
  },
  {
    id: 'tlsroute-parentrefs',
    severity: 'warning',
    versions: { from: '0.34' },
    title: 'TLSRoute without a Gateway',
    why: 'Without a parent Gateway, a TLSRoute receives no traffic.',
    docs: [routeTemplate],
    check(context) {
      const parentRefs = read.list(context.values, [...routePath, 'parentRefs'])
      const parentRefsInSpec = read.list(context.values, [...routePath, 'spec', 'parentRefs'])
      if (!isEnabled(context, routePath) || parentRefs.length > 0 || parentRefsInSpec.length > 0) return []
      return [
        {
          paths: [[...routePath, 'parentRefs']],
          message: t`The TLSRoute references no Gateway, so it has no effect.`,
        },
      ]
    },
    examples: {
      bad: [routeExample({ host: 'team-a.example.com' })],
      good: [routeExample({ host: 'team-a.example.com', parentRefs: [{ name: 'public' }] }), {}],
    },
  },
  {
    id: 'tlsroute-san',
    severity: 'warning',
    versions: { from: '0.34' },
    title: 'Certificate is not valid for this host',
    why: 'Only the host of an Ingress is added to the API server certificate automatically.',
    docs: ['loft-sh/vcluster pkg/server/cert/cert.go@v0.36.1'],
    check(context) {
      const host = readHost(context, routePath)
      const hasRouteHost =
        isEnabled(context, routePath) &&
        host !== '' &&
        !isEnabledWithExampleHostname(context.values, routePath)
      const names = read.list(context.values, extraSansPath)
      if (!hasRouteHost || names.some((name) => matchesCertificateName(read.string(name, []), host)))
        return []
      const fixEdit = editList.append(context, extraSansPath, host)
      return [
        {
          paths: [[...routePath, 'host'], extraSansPath],
          message: t`The API server certificate does not include ${host}.`,
          fix: fix.safe(t`Add it to the certificate`, fixEdit),
        },
      ]
    },
    examples: {
      bad: [routeExample({ host: 'team-a.example.com' })],
      good: [
        routeExample({ host: 'team-a.example.com' }, { extraSANs: ['team-a.example.com'] }),
        routeExample({ host: 'team-a.example.com' }, { extraSANs: ['*.example.com'] }),
        {},
      ],
    },
  },
]
