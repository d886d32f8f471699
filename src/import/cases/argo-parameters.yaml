apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: team-c}
spec:
  destination: {namespace: team-c}
  source:
    chart: vcluster
    targetRevision: "0.36.*"
    helm:
      parameters:
        - {name: controlPlane.statefulSet.highAvailability.replicas, value: "3"}
        - {name: controlPlane.ingress.enabled, value: "true"}
        - {name: 'controlPlane.ingress.annotations.nginx\.ingress\.kubernetes\.io/ssl-passthrough', value: "true", forceString: true}
        - {name: 'controlPlane.proxy.extraSANs[0]', value: a.example.com}
        - {name: 'controlPlane.proxy.extraSANs[1]', value: 'b.example.com,c.example.com'}
        - {name: 'sync.toHost.pods.enforceTolerations', value: '{a=b:NoSchedule,c}'}
        - {name: 'controlPlane..ingress', value: x}
      valuesObject:
        controlPlane:
          ingress:
            enabled: false
            host: team-c.example.com
      values: |
        sync: {toHost: {ingresses: {enabled: true}}}
