apiVersion: v1
kind: Secret
metadata: {name: vc-config-a}
data:
  config.yaml: "%%%"
