resource "helm_release" "vc" {
  chart   = "vcluster"
  version = "0.30.4"
  values = [yamlencode({
    sync = { fromHost = { nodes = { enabled = true, selector = { all = var.all ? true : false } } } }
    "telemetry" : { enabled = false } // no thanks
  })]
  set = [{ name = "controlPlane.statefulSet.highAvailability.replicas", value = 3 }]
}
