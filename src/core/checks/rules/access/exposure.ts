import { t } from '../../../../i18n/index.ts'
import { isEnabledWithExampleHostname } from '../../../cluster/topology/missing-values.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { listMatchingCertificateNames } from './certificate.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'

// These rules check the Ingress or TLSRoute through which clients outside the host cluster reach the API
// server. Client certificates work only with "TLS passthrough", where the Ingress controller forwards the
// connection without decrypting it.

const ingressPath = splitDottedPath('controlPlane.ingress')
const routePath = splitDottedPath('controlPlane.tlsRoute')
const extraSansPath = splitDottedPath('controlPlane.proxy.extraSANs')
const annotationsPath = [...ingressPath, 'annotations']
const nginxAnnotationPrefix = 'nginx.ingress.kubernetes.io/'
const nginxPassthroughPath = [...annotationsPath, `${nginxAnnotationPrefix}ssl-passthrough`]
const classInSpecPath = [...ingressPath, 'spec', 'ingressClassName']
const classAnnotationPath = [...annotationsPath, 'kubernetes.io/ingress.class']

const ingressTemplateSource = 'loft-sh/vcluster chart/templates/ingress.yaml@v0.36.1'
const routeTemplateSource = 'loft-sh/vcluster chart/templates/tlsroute.yaml@v0.36.1'
const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'

interface IngressClassSetting {
  readonly className: string
  readonly path: Path
}

export const ingressAndRouteRules: readonly Rule[] = [
  {
    id: 'ingress-class',
    severity: (context) => (isHostWithoutIngressClasses(context) ? 'warning' : 'info'),
    title: 'No Ingress class',
    why: 'The default class of the host cluster serves the Ingress, if there is one.',
    docs: [ingressTemplateSource],
    check(context) {
      if (!isEnabled(context, ingressPath) || findIngressClass(context.values)) return []
      const message = isHostWithoutIngressClasses(context)
        ? t`The host cluster has no Ingress class, so probably nothing serves the Ingress.`
        : t`The Ingress has no ingressClassName.`
      return [{ paths: [classInSpecPath], message }]
    },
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
    check(context) {
      if (!isEnabled(context, ingressPath)) return []
      const annotationKeys = Object.keys(read.object(context.values, annotationsPath))
      if (!annotationKeys.some((key) => key.startsWith(nginxAnnotationPrefix))) return []
      return [
        { paths: [annotationsPath], message: t`The Ingress relies on ingress-nginx, which is retired.` },
      ]
    },
    examples: { bad: [ingressExample({ host: 'team-a.example.com' })], good: [{}] },
  },
  {
    id: 'ingress-passthrough',
    severity: (context) => (terminatesTlsOnPurpose(context) ? 'info' : 'warning'),
    title: 'Client certificates do not reach the API server',
    why: 'The Ingress controller terminates TLS, so kubeconfigs with client certificates fail. Service account tokens still work.',
    docs: [chartValuesSource],
    check: checkTlsPassthrough,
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
    docs: [routeTemplateSource],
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
    check: checkRouteHostnameInCertificate,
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

function isEnabled({ values }: RuleContext, sectionPath: Path): boolean {
  return read.isTrue(values, [...sectionPath, 'enabled'])
}

/** Checks whether the facts about the host cluster are known, and list no Ingress class. */
function isHostWithoutIngressClasses({ host }: RuleContext): boolean {
  return host?.ingressClasses?.length === 0
}

/** The class of the Ingress is set either in its spec or in an older annotation. */
function findIngressClass(values: JsonObject): IngressClassSetting | null {
  for (const path of [classInSpecPath, classAnnotationPath]) {
    const className = read.string(values, path)
    if (className !== '') return { className, path }
  }
  return null
}

/**
 * Checks whether TLS is meant to end at the Ingress: the kubeconfig uses a token, or the Ingress has its own
 * certificate.
 */
function terminatesTlsOnPurpose({ values }: RuleContext): boolean {
  const usesToken = read.string(values, splitDottedPath('exportKubeConfig.serviceAccount.name')) !== ''
  if (usesToken) return true
  // With passthrough, the controller does not use the certificate of the Ingress.
  if (isAnnotationTrue(getAtPath(values, nginxPassthroughPath))) return false
  return read
    .list(values, [...ingressPath, 'spec', 'tls'])
    .some((tlsEntry) => read.string(tlsEntry, ['secretName']) !== '')
}

function isAnnotationTrue(value: Json | undefined): boolean {
  return value === 'true' || value === true
}

function checkTlsPassthrough(context: RuleContext): readonly RawFinding[] {
  if (!isEnabled(context, ingressPath)) return []
  const ingressClass = findIngressClass(context.values)
  if (!ingressClass && context.cluster.platform === 'gke') return [buildGkeControllerFinding(context)]
  const mayBeOtherController = ingressClass !== null && !ingressClass.className.includes('nginx')
  if (mayBeOtherController) return checkOtherControllerPassthrough(context.values, ingressClass)
  return checkNginxPassthrough(context, ingressClass)
}

function buildGkeControllerFinding(context: RuleContext): RawFinding {
  const nginxClass = context.host?.ingressClasses?.find((name) => name.includes('nginx')) ?? 'nginx'
  const message = t`On GKE, an Ingress without a class usually goes to the built-in controller, which terminates TLS.`
  return {
    paths: [classInSpecPath],
    message,
    fix: fix.toConfirm(t`Use ${nginxClass}`, editValue.set(classInSpecPath, nginxClass)),
  }
}

/** Matches the usual class names of controllers that are certainly not ingress-nginx. */
const otherControllerPattern =
  /traefik|haproxy|cilium|contour|kong|istio|apisix|openshift|tailscale|cloudflare|azure|\b(?:alb|gce)\b/

/** Another controller ignores the annotations for ingress-nginx, and needs an annotation of its own. */
function checkOtherControllerPassthrough(
  values: JsonObject,
  { className, path }: IngressClassSetting,
): readonly RawFinding[] {
  for (const [key, value] of Object.entries(read.object(values, annotationsPath))) {
    const isOtherPassthroughKey = key.endsWith('ssl-passthrough') && !key.startsWith(nginxAnnotationPrefix)
    if (isOtherPassthroughKey && isAnnotationTrue(value)) return []
  }
  if (otherControllerPattern.test(className)) {
    return [
      { paths: [path], message: t`The annotations are for ingress-nginx, so ${className} terminates TLS.` },
    ]
  }
  const message = t`Unless ${className} is a class of ingress-nginx, it terminates TLS.`
  return [{ paths: [path], severity: 'info', message }]
}

function checkNginxPassthrough(
  { values, overrides }: RuleContext,
  ingressClass: IngressClassSetting | null,
): readonly RawFinding[] {
  if (isAnnotationTrue(getAtPath(values, nginxPassthroughPath))) return []
  // The annotation is a chart default, so removing an override restores it.
  const isOverridden = getAtPath(overrides, nginxPassthroughPath) !== undefined
  const edit = isOverridden
    ? editValue.unset(nginxPassthroughPath)
    : editValue.set(nginxPassthroughPath, 'true')
  const message = ingressClass
    ? t`The Ingress of class ${ingressClass.className} has no annotation for TLS passthrough.`
    : t`The Ingress has no annotation for TLS passthrough.`
  return [
    {
      paths: [nginxPassthroughPath],
      message,
      fix: fix.safe(t`Enable TLS passthrough (ingress-nginx)`, edit),
    },
  ]
}

function checkRouteHostnameInCertificate(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const hostnamePath = [...routePath, 'host']
  const hostname = read.string(values, hostnamePath)
  if (!isEnabled(context, routePath) || hostname === '') return []
  if (isEnabledWithExampleHostname(values, routePath)) return []
  const extraSans = read.list(values, extraSansPath)
  if (listMatchingCertificateNames(hostname).some((name) => extraSans.includes(name))) return []
  return [
    {
      paths: [hostnamePath, extraSansPath],
      message: t`The API server certificate does not include ${hostname}.`,
      fix: fix.safe(t`Add it to the certificate`, editList.append(context, extraSansPath, hostname)),
    },
  ]
}

function ingressExample(settings: JsonObject): RuleExample {
  return ruleExample.controlPlane({ ingress: { enabled: true, ...settings } })
}

function routeExample(settings: JsonObject, proxy: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane({ tlsRoute: { enabled: true, ...settings }, proxy })
}
