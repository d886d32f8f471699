import { type DeploymentMode, resolveDeploymentMode } from '../../../core/index.ts'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { useWizard } from './store.ts'

// Hooks for what differs if vCluster runs without a host cluster: the mode itself, and the steps that the
// form offers.

/**
 * Returns how the virtual cluster runs without a host cluster (Standalone or Docker); null if it runs as pods
 * in a host cluster.
 */
export const useDeploymentMode = (): DeploymentMode | null =>
  useWizard((state) => resolveDeploymentMode(state.config))

/**
 * Returns the steps of the form that apply in this mode. The current step is always included, because a
 * finding can lead to any field.
 */
export function useVisibleSteps(currentStepId: string): typeof wizardStepOutlines {
  const hasHostCluster = useDeploymentMode() === null
  if (hasHostCluster) return wizardStepOutlines
  return wizardStepOutlines.filter(({ id, needsHostCluster }) => !needsHostCluster || id === currentStepId)
}
