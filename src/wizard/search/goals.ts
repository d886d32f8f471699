// Lets the search find a setting by the user's goal, such as "expose app", in English or German.

/** Something that users want to achieve, with the setting that provides it. */
export interface SearchGoal {
  /**
   * The search results that meet the goal. Each is the dotted path of a setting, or `set-up/` and the ID of a
   * part of the page. Not every result is always available: older charts have other paths, and the command
   * line has no page. The search shows the first available one.
   */
  readonly paths: readonly string[]
  /**
   * How users say it. A query matches a phrase if it contains all of its words in any order, and `|`
   * separates the alternatives for one word: `expose|publish app` matches "publish my app".
   *
   * Up to three words that must follow each other are written as one: `storageclass` matches "storage class",
   * and `inanamespace` matches "in a namespace".
   */
  readonly phrases: readonly string[]
  /** If no current setting meets the goal, this is the ID of the lint rule that explains why. */
  readonly ruleId?: string
}

// Alternatives that several phrases use for one of their words.
const hostWords = 'host|fromhost'
const syncWords = 'sync|synced|syncing|synchronize|synchronisieren'
const copyWords = `${syncWords}|copy|share|import|mirror|replicate|kopieren`
const seeWords = 'see|list|show|visible|missing|empty|sehen|anzeigen'
const tenantWords = 'tenant|team|user|workload|mandant'
const serviceWords = 'service|svc'
const claimWords = 'pvc|volume|persistentvolumeclaim'
const virtualClusterWords = 'vcluster|cluster|release|instance'
const controlPlaneWords = 'controlplane|syncer|apiserver'
const sandboxWords = 'sandbox|sandboxed|gvisor|runsc|kata|untrusted'
const withoutWords = 'no|not|without|disable|turnoff|ohne|kein|keine'
const permissionWords = 'permission|right|privilege|rbac|rechte|berechtigungen'

/** If two goals match equally many words of a query, the earlier one wins. */
export const searchGoals: readonly SearchGoal[] = [
  // What workloads may use of the host cluster.
  {
    paths: ['sync.toHost.ingresses'],
    phrases: [
      'ingress',
      `ingress ${syncWords}|tohost|${hostWords}|controller|address|nginx|traefik|ignored|adresse`,
      'expose|publish|reach app|application|website',
    ],
  },
  {
    paths: ['sync.fromHost.ingressClasses'],
    phrases: ['ingressclass', `ingressclass ${copyWords}|${hostWords}|${seeWords}`],
  },
  {
    paths: ['sync.fromHost.nodes'],
    phrases: [
      `node|knoten real|fake|pseudo|echte|${syncWords}|${hostWords}|${seeWords}|capacity|allocatable`,
      'daemonset',
      'daemonset node',
    ],
  },
  {
    paths: ['sync.fromHost.storageClasses'],
    phrases: [
      `storageclass|speicherklassen ${copyWords}|${hostWords}|${seeWords}`,
      `${claimWords} resize|expand|expansion|enlarge|grow|vergrößern`,
    ],
  },
  {
    paths: ['networking.replicateServices.fromHost'],
    phrases: [
      `${serviceWords}|database|headless ${hostWords}`,
      `${serviceWords}|headless ${hostWords} reach|access|connect|call|map|mapping|resolve|dns|erreichen|${copyWords}`,
      `${serviceWords} map|mapping`,
    ],
  },
  {
    paths: ['networking.replicateServices.toHost'],
    phrases: [
      `${serviceWords} tohost`,
      `${serviceWords} tohost expose|publish|map|mapping|replicate`,
      `${serviceWords} map|mapping`,
    ],
  },
  {
    paths: ['integrations.metricsServer'],
    phrases: [
      'kubectl|k top',
      'top pod|node',
      'hpa',
      'horizontalpodautoscaler',
      'metricsserver',
      'metricsapi',
      'pod autoscaling|autoscale',
      'hpa metric|scale|unknown',
    ],
  },
  {
    paths: ['sync.fromHost.secrets'],
    phrases: [`secret ${hostWords}`, `secret ${hostWords} ${copyWords}|read|mount`, 'secret share|import'],
  },
  {
    paths: ['sync.fromHost.configMaps'],
    phrases: [
      `configmap ${hostWords}`,
      `configmap ${hostWords} ${copyWords}|read|mount`,
      'configmap share|import',
    ],
  },
  {
    paths: ['sync.toHost.secrets'],
    phrases: [`secret tohost|${syncWords}`, `secret ${syncWords} all|unused`],
  },
  {
    paths: ['sync.toHost.configMaps'],
    phrases: [`configmap tohost|${syncWords}`, `configmap ${syncWords} all|unused`],
  },
  {
    paths: ['sync.toHost.networkPolicies'],
    phrases: [`networkpolicy ${syncWords}|tohost|ignored|effect|enforced|not`],
  },
  {
    paths: ['sync.toHost.podDisruptionBudgets'],
    phrases: [
      `pdb|poddisruptionbudget|disruptionbudget ${syncWords}|tohost|${tenantWords}|ignored|effect|not`,
    ],
  },
  {
    paths: ['sync.fromHost.priorityClasses'],
    phrases: [`priorityclass ${hostWords}|${seeWords}|${syncWords}|rejected|found`],
  },
  {
    paths: ['sync.toHost.priorityClasses'],
    phrases: [`priorityclass tohost|${syncWords}|${tenantWords}|own|ignored|effect|not`],
  },
  {
    paths: ['integrations.certManager'],
    phrases: ['certmanager', 'clusterissuer', 'letsencrypt', 'certificate issuer|ingress|app'],
  },
  {
    paths: ['sync.toHost.serviceAccounts'],
    phrases: [
      'irsa',
      'workloadidentity',
      'podidentity',
      'cloudidentity',
      'iam',
      'trustpolicy',
      'federatedcredential',
      'gke|eks|aks identity|role',
      'iam role|aws|serviceaccount',
      `serviceaccount ${syncWords}|tohost|aws|gcp|gke|eks|azure|cloud`,
    ],
  },
  {
    paths: ['sync.toHost.customResources'],
    phrases: [
      'crd|customresource',
      `crd|customresource|operator ${syncWords}|tohost|host`,
      `servicemonitor ${syncWords}|${tenantWords}|unknown`,
    ],
  },
  {
    paths: ['sync.fromHost.customResources'],
    phrases: [
      'crd|customresource',
      `crd|customresource fromhost|${seeWords}`,
      `crd|customresource fromhost ${copyWords}`,
    ],
  },
  {
    paths: ['experimental.deploy.vcluster.manifests'],
    phrases: [
      'manifest|yaml init|initial|start|startup|bootstrap|apply|creation|deploy',
      'namespace|resource|object startup|bootstrap|precreate|preinstall',
    ],
  },
  {
    paths: ['experimental.deploy.vcluster.helm'],
    phrases: ['chart|helmchart init|start|startup|bootstrap|creation|preinstall|automatically'],
  },
  {
    paths: ['sync.toHost.persistentVolumes'],
    phrases: [`pv|persistentvolume ${syncWords}|tohost|own|create|static|deleted|disappears|nfs`],
  },
  {
    paths: ['sync.toHost.storageClasses'],
    phrases: ['storageclass tohost|own|create|custom', `storageclass tohost ${syncWords}`],
  },
  { paths: ['sync.toHost.volumeSnapshots'], phrases: ['volumesnapshot', 'snapshot pvc|csi'] },
  { paths: ['sync.toHost.gatewayApi'], phrases: ['gatewayapi', 'httproute', 'gateway route|envoy'] },
  { paths: ['sync.fromHost.gateways'], phrases: [`gateway ${hostWords}|${copyWords}`] },
  { paths: ['integrations.externalSecrets'], phrases: ['externalsecret', 'eso', 'secretstore', 'vault'] },
  { paths: ['integrations.istio'], phrases: ['istio', 'servicemesh', 'virtualservice'] },
  { paths: ['integrations.kubeVirt'], phrases: ['kubevirt', 'virtualmachine'] },
  {
    paths: ['sync.fromHost.runtimeClasses'],
    phrases: [
      'gpu|nvidia',
      'runtimeclass',
      `runtimeclass ${copyWords}|${hostWords}|${seeWords}|found|rejected`,
    ],
  },
  {
    paths: ['sync.toHost.resourceClaims'],
    phrases: ['resourceclaim', 'dra', 'dynamicresourceallocation', 'device claim'],
  },
  {
    paths: ['sleep', 'sleepMode', 'experimental.sleepMode'],
    phrases: [
      'sleep|idle|hibernate|inactivity|inactive|schlafen|leerlauf',
      'night|weekend|nachts off|down|stop|pause',
      'save cost|money',
    ],
  },
  {
    paths: ['controlPlane.distro.k8s.scheduler.enabled', 'controlPlane.advanced.virtualScheduler'],
    phrases: ['scheduler own|virtual|inside'],
  },
  {
    paths: ['sync.toHost.pods.hybridScheduling'],
    phrases: ['schedulername|kai|volcano', 'scheduler custom|host|volcano|kai'],
  },
  {
    paths: ['sync.toHost.namespaces', 'experimental.multiNamespaceMode'],
    phrases: [`namespace ${syncWords}|tohost|multi|multiple`, 'name original|rewritten|translated'],
  },
  {
    paths: ['networking.advanced.fallbackHostCluster'],
    phrases: [`dns|nameserver|resolve ${hostWords}`, `dns|resolve ${hostWords} ${serviceWords}`],
  },
  {
    paths: ['controlPlane.hostPathMapper'],
    phrases: ['log|logging collect|collector|loki|promtail|fluentd|fluentbit|filebeat'],
  },

  // What tenants must not do.
  {
    paths: ['sync.toHost.pods.runtimeClassName'],
    phrases: [sandboxWords, `${sandboxWords} ${tenantWords}|pod|code`],
  },
  { paths: ['controlPlane.statefulSet.runtimeClassName'], phrases: [`${sandboxWords} ${controlPlaneWords}`] },
  {
    paths: ['sync.fromHost.nodes.selector.labels'],
    phrases: [
      'nodepool',
      'node|knoten certain|specific|dedicated|bestimmten|subset',
      `node|nodeselector ${tenantWords}|enforce|restrict|pin`,
    ],
  },
  {
    paths: ['sync.toHost.pods.enforceTolerations'],
    phrases: [`toleration|taint|tainted ${tenantWords}|enforce|pod|${syncWords}`],
  },
  {
    paths: ['policies.resourceQuota'],
    phrases: [
      'quota|kontingent',
      'resourcequota',
      `limit|restrict|cap|begrenzen ${tenantWords}`,
      `limit|restrict|cap|begrenzen ${tenantWords} resource|cpu|memory|ressourcen`,
      'limit|restrict|maximum|max number pod|service|loadbalancer',
      'nodeport|loadbalancer forbid|block|refused|prevent',
    ],
  },
  { paths: ['networking.advanced.proxyKubelets'], phrases: ['node|kubelet proxy'] },
  {
    paths: ['policies.limitRange'],
    phrases: [
      'limitrange',
      'default limit|request',
      'default limit|request container|pod|resource|cpu|memory',
    ],
  },
  {
    paths: ['policies.podSecurityStandard'],
    phrases: [
      'podsecuritystandard',
      'podsecurityadmission',
      'harden|hardening|härten|cis|untrusted',
      `untrusted ${tenantWords}|pod|code`,
      `privileged|privilegierte|hostpath|hostnetwork|root block|forbid|prevent|deny|disallow|restrict|stop|verbieten|${tenantWords}`,
      'privileged pod',
    ],
  },
  {
    paths: ['policies.networkPolicy'],
    phrases: [
      'networkpolicy',
      'isolate|isolation|isolieren',
      `isolate|isolation|isolieren network|netzwerk|${tenantWords}`,
      'netzwerkisolation',
      'block|deny|restrict traffic|internet|egress',
    ],
  },

  // The control plane, and how it is installed and operated.
  {
    paths: ['experimental.reuseNamespace'],
    phrases: [
      `${virtualClusterWords} share|sharing|reuse|teilen namespace`,
      `${virtualClusterWords} pernamespace`,
      `${virtualClusterWords} multiple|several|two|2|second|many|more|another|mehrere|zwei samenamespace|onenamespace|singlenamespace|sharednamespace|einemnamespace|selbennamespace`,
      `${virtualClusterWords} multiple|several|two|2|second|another inanamespace`,
    ],
    ruleId: 'namespace-occupied',
  },
  {
    paths: ['controlPlane.backingStore.etcd.external'],
    phrases: ['etcd existing|own|predefined|shared|vorhandenes'],
  },
  {
    paths: ['controlPlane.ingress'],
    phrases: ['ingress', `ingress api|${controlPlaneWords}|expose|kubectl|kubeconfig|passthrough|connect`],
  },
  {
    paths: ['controlPlane.service.spec.type'],
    phrases: ['loadbalancer', `expose|exposing api|vcluster|${controlPlaneWords}`],
  },
  {
    paths: ['controlPlane.proxy.extraSANs'],
    phrases: [
      'san',
      'x509|certificate valid name|ip|hostname|not',
      'tls|x509|certificate kubeconfig|kubectl',
    ],
  },
  {
    paths: ['exportKubeConfig.additionalSecrets', 'exportKubeConfig.secret'],
    phrases: [
      'kubeconfig copy|second|another|other|different|kopieren|anderen|argocd|flux',
      'kubeconfig namespace export|write|store|put|copy|another|other|different|anderen',
    ],
  },
  {
    paths: ['exportKubeConfig.serviceAccount.clusterRole'],
    phrases: ['kubeconfig readonly|viewer|limited|restricted'],
  },
  {
    paths: ['rbac.clusterRole.enabled'],
    phrases: [
      `${withoutWords} clusterrole|clusteradmin|clusterrechte`,
      `${withoutWords} cluster|clusterwide|clusterscoped|admin|clusterweite ${permissionWords}`,
      `least|minimal|fewer|namespaced ${permissionWords}`,
      'namespacescoped|namespaceonly install|installation|permission|rbac',
    ],
  },
  {
    paths: ['set-up/preset.throw-away', 'controlPlane.statefulSet.persistence.volumeClaim.enabled'],
    phrases: [
      'disposable|throwaway|wegwerf|wegwerfen|wegwerfcluster',
      `disposable|throwaway|ephemeral|temporary|shortlived|temporär|kurzlebig ${virtualClusterWords}|environment`,
    ],
  },
  {
    paths: ['controlPlane.statefulSet.persistence.volumeClaim.enabled'],
    phrases: [
      `without|disable|turnoff|ohne ${claimWords}|persistence|disk|persistenz`,
      'nopersistence|nopvc',
    ],
  },
  { paths: ['deletion'], phrases: ['delete|remove|löschen hour|day|week|automatically|automatisch'] },
  { paths: ['controlPlane.coredns'], phrases: ['without|disable|turnoff|ohne dns'] },
  { paths: ['privateNodes'], phrases: ['ownnode|ownmachine|eigeneknoten'] },
  { paths: ['controlPlane.standalone'], phrases: ['withouthost|withoutahost|ohnehost'] },
  {
    paths: ['set-up/zone-failure', 'controlPlane.statefulSet.scheduling.topologySpreadConstraints'],
    phrases: ['zone|az survive|multi|multiple'],
  },
  { paths: ['exportKubeConfig.server'], phrases: ['kubeconfig server|localhost|url|address|endpoint'] },
  {
    paths: ['controlPlane.statefulSet.highAvailability.replicas'],
    phrases: ['highly available', 'hochverfügbar', 'multiple|several|three replica'],
  },
  {
    paths: ['controlPlane.backingStore.database.external.dataSource'],
    phrases: ['postgres|postgresql|mysql|mariadb|rds', 'postgres|postgresql|mysql|mariadb|rds database'],
  },
  {
    paths: ['set-up/pods', 'controlPlane.statefulSet.resources.requests.memory'],
    phrases: [
      'sizing|dimensionierung',
      'howlarge|howbig|wiegroß',
      'numberofpods|howmanypods|podcount|wievielepods',
      'anzahl pods',
    ],
  },
  { paths: ['controlPlane.statefulSet.resources'], phrases: ['oom|oomkilled', 'outofmemory'] },
  {
    paths: ['controlPlane.distro.k8s.resources'],
    phrases: [
      'slow|slowly|long|faster|speed|langsam|langsamer|lange start|starting|startup|restart|boot|init|startet',
      'initcontainer slow|slowly|long|langsam|cpu|throttled',
    ],
  },
  {
    paths: ['controlPlane.statefulSet.persistence.volumeClaim.size'],
    phrases: ['disk full', 'disk|volume bigger|larger'],
  },
  { paths: ['controlPlane.statefulSet.persistence.dataVolume'], phrases: [`existing ${claimWords}|claim`] },
  {
    paths: ['set-up/option.rootless', 'controlPlane.statefulSet.security.containerSecurityContext'],
    phrases: ['nonroot|rootless', 'without|ohne root', 'run|running without root'],
  },
  {
    paths: ['set-up/option.offline', 'controlPlane.advanced.defaultImageRegistry'],
    phrases: ['airgap|airgapped|offline|disconnected', 'no|without|ohne|kein internet'],
  },
  {
    paths: ['controlPlane.advanced.defaultImageRegistry'],
    phrases: ['registry private|own|mirror|internal|eigene'],
  },
  {
    paths: ['controlPlane.advanced.serviceAccount.imagePullSecrets'],
    phrases: ['imagepullsecret|pullsecret', 'registry credential|login|authentication'],
  },
  {
    paths: ['set-up/oidc', 'controlPlane.distro.k8s.apiServer.extraArgs'],
    phrases: [
      'oidc|sso|openid|openidconnect|singlesignon|signin|anmeldung',
      'keycloak|dex|okta|entra|azuread|auth0|kubelogin',
      'identity provider',
      'login|authentication user|oidc|sso',
    ],
  },
  {
    paths: ['set-up/audit', 'controlPlane.distro.k8s.apiServer.extraArgs'],
    phrases: ['audit|auditing|auditlog', 'audit log|logging|policy|trail|protokoll'],
  },
  {
    paths: ['controlPlane.distro.k8s.apiServer.extraArgs'],
    phrases: ['featuregate', 'apiserver flag|arg|argument'],
  },
  {
    paths: ['set-up/backups', 'snapshots', 'external.platform'],
    phrases: [
      'backup|sicherung|datensicherung',
      'backup|snapshot schedule|scheduled|automatic|cron|nightly|daily|s3|oci|bucket|retention',
    ],
  },
  {
    paths: ['set-up/alerts', 'experimental.deploy.host.manifestsTemplate'],
    phrases: ['alert|alerting|alertmanager|prometheusrule|alarme'],
  },
  {
    paths: ['set-up/dns-zones', 'controlPlane.coredns.overwriteConfig'],
    phrases: [
      'stubdomain|dnszone|splitdns',
      'dns|nameserver company|corporate|internal|forwarder|conditional|firma',
    ],
  },
  { paths: ['controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'], phrases: ['etcd image|version'] },
  {
    paths: ['set-up/fips', 'controlPlane.statefulSet.image.repository'],
    phrases: ['fips|fedramp', 'fips image|build|compliant|standalone|140'],
  },
  { paths: ['set-up/tool'], phrases: ['argocd|argo|flux|fluxcd|terraform|opentofu|gitops'] },
  {
    paths: ['set-up/several'],
    phrases: [
      'team',
      'applicationset|fleet|pullrequest',
      `several|many|multiple|mehrere ${virtualClusterWords}`,
    ],
  },
  { paths: ['set-up/which-nodes'], phrases: ['spot|nodepool|autopilot|automode', 'spot node'] },
  {
    paths: ['set-up/proxy', 'controlPlane.statefulSet.env'],
    phrases: [
      'proxy|httpproxy|httpsproxy|noproxy',
      'proxy corporate|company|outbound|egress|forward|squid|server',
    ],
  },
  {
    paths: ['controlPlane.serviceMonitor'],
    phrases: ['prometheus', 'prometheus metric|scrape', `monitor|monitoring ${controlPlaneWords}|vcluster`],
  },
]
