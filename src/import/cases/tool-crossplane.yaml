apiVersion: helm.crossplane.io/v1beta1
kind: Release
metadata: {name: team-a}
spec:
  forProvider:
    chart: {name: vcluster, repository: https://charts.loft.sh, version: 0.31.0}
    namespace: team-a
    values:
      controlPlane:
        coredns:
          embedded: true
    set:
      - name: telemetry.enabled
        value: "false"
