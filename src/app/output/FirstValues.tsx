import { busyPlaceholder } from '../base/loading/lazy-component.tsx'
import { useValuesText } from '../base/state/store.ts'
import styles from './FirstValues.module.css'
import { PlainLine, splitLines } from './PlainLine.tsx'
import textStyles from './PlainText.module.css'

/** Shows the values file as plain text until the values editor has loaded. */
export function ValuesEditorPlaceholder(): React.JSX.Element {
  const text = useValuesText()
  if (text === '') return busyPlaceholder
  const lines = splitLines(text).map((line, index) => ({ text: line, lineNumber: index + 1 }))
  return (
    <div className={styles['text']}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll. */}
      <section className={textStyles['frame']} aria-label="values.yaml" tabIndex={0}>
        <pre className={textStyles['text']} data-testid="plain-text">
          {lines.map((line) => (
            <PlainLine key={line.lineNumber} {...line} />
          ))}
        </pre>
      </section>
    </div>
  )
}
