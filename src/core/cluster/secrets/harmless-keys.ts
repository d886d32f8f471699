import { assignPatternsToKeys, splitOnWhitespace } from './safe-values/safe-value-patterns.ts'

// Lists the command-line flags and annotations whose values are never secrets, so that they may appear in the
// browser's address bar. In each table, a key such as `duration` is the name of a pattern. The text after the
// key lists the flags or annotations whose values must match that pattern.

/**
 * Flags of the Kubernetes components and of etcd that take no secret. Source: their command-line references.
 * @checked 2026-12-26
 */
const valuePatternsByFlag = assignPatternsToKeys({
  number: `v audit-log-maxage audit-log-maxbackup audit-log-maxsize default-not-ready-toleration-seconds
    default-unreachable-toleration-seconds election-timeout heartbeat-interval kube-api-burst kube-api-qps max-mutating-requests-inflight
    max-request-bytes max-requests-inflight min-request-timeout quota-backend-bytes snapshot-count terminated-pod-gc-threshold`,
  duration: `etcd-compaction-interval event-ttl leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
    node-monitor-grace-period node-monitor-period request-timeout shutdown-delay-duration`,
  boolean:
    'allow-privileged anonymous-auth enable-aggregator-routing enable-priority-and-fairness leader-elect profiling watch-cache',
  featureGates: 'feature-gates runtime-config',
  identifiers: `audit-log-format authorization-mode auto-compaction-mode auto-compaction-retention controllers disable disable-admission-plugins
    enable-admission-plugins log-level logging-format oidc-groups-claim oidc-groups-prefix oidc-signing-algs oidc-username-claim
    oidc-username-prefix service-node-port-range tls-cipher-suites tls-min-version`,
  objectName: 'oidc-client-id',
  issuer: 'oidc-issuer-url service-account-issuer',
  hosts: 'tls-san',
  cidrs: 'cluster-cidr service-cluster-ip-range',
  absolutePath: `admission-control-config-file audit-log-path audit-policy-file authentication-config authorization-config
    encryption-provider-config oidc-ca-file`,
})

/** Matches `--profiling` and `--v=2`. */
const flagPattern = /^--?(?<name>[a-z-]+)(?:=(?<value>.*))?$/

/** Whether an argument is a known flag, alone or with a value that matches its pattern. */
export function isHarmlessFlag(argument: string): boolean {
  const { name = '', value } = flagPattern.exec(argument)?.groups ?? {}
  const valuePattern = valuePatternsByFlag.get(name)
  if (valuePattern === undefined) return false
  // For example, `--audit-log-path=-` writes to standard output.
  const isStandardOutput = value === '-'
  return value === undefined || isStandardOutput || valuePattern.test(value)
}

const nginxPrefix = 'nginx.ingress.kubernetes.io'
const awsPrefix = 'service.beta.kubernetes.io/aws-load-balancer'
const azurePrefix = 'service.beta.kubernetes.io/azure'
const buildAnyWordPattern = (words: string): RegExp =>
  new RegExp(`^(?:${splitOnWhitespace(words).join('|')})$`)

/**
 * Annotations that take no secret, with the pattern of their values. Source: the manuals of ingress-nginx,
 * Traefik, cert-manager, ExternalDNS, MetalLB, Argo CD, Helm and the clouds' load balancers.
 * @checked 2026-12-26
 */
export const harmlessAnnotations: ReadonlyMap<string, RegExp> = new Map([
  ...assignPatternsToKeys({
    boolean: `${nginxPrefix}/ssl-passthrough ${nginxPrefix}/ssl-redirect ${nginxPrefix}/force-ssl-redirect ${awsPrefix}-internal
      ${awsPrefix}-cross-zone-load-balancing-enabled ${azurePrefix}-load-balancer-internal kubernetes.io/tls-acme prometheus.io/scrape
      traefik.ingress.kubernetes.io/router.tls haproxy.org/ssl-passthrough sidecar.istio.io/inject karpenter.sh/do-not-disrupt
      cluster-autoscaler.kubernetes.io/safe-to-evict reloader.stakater.com/auto`,
    number: `${nginxPrefix}/proxy-read-timeout ${nginxPrefix}/proxy-send-timeout ${nginxPrefix}/proxy-connect-timeout prometheus.io/port
      external-dns.alpha.kubernetes.io/ttl argocd.argoproj.io/sync-wave`,
    quantity: `${nginxPrefix}/proxy-body-size`,
    objectName: `cert-manager.io/cluster-issuer cert-manager.io/issuer kubernetes.io/ingress.class ${azurePrefix}-dns-label-name
      ${azurePrefix}-load-balancer-internal-subnet metallb.io/address-pool metallb.universe.tf/address-pool`,
    namespacedNames: `${awsPrefix}-subnets traefik.ingress.kubernetes.io/router.entrypoints`,
    hosts: `external-dns.alpha.kubernetes.io/hostname external-dns.alpha.kubernetes.io/target metallb.io/loadBalancerIPs
      metallb.universe.tf/loadBalancerIPs`,
    cidrs: `${nginxPrefix}/whitelist-source-range service.beta.kubernetes.io/load-balancer-source-ranges`,
    absolutePath: 'prometheus.io/path',
    cloudIdentity: 'eks.amazonaws.com/role-arn iam.gke.io/gcp-service-account',
  }),
  [`${nginxPrefix}/backend-protocol`, buildAnyWordPattern('HTTP HTTPS GRPC GRPCS')],
  [`${awsPrefix}-scheme`, buildAnyWordPattern('internal internet-facing')],
  [`${awsPrefix}-type`, buildAnyWordPattern('nlb nlb-ip external')],
  [`${awsPrefix}-nlb-target-type`, buildAnyWordPattern('ip instance')],
  ['networking.gke.io/load-balancer-type', buildAnyWordPattern('Internal External')],
  ['cloud.google.com/load-balancer-type', buildAnyWordPattern('Internal External')],
  ['route.openshift.io/termination', buildAnyWordPattern('passthrough reencrypt edge')],
  ['linkerd.io/inject', buildAnyWordPattern('enabled disabled')],
  ['helm.sh/resource-policy', buildAnyWordPattern('keep')],
])
