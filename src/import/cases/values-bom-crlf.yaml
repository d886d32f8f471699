controlPlane:
  ingress:
    enabled: true
    host: a.example.com
