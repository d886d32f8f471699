apiVersion: v1
kind: List
items:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: green, namespace: meadow}
    spec: {chart: {spec: {chart: vcluster, version: 0.35.1}}, values: {telemetry: {enabled: false}}}
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: blue, namespace: sky}
    spec: {chart: {spec: {chart: vcluster, version: 0.36.0}}, values: {telemetry: {enabled: true}}}
