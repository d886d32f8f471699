apiVersion: skaffold/v4beta6
kind: Config
deploy:
  helm:
    releases:
      - name: team-a
        remoteChart: vcluster
        repo: https://charts.loft.sh
        version: 0.34.0
        namespace: team-a
        setValues:
          controlPlane.coredns.embedded: true
