vcluster:
  image: k0sproject/k0s:v1.28.2-k0s.0
config: |-
  apiVersion: k0s.k0sproject.io/v1beta1
  kind: ClusterConfig
isolation:
  enabled: true
  podSecurityStandard: restricted
  limitRange:
    enabled: false
  resourceQuota:
    quota:
      count/pods: 50
  networkPolicy:
    outgoingConnections:
      ipBlock:
        cidr: 10.0.0.0/8
  nodeProxyPermission:
    enabled: true
noopSyncer:
  enabled: false
