apiVersion: fluxcd.controlplane.io/v1
kind: ResourceSet
metadata: {name: previews, namespace: flux-system}
spec:
  inputs:
    - id: "7"
  resources:
    - apiVersion: v1
      kind: Namespace
      metadata: {name: preview-7}
    - apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: preview, namespace: preview-7}
      spec:
        chart:
          spec: {chart: vcluster, version: 0.33.x}
        values:
          # Previews share the ingress of the host.
          sync:
            toHost:
              ingresses:
                enabled: true
