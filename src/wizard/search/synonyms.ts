// Further words under which the search finds a setting, besides its path, title and help.

/**
 * Search terms from Kubernetes, the documentation, issues and similar tools, by the path of the setting. A
 * term may repeat words of the path, because a query that equals a synonym ranks higher. A key with a slash
 * stands for one flag in a list of arguments: `extraArgs/--max-requests-inflight`.
 */
export const synonymsByPath: Readonly<Record<string, string>> = {
  controlPlane: 'tenant cluster virtual cluster',
  'controlPlane.advanced.defaultImageRegistry':
    'private registry mirror air gapped offline harbor proxy cache airgap airgapped',
  'controlPlane.advanced.podDisruptionBudget': 'disruption budget pdb drain eviction',
  'controlPlane.advanced.serviceAccount.annotations': 'irsa workload identity iam role',
  'controlPlane.advanced.serviceAccount.imagePullSecrets':
    'private registry pull secret credentials docker login',
  'controlPlane.advanced.virtualScheduler': 'scheduler own',
  'controlPlane.backingStore': 'database storage backend datastore sqlite data stored',
  'controlPlane.backingStore.database.external': 'postgres postgresql mysql rds aurora cloud sql kine',
  'controlPlane.backingStore.database.external.dataSource': 'connection string dsn password postgres mysql',
  'controlPlane.backingStore.etcd.deploy.enabled': 'etcd deployed etcd',
  'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 'quorum members',
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.storageClass':
    'hdd hard disk slow festplatte',
  'controlPlane.backingStore.etcd.embedded.enabled': 'embedded etcd',
  'controlPlane.coredns': 'dns resolver name resolution',
  'controlPlane.coredns.overwriteConfig': 'corefile custom dns forward upstream stub domain nodelocaldns',
  'controlPlane.distro.k8s.apiServer.extraArgs':
    'oidc sso login dex audit log feature gate flags admission encryption profiling',
  'controlPlane.distro.k8s.apiServer.extraArgs/--max-requests-inflight':
    'rate limit limiting throttling throttle too many requests 429 load qps requests at once',
  'controlPlane.distro.k8s.apiServer.extraArgs/--max-mutating-requests-inflight':
    'rate limit limiting throttling throttle too many requests 429 load qps requests at once',
  'controlPlane.distro.k8s.scheduler.enabled': 'scheduler virtual scheduler',
  'controlPlane.distro.k8s.version': 'kubernetes version upgrade',
  'controlPlane.hostPathMapper': 'logs loki fluentd fluent bit promtail logging agent',
  'controlPlane.ingress': 'expose domain url outside reach',
  'controlPlane.ingress.host': 'domain url hostname address dns name',
  'controlPlane.ingress.spec.tls': 'ssl certificate https',
  'controlPlane.proxy.extraSANs': 'tls san ssl certificate x509 hostname alternative name',
  'controlPlane.service.annotations': 'aws load balancer elb nlb internal',
  'controlPlane.service.spec': 'load balancer node port expose external ip lb',
  'controlPlane.service.spec.type': 'load balancer node port expose nodeport loadbalancer',
  'controlPlane.serviceMonitor': 'prometheus metrics monitoring scrape',
  'controlPlane.standalone': 'binary bare metal vm machines systemd',
  'controlPlane.statefulSet': 'syncer control plane pod',
  'controlPlane.statefulSet.env': 'debug log level verbosity http proxy https no_proxy noproxy pprof',
  'controlPlane.statefulSet.highAvailability': 'leader election ha failover standby',
  'controlPlane.statefulSet.highAvailability.leaseDuration': 'lease leader election failover time',
  'controlPlane.statefulSet.highAvailability.renewDeadline': 'leader election failover time',
  'controlPlane.statefulSet.highAvailability.replicas': 'ha high availability scale replicas',
  'controlPlane.statefulSet.highAvailability.retryPeriod': 'leader election failover time',
  'controlPlane.statefulSet.image.repository': 'oss open source build',
  'controlPlane.statefulSet.persistence.addVolumes':
    'mount configmap secret file extra volume custom ca trust',
  'controlPlane.statefulSet.persistence.dataVolume':
    'existing pvc claim reuse persistent volume hostpath emptydir',
  'controlPlane.statefulSet.persistence.volumeClaim': 'pvc disk persistent volume',
  'controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy':
    'orphan leftover keep disk after uninstall',
  'controlPlane.statefulSet.persistence.volumeClaim.size': 'pvc disk space gigabytes',
  'controlPlane.statefulSet.persistence.volumeClaim.storageClass': 'pvc disk ssd gp3',
  'controlPlane.statefulSet.resources': 'cpu memory ram requests limits oom speicher arbeitsspeicher',
  'controlPlane.statefulSet.scheduling.affinity':
    'anti affinity anti-affinity antiaffinity spread nodes podantiaffinity',
  'controlPlane.statefulSet.scheduling.podManagementPolicy': 'rolling update start order',
  'controlPlane.statefulSet.scheduling.priorityClassName': 'preemption',
  'controlPlane.statefulSet.scheduling.tolerations': 'taint tainted dedicated spot gpu',
  'controlPlane.statefulSet.scheduling.topologySpreadConstraints': 'zones availability spread region',
  'controlPlane.statefulSet.security.containerSecurityContext':
    'openshift scc non root runasuser rootless apparmor selinux capabilities privileged',
  'controlPlane.statefulSet.security.podSecurityContext': 'openshift scc fsgroup non root seccomp',
  deletion: 'ttl expire remove automatically',
  'deploy.cni': 'cni network plugin calico cilium',
  'experimental.docker': 'vind docker driver laptop local containers',
  'experimental.deploy.vcluster.helm': 'install charts bootstrap init',
  'experimental.deploy.vcluster.manifests': 'init manifests bootstrap apply',
  exportKubeConfig: 'kubeconfig access credentials connect secret context flux gitops',
  'exportKubeConfig.serviceAccount.clusterRole': 'cluster admin read only access',
  'integrations.certManager': 'cert manager issuer certificates ssl',
  'integrations.metricsServer': 'kubectl top hpa autoscaling metrics vpa keda',
  'networking.advanced.clusterDomain': 'cluster local',
  'networking.replicateServices': 'map services connect host service',
  'networking.resolveDNS': 'dns host names rewrite',
  'networking.serviceCIDR': 'cidr ip range ipv6 dual stack',
  platform: 'license licence key loft pro',
  'platform.apiKey': 'license licence key access key',
  'policies.centralAdmission': 'kyverno opa gatekeeper',
  'policies.limitRange': 'default limits requests',
  'policies.networkPolicy': 'isolation firewall egress cilium calico',
  'policies.podSecurityStandard': 'pss psp restricted baseline privileged isolation',
  'policies.resourceQuota': 'isolation limit tenants budget',
  'privateNodes.autoNodes': 'autoscaler karpenter scale nodes',
  'privateNodes.vpn': 'tailscale wireguard',
  'rbac.clusterRole.extraRules': 'permissions forbidden rights',
  'rbac.role.extraRules': 'openshift permissions forbidden rights endpoints restricted',
  sleep: 'pause hibernate idle save costs scale to zero sleep mode pausieren',
  snapshots: 'backup restore velero s3 snapshot etcd backup volume snapshot',
  'sync.fromHost': 'sync from control plane cluster',
  'sync.fromHost.customResources': 'crd custom resource definition operator',
  'sync.fromHost.ingressClasses': 'nginx traefik ingress controller',
  'sync.fromHost.nodes': 'real nodes gpu labels daemonset fake nodes sync nodes node sync nvidia',
  'sync.fromHost.runtimeClasses': 'gvisor kata nvidia',
  'sync.fromHost.storageClasses': 'pvc disk csi',
  'sync.toHost': 'to control plane cluster',
  'sync.toHost.customResources': 'crd custom resource definition operator',
  'sync.toHost.ingresses': 'expose domain outside sync ingress',
  'sync.toHost.namespaces': 'namespace multi namespace',
  'sync.toHost.persistentVolumes': 'pv sync pv',
  'sync.toHost.pods.rewriteHosts': 'etc hosts hosts file host names',
  'sync.toHost.pods.rewriteHosts.initContainer': 'alpine busybox image',
  'sync.toHost.priorityClasses': 'preemption',
  'sync.toHost.serviceAccounts': 'irsa workload identity iam',
  telemetry: 'tracking usage data phone home privacy analytics',
}

/**
 * Our terms, in English and German, each with the term that vCluster's documentation has used for it since
 * May 2026.
 */
const documentationTerms = [
  { ourTermPattern: /virtual cluster|virtuelle\w* cluster/i, documentationTerm: 'tenant cluster' },
  { ourTermPattern: /\bhost\b/i, documentationTerm: 'control plane cluster' },
]

/** Returns the documentation's terms for those of our terms that occur in a text, separated by spaces. */
export function joinDocumentationTerms(text: string): string {
  return documentationTerms
    .filter(({ ourTermPattern }) => ourTermPattern.test(text))
    .map(({ documentationTerm }) => documentationTerm)
    .join(' ')
}
