sync:
  ingresses:
    enabled: true
service:
  type: NodePort
