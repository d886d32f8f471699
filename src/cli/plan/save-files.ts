import type { PlanFile, PlanStep } from '../../operate/plan/plan.ts'
import { getChartMinor } from '../../core/cluster/changes/index.ts'

/**
 * Builds the content of the plan step that saves a values file for each intermediate chart version. We do not
 * know how the program was started (npx, Docker, a script), so the step asks the reader to repeat their own
 * command, and lists only what to append to it.
 */
export function buildSaveValuesBlocks(files: readonly PlanFile[]): PlanStep['blocks'] {
  return [
    {
      kind: 'text',
      introducesNextBlock: true,
      text: 'Repeat the command that printed this plan, with each of these endings:',
    },
    { kind: 'list', items: files.map(formatCommandEnding) },
    { kind: 'text', text: 'Continue only if there was no error. The files may contain passwords.' },
  ]
}

/** Returns the end of the command that saves one file, such as `--only-values=0.35 > values.yaml`. */
function formatCommandEnding({ name: fileName, state: release, isWholeInstallerFile }: PlanFile): string {
  // `--values` prints the user's whole file, such as a HelmRelease, and `--only-values` a plain values file.
  const option = isWholeInstallerFile ? '--values' : '--only-values'
  return `${option}=${getChartMinor(release)} > ${fileName}`
}
