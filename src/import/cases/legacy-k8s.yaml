enableHA: true
syncer:
  replicas: 3
  nodeSelector: {pool: control}
  volumes:
    - {name: extra, emptyDir: {}}
  extraVolumeMounts:
    - {name: extra, mountPath: /extra}
etcd:
  replicas: 3
  storage:
    size: 10Gi
    className: fast
  resources: {requests: {cpu: 100m}}
api:
  image: registry.k8s.io/kube-apiserver:v1.31.1
  extraArgs: [--feature-gates=A=true]
controller:
  image: registry.k8s.io/kube-controller-manager:v1.31.1
scheduler:
  disabled: true
volumes:
  - {name: more, emptyDir: {}}
sync:
  nodes: {enabled: true, enableScheduler: true}
  volumesnapshots: {enabled: true}
proxy:
  metricsServer:
    nodes: {enabled: true}
openshift: {enable: true}
rbac:
  role:
    extraRules:
      - {apiGroups: [""], resources: [pods], verbs: [get]}
    excludedApiResources: [pods/exec]
  clusterRole: {create: true}
service:
  type: LoadBalancer
  loadBalancerIP: 192.0.2.1
  loadBalancerAnnotations: {example.com/a: b}
