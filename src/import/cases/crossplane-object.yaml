apiVersion: kubernetes.crossplane.io/v1alpha2
kind: Object
metadata: {name: team-b}
spec:
  forProvider:
    manifest:
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: team-b, namespace: argocd}
      spec:
        source:
          chart: vcluster
          repoURL: https://charts.loft.sh
          targetRevision: 0.34.0
          helm:
            valuesObject:
              controlPlane:
                coredns:
                  embedded: true
        destination: {namespace: team-b, server: https://kubernetes.default.svc}
