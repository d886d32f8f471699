import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import { quoteGoString } from '../../text/go/template/printf.ts'
import { toYaml } from '../../text/go/to-yaml.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import type { TemplateContext } from './context.ts'
import { indentEveryLine, readAsBlockScalars } from './block-scalars.ts'

// Charts up to 0.25 store the manifests of CoreDNS as text in a ConfigMap, and the control plane applies them
// inside the virtual cluster. This file reproduces that text byte for byte.

/** The ways in which the CoreDNS manifests differ between chart versions. */
export interface CoreDnsVariant {
  /** The value of the label `k8s-app` on its objects. */
  readonly k8sAppLabel: string
  /**
   * The keys below `controlPlane.coredns.deployment`, such as `affinity`, that are copied into the pod spec.
   */
  readonly schedulingKeys: readonly string[]
  /** Writes the DNS zones that CoreDNS serves besides `cluster.local`, each with a leading space. */
  formatExtraDnsZones(context: TemplateContext): string
}

interface Probe {
  readonly path: string
  readonly port: number
  readonly delaySeconds: number
  readonly periodSeconds: number
}

const manifestsKey = 'coredns.yaml'
const deploymentSection = 'controlPlane.coredns.deployment'
const serviceSection = 'controlPlane.coredns.service'

const livenessProbe: Probe = { path: '/health', port: 8080, delaySeconds: 60, periodSeconds: 10 }
const readinessProbe: Probe = { path: '/ready', port: 8181, delaySeconds: 0, periodSeconds: 2 }

/**
 * Builds the data of the ConfigMap: the user's own manifests, those for CoreDNS in its own pods, or those for
 * embedded CoreDNS with its Corefile.
 *
 * The chart prints each text, indented, below `key: |-`, and Helm reads it back as YAML. That can change its
 * white space, so we take the same two steps.
 */
export function buildCoreDnsConfigData(context: TemplateContext, variant: CoreDnsVariant): JsonObject {
  const customManifests = context.getValue('controlPlane.coredns.overwriteManifests')
  if (isTruthyInGo(customManifests)) {
    return readAsBlockScalars({ [manifestsKey]: indentEveryLine(2, toGoStringOrEmpty(customManifests)) })
  }
  if (!isEmbedded(context)) {
    return readAsBlockScalars({
      [manifestsKey]: indentEveryLine(2, formatDeployedManifests(context, variant)),
    })
  }
  return readAsBlockScalars({
    Corefile: formatCorefile(context, variant),
    [manifestsKey]: indentEveryLine(2, formatEmbeddedManifests(context, variant)),
  })
}

function isEmbedded(context: TemplateContext): boolean {
  return isTruthyInGo(context.getValue('controlPlane.coredns.embedded'))
}

/** Writes the manifests for CoreDNS that runs in pods of its own. */
function formatDeployedManifests(context: TemplateContext, variant: CoreDnsVariant): string {
  return [
    serviceAccountYaml,
    clusterRoleYaml,
    clusterRoleBindingYaml,
    formatConfigMap(context, variant),
    formatDeployment(context, variant),
    formatService(context, { label: variant.k8sAppLabel, hasOwnPods: true }),
  ].join('\n---\n')
}

/** Writes the manifests for CoreDNS that runs inside the control plane. */
function formatEmbeddedManifests(context: TemplateContext, variant: CoreDnsVariant): string {
  return `apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
  NodeHosts: ""
---
${formatService(context, { label: variant.k8sAppLabel, hasOwnPods: false })}`
}

/** Returns the virtual cluster's domain after a space, or '' if it is the default. */
export function formatClusterDnsZone(context: TemplateContext): string {
  const domain = context.getValue('networking.advanced.clusterDomain')
  return isTruthyInGo(domain) && domain !== 'cluster.local' ? ` ${toGoStringOrEmpty(domain)}` : ''
}

/** Writes a value as indented YAML that begins on a new line. Returns '' if the value is empty. */
function formatBlockIfSet(value: Json | undefined, { indent }: { indent: number }): string {
  return isTruthyInGo(value) ? `\n${indentEveryLine(indent, toYaml(value))}` : ''
}

/** Writes a key on a new line, with its value below it. Returns '' if the value is empty. */
function formatFieldIfSet(key: string, value: Json | undefined, { indent }: { indent: number }): string {
  if (!isTruthyInGo(value)) return ''
  const keyLine = indentEveryLine(indent, `${key}:`)
  return `\n${keyLine}${formatBlockIfSet(value, { indent: indent + 2 })}`
}

/** Writes the CoreDNS container. The control plane replaces the placeholders in double braces. */
function formatContainer(context: TemplateContext): string {
  const image = formatImage(context)
  const resources = formatFieldIfSet('resources', context.getValue(`${deploymentSection}.resources`), {
    indent: 10,
  })
  return `        - name: coredns
          image: ${image}
          imagePullPolicy: IfNotPresent${resources}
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
            readOnlyRootFilesystem: true
          livenessProbe:
${formatProbe(livenessProbe)}
          readinessProbe:
${formatProbe(readinessProbe)}`
}

function formatProbe({ path, port, delaySeconds, periodSeconds }: Probe): string {
  return `            httpGet:
              path: ${path}
              port: ${port}
              scheme: HTTP
            initialDelaySeconds: ${delaySeconds}
            periodSeconds: ${periodSeconds}
            timeoutSeconds: 1
            successThreshold: 1
            failureThreshold: 3`
}

function formatImage(context: TemplateContext): string {
  const customImage = context.getValue(`${deploymentSection}.image`)
  if (!isTruthyInGo(customImage)) return '{{.IMAGE}}'
  const registry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  return isTruthyInGo(registry)
    ? `${toGoStringOrEmpty(registry)}/${toGoStringOrEmpty(customImage)}`
    : toGoStringOrEmpty(customImage)
}

/**
 * Writes the text below `Corefile: |-`, with exactly the white space of the chart's template
 * `vcluster.corefile` in templates/_coredns.tpl.
 */
function formatCorefile(context: TemplateContext, variant: CoreDnsVariant): string {
  const customCorefile = context.getValue('controlPlane.coredns.overwriteConfig')
  if (isTruthyInGo(customCorefile)) return indentEveryLine(8, toGoStringOrEmpty(customCorefile))
  const needsVclusterPlugin = isEmbedded(context) && isTruthyInGo(context.getValue('networking.resolveDNS'))
  const pluginLine = needsVclusterPlugin ? '\n      vcluster' : ''
  const rewriteLine = formatNodeRewrite(context)
  const extraZones = variant.formatExtraDnsZones(context)
  const kubeconfigLine = isEmbedded(context) ? '\n          kubeconfig /data/vcluster/admin.conf' : ''
  const hostFallbackZone = fallsBackToHostDns(context) ? 'cluster.local ' : ''
  return `  .:1053 {
      errors
      health
      ready${pluginLine}${rewriteLine}
      kubernetes${extraZones} cluster.local in-addr.arpa ip6.arpa {${kubeconfigLine}
          pods insecure
          fallthrough ${hostFallbackZone}in-addr.arpa ip6.arpa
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
 * `fallbackDns` is added if they are enabled.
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

function formatDeployment(context: TemplateContext, { k8sAppLabel, schedulingKeys }: CoreDnsVariant): string {
  const getSetting = (path: string): Json | undefined => context.getValue(`${deploymentSection}.${path}`)
  const schedulingYaml = schedulingKeys
    .map((key) => formatFieldIfSet(key, getSetting(key), { indent: 6 }))
    .join('')
  const annotations = formatFieldIfSet('annotations', getSetting('annotations'), { indent: 2 })
  const extraLabels = formatBlockIfSet(getSetting('labels'), { indent: 4 })
  const podAnnotations = formatFieldIfSet('annotations', getSetting('pods.annotations'), { indent: 6 })
  const extraPodLabels = formatBlockIfSet(getSetting('pods.labels'), { indent: 8 })
  const extraNodeSelector = formatBlockIfSet(getSetting('nodeSelector'), { indent: 8 })
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: coredns
  namespace: kube-system${annotations}
  labels:
    k8s-app: ${k8sAppLabel}
    kubernetes.io/name: "CoreDNS"${extraLabels}
spec:
  replicas: ${toGoStringOrEmpty(getSetting('replicas'))}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  selector:
    matchLabels:
      k8s-app: ${k8sAppLabel}
  template:
    metadata:${podAnnotations}
      labels:
        k8s-app: ${k8sAppLabel}${extraPodLabels}
    spec:
      priorityClassName: ${formatPriorityClass(context)}
      serviceAccountName: coredns
      nodeSelector:
        kubernetes.io/os: linux${extraNodeSelector}${schedulingYaml}${formatSecurityContext(context)}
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

/** Writes the manifest of the DNS Service. If CoreDNS has no pods of its own, we add no selector. */
function formatService(
  context: TemplateContext,
  { label, hasOwnPods }: { label: string; hasOwnPods: boolean },
): string {
  const getSetting = (path: string): Json | undefined => context.getValue(`${serviceSection}.${path}`)
  const needsSelector = hasOwnPods && !isTruthyInGo(getSetting('spec.selector'))
  const defaultSelector = needsSelector ? `\n  selector:\n    k8s-app: ${label}` : ''
  const extraAnnotations = formatBlockIfSet(getSetting('annotations'), { indent: 4 })
  const extraLabels = formatBlockIfSet(getSetting('labels'), { indent: 4 })
  const specYaml = indentEveryLine(2, toYaml(getSetting('spec')))
  const defaultPorts = isTruthyInGo(getSetting('spec.ports')) ? '' : servicePortsYaml
  return `apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
  annotations:
    prometheus.io/port: "9153"
    prometheus.io/scrape: "true"${extraAnnotations}
  labels:
    k8s-app: ${label}
    kubernetes.io/cluster-service: "true"
    kubernetes.io/name: "CoreDNS"${extraLabels}
spec:
${specYaml}${defaultSelector}${defaultPorts}`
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

const formatConfigMap = (context: TemplateContext, variant: CoreDnsVariant): string => `apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
${indentEveryLine(2, `Corefile: |-\n${formatCorefile(context, variant)}`)}
  NodeHosts: ""`
