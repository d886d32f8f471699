apiVersion: v1
kind: ConfigMap
metadata: {name: vcluster-values}
data:
  values.yaml: |
    controlPlane:
      coredns:
        embedded: true
