import { useId } from 'react'
import { Panel } from '../../../ui/Panel.tsx'
import styles from './RadioRows.module.css'

export interface RadioRow {
  readonly id: string
  readonly title: string
  readonly help: string
  readonly isDisabled?: boolean
  /** Consecutive rows with the same section title share one heading. */
  readonly sectionTitle?: string
}

interface RadioRowsProps {
  readonly label: string
  /** The ID by which links and findings locate this question. */
  readonly dataPath: string
  readonly rows: readonly RadioRow[]
  readonly selectedId: string | null
  readonly onSelect: (id: string) => void
  /** Notes, findings and follow-up fields. They are shown below the list, so that its size never changes. */
  readonly children: React.ReactNode
}

/** Radio buttons for a question whose answers need a line of explanation each. */
export function RadioRows(props: RadioRowsProps): React.JSX.Element {
  const { label, rows, children } = props
  const radioGroupName = useId()
  return (
    <div data-path={props.dataPath}>
      <Panel role="radiogroup" aria-label={label}>
        {rows.map((row, index) => {
          const previousRow = rows[index - 1]
          const startsSection =
            row.sectionTitle !== undefined && row.sectionTitle !== previousRow?.sectionTitle
          return (
            <div key={row.id} className={styles['row']}>
              {startsSection && <h3>{row.sectionTitle}</h3>}
              <label>
                <input
                  type="radio"
                  name={radioGroupName}
                  value={row.id}
                  checked={row.id === props.selectedId}
                  disabled={row.isDisabled}
                  onChange={() => props.onSelect(row.id)}
                />
                <span>
                  {row.title} <small>{row.help}</small>
                </span>
              </label>
            </div>
          )
        })}
      </Panel>
      <div className={styles['below']}>{children}</div>
    </div>
  )
}
