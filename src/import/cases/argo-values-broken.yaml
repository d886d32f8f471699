apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: broken}
spec:
  source:
    chart: vcluster
    helm:
      values: |
        sync:
          toHost: [
