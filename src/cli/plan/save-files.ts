import type { PlanFile, PlanStep } from '../../core/operate/plan/plan.ts'

/** The program may have been started in any way, so the reader repeats the own command. */
export const saveFiles = (files: readonly PlanFile[]): PlanStep['blocks'] => [
  {
    kind: 'text',
    isLead: true,
    text: 'Repeat the command that printed this plan, with each of these endings:',
  },
  {
    kind: 'list',
    items: files.map(
      ({ name, state, isOwn }) => `${isOwn ? '--values' : '--only-values'}=${state.catalog.minor} > ${name}`,
    ),
  },
  { kind: 'text', text: 'Continue only if there was no error. The files may contain passwords.' },
]
