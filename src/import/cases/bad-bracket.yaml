controlPlane:
  proxy:
    extraSANs: [a.example.com
sync: {}
