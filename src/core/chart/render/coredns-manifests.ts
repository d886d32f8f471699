import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import { quoteGoString } from '../../text/go/template/printf.ts'
import { toYaml } from '../../text/go/to-yaml.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import type { TemplateContext } from './context.ts'
import { indentEveryLine, parseBlockScalars } from './literals.ts'

// Charts up to 0.25 store the manifests of CoreDNS as text in a ConfigMap, and the control plane applies them
// inside the virtual cluster. This file reproduces that text byte for byte.

/** The ways in which the CoreDNS manifests differ between chart versions. */
export interface CoreDnsShape {
  /** The label `k8s-app` of its objects. */
  readonly label: string
  /** Scheduling settings for its pods, besides the node selector. */
  readonly scheduling: readonly string[]
  /** Zones before `cluster.local`, each with a leading space. */
  zones(context: TemplateContext): string
}

/** Returns the virtual cluster's domain after a space, or '' if it is the default. */
export function formatClusterZone(context: TemplateContext): string {
  const domain = context.getValue('networking.advanced.clusterDomain')
  return isTruthyInGo(domain) && domain !== 'cluster.local' ? ` ${toGoStringOrEmpty(domain)}` : ''
}

/**
 * Writes a value as a YAML block that begins on a new line and is indented by `spaces`, below an optional
 * line with its key. Returns '' if the value is empty.
 */
function formatBlockIfSet(value: Json | undefined, spaces: number, keyLine?: string): string {
  if (!isTruthyInGo(value)) return ''
  const body = `\n${indentEveryLine(spaces, toYaml(value))}`
  return keyLine === undefined ? body : `\n${keyLine}${body}`
}

const deploymentSection = 'controlPlane.coredns.deployment'

const formatProbe = (
  name: string,
  path: string,
  port: number,
  delaySeconds: number,
  periodSeconds: number,
): string => `
          ${name}:
            httpGet:
              path: ${path}
              port: ${port}
              scheme: HTTP
            initialDelaySeconds: ${delaySeconds}
            periodSeconds: ${periodSeconds}
            timeoutSeconds: 1
            successThreshold: 1
            failureThreshold: 3`

/** Writes the CoreDNS container, as text. The control plane replaces the placeholders in double braces. */
const formatContainer = (context: TemplateContext): string => `        - name: coredns
          image: ${formatImage(context)}
          imagePullPolicy: IfNotPresent${formatBlockIfSet(context.getValue(`${deploymentSection}.resources`), 12, '          resources:')}
          args: [ "-conf", "/etc/coredns/Corefile" ]
          volumeMounts:
            - name: config-volume
              mountPath: /etc/coredns
              readOnly: true
            - name: custom-config-volume
              mountPath: /etc/coredns/custom
              readOnly: true
          securityContext:
            runAsNonRoot: true
            runAsUser: {{.RUN_AS_USER}}
            runAsGroup: {{.RUN_AS_GROUP}}
            allowPrivilegeEscalation: false
            capabilities:
              add:
                - NET_BIND_SERVICE
              drop:
                - ALL
            readOnlyRootFilesystem: true${formatProbe('livenessProbe', '/health', 8080, 60, 10)}${formatProbe('readinessProbe', '/ready', 8181, 0, 2)}`

function formatImage(context: TemplateContext): string {
  const customImage = context.getValue(`${deploymentSection}.image`)
  if (!isTruthyInGo(customImage)) return '{{.IMAGE}}'
  const registry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  return isTruthyInGo(registry)
    ? `${toGoStringOrEmpty(registry)}/${toGoStringOrEmpty(customImage)}`
    : toGoStringOrEmpty(customImage)
}

// templates/_coredns.tpl, vcluster.corefile

/**
 * Writes the text below `Corefile: |-`, with the chart's indentation. The empty line before the import has no
 * spaces.
 */
function formatCorefile(context: TemplateContext, shape: CoreDnsShape): string {
  const customCorefile = context.getValue('controlPlane.coredns.overwriteConfig')
  if (isTruthyInGo(customCorefile)) return indentEveryLine(8, toGoStringOrEmpty(customCorefile))
  const isEmbedded = isTruthyInGo(context.getValue('controlPlane.coredns.embedded'))
  return `  .:1053 {
      errors
      health
      ready${isEmbedded && isTruthyInGo(context.getValue('networking.resolveDNS')) ? '\n      vcluster' : ''}${formatNodeRewrite(context)}
      kubernetes${shape.zones(context)} cluster.local in-addr.arpa ip6.arpa {${isEmbedded ? '\n          kubeconfig /data/vcluster/admin.conf' : ''}
          pods insecure
          fallthrough ${fallsBackToHostDns(context) ? 'cluster.local ' : ''}in-addr.arpa ip6.arpa
      }
      hosts /etc/NodeHosts {
          ttl 60
          reload 15s
          fallthrough
      }
      prometheus :9153
      ${formatForwardRule(context)}
      cache 30
      loop
      loadbalance
  }

  import /etc/coredns/custom/*.server`
}

const formatNodeRewrite = (context: TemplateContext): string =>
  isTruthyInGo(context.getValue('networking.advanced.proxyKubelets.byHostname'))
    ? '\n      rewrite name regex .*\\.nodes\\.vcluster\\.com kubernetes.default.svc.cluster.local'
    : ''

const fallsBackToHostDns = (context: TemplateContext): boolean =>
  isTruthyInGo(context.getValue('networking.advanced.fallbackHostCluster'))

/**
 * Chooses the resolvers for names outside the cluster. Network policies may block the host's own resolver, so
 * there is a second one.
 */
function formatForwardRule(context: TemplateContext): string {
  if (fallsBackToHostDns(context)) return 'forward . {{.HOST_CLUSTER_DNS}}'
  if (!isTruthyInGo(context.getValue('policies.networkPolicy.enabled'))) return 'forward . /etc/resolv.conf'
  return `forward . /etc/resolv.conf ${toGoStringOrEmpty(context.getValue('policies.networkPolicy.fallbackDns'))} {
          policy sequential
      }`
}

const volumesYaml = `
      dnsPolicy: Default
      volumes:
        - name: config-volume
          configMap:
            name: coredns
            items:
              - key: Corefile
                path: Corefile
              - key: NodeHosts
                path: NodeHosts
        - name: custom-config-volume
          configMap:
            name: coredns-custom
            optional: true`

/** Writes the manifest of the CoreDNS Deployment, as text. */
function formatDeployment(context: TemplateContext, { label, scheduling }: CoreDnsShape): string {
  const setting = (path: string): Json | undefined => context.getValue(`${deploymentSection}.${path}`)
  const schedulingYaml = scheduling.map((key) => formatBlockIfSet(setting(key), 8, `      ${key}:`)).join('')
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: coredns
  namespace: kube-system${formatBlockIfSet(setting('annotations'), 4, '  annotations:')}
  labels:
    k8s-app: ${label}
    kubernetes.io/name: "CoreDNS"${formatBlockIfSet(setting('labels'), 4)}
spec:
  replicas: ${toGoStringOrEmpty(setting('replicas'))}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  selector:
    matchLabels:
      k8s-app: ${label}
  template:
    metadata:${formatBlockIfSet(setting('pods.annotations'), 8, '      annotations:')}
      labels:
        k8s-app: ${label}${formatBlockIfSet(setting('pods.labels'), 8)}
    spec:
      priorityClassName: ${formatPriorityClass(context)}
      serviceAccountName: coredns
      nodeSelector:
        kubernetes.io/os: linux${formatBlockIfSet(setting('nodeSelector'), 8)}${schedulingYaml}${formatSecurityContext(context)}
      containers:
${formatContainer(context)}${volumesYaml}`
}

/** Returns the quoted name of the priority class, or '' if it is missing. */
function formatPriorityClass(context: TemplateContext): string {
  const name = context.getValue('controlPlane.coredns.priorityClassName')
  return name === undefined ? '' : quoteGoString(toGoStringOrEmpty(name))
}

const formatSecurityContext = (context: TemplateContext): string =>
  isTruthyInGo(context.getValue('policies.podSecurityStandard'))
    ? '\n      securityContext:\n        seccompProfile:\n          type: RuntimeDefault'
    : ''

const serviceSection = 'controlPlane.coredns.service'

const servicePortsYaml = `
  ports:
    - name: dns
      port: 53
      targetPort: 1053
      protocol: UDP
    - name: dns-tcp
      port: 53
      targetPort: 1053
      protocol: TCP
    - name: metrics
      port: 9153
      protocol: TCP`

/** Writes the manifest of the DNS Service, as text. Without its own pods, it has no selector. */
function formatService(context: TemplateContext, label: string, hasPods: boolean): string {
  const needsSelector = hasPods && !isTruthyInGo(context.getValue(`${serviceSection}.spec.selector`))
  const selector = needsSelector ? `\n  selector:\n    k8s-app: ${label}` : ''
  return `apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
  annotations:
    prometheus.io/port: "9153"
    prometheus.io/scrape: "true"${formatBlockIfSet(context.getValue(`${serviceSection}.annotations`), 4)}
  labels:
    k8s-app: ${label}
    kubernetes.io/cluster-service: "true"
    kubernetes.io/name: "CoreDNS"${formatBlockIfSet(context.getValue(`${serviceSection}.labels`), 4)}
spec:
${indentEveryLine(2, toYaml(context.getValue(`${serviceSection}.spec`)))}${selector}${isTruthyInGo(context.getValue(`${serviceSection}.spec.ports`)) ? '' : servicePortsYaml}`
}

const serviceAccountYaml = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: coredns
  namespace: kube-system`

const clusterRoleYaml = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    kubernetes.io/bootstrapping: rbac-defaults
  name: system:coredns
rules:
  - apiGroups:
      - ""
    resources:
      - endpoints
      - services
      - pods
      - namespaces
    verbs:
      - list
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - list
      - watch`

const clusterRoleBindingYaml = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    rbac.authorization.kubernetes.io/autoupdate: "true"
  labels:
    kubernetes.io/bootstrapping: rbac-defaults
  name: system:coredns
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:coredns
subjects:
  - kind: ServiceAccount
    name: coredns
    namespace: kube-system`

const formatConfigMap = (context: TemplateContext, shape: CoreDnsShape): string => `apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
${indentEveryLine(2, `Corefile: |-\n${formatCorefile(context, shape)}`)}
  NodeHosts: ""`

/**
 * Writes all manifests of CoreDNS as a Deployment, in one string. The control plane parses it, so it must
 * match byte by byte.
 */
const formatAllManifests = (context: TemplateContext, shape: CoreDnsShape): string =>
  [
    serviceAccountYaml,
    clusterRoleYaml,
    clusterRoleBindingYaml,
    formatConfigMap(context, shape),
    formatDeployment(context, shape),
    formatService(context, shape.label, true),
  ].join('\n---\n')

const manifestsKey = 'coredns.yaml'

/**
 * Builds the data of the ConfigMap: the user's own manifests, those for CoreDNS as a Deployment, or those for
 * embedded CoreDNS with its Corefile.
 */
export function buildCoreDnsConfigData(context: TemplateContext, shape: CoreDnsShape): JsonObject {
  const customManifests = context.getValue('controlPlane.coredns.overwriteManifests')
  if (isTruthyInGo(customManifests))
    return parseBlockScalars({ [manifestsKey]: indentEveryLine(2, toGoStringOrEmpty(customManifests)) })
  if (!isTruthyInGo(context.getValue('controlPlane.coredns.embedded')))
    return parseBlockScalars({ [manifestsKey]: indentEveryLine(2, formatAllManifests(context, shape)) })
  return parseBlockScalars({
    Corefile: formatCorefile(context, shape),
    [manifestsKey]: indentEveryLine(2, formatEmbeddedManifests(context, shape)),
  })
}

const formatEmbeddedManifests = (context: TemplateContext, { label }: CoreDnsShape): string => `apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
  NodeHosts: ""
---
${formatService(context, label, false)}`
