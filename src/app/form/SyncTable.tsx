import { useMemo } from 'react'
import { t } from '../../i18n/index.ts'
import type { ComponentRow, ComponentTable, FieldGroup, FoldSet, StepEntry } from '../../wizard/form/step.ts'
import { syncedTable, syncedWords } from '../../wizard/steps/workloads/synced-kinds.ts'
import { useWizard } from '../base/state/store.ts'
import { FoldRow } from './Questions.tsx'
import styles from './SyncTable.module.css'

const entriesOf = ({ cells }: ComponentRow): readonly StepEntry[] =>
  Object.values(cells).flatMap((cell) => cell.entries)

/** Counts the kinds that are switched on in any direction. */
const foldOf = (table: ComponentTable): FoldSet => ({
  title: syncedWords.title,
  table,
  entries: [],
  summarise: (config, view, catalog) => {
    const isOn = (entry: StepEntry): boolean =>
      'choice' in entry && entry.read({ config, view, catalog }) === 'on'
    const count = table.rows.filter((row) => entriesOf(row).some(isOn)).length
    return count === 1 ? t`1 kind` : t`${count} kinds`
  },
})

/** A fold with every kind that the chart can sync. */
export function SyncTable({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  const fold = useMemo(() => foldOf(syncedTable(catalog)), [catalog])
  return <FoldRow group={group} fold={fold} className={styles['table']} opensIfSet={false} />
}
