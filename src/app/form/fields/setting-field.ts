import { resolveDeploymentMode, type ChartSetting, type Json, type Path } from '../../../core/index.ts'
import type { Action } from '../../../wizard/actions/action.ts'
import { readField, buildFieldEdits } from '../../../wizard/form/field-value.ts'
import type { FieldEntry } from '../../../wizard/form/step.ts'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { allFieldSets } from '../../../wizard/steps/field-index.ts'
import { getWizardState, type WizardState } from '../../base/state/store.ts'
import { lookUpSetting } from '../../base/text/look-up-setting.ts'
import { toFormFieldName } from './field-name.ts'
import { isFormLocationShown } from '../../base/state/visible-entries.ts'

// Describes the form field of a chart setting without its React control. The page needs this to list and
// correct invalid input whose field is not on the screen, for example after a reload.

/** A field as a step declares it, with the conditions of the group and row around it. */
interface DeclaredField extends Pick<(typeof allFieldSets)[number], 'step' | 'conditions'> {
  readonly name: string
  readonly entry: FieldEntry
}

/** Reads and writes a field whose React control is not on the screen. */
interface UnmountedSettingField {
  readonly name: string
  readonly path: Path
  /** The ID of the step that has the field. */
  readonly step: string
  readonly read: (state: WizardState) => Json | undefined
  readonly isShown: (state: WizardState) => boolean
  /** Returns the action that stores a suggested text, such as `50Gi` in place of the invalid `50 GB`. */
  readonly writeSuggestion: (text: string) => Action
}

const allDeclaredFields = listDeclaredFields()

export function createUnmountedSettingField(name: string, path: Path, stepId: string): UnmountedSettingField {
  // A step may declare a field several times, with different conditions. A field of the view "All settings"
  // has no declaration.
  const declarations = allDeclaredFields.filter((field) => field.name === name && field.step === stepId)
  const declaredEntry = declarations[0]?.entry
  const fieldOptions = declaredEntry ?? {}

  function findSetting({ catalog }: WizardState): ChartSetting | null {
    // For a flag in a list, `path` ends in the name of the flag. The declared path is that of the list
    // itself.
    return lookUpSetting(catalog, declaredEntry?.path.split('.') ?? path)
  }

  function read(state: WizardState): Json | undefined {
    const setting = findSetting(state)
    return setting ? readField(fieldOptions, setting, state) : undefined
  }

  function isShown(state: WizardState): boolean {
    if (isStepHidden(stepId, state)) return false
    // An undeclared field is shown whenever the chart has its setting.
    if (!declaredEntry) return findSetting(state) !== null
    return declarations.some((declaration) => isFormLocationShown(declaration, state))
  }

  function writeSuggestion(text: string): Action {
    const setting = findSetting(getWizardState())
    return {
      type: 'field',
      edits: (state) => (setting ? buildFieldEdits(fieldOptions, setting, state, text) : []),
    }
  }

  return { name, path, step: stepId, read, isShown, writeSuggestion }
}

/**
 * Returns the name of the form field for a setting. A field with a "lens" edits only one part of the setting,
 * such as one flag in a list of arguments, so its name includes the name of that part.
 */
export function buildSettingFieldName(path: Path, { lens }: FieldEntry): string {
  return toFormFieldName(lens ? [...path, lens.partName] : path)
}

/** Lists the fields of all steps, without the multiple-choice questions. */
function listDeclaredFields(): readonly DeclaredField[] {
  const fields: DeclaredField[] = []
  for (const { step, entries, conditions } of allFieldSets) {
    for (const entry of entries) {
      const isField = 'path' in entry
      if (isField)
        fields.push({ step, name: buildSettingFieldName(entry.path.split('.'), entry), entry, conditions })
    }
  }
  return fields
}

function isStepHidden(stepId: string, { config }: WizardState): boolean {
  const runsWithoutHost = resolveDeploymentMode(config) !== null
  return runsWithoutHost && Boolean(wizardStepOutlines.find(({ id }) => id === stepId)?.needsHostCluster)
}
