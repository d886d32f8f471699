vcluster:
  image: rancher/k3s:v1.27.3-k3s1
sync:
  generic:
    role:
      extraRules:
        - {apiGroups: [cert-manager.io], resources: [issuers], verbs: ["*"]}
    config: |-
      version: v1beta1
      export:
        - apiVersion: cert-manager.io/v1
          kind: Issuer
init:
  manifests: |-
    ---
