/**
 * Short, valid examples that the form shows for settings that are edited as YAML. They use the default
 * release name, `my-vcluster`.
 */
export const yamlExamples = {
  nodeSelector: `kubernetes.io/os: linux
node-pool: control-plane`,
  tolerations: `- key: dedicated
  operator: Equal
  value: control-plane
  effect: NoSchedule`,
  nodeAffinity: `nodeAffinity:
  requiredDuringSchedulingIgnoredDuringExecution:
    nodeSelectorTerms:
      - matchExpressions:
          - key: kubernetes.io/arch
            operator: In
            values: [amd64]`,
  controlPlaneSpread: `- maxSkew: 1
  topologyKey: topology.kubernetes.io/zone
  whenUnsatisfiable: ScheduleAnyway
  labelSelector:
    matchLabels:
      app: vcluster
    matchExpressions:
      - key: release
        operator: Exists`,
  etcdSpread: `- maxSkew: 1
  topologyKey: topology.kubernetes.io/zone
  whenUnsatisfiable: ScheduleAnyway
  labelSelector:
    matchLabels:
      app: vcluster-etcd
    matchExpressions:
      - key: release
        operator: Exists`,
  coreDnsSpread: `- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: DoNotSchedule
  labelSelector:
    matchLabels:
      k8s-app: vcluster-kube-dns`,
  volumeClaimTemplates: `- metadata:
    name: data
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: dynamic-rwo
    resources:
      requests:
        storage: 20Gi`,
  dataVolume: `- name: data
  persistentVolumeClaim:
    claimName: my-existing-pvc`,
  binariesVolume: `- name: binaries
  emptyDir:
    sizeLimit: 2Gi`,
  volumes: `- name: db-tls
  secret:
    secretName: my-vcluster-db-tls`,
  volumeMounts: `- name: db-tls
  mountPath: /etc/db-tls
  readOnly: true`,
  controlPlaneEnv: `- name: GOMEMLIMIT
  value: 6000MiB
- name: GOGC
  value: "200"`,
  etcdEnv: `- name: ETCD_LOG_LEVEL
  value: warn`,
  distroEnv: `- name: TZ
  value: UTC`,
  apiServerArgs: `- --event-ttl=2h`,
  controllerManagerArgs: `- --terminated-pod-gc-threshold=500`,
  schedulerArgs: `- --v=3`,
  k3sArgs: `- --kube-apiserver-arg=event-ttl=2h`,
  k0sArgs: `- --debug`,
  etcdArgs: `- --auto-compaction-retention=1h`,
  kineArgs: `- --datastore-max-open-connections=20
- --datastore-max-idle-connections=5`,
  distroResources: `requests:
  cpu: 40m
  memory: 64Mi
limits:
  cpu: 500m
  memory: 512Mi`,
  podSecurityContext: `fsGroup: 12345
seccompProfile:
  type: RuntimeDefault`,
  containerSecurityContext: `allowPrivilegeEscalation: false
seccompProfile:
  type: RuntimeDefault`,
  labels: `team: platform`,
  annotations: `example.com/owner: platform-team`,
  podAnnotations: `prometheus.io/scrape: "false"`,
  nameservers: `- 10.0.0.10`,
  dnsSearchDomains: `- corp.internal.example`,
  dnsOptions: `- name: ndots
  value: "2"`,
  hostAliases: `- ip: 10.0.0.20
  hostnames:
    - registry.internal.example`,
  initContainers: `- name: wait-for-database
  image: registry.internal.example/library/busybox:1.37
  command: [sh, -c, "until nc -z postgres.db.svc 5432; do sleep 2; done"]`,
  sidecarContainers: `- name: log-shipper
  image: registry.internal.example/logging/shipper:1.0.0`,
  pullSecrets: `- name: regcred`,
  accessModes: `- ReadWriteOnce`,
  etcdBudget: `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: vcluster-etcd
      release: {{ .Release.Name | quote }}`,
} as const
