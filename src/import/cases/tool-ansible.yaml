- name: Install vCluster
  kubernetes.core.helm:
    name: team-a
    chart_ref: loft/vcluster
    chart_version: 0.30.0
    release_namespace: team-a
    values:
      controlPlane:
        coredns:
          embedded: true
