apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: tenants}
spec:
  generators:
    - list: {elements: [{name: a}, {name: b}]}
  template:
    metadata: {name: 'vc-{{name}}'}
    spec:
      destination: {namespace: 'vc-{{name}}'}
      source:
        chart: vcluster
        targetRevision: '>=0.30.0'
        helm:
          valuesObject:
            telemetry: {enabled: false}
