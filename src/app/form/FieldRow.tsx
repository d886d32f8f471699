import { lazy, memo, Suspense, useId, useMemo } from 'react'
import { type ChartSetting, getAtPath } from '../../core/index.ts'
import { buildFieldIds } from '../../ui/Field.tsx'
import { getEntryElementId } from '../../wizard/steps/field-index.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { lookUpDottedSetting } from '../base/text/setting-facts.ts'
import { useWizard } from '../base/state/store.ts'
import { chooseFallbackBox, type ControlKind, chooseControlKind } from './control-kind.ts'
import {
  CheckField,
  StepperField,
  type ControlProps,
  LinesField,
  OptionField,
  SwitchField,
  TextField,
} from './controls.tsx'
import styles from './FieldRow.module.css'
import { RowsField } from './RowsField.tsx'
import { useFallbackBox } from './use-box.ts'

// Chooses the control for a setting, such as a switch or a text field, from its type in the chart's schema
// (`facts`). A value that is too complex for that control gets a text area instead.

/** Loads the YAML parser, which the first step does not need. */
const YamlField = lazy(() => import('./YamlField.tsx'))

const controlsByKind: Readonly<Record<ControlKind, React.ComponentType<ControlProps>>> = {
  switch: SwitchField,
  options: OptionField,
  text: TextField,
  stepper: StepperField,
  lines: LinesField,
  checks: CheckField,
  rows: RowsField,
  yaml: YamlField,
}

export interface FieldRowProps {
  readonly entry: FieldEntry
  /** Needed for paths whose keys contain dots, which a dotted path cannot express. */
  readonly facts?: ChartSetting
}

/** Renders nothing if the selected chart lacks the setting. */
export const FieldRow = memo(function FieldRow({
  entry,
  facts: providedFacts,
}: FieldRowProps): React.JSX.Element | null {
  const catalog = useWizard((state) => state.catalog)
  const schemaFacts = providedFacts ?? lookUpDottedSetting(catalog, entry.path)
  // Inside a free-form map, the schema has no types, so only the example tells a list from text.
  const isList = schemaFacts?.type === 'any' && entry.example?.startsWith('- ')
  const facts = useMemo(
    (): ChartSetting | null => (isList ? { ...schemaFacts, type: 'array' } : schemaFacts),
    [isList, schemaFacts],
  )
  return facts && <Row key={getEntryElementId(entry)} entry={entry} facts={facts} />
})

function Row({
  entry,
  facts,
}: {
  readonly entry: FieldEntry
  readonly facts: ChartSetting
}): React.JSX.Element {
  const id = useId()
  const defaultKind = chooseControlKind(facts, entry)
  // A field with a lens edits only a part of the value, and always keeps its control. `minimal` has the
  // user's values.
  const neededBox = useWizard(({ view }) =>
    entry.lens ? null : chooseFallbackBox(defaultKind, facts, getAtPath(view.minimalOverrides, facts.path)),
  )
  const kind = useFallbackBox(neededBox, id) ?? defaultKind
  const ids = useMemo(() => buildFieldIds(id), [id])
  const Control = controlsByKind[kind]
  return (
    <Suspense fallback={<div className={styles['loading']} aria-busy="true" />}>
      <Control key={kind} entry={entry} facts={facts} ids={ids} />
    </Suspense>
  )
}
