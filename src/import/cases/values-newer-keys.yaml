controlPlane:
  advanced:
    podDisruptionBudget:
      enabled: true
platform:
  project: default
