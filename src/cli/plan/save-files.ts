import type { PlanFile, PlanStep } from '../../core/operate/plan/plan.ts'

/**
 * Writes the step of a plan that saves the values for each intermediate version. We do not know how the
 * program was started (npx, Docker, a script), so the step asks the reader to repeat their own command with
 * another option.
 */
export const describeSavingFiles = (files: readonly PlanFile[]): PlanStep['blocks'] => [
  {
    kind: 'text',
    introducesNextBlock: true,
    text: 'Repeat the command that printed this plan, with each of these endings:',
  },
  {
    kind: 'list',
    // `--values` prints the user's own file (`isUserDefined`), such as a HelmRelease, and `--only-values` a
    // plain values file.
    items: files.map(
      ({ name, state, isWholeInstallerFile }) =>
        `${isWholeInstallerFile ? '--values' : '--only-values'}=${state.catalog.minor} > ${name}`,
    ),
  },
  { kind: 'text', text: 'Continue only if there was no error. The files may contain passwords.' },
]
