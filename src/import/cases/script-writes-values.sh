#!/usr/bin/env bash
set -euo pipefail
kubectl create namespace team-a
cat > values.yaml <<EOF
# Two of each
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 2
EOF
helm upgrade --install team-a vcluster --repo https://charts.loft.sh -f values.yaml
