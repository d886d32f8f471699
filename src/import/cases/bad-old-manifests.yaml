---
# Source: vcluster/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: vc-old
  labels: {app: vcluster, chart: vcluster-0.19.5}
---
# Source: vcluster/templates/syncer.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: old
