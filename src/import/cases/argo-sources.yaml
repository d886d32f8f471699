apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: multi}
spec:
  destination: {namespace: multi}
  sources:
    - repoURL: https://git.example.com/values.git
      targetRevision: main
      ref: values
    - repoURL: https://charts.loft.sh
      chart: vcluster
      targetRevision: 0.35.0
      helm:
        valueFiles:
          - $values/multi.yaml
        fileParameters:
          - {name: controlPlane.coredns.overwriteConfig, path: Corefile}
        valuesObject:
          controlPlane:
            coredns:
              embedded: true
