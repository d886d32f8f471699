controlPlane:
  proxy:
    extraSANs: [
      a.example.com,
      b.example.com
    ]
  ingress: { enabled: true }# for all
