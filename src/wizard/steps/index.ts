/** ID and title of a step. Its content is in `pages.ts`, which loads later. */
interface StepName {
  /** Also used in the URL fragment: `backing-store`. */
  readonly id: string
  readonly title: string
  /** Heading above it and its neighbours in the step list. */
  readonly group?: 'Control plane' | 'Usage'
  /** It is only about pods, so Standalone and Docker skip it. */
  readonly needsHost?: true
}

/** The steps of the wizard in display order. */
export const steps: readonly StepName[] = [
  { id: 'start', title: 'Start' },
  { id: 'distro', title: 'Distro', group: 'Control plane' },
  { id: 'backing-store', title: 'Backing store', group: 'Control plane' },
  { id: 'high-availability', title: 'High availability', group: 'Control plane', needsHost: true },
  { id: 'scheduling', title: 'Scheduling', group: 'Control plane', needsHost: true },
  { id: 'persistence', title: 'Persistence', group: 'Control plane', needsHost: true },
  { id: 'pods-and-image', title: 'Pods and images', group: 'Control plane', needsHost: true },
  { id: 'access', title: 'Access', group: 'Usage', needsHost: true },
  { id: 'workloads', title: 'Workloads', group: 'Usage' },
  { id: 'isolation', title: 'Isolation', group: 'Usage' },
  { id: 'install', title: 'Install' },
]
