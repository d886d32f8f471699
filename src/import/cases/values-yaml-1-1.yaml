sync:
  toHost:
    ingresses:
      enabled: yes
telemetry:
  enabled: off
