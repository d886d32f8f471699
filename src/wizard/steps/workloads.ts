import type { Step } from '../step.ts'

export const workloadsStep: Step = { id: 'workloads', groups: [] }
