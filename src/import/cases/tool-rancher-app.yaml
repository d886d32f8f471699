apiVersion: catalog.cattle.io/v1
kind: App
metadata: {name: vc, namespace: vc}
spec:
  chart:
    metadata: {name: vcluster, version: 0.33.0}
    values: {controlPlane: {statefulSet: {highAvailability: {replicas: 1}}}}
  name: vc
  namespace: vc
  values:
    controlPlane: {coredns: {embedded: true}}
