import type { Config, View } from '../../core/index.ts'
import type { Step } from '../step.ts'

export const isolationStep: Step = { id: 'isolation', groups: [] }

export const isolationSummary = (_view: View, _config: Config): string => ''
