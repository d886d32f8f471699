# Copied from a web page
controlPlane:
backingStore:
etcd:
deploy:
enabled: true
statefulSet:
highAvailability:
replicas: 3
coredns:
embedded: true
proxy:
extraSANs:
- a.example.com
sync:
toHost:
ingresses:
enabled: true
