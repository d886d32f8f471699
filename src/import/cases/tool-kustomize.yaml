apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: team-a
helmCharts:
  - name: vcluster
    repo: https://charts.loft.sh
    version: 0.33.0
    releaseName: team-a
    namespace: team-a
    valuesInline:
      controlPlane:
        coredns:
          embedded: true
