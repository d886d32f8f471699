import { type DeploymentMode, deploymentModeOf } from '../../../core/index.ts'
import { steps } from '../../../wizard/steps/index.ts'
import { useWizard } from './store.ts'

/** How the cluster runs without a host cluster; null if it runs as pods. */
export const useDeploymentMode = (): DeploymentMode | null =>
  useWizard((state) => deploymentModeOf(state.config))

/** The steps that apply. The current one always does, because a finding can lead to any field. */
export function useSteps(view: string): typeof steps {
  const deploymentMode = useDeploymentMode()
  return deploymentMode ? steps.filter(({ id, needsHost }) => !needsHost || id === view) : steps
}
