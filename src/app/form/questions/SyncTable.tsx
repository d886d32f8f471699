import { useMemo } from 'react'
import { t } from '../../../i18n/index.ts'
import type {
  FormTableRow,
  FormTable,
  FormState,
  FieldGroup,
  CollapsibleSection,
} from '../../../wizard/form/step.ts'
import {
  buildSyncedKindsTable,
  syncedKindsTableTitles,
} from '../../../wizard/steps/workloads/synced-kinds.ts'
import { useWizard } from '../../base/state/store.ts'
import { CollapsibleFields } from '../CollapsibleFields.tsx'
import styles from './SyncTable.module.css'

// A collapsible table with a switch for every Kubernetes kind that the chart can sync between the virtual
// cluster and the host cluster.

export function SyncTable({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  const section = useMemo(() => wrapInSection(buildSyncedKindsTable(catalog)), [catalog])
  return (
    <CollapsibleFields
      group={group}
      section={section}
      tableClassName={styles['table']}
      shouldOpenIfChanged={false}
    />
  )
}

/** Wraps the table in a collapsible section, whose summary counts the kinds that are synced. */
function wrapInSection(kindsTable: FormTable): CollapsibleSection {
  return {
    title: syncedKindsTableTitles.title,
    table: kindsTable,
    entries: [],
    summarise: (config, view, catalog) => {
      const syncedCount = kindsTable.rows.filter((row) => isKindSynced(row, { config, view, catalog })).length
      return syncedCount === 1 ? t`1 kind` : t`${syncedCount} kinds`
    },
  }
}

/** A row has a switch for each direction of the sync. Each is a question with the answers `on` and `off`. */
function isKindSynced(kindRow: FormTableRow, state: FormState): boolean {
  const entries = Object.values(kindRow.cells).flatMap((cell) => cell.entries)
  return entries.some((entry) => {
    const isQuestion = 'questionId' in entry
    return isQuestion && entry.read(state) === 'on'
  })
}
