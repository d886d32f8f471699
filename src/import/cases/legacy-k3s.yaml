vcluster:
  image: rancher/k3s:v1.28.2-k3s1
  extraArgs:
    - --kube-apiserver-arg=audit-log-maxage=5
  env:
    - name: K3S_DATASTORE_ENDPOINT
      value: postgres://user:pass@db:5432/k3s
  resources:
    limits:
      memory: 2Gi
k3sToken: secret-token
storage:
  size: 20Gi
  className: fast
syncer:
  extraArgs:
    - --out-kube-config-server=https://a.example.com
    - --out-kube-config-secret
    - kubeconfig-a
    - --kube-config-context-name=team-a
    - --fake-kubelet-ips=false
    - --name=other
    - --no-such-flag
    - stray
sync:
  nodes:
    enabled: true
    nodeSelector: pool=a,zone=b
  ingresses:
    enabled: true
  fake-nodes:
    enabled: true
multiNamespaceMode:
  enabled: true
autoDeletePersistentVolumeClaims: true
