import { useMemo } from 'react'
import { t } from '../../i18n/index.ts'
import type {
  FormTableRow,
  FormTable,
  FieldGroup,
  CollapsibleSection,
  StepEntry,
} from '../../wizard/form/step.ts'
import { buildSyncedTable, syncedTableTitles } from '../../wizard/steps/workloads/synced-kinds.ts'
import { useWizard } from '../base/state/store.ts'
import { FoldRow } from './Questions.tsx'
import styles from './SyncTable.module.css'

// A collapsible table with a switch for every Kubernetes kind that the chart can sync between the virtual
// cluster and the host cluster.

const listRowEntries = ({ cells }: FormTableRow): readonly StepEntry[] =>
  Object.values(cells).flatMap((cell) => cell.entries)

/**
 * Wraps the table in a collapsible section, whose summary counts the kinds that are synced in any direction.
 */
const buildSyncFold = (table: FormTable): CollapsibleSection => ({
  title: syncedTableTitles.title,
  table,
  entries: [],
  summarise: (config, view, catalog) => {
    // Each switch is a question (`choice`) with the answers `on` and `off`.
    const isOn = (entry: StepEntry): boolean =>
      'questionId' in entry && entry.read({ config, view, catalog }) === 'on'
    const count = table.rows.filter((row) => listRowEntries(row).some(isOn)).length
    return count === 1 ? t`1 kind` : t`${count} kinds`
  },
})

export function SyncTable({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  const fold = useMemo(() => buildSyncFold(buildSyncedTable(catalog)), [catalog])
  return <FoldRow group={group} fold={fold} className={styles['table']} opensIfSet={false} />
}
