import type { Platform } from '../../chart/facts/platform.ts'

export const platformTitles: Readonly<Record<Platform, string>> = {
  eks: 'EKS',
  gke: 'GKE',
  aks: 'AKS',
  openshift: 'OpenShift',
  'bare-metal': 'Bare metal',
  k3s: 'k3s',
  rke2: 'RKE2',
  talos: 'Talos',
  kind: 'kind',
  other: 'Another platform',
}
