apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: remote
  namespace: host
spec:
  chartRef:
    kind: OCIRepository
    name: vcluster
  valuesFrom:
    - kind: ConfigMap
      name: remote-values
