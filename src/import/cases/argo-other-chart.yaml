apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: monitoring}
spec:
  source:
    chart: kube-prometheus-stack
    targetRevision: 65.0.0
    helm:
      values: |
        ingress:
          enabled: true
        rbac:
          create: true
