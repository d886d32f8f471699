apiVersion: helm.toolkit.fluxcd.io/v2beta1
kind: HelmRelease
metadata: {name: dev, namespace: tenants}
spec:
  targetNamespace: tenant-dev
  chart: {spec: {chart: vcluster, version: 0.24.1}}
  values: {controlPlane: {backingStore: {database: {embedded: {enabled: true}}}}}
  postRenderers:
    - kustomize: {}
