apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: green, namespace: meadow}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: VCluster
metadata: {name: green, namespace: meadow}
spec:
  helmRelease:
    chart: {name: vcluster, repo: https://charts.loft.sh, version: 0.36.1}
    values: |
      telemetry:
        enabled: false
