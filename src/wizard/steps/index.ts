/**
 * What the navigation needs to know about a wizard step. Its content is in `field-index.ts`, which loads
 * later.
 */
interface StepOutline {
  /** Also used in the URL fragment: `backing-store`. */
  readonly id: string
  readonly title: string
  /** An optional step has no number, and is skipped on the way from Start to Install. */
  readonly isOptional?: true
  /** The step is only about pods on a host cluster, so Standalone and Docker skip it. */
  readonly needsHostCluster?: true
}

/** The steps of the wizard in display order. */
export const wizardStepOutlines: readonly StepOutline[] = [
  { id: 'start', title: 'Start' },
  { id: 'distro', title: 'Distro' },
  { id: 'backing-store', title: 'Backing store' },
  { id: 'high-availability', title: 'High availability', needsHostCluster: true },
  { id: 'scheduling', title: 'Scheduling', needsHostCluster: true },
  { id: 'persistence', title: 'Persistence', needsHostCluster: true },
  { id: 'install', title: 'Install' },
  { id: 'access', title: 'Access', isOptional: true, needsHostCluster: true },
  { id: 'workloads', title: 'Workloads', isOptional: true },
  { id: 'isolation', title: 'Isolation', isOptional: true },
  { id: 'pods-and-image', title: 'Pods and images', isOptional: true, needsHostCluster: true },
]
