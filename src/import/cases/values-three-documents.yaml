controlPlane:
  ingress:
    enabled: true
---
controlPlane:
  ingress:
    host: a.example.com
---
telemetry:
  enabled: false
