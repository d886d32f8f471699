import type { Catalog, Config, DerivedView } from '../../../core/index.ts'
import {
  getViewBeforeUndoStep,
  getWizardState,
  showConfig,
  showValuesEarlyIfPossible,
  type UndoHistory,
} from './wizard-state.ts'

// Changes the config of the page and keeps the undo history.
//
// A change is first planned and then shown, because the caller may have to load a chart in between. Planning
// does not alter the state of the page.

/** The config and the undo history that the page will have after a change. */
export interface ConfigChange {
  readonly config: Config
  readonly history: UndoHistory
  /** Consecutive edits with the same group, such as keystrokes in one field, form one undo step. */
  readonly undoGroup?: string | undefined
}

/** Returns null if there is nothing to undo. */
export function planUndo(): ConfigChange | null {
  const { config, undoStack, redoStack } = getWizardState()
  const earlierConfig = undoStack.at(-1)
  if (!earlierConfig) return null
  return {
    config: earlierConfig,
    history: { undoStack: undoStack.slice(0, -1), redoStack: [config, ...redoStack] },
  }
}

/** Returns null if there is nothing to redo. */
export function planRedo(): ConfigChange | null {
  const { config, undoStack, redoStack } = getWizardState()
  const undoneConfig = redoStack[0]
  if (!undoneConfig) return null
  return {
    config: undoneConfig,
    history: { undoStack: [...undoStack, config], redoStack: redoStack.slice(1) },
  }
}

const maxUndoSteps = 200

/** The undo group of the change that was shown last. */
let lastUndoGroup: string | undefined

/** Returns null if the page already has `editedConfig`. */
export function planConfigEdit(editedConfig: Config, undoGroup: string | undefined): ConfigChange | null {
  const { config, undoStack } = getWizardState()
  if (editedConfig === config) return null
  const continuesUndoStep = undoGroup !== undefined && undoGroup === lastUndoGroup
  const nextUndoStack = continuesUndoStep ? undoStack : [...undoStack, config].slice(-maxUndoSteps)
  return { config: editedConfig, history: { undoStack: nextUndoStack, redoStack: [] }, undoGroup }
}

/** Shows a planned change in the page. `catalog` must belong to the chart of the changed config. */
export function showConfigChange(change: ConfigChange, catalog: Catalog): void {
  lastUndoGroup = change.undoGroup
  showConfig(change.config, catalog, { ...change.history, viewBeforeEdit: chooseViewBeforeEdit(change) })
}

/**
 * Returns the view against which the page compares the new values file, in order to mark the changed lines.
 * Returns null if no lines should be marked.
 */
function chooseViewBeforeEdit(change: ConfigChange): DerivedView | null {
  const hasUndoneSteps = change.history.redoStack.length > 0
  if (hasUndoneSteps) return null
  const currentState = getWizardState()
  // `config.text` is the values file as the user last typed or pasted it. Edits in the form leave it alone.
  const isWrittenByHand = change.config.text !== currentState.config.text
  return isWrittenByHand ? null : getViewBeforeUndoStep(currentState, change.history)
}

/**
 * Shows a change that comes from a field of the form. To keep typing fast, the field and the values file are
 * updated at once, and the findings and manifests follow one frame later.
 */
export function showFieldChange(change: ConfigChange, catalog: Catalog): void {
  lastUndoGroup = change.undoGroup
  const hasSucceeded = showValuesEarlyIfPossible(change.config, change.history)
  // The fast way is not available while the page is still loading its rules.
  if (!hasSucceeded) showConfigChange(change, catalog)
}
