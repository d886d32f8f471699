apiVersion: v1
kind: Namespace
metadata:
  name: team-a
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata:
  name: loft
  namespace: flux-system
spec:
  url: https://charts.loft.sh
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: vcluster
  namespace: flux-system
spec:
  interval: 10m
  releaseName: team-a
  targetNamespace: vcluster-team-a
  chart:
    spec:
      chart: vcluster
      version: 0.30.x
      sourceRef: {kind: HelmRepository, name: loft}
  values:
    # Two control planes are enough here.
    controlPlane:
      statefulSet:
        highAvailability:
          replicas: 2

    sync:
      fromHost:
        nodes:
          enabled: true
  valuesFrom:
    - kind: Secret
      name: vcluster-platform
      valuesKey: platform.yaml
    - kind: ConfigMap
      name: shared
