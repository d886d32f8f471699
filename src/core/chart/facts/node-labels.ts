/**
 * The labels of nodes that a cloud can reclaim at any time. Source: the manuals of Amazon EKS, Karpenter, GKE and AKS.
 * @checked 2026-12-28
 */
export const spotLabels: ReadonlyMap<string, string> = new Map([
  // docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html
  ['eks.amazonaws.com/capacityType', 'SPOT'],
  // aws/karpenter-provider-aws examples/v1beta1/spot.yaml
  ['karpenter.sh/capacity-type', 'spot'],
  // cloud.google.com/kubernetes-engine/docs/concepts/spot-vms
  ['cloud.google.com/gke-spot', 'true'],
  // cloud.google.com/kubernetes-engine/docs/how-to/preemptible-vms
  ['cloud.google.com/gke-preemptible', 'true'],
  // learn.microsoft.com/azure/aks/spot-node-pool
  ['kubernetes.azure.com/scalesetpriority', 'spot'],
])
