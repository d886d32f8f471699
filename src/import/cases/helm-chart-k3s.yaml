apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata:
  name: edge
  namespace: kube-system
spec:
  repo: https://charts.loft.sh
  chart: vcluster
  version: 0.32.0
  targetNamespace: edge
  set:
    telemetry.enabled: "false"
  valuesContent: |-
    controlPlane:
      coredns:
        embedded: true
