import { useId } from 'react'
import { Panel } from '../../ui/Panel.tsx'
import styles from './RadioRows.module.css'

export interface RadioRow {
  readonly id: string
  readonly title: string
  readonly help: string
  readonly isDisabled?: boolean
  /** Consecutive rows with the same section title share one heading. */
  readonly section?: string
}

interface RadioRowsProps {
  readonly label: string
  /** The ID by which links and findings locate this question. */
  readonly anchor: string
  readonly rows: readonly RadioRow[]
  readonly chosen: string | null
  readonly onChoose: (id: string) => void
  /** Notes, findings and follow-up fields. They are shown below the list, so that its size never changes. */
  readonly children: React.ReactNode
}

/** Radio buttons for a question whose answers need a line of explanation each. */
export function RadioRows(props: RadioRowsProps): React.JSX.Element {
  const { label, rows, children } = props
  const radioGroupName = useId()
  return (
    <div data-path={props.anchor}>
      <Panel role="radiogroup" aria-label={label}>
        {rows.map((row, index) => {
          const previousRow = rows[index - 1]
          const startsSection = row.section !== undefined && row.section !== previousRow?.section
          return (
            <div key={row.id} className={styles['row']}>
              {startsSection && <h3>{row.section}</h3>}
              <label>
                <input
                  type="radio"
                  name={radioGroupName}
                  value={row.id}
                  checked={row.id === props.chosen}
                  disabled={row.isDisabled}
                  onChange={() => props.onChoose(row.id)}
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
