import { useValuesText } from '../base/state/store.ts'
import styles from './FirstValues.module.css'
import { PlainText } from './PlainText.tsx'

/** Shows the values file as plain text until the values editor has loaded. */
export function ValuesEditorPlaceholder(): React.JSX.Element {
  return (
    <div className={styles['text']}>
      <PlainText label="values.yaml" text={useValuesText()} />
    </div>
  )
}
