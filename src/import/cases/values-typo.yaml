controlPlane:
  statefullSet:
    highAvailability:
      replicas: 2
snyc:
  toHost:
    ingresses:
      enabled: true
