apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata: {name: vc}
spec:
  clusterSelector: {}
  repoURL: https://charts.loft.sh
  chartName: vcluster
  version: 0.33.0
  releaseName: team-a
  namespace: team-a
  valuesTemplate: |
    controlPlane:
      ingress:
        enabled: true
        host: {{ .Cluster.metadata.name }}.example.com
