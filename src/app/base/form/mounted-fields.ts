import { type Config, isSameJson } from '../../../core/index.ts'
import { computeConfigAfterAction } from '../state/dispatch.ts'
import { deriveConfigView, getWizardState } from '../state/store.ts'
import { looksTheSame } from '../state/undo/compare-configs.ts'
import type { FormField } from './field.ts'

export type MountedField = Pick<FormField, 'read' | 'write'>

/** The fields that are on screen, by name. Each field adds and removes itself. */
export const mountedFields = new Map<string, MountedField>()

/**
 * Checks whether the user could reach a config by typing in this field alone. It compares the configs,
 * because an undo step does not know its control after a reload, and the editor or a fix may have made it.
 */
export function differsOnlyInField(targetConfig: Config, fieldName: string): boolean {
  const field = mountedFields.get(fieldName)
  const state = getWizardState()
  if (!field || targetConfig.chart !== state.config.chart) return false
  const withView = (config: Config) => ({ ...state, config, view: deriveConfigView(config) })
  const target = withView(targetConfig)
  const targetValue = field.read(target)
  const action = isSameJson(targetValue, field.read(state)) ? null : field.write(targetValue)
  return (
    action !== null && looksTheSame(withView(computeConfigAfterAction(action)), target, { isTyped: true })
  )
}
