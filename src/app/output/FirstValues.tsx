import { useValuesText } from '../base/state/store.ts'
import styles from './FirstValues.module.css'
import { PlainText } from './PlainText.tsx'

/** Plain text shown until the values editor is loaded. */
export function FirstValues(): React.JSX.Element {
  return (
    <div className={styles['text']}>
      <PlainText label="values.yaml" text={useValuesText()} />
    </div>
  )
}
