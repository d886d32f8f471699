import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import { quoteGoString } from '../../text/go/template/printf.ts'
import { toYaml } from '../../text/go/to-yaml.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import type { TemplateContext } from './context.ts'
import { indentEveryLine, readAsBlockScalars } from './block-scalars.ts'
import {
  type ExtraDnsZonesFormatter,
  formatIndentedCorefile,
  isCoreDnsEmbedded,
  joinLines,
} from './coredns-corefile.ts'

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
  readonly formatExtraDnsZones: ExtraDnsZonesFormatter
}

/** Returns the virtual cluster's domain after a space, or '' if it is the default. */
export function formatClusterDnsZone(context: TemplateContext): string {
  const domain = context.getValue('networking.advanced.clusterDomain')
  return isTruthyInGo(domain) && domain !== 'cluster.local' ? ` ${toGoStringOrEmpty(domain)}` : ''
}

const manifestsKey = 'coredns.yaml'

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
  if (!isCoreDnsEmbedded(context)) {
    return readAsBlockScalars({
      [manifestsKey]: indentEveryLine(2, formatDeployedManifests(context, variant)),
    })
  }
  return readAsBlockScalars({
    Corefile: formatIndentedCorefile(context, variant.formatExtraDnsZones),
    [manifestsKey]: indentEveryLine(2, formatEmbeddedManifests(context, variant)),
  })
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

function formatConfigMap(context: TemplateContext, variant: CoreDnsVariant): string {
  const corefile = formatIndentedCorefile(context, variant.formatExtraDnsZones)
  return `apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
${indentEveryLine(2, `Corefile: |-\n${corefile}`)}
  NodeHosts: ""`
}

/** Writes a value as indented YAML. Returns null if the value is empty. */
function formatBlockIfSet(value: Json | undefined, { indent }: { indent: number }): string | null {
  return isTruthyInGo(value) ? indentEveryLine(indent, toYaml(value)) : null
}

/** Writes an indented key, with its value below it. Returns null if the value is empty. */
function formatFieldIfSet(
  key: string,
  value: Json | undefined,
  { indent }: { indent: number },
): string | null {
  if (!isTruthyInGo(value)) return null
  return joinLines([indentEveryLine(indent, `${key}:`), formatBlockIfSet(value, { indent: indent + 2 })])
}

const deploymentSection = 'controlPlane.coredns.deployment'

const podSecurityContextYaml = `      securityContext:
        seccompProfile:
          type: RuntimeDefault`

const volumesYaml = `      volumes:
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
  const hasPodSecurityStandard = isTruthyInGo(context.getValue('policies.podSecurityStandard'))
  return joinLines([
    'apiVersion: apps/v1',
    'kind: Deployment',
    'metadata:',
    '  name: coredns',
    '  namespace: kube-system',
    formatFieldIfSet('annotations', getSetting('annotations'), { indent: 2 }),
    '  labels:',
    `    k8s-app: ${k8sAppLabel}`,
    '    kubernetes.io/name: "CoreDNS"',
    formatBlockIfSet(getSetting('labels'), { indent: 4 }),
    'spec:',
    `  replicas: ${toGoStringOrEmpty(getSetting('replicas'))}`,
    '  strategy:',
    '    type: RollingUpdate',
    '    rollingUpdate:',
    '      maxUnavailable: 1',
    '  selector:',
    '    matchLabels:',
    `      k8s-app: ${k8sAppLabel}`,
    '  template:',
    '    metadata:',
    formatFieldIfSet('annotations', getSetting('pods.annotations'), { indent: 6 }),
    '      labels:',
    `        k8s-app: ${k8sAppLabel}`,
    formatBlockIfSet(getSetting('pods.labels'), { indent: 8 }),
    '    spec:',
    `      priorityClassName: ${formatPriorityClass(context)}`,
    '      serviceAccountName: coredns',
    '      nodeSelector:',
    '        kubernetes.io/os: linux',
    formatBlockIfSet(getSetting('nodeSelector'), { indent: 8 }),
    ...schedulingKeys.map((key) => formatFieldIfSet(key, getSetting(key), { indent: 6 })),
    hasPodSecurityStandard ? podSecurityContextYaml : null,
    '      containers:',
    formatContainer(context),
    '      dnsPolicy: Default',
    volumesYaml,
  ])
}

/** Returns the quoted name of the priority class, or '' if it is missing. */
function formatPriorityClass(context: TemplateContext): string {
  const name = context.getValue('controlPlane.coredns.priorityClassName')
  return name === undefined ? '' : quoteGoString(toGoStringOrEmpty(name))
}

/** Writes the CoreDNS container. The control plane replaces the placeholders in double braces. */
function formatContainer(context: TemplateContext): string {
  return joinLines([
    '        - name: coredns',
    `          image: ${formatImage(context)}`,
    '          imagePullPolicy: IfNotPresent',
    formatFieldIfSet('resources', context.getValue(`${deploymentSection}.resources`), { indent: 10 }),
    '          args: [ "-conf", "/etc/coredns/Corefile" ]',
    '          volumeMounts:',
    '            - name: config-volume',
    '              mountPath: /etc/coredns',
    '              readOnly: true',
    '            - name: custom-config-volume',
    '              mountPath: /etc/coredns/custom',
    '              readOnly: true',
    '          securityContext:',
    '            runAsNonRoot: true',
    '            runAsUser: {{.RUN_AS_USER}}',
    '            runAsGroup: {{.RUN_AS_GROUP}}',
    '            allowPrivilegeEscalation: false',
    '            capabilities:',
    '              add:',
    '                - NET_BIND_SERVICE',
    '              drop:',
    '                - ALL',
    '            readOnlyRootFilesystem: true',
    '          livenessProbe:',
    formatProbe({ path: '/health', port: 8080, delaySeconds: 60, periodSeconds: 10 }),
    '          readinessProbe:',
    formatProbe({ path: '/ready', port: 8181, delaySeconds: 0, periodSeconds: 2 }),
  ])
}

function formatImage(context: TemplateContext): string {
  const customImage = context.getValue(`${deploymentSection}.image`)
  if (!isTruthyInGo(customImage)) return '{{.IMAGE}}'
  const registry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  return isTruthyInGo(registry)
    ? `${toGoStringOrEmpty(registry)}/${toGoStringOrEmpty(customImage)}`
    : toGoStringOrEmpty(customImage)
}

interface Probe {
  readonly path: string
  readonly port: number
  readonly delaySeconds: number
  readonly periodSeconds: number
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

const serviceSection = 'controlPlane.coredns.service'

const defaultPortsYaml = `  ports:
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
  const needsDefaultSelector = hasOwnPods && !isTruthyInGo(getSetting('spec.selector'))
  const needsDefaultPorts = !isTruthyInGo(getSetting('spec.ports'))
  return joinLines([
    'apiVersion: v1',
    'kind: Service',
    'metadata:',
    '  name: kube-dns',
    '  namespace: kube-system',
    '  annotations:',
    '    prometheus.io/port: "9153"',
    '    prometheus.io/scrape: "true"',
    formatBlockIfSet(getSetting('annotations'), { indent: 4 }),
    '  labels:',
    `    k8s-app: ${label}`,
    '    kubernetes.io/cluster-service: "true"',
    '    kubernetes.io/name: "CoreDNS"',
    formatBlockIfSet(getSetting('labels'), { indent: 4 }),
    'spec:',
    indentEveryLine(2, toYaml(getSetting('spec'))),
    needsDefaultSelector ? `  selector:\n    k8s-app: ${label}` : null,
    needsDefaultPorts ? defaultPortsYaml : null,
  ])
}
