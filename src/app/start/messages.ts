import { t } from '../../i18n/index.ts'
import type { Platform } from '../../core/chart/facts/platform.ts'

/** Messages of the first step. The starting points have their own texts. */
export const messages = {
  title: () => t`Set up a virtual cluster`,
  lead: () => t`Get a values file for vCluster, and see what would break before you install it.`,
  continuing: (name: string, day: string | null) =>
    day === null ? t`You are continuing <b>${name}</b>.` : t`You are continuing <b>${name}</b> from ${day}.`,
  yesterday: () => t`yesterday`,
  startOver: () => t`Start over`,
  where: () => t`Where will it run?`,
  places: {
    kind: () => [t`This computer`, 'kind, minikube'],
    eks: () => ['EKS', 'Amazon'],
    gke: () => ['GKE', 'Google'],
    aks: () => ['AKS', 'Microsoft'],
    openshift: () => ['OpenShift', 'Red Hat'],
    'bare-metal': () => [t`Bare metal`, 'k3s, RKE2, Talos'],
    other: () => [t`Other`, t`Any Kubernetes`],
    '': () => [t`Not sure yet`, t`Decide later`],
  } satisfies Partial<Record<Platform | '', () => readonly [string, string]>>,
  how: () => t`How should it run?`,
  deploymentModes: {
    kind: () => [t`In a kind cluster`, t`As pods, like in production`],
    docker: () => [t`Directly in Docker`, t`No cluster needed`],
    'bare-metal': () => [t`In a Kubernetes cluster`, t`As pods, next to other workloads`],
    standalone: () => [t`Directly on the machines`, t`Standalone, no cluster needed`],
  },
  howMany: () => t`How many machines?`,
  roles: (controlPlanes: number, workers: number) => t`Control plane: ${controlPlanes}, workers: ${workers}`,
  needsThree: () => t`With fewer than 3, only one runs the control plane.`,
  edited: () => t`edited`,
  need: () => t`What do you need?`,
  /** `storageClass` is empty for the default class, and null if no volume is needed. */
  needs: (nodes: number, storageClass: string | null) => {
    const disk = storageClass === '' ? t`a default storage class` : t`the storage class ${storageClass ?? ''}`
    if (storageClass === null)
      return nodes === 1
        ? t`The host cluster needs only 1 node.`
        : t`The host cluster needs ${nodes} nodes or more.`
    return nodes === 1
      ? t`The host cluster needs ${disk}.`
      : t`The host cluster needs ${nodes} nodes or more, and ${disk}.`
  },
  check: () => t`Check the host cluster`,
  called: () => t`What is it called?`,
  restrictions: () => t`Restrictions of your cluster`,
  none: () => t`none`,
  effects: {
    offline: () => t`Pulls images from your registry, and sends no telemetry. It blocks no traffic.`,
    rootless: () => t`Runs the control plane and workloads without root privileges.`,
    untrusted: () =>
      t`Adds a quota, Restricted Pod Security and network policies without internet access. Shared nodes are still not a hard boundary.`,
  },
  proxy: () => t`HTTP proxy`,
  others: () => t`More starting points`,
  ofTeam: () => t`Starting points of your team`,
  from: (minor: string) => t`needs vCluster ${minor} or later`,
  disk: (gibi: number) => (gibi === 0 ? t`no disk` : t`${gibi} Gi disk`),
  nodes: (count: number) => (count === 1 ? t`1 node` : t`${count} nodes`),
  registryHelp: () => t`All images come from here, and the chart as well.`,
}
