apiVersion: harvesterhci.io/v1beta1
kind: Addon
metadata: {name: vc, namespace: vc}
spec:
  chart: vcluster
  version: v0.30.0
  valuesContent: |-
    sync:
      toHost:
        ingresses:
          enabled: true
