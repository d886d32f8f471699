apiVersion: management.loft.sh/v1
kind: VirtualClusterInstance
metadata:
  name: web
  namespace: p-default
spec:
  clusterRef:
    cluster: host
    namespace: loft-default-v-web
    virtualCluster: web
  template:
    helmRelease:
      chart:
        version: 0.29.0
      values: |
        sync:
          toHost:
            serviceAccounts:
              enabled: true
