syncer:
  replicas: 2
storage:
  size: 8Gi
vcluster:
  image: rancher/k3s:v1.29.0-k3s1
  command: [/bin/other]
controlPlane:
  ingress:
    enabled: true
unheardOf:
  a: 1
