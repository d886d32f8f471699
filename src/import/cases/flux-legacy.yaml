apiVersion: helm.toolkit.fluxcd.io/v2beta2
kind: HelmRelease
metadata:
  name: old
  namespace: host
spec:
  chart:
    spec:
      chart: vcluster-k8s
      version: 0.19.5
  values:
    syncer:
      replicas: 2
      extraArgs:
        - --tls-san=old.example.com
    sync:
      ingresses:
        enabled: true
