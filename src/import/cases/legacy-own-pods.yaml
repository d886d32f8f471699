api:
  replicas: 3
  tolerations: [{key: dedicated, operator: Exists}]
fsGroup: 12345
etcd:
  image: registry.k8s.io/etcd:3.5.10-0
  fsGroup: 12345
