controlPlane:
  statefulSet:
    resources: &small
      limits:
        memory: 1Gi
  coredns:
    deployment:
      resources:
        <<: *small
