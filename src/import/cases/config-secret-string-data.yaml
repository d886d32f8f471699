apiVersion: v1
kind: Secret
metadata:
  name: vc-config-green
  namespace: meadow
  labels: {}
type: Opaque
stringData:
  config.yaml: "controlPlane:\n  advanced:\n    cloudControllerManager:\n      enabled:\
    \ true\n    defaultImageRegistry: \"\"\n    globalMetadata:\n      annotations:\
    \ {}\n    headlessService:\n      annotations: {}\n      labels: {}\n    konnectivity:\n\
    \      agent:\n        enabled: true\n        extraArgs: []\n        extraEnv:\
    \ []\n        image: \"\"\n        imagePullPolicy: \"\"\n        nodeSelector:\
    \ {}\n        replicas: 1\n        tolerations: []\n      server:\n        enabled:\
    \ true\n        extraArgs: []\n    kubeVip:\n      enabled: false\n    podDisruptionBudget:\n\
    \      enabled: false\n    registry:\n      anonymousPull: true\n      config:\
    \ {}\n      enabled: false\n    serviceAccount:\n      annotations: {}\n     \
    \ enabled: true\n      imagePullSecrets: []\n      labels: {}\n      name: \"\"\
    \n    virtualScheduler:\n      enabled: false\n    workloadServiceAccount:\n \
    \     annotations: {}\n      enabled: true\n      imagePullSecrets: []\n     \
    \ labels: {}\n      name: \"\"\n  backingStore:\n    database:\n      embedded:\n\
    \        enabled: false\n        extraArgs: []\n      external:\n        caFile:\
    \ \"\"\n        certFile: \"\"\n        connector: \"\"\n        dataSource: \"\
    \"\n        enabled: false\n        extraArgs: []\n        identityProvider: \"\
    \"\n        keyFile: \"\"\n    etcd:\n      deploy:\n        enabled: false\n\
    \        headlessService:\n          annotations: {}\n        service:\n     \
    \     annotations: {}\n          enabled: true\n        statefulSet:\n       \
    \   annotations: {}\n          enableServiceLinks: true\n          enabled: true\n\
    \          env: []\n          extraArgs: []\n          highAvailability:\n   \
    \         replicas: 1\n          image:\n            registry: registry.k8s.io\n\
    \            repository: etcd\n            tag: 3.6.4-0\n          imagePullPolicy:\
    \ \"\"\n          labels: {}\n          persistence:\n            addVolumeMounts:\
    \ []\n            addVolumes: []\n            volumeClaim:\n              accessModes:\n\
    \              - ReadWriteOnce\n              enabled: true\n              retentionPolicy:\
    \ Retain\n              size: 5Gi\n              storageClass: \"\"\n        \
    \    volumeClaimTemplates: []\n          pods:\n            annotations: {}\n\
    \            labels: {}\n          resources:\n            requests:\n       \
    \       cpu: 20m\n              memory: 150Mi\n          scheduling:\n       \
    \     affinity: {}\n            nodeSelector: {}\n            podManagementPolicy:\
    \ Parallel\n            priorityClassName: \"\"\n            tolerations: []\n\
    \            topologySpreadConstraints: []\n          security:\n            containerSecurityContext:\
    \ {}\n            podSecurityContext: {}\n      embedded:\n        enabled: false\n\
    \        extraArgs: []\n        migrateFromDeployedEtcd: false\n      external:\n\
    \        enabled: false\n        endpoint: \"\"\n        tls:\n          caFile:\
    \ \"\"\n          certFile: \"\"\n          keyFile: \"\"\n  coredns:\n    deployment:\n\
    \      affinity: {}\n      annotations: {}\n      image: \"\"\n      labels: {}\n\
    \      nodeSelector: {}\n      pods:\n        annotations: {}\n        labels:\
    \ {}\n      replicas: 1\n      resources:\n        limits:\n          cpu: 1000m\n\
    \          memory: 170Mi\n        requests:\n          cpu: 20m\n          memory:\
    \ 64Mi\n      tolerations: []\n      topologySpreadConstraints:\n      - labelSelector:\n\
    \          matchLabels:\n            k8s-app: vcluster-kube-dns\n        maxSkew:\
    \ 1\n        topologyKey: kubernetes.io/hostname\n        whenUnsatisfiable: DoNotSchedule\n\
    \    embedded: false\n    enabled: true\n    overwriteConfig: \"\"\n    overwriteManifests:\
    \ \"\"\n    priorityClassName: \"\"\n    security:\n      containerSecurityContext:\
    \ {}\n      podSecurityContext: {}\n    service:\n      annotations: {}\n    \
    \  labels: {}\n      spec:\n        type: ClusterIP\n  distro:\n    k8s:\n   \
    \   apiServer:\n        command: []\n        enabled: true\n        extraArgs:\
    \ []\n      controllerManager:\n        command: []\n        enabled: true\n \
    \       extraArgs: []\n      enabled: false\n      env: []\n      image:\n   \
    \     registry: ghcr.io\n        repository: loft-sh/kubernetes\n        tag:\
    \ v1.35.0\n      imagePullPolicy: \"\"\n      resources:\n        limits:\n  \
    \        cpu: 100m\n          memory: 256Mi\n        requests:\n          cpu:\
    \ 40m\n          memory: 64Mi\n      scheduler:\n        command: []\n       \
    \ enabled: false\n        extraArgs: []\n      securityContext: {}\n      version:\
    \ \"\"\n  ingress:\n    annotations:\n      nginx.ingress.kubernetes.io/backend-protocol:\
    \ HTTPS\n      nginx.ingress.kubernetes.io/ssl-passthrough: \"true\"\n      nginx.ingress.kubernetes.io/ssl-redirect:\
    \ \"true\"\n    enabled: true\n    host: a.example.com\n    labels: {}\n    pathType:\
    \ ImplementationSpecific\n    spec:\n      tls: []\n  proxy:\n    bindAddress:\
    \ 0.0.0.0\n    extraSANs: []\n    port: 8443\n  service:\n    annotations: {}\n\
    \    enabled: true\n    httpsNodePort: 0\n    kubeletNodePort: 0\n    labels:\
    \ {}\n    spec:\n      type: ClusterIP\n  serviceMonitor:\n    annotations: {}\n\
    \    enabled: false\n    labels: {}\n  standalone:\n    dataDir: /var/lib/vcluster\n\
    \    joinNode:\n      containerd:\n        enabled: true\n      enabled: true\n\
    \  statefulSet:\n    annotations: {}\n    args: []\n    command: []\n    enableServiceLinks:\
    \ true\n    env: []\n    highAvailability:\n      leaseDuration: 60\n      renewDeadline:\
    \ 40\n      replicas: 2\n      retryPeriod: 15\n    hostAliases: []\n    image:\n\
    \      registry: ghcr.io\n      repository: loft-sh/vcluster-pro\n      tag: \"\
    \"\n    imagePullPolicy: \"\"\n    initContainers: []\n    labels: {}\n    persistence:\n\
    \      addVolumeMounts: []\n      addVolumes: []\n      binariesVolume:\n    \
    \  - emptyDir: {}\n        name: binaries\n      dataVolume: []\n      volumeClaim:\n\
    \        accessModes:\n        - ReadWriteOnce\n        enabled: auto\n      \
    \  retentionPolicy: Retain\n        size: 5Gi\n        storageClass: \"\"\n  \
    \    volumeClaimTemplates: []\n    pods:\n      annotations: {}\n      labels:\
    \ {}\n    probes:\n      livenessProbe:\n        enabled: true\n        failureThreshold:\
    \ 60\n        initialDelaySeconds: 60\n        periodSeconds: 2\n        timeoutSeconds:\
    \ 3\n      readinessProbe:\n        enabled: true\n        failureThreshold: 60\n\
    \        periodSeconds: 2\n        timeoutSeconds: 3\n      startupProbe:\n  \
    \      enabled: true\n        failureThreshold: 300\n        periodSeconds: 6\n\
    \        timeoutSeconds: 3\n    resources:\n      limits:\n        ephemeral-storage:\
    \ 10Gi\n        memory: 4Gi\n      requests:\n        cpu: 200m\n        ephemeral-storage:\
    \ 1Gi\n        memory: 256Mi\n    scheduling:\n      affinity: {}\n      nodeSelector:\
    \ {}\n      podManagementPolicy: Parallel\n      priorityClassName: \"\"\n   \
    \   tolerations: []\n      topologySpreadConstraints: []\n    security:\n    \
    \  containerSecurityContext:\n        allowPrivilegeEscalation: false\n      \
    \  runAsGroup: 0\n        runAsUser: 0\n      podSecurityContext: {}\n    sidecarContainers:\
    \ []\n    workingDir: \"\"\n  tlsRoute:\n    annotations: {}\n    apiVersion:\
    \ gateway.networking.k8s.io/v1\n    enabled: false\n    host: my-host.com\n  \
    \  labels: {}\n    parentRefs: []\n    spec: {}\ndeploy:\n  cni:\n    flannel:\n\
    \      enabled: true\n  ingressNginx:\n    defaultIngressClass: true\n    enabled:\
    \ false\n  kubeProxy:\n    config: {}\n    enabled: true\n    extraArgs: []\n\
    \    extraEnv: []\n    image: \"\"\n    imagePullPolicy: \"\"\n    nodeSelector:\
    \ {}\n    tolerations: []\n  localPathProvisioner:\n    enabled: true\n  metallb:\n\
    \    enabled: false\n    ipAddressPool:\n      addresses: []\n      l2Advertisement:\
    \ true\n  metricsServer:\n    enabled: false\n  volumeSnapshotController:\n  \
    \  enabled: false\nexperimental:\n  deploy:\n    host:\n      manifests: \"\"\n\
    \      manifestsTemplate: \"\"\n    vcluster:\n      helm: []\n      manifests:\
    \ \"\"\n      manifestsTemplate: \"\"\n  docker:\n    loadBalancer:\n      enabled:\
    \ true\n      forwardPorts: true\n    registryProxy:\n      enabled: true\n  nodeMonitors:\
    \ []\n  proxy:\n    customResources: {}\n  syncSettings:\n    setOwner: true\n\
    exportKubeConfig:\n  additionalSecrets: []\n  context: \"\"\n  insecure: false\n\
    \  secret:\n    name: \"\"\n    namespace: \"\"\n  server: \"\"\n  serviceAccount:\n\
    \    clusterRole: \"\"\n    name: \"\"\n    namespace: \"\"\nintegrations:\n \
    \ certManager:\n    enabled: false\n    sync:\n      fromHost:\n        clusterIssuers:\n\
    \          enabled: true\n          selector:\n            labels: {}\n      toHost:\n\
    \        certificates:\n          enabled: true\n        issuers:\n          enabled:\
    \ true\n  externalSecrets:\n    enabled: false\n    sync:\n      fromHost:\n \
    \       clusterStores:\n          enabled: false\n          selector:\n      \
    \      matchLabels: {}\n      toHost:\n        externalSecrets:\n          selector:\n\
    \            matchLabels: {}\n        stores:\n          enabled: false\n    \
    \      selector:\n            matchLabels: {}\n    webhook:\n      enabled: false\n\
    \  istio:\n    enabled: false\n    sync:\n      toHost:\n        destinationRules:\n\
    \          enabled: true\n        gateways:\n          enabled: true\n       \
    \ virtualServices:\n          enabled: true\n  kubeVirt:\n    enabled: false\n\
    \    sync:\n      dataVolumes:\n        enabled: false\n      virtualMachineClones:\n\
    \        enabled: true\n      virtualMachineInstanceMigrations:\n        enabled:\
    \ true\n      virtualMachineInstances:\n        enabled: true\n      virtualMachinePools:\n\
    \        enabled: true\n      virtualMachines:\n        enabled: true\n    webhook:\n\
    \      enabled: true\n  metricsServer:\n    enabled: false\n    nodes: true\n\
    \    pods: true\nlogging:\n  encoding: console\nnetworking:\n  advanced:\n   \
    \ clusterDomain: cluster.local\n    fallbackHostCluster: false\n    proxyKubelets:\n\
    \      byHostname: true\n      byIP: true\n  podCIDR: 10.244.0.0/16\n  replicateServices:\n\
    \    fromHost: []\n    toHost: []\n  resolveDNS: []\nplugins: {}\npolicies:\n\
    \  centralAdmission:\n    mutatingWebhooks: []\n    validatingWebhooks: []\n \
    \ limitRange:\n    annotations: {}\n    default:\n      cpu: \"1\"\n      ephemeral-storage:\
    \ 8Gi\n      memory: 512Mi\n    defaultRequest:\n      cpu: 100m\n      ephemeral-storage:\
    \ 3Gi\n      memory: 128Mi\n    enabled: auto\n    labels: {}\n    max: {}\n \
    \   min: {}\n  networkPolicy:\n    annotations: {}\n    controlPlane:\n      egress:\
    \ []\n      ingress: []\n    enabled: false\n    fallbackDns: 8.8.8.8\n    labels:\
    \ {}\n    workload:\n      egress: []\n      ingress: []\n      publicEgress:\n\
    \        cidr: 0.0.0.0/0\n        enabled: true\n        except:\n        - 100.64.0.0/10\n\
    \        - 127.0.0.0/8\n        - 10.0.0.0/8\n        - 172.16.0.0/12\n      \
    \  - 192.168.0.0/16\n  resourceQuota:\n    annotations: {}\n    enabled: auto\n\
    \    labels: {}\n    quota:\n      count/configmaps: 100\n      count/endpoints:\
    \ 40\n      count/persistentvolumeclaims: 20\n      count/pods: 20\n      count/secrets:\
    \ 100\n      count/services: 20\n      limits.cpu: 20\n      limits.ephemeral-storage:\
    \ 160Gi\n      limits.memory: 40Gi\n      requests.cpu: 10\n      requests.ephemeral-storage:\
    \ 60Gi\n      requests.memory: 20Gi\n      requests.storage: 100Gi\n      services.loadbalancers:\
    \ 1\n      services.nodeports: 0\n    scopeSelector:\n      matchExpressions:\
    \ []\n    scopes: []\nprivateNodes:\n  autoNodes: []\n  autoUpgrade:\n    concurrency:\
    \ 1\n    containerSecurityContext: {}\n    enabled: true\n    podSecurityContext:\
    \ {}\n  daemon:\n    controlPlaneLoadBalancer:\n      enabled: false\n      kubeProxy:\
    \ true\n      port: 11343\n    enabled: false\n  enabled: false\n  joinNode:\n\
    \    containerd:\n      enabled: true\n  kubelet:\n    config: {}\n  vpn:\n  \
    \  enabled: false\n    nodeToNode:\n      enabled: false\nrbac:\n  clusterRole:\n\
    \    enabled: auto\n    extraRules: []\n    overwriteRules: []\n  enableVolumeSnapshotRules:\n\
    \    enabled: auto\n  role:\n    enabled: true\n    extraRules: []\n    overwriteRules:\
    \ []\nsync:\n  fromHost:\n    configMaps:\n      enabled: false\n      mappings:\n\
    \        byName: {}\n    csiDrivers:\n      enabled: auto\n    csiNodes:\n   \
    \   enabled: auto\n    csiStorageCapacities:\n      enabled: auto\n    deviceClasses:\n\
    \      enabled: false\n    events:\n      enabled: true\n    ingressClasses:\n\
    \      enabled: false\n    nodes:\n      clearImageStatus: false\n      enabled:\
    \ false\n      selector:\n        all: false\n        labels: {}\n      syncBackChanges:\
    \ false\n    priorityClasses:\n      enabled: false\n    runtimeClasses:\n   \
    \   enabled: false\n    secrets:\n      enabled: false\n      mappings:\n    \
    \    byName: {}\n    storageClasses:\n      enabled: auto\n    volumeSnapshotClasses:\n\
    \      enabled: false\n  toHost:\n    configMaps:\n      all: false\n      enabled:\
    \ true\n    endpointSlices:\n      enabled: true\n    endpoints:\n      enabled:\
    \ true\n    ingresses:\n      enabled: true\n    namespaces:\n      enabled: false\n\
    \      mappingsOnly: false\n    networkPolicies:\n      enabled: false\n    persistentVolumeClaims:\n\
    \      enabled: true\n    persistentVolumes:\n      enabled: false\n    podDisruptionBudgets:\n\
    \      enabled: false\n    pods:\n      enabled: true\n      enforceTolerations:\
    \ []\n      hybridScheduling:\n        enabled: false\n        hostSchedulers:\
    \ []\n      priorityClassName: \"\"\n      rewriteHosts:\n        enabled: true\n\
    \        initContainer:\n          image:\n            registry: mirror.gcr.io\n\
    \            repository: library/alpine\n            tag: \"3.20\"\n         \
    \ resources:\n            limits:\n              cpu: 30m\n              memory:\
    \ 64Mi\n            requests:\n              cpu: 30m\n              memory: 64Mi\n\
    \      runtimeClassName: \"\"\n      translateImage: {}\n      useSecretsForSATokens:\
    \ false\n    priorityClasses:\n      enabled: false\n    resourceClaimTemplates:\n\
    \      enabled: false\n    resourceClaims:\n      enabled: false\n    secrets:\n\
    \      all: false\n      enabled: true\n    serviceAccounts:\n      enabled: false\n\
    \    services:\n      enabled: true\n    storageClasses:\n      enabled: false\n\
    \    volumeSnapshotContents:\n      enabled: false\n    volumeSnapshots:\n   \
    \   enabled: false"
