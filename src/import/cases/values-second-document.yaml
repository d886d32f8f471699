---
controlPlane:
  ingress:
    enabled: true
---
kind: Namespace
apiVersion: v1
metadata:
  name: team-a
