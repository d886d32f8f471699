# Ours
resource "helm_release" "cert_manager" {
  name  = "cert-manager"
  chart = "cert-manager"
}

resource "helm_release" "vc" {
  name       = "green"
  repository = "https://charts.loft.sh"
  chart      = "vcluster"
  version    = "0.35.1"
  namespace  = var.namespace

  values = [
    <<-EOT
      # Three of them
      controlPlane:
        statefulSet:
          highAvailability:
            replicas: ${var.replicas}
    EOT
    , file("${path.module}/more.yaml"),
  ]

  set {
    name  = "telemetry.enabled"
    value = "false"
  }
}
