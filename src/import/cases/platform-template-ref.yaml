apiVersion: management.loft.sh/v1
kind: VirtualClusterInstance
metadata: {name: a}
spec:
  templateRef: {name: isolated}
