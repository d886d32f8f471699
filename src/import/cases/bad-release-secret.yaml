apiVersion: v1
data:
  release: bm8gZ3ppcA==
kind: Secret
metadata:
  name: sh.helm.release.v1.stored.v3
