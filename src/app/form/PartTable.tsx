import { useMemo, useState, useSyncExternalStore } from 'react'
import { translate } from '../../i18n/index.ts'
import { PartsRow, PartsTable, type PartsColumn } from '../../ui/DataTable.tsx'
import { hasFields } from '../../wizard/steps/pages.ts'
import type { ComponentRow, ComponentTable, Summariser } from '../../wizard/form/step.ts'
import { useDeepSelector, useWizard, type WizardState } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import styles from './PartTable.module.css'
import { FormFrame, isCellShown } from './shown.ts'

const isRowShown = (row: ComponentRow, { config, view }: WizardState): boolean =>
  row.when?.(config, view) !== false

/** In such a window, the table is at most 499 px wide, and its rows are blocks. */
const phone = '(max-width: 533px)'
const isPhone = (): boolean => matchMedia(phone).matches
function watchWidth(onChange: () => void): () => void {
  const query = matchMedia(phone)
  query.addEventListener('change', onChange)
  return () => query.removeEventListener('change', onChange)
}

interface PartTableProps {
  readonly caption: string
  readonly table: ComponentTable
}

/** A table of controls. Components and columns that the configuration does not have are omitted. */
export function PartTable({ caption, table }: PartTableProps): React.JSX.Element {
  const shown = useDeepSelector((state) => {
    const rows = table.rows.filter((row) => isRowShown(row, state))
    const columns = table.columns.filter(({ id }) => rows.some(({ cells }) => isCellShown(cells[id], state)))
    return { rows: rows.map(({ id }) => id), columns }
  })
  const [helpLine, setHelpLine] = useState<HTMLElement | null>(null)
  const columns = shown.columns.map(({ id, title, note, narrow }) => ({
    id,
    narrow,
    title: translate(title),
    note: note && translate(note),
  }))
  return (
    <>
      <PartsTable caption={translate(caption)} part={translate(table.rowTitle)} columns={columns}>
        {table.rows
          .filter(({ id }) => shown.rows.includes(id))
          .map((row) => (
            <PartRow key={row.id} row={row} columns={columns} helpLine={helpLine} />
          ))}
      </PartsTable>
      <p ref={setHelpLine} className={styles['help']} />
    </>
  )
}

interface PartRowProps {
  readonly row: ComponentRow
  readonly columns: readonly PartsColumn[]
  readonly helpLine: HTMLElement | null
}

/** A component. Its fields put their errors and findings into the full-width row below. */
function PartRow({ row, columns, helpLine }: PartRowProps): React.JSX.Element {
  const note = useWizard(({ config, view }) => row.note?.(config, view) ?? null)
  const shown = useDeepSelector((state) =>
    Object.keys(row.cells).filter((id) => isCellShown(row.cells[id], state)),
  )
  const [below, setBelow] = useState<HTMLElement | null>(null)
  const [belowMain, setBelowMain] = useState<HTMLElement | null>(null)
  const isBlock = useSyncExternalStore(watchWidth, isPhone)
  const title = translate(row.title)
  const frames = useMemo(() => {
    const frameOf = (place: HTMLElement | null) => ({
      cell: { row: title, below: place, helpLine },
      note: null,
    })
    return { main: frameOf(belowMain ?? below), other: frameOf(below) }
  }, [title, below, belowMain, helpLine])
  const cells = columns.flatMap(({ id, narrow }) => {
    const cell = row.cells[id]
    if (!cell || !shown.includes(id)) return []
    const content = (
      <FormFrame key={id} value={narrow === 'main' ? frames.main : frames.other}>
        {hasFields(cell) ? <Entries entries={cell.entries} /> : <Words summarise={cell} />}
      </FormFrame>
    )
    return [[id, content] as const]
  })
  return (
    <PartsRow
      id={row.id}
      columns={columns}
      title={title}
      note={note}
      cells={Object.fromEntries(cells)}
      belowRef={setBelow}
      belowMainRef={isBlock ? setBelowMain : undefined}
    />
  )
}

const Words = ({ summarise }: { readonly summarise: Summariser }): string =>
  useWizard(({ config, view, catalog }) => summarise(config, view, catalog))
