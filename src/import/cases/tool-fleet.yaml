defaultNamespace: team-a
helm:
  releaseName: team-a
  chart: vcluster
  repo: https://charts.loft.sh
  version: 0.32.1
  values:
    controlPlane:
      coredns:
        embedded: true
