controlPlane:
  ingress:
    enabled: true
sync:
  toHost:
    ingresses:
      enabled: true
storage:
  size: 8Gi
