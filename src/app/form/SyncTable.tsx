import { useMemo } from 'react'
import { t } from '../../i18n/index.ts'
import { hasFields } from '../../wizard/steps/pages.ts'
import type { ComponentRow, FieldGroup, FieldSet, StepEntry } from '../../wizard/form/step.ts'
import { syncedTable, syncedWords } from '../../wizard/steps/workloads/synced-kinds.ts'
import { useWizard } from '../base/state/store.ts'
import { PartTable } from './PartTable.tsx'
import { FoldRow } from './Questions.tsx'
import styles from './SyncTable.module.css'

const entriesOf = ({ cells }: ComponentRow): readonly StepEntry[] =>
  Object.values(cells).flatMap((cell) => (hasFields(cell) ? cell.entries : []))

/** Counts the kinds that are switched on in any direction. */
const foldOf = (rows: readonly ComponentRow[]): FieldSet => ({
  title: syncedWords.title,
  entries: rows.flatMap(entriesOf),
  summarise: (config, view, catalog) => {
    const isOn = (entry: StepEntry): boolean =>
      'choice' in entry && entry.read({ config, view, catalog }) === 'on'
    const count = rows.filter((row) => entriesOf(row).some(isOn)).length
    return count === 1 ? t`1 kind` : t`${count} kinds`
  },
})

/** A fold with every kind that the chart can sync. */
export function SyncTable({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  const table = useMemo(() => syncedTable(catalog), [catalog])
  const fold = useMemo(() => foldOf(table.rows), [table])
  return (
    <FoldRow group={group} fold={fold}>
      <div className={styles['table']}>
        <PartTable caption={syncedWords.title} table={table} />
      </div>
    </FoldRow>
  )
}
