apiVersion: config.projectsveltos.io/v1beta1
kind: ClusterProfile
metadata: {name: vc}
spec:
  helmCharts:
    - repositoryURL: https://charts.loft.sh
      chartName: loft/vcluster
      chartVersion: 0.29.0
      releaseName: team-a
      releaseNamespace: team-a
      values: |
        controlPlane:
          coredns:
            embedded: true
