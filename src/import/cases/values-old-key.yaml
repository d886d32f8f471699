sync:
  ingresses:
    enabled: true
controlPlane:
  statefulSet:
    resources:
      requests:
        cpu: 333m
