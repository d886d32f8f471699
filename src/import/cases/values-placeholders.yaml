controlPlane:
  statefulSet:
    persistence:
      volumeClaim:
        size: "${SIZE:=5Gi}"
        storageClass: ${CLASS}
