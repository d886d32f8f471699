/**
 * The memory request that we recommend for a control-plane pod. The chart requests only 256Mi, but an idle
 * control plane uses 560 MiB and a busy one 644 MiB. Source: our measurements with vCluster 0.36.1.
 * @checked 2026-12-22
 */
export const recommendedMemoryRequest = '1Gi'
