apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: tenants}
spec:
  goTemplate: true
  template:
    metadata: {name: '{{.name}}'}
    spec:
      source:
        chart: vcluster
        targetRevision: 0.36.1
        helm:
          values: |
            controlPlane:
              statefulSet:
                {{- if .ha }}
                highAvailability:
                  replicas: {{.replicas}} # as many as asked for
                {{- end }}
              ingress:
                enabled: true
                host: {{.name}}.example.com
