# Production cluster of team A
controlPlane:
  backingStore:
    etcd:
      deploy:
        enabled: true # three members below
        statefulSet:
          highAvailability:
            replicas: 3
  statefulSet:
    highAvailability:
      replicas: 3
sync:
  toHost:
    ingresses:
      enabled: true
