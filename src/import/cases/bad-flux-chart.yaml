apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: nginx}
spec:
  chart: {spec: {chart: nginx, version: 1.0.0}}
  values: {replicaCount: 2, image: {tag: a}}
