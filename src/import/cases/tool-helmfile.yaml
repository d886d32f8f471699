repositories:
  - name: loft
    url: https://charts.loft.sh
releases:
  - name: team-a
    namespace: vcluster-team-a
    chart: loft/vcluster
    version: 0.34.0
    values:
      - controlPlane:
          statefulSet:
            highAvailability:
              replicas: 3
      - ./extra.yaml
    set:
      - name: telemetry.enabled
        value: false
