controlPlane:
  distro:
    k3s:
      enabled: true
