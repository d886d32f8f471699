controlPlane:
  ingress:
	enabled: true
