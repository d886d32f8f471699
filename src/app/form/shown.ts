import { deriveTopology, isSameJson } from '../../core/index.ts'
import { getDottedValue } from '../../wizard/form/conditions.ts'
import { syncsWorkloadsToHost } from '../../wizard/form/field.ts'
import type {
  FormTableCell,
  QuestionEntry,
  StepEntry,
  FieldGroup,
  FormRow,
  FormState,
} from '../../wizard/form/step.ts'
import { isEntryShown } from '../base/state/visible-entries.ts'
import { readLensPart } from '../../wizard/form/field-value.ts'

// Decides which parts of a form step are shown, and which fields differ from the chart defaults.
//
// A step consists of groups. A group consists of "field sets": rows, collapsible sections and table cells. A
// field set consists of "entries": fields and questions. Each of these parts may have a condition, `when`.

type ConditionalEntries = Pick<FormRow, 'entries' | 'when'>

/** The indexes of the entries of a field set that are shown; empty if its own condition fails. */
export function listShownEntryIndexes(fieldSet: ConditionalEntries, state: FormState): readonly number[] {
  if (failsCondition(fieldSet, state)) return []
  const shownIndexes: number[] = []
  for (const [index, entry] of fieldSet.entries.entries()) {
    if (isEntryShown(entry, state)) shownIndexes.push(index)
  }
  return shownIndexes
}

/** A part without a condition never fails. */
function failsCondition(part: ConditionalEntries | FieldGroup, { config, view }: FormState): boolean {
  return part.when?.(config, view) === false
}

export const isFieldSetShown = (fieldSet: ConditionalEntries, state: FormState): boolean =>
  listShownEntryIndexes(fieldSet, state).length > 0

export const isCellShown = (cell: FormTableCell | undefined, state: FormState): boolean =>
  cell !== undefined && isFieldSetShown(cell, state)

/** Checks whether any row or collapsible section of a group is shown. */
export const hasShownRows = (
  { rows = [], collapsibleSections = [] }: FieldGroup,
  state: FormState,
): boolean => [...rows, ...collapsibleSections].some((fieldSet) => isFieldSetShown(fieldSet, state))

export function isGroupShown(group: FieldGroup, state: FormState): boolean {
  if (failsCondition(group, state)) return false
  return hasContentBesidesRows(group, state) || hasShownRows(group, state)
}

function hasContentBesidesRows(group: FieldGroup, { config, view }: FormState): boolean {
  // This table lists the kinds of objects that are synced. It is pointless unless workloads are synced to the
  // host cluster.
  const isSyncedKindsTable = group.customComponent === 'synced'
  if (isSyncedKindsTable) return syncsWorkloadsToHost(config, view)
  // This component only adds to the row of its switch.
  if (group.customComponent === 'cloud-identity') return false
  return (group.customComponent ?? group.table ?? group.tabs) !== undefined
}

/** Returns the answer to a question that matches the chart defaults. */
export function findDefaultAnswer(question: QuestionEntry, state: FormState): string | null {
  const view = {
    effectiveValues: state.catalog.defaults,
    minimalOverrides: {},
    topology: deriveTopology(state.catalog.defaults, state.config.chart),
    manifests: state.view.manifests,
    installation: null,
  }
  return question.read({ ...state, view })
}

/** Whether an entry differs from the chart default. */
export function isEntryChanged(entry: StepEntry, state: FormState): boolean {
  const isQuestion = 'questionId' in entry
  if (isQuestion) return entry.read(state) !== findDefaultAnswer(entry, state)
  // The minimal overrides have a setting only if it differs from the chart default.
  const overriddenValue = getDottedValue(state.view.minimalOverrides, entry.path)
  if (!entry.lens) return overriddenValue !== undefined
  // A field with a lens edits only a part of the setting, such as one flag in a list of arguments. An
  // override that has only other flags does not change this field.
  const overriddenPart = readLensPart(entry, overriddenValue, state)
  const defaultPart = entry.lens.read(getDottedValue(state.catalog.defaults, entry.path))
  return !isSameJson(overriddenPart, defaultPart)
}
