sync:
  toHost:
    ingresses:
      enabled: false
      enabled: true
telemetry: {enabled: true}
telemetry:
  enabled: false
