apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: team-b
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: vcluster-team-b
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: 0.33.1
    helm:
      releaseName: team-b-vc
      values: |
        # Nodes as they are
        sync:
          fromHost:
            nodes:
              enabled: true
              selector:
                all: true
