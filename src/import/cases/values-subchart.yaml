vcluster:
  controlPlane:
    coredns:
      embedded: true
grafana:
  enabled: false
