apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: loft}
spec: {url: https://charts.loft.sh}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: vcluster-addons, namespace: infra}
spec:
  chart: {spec: {chart: vcluster-addons, version: 0.1.0}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: green
  namespace: meadow
spec:
  chart:
    spec: {chart: vcluster, version: 0.35.1}
  values:
    controlPlane: {statefulSet: {highAvailability: {replicas: 3}}}
