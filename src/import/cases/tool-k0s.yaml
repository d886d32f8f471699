apiVersion: k0s.k0sproject.io/v1beta1
kind: ClusterConfig
metadata: {name: k0s}
spec:
  extensions:
    helm:
      repositories:
        - {name: loft, url: https://charts.loft.sh}
      charts:
        - name: team-a
          chartname: loft/vcluster
          version: "0.33.0"
          namespace: team-a
          values: |
            controlPlane:
              coredns:
                embedded: true
