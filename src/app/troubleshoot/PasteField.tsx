import { useEffect, useRef } from 'react'
import { getLanguageId } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { diagnoseFile, useDiagnosisState, setTypedDiagnosisText } from './diagnosis-state.ts'
import { messages } from './messages.ts'
import styles from './PasteField.module.css'

// The field on the Troubleshoot page that takes an error message, command output or a file.

/** Browsers need seconds to show a longer text in a field. */
const maxShownChars = 200_000

interface PasteFieldProps {
  readonly label: string
  readonly placeholder: string
  readonly value: string
  /** Id of a text that explains what to paste. */
  readonly describedBy: string
  readonly hasFocus?: boolean
  readonly rows?: number
  readonly onRead: (text: string) => void
}

/** Pasted text is diagnosed at once, typed text on request. */
export function PasteField(props: PasteFieldProps): React.JSX.Element {
  const { label, placeholder, value, describedBy, hasFocus = false, rows = 5, onRead } = props
  const { isDiagnosing, inputError } = useDiagnosisState()
  const field = useRef<HTMLTextAreaElement>(null)
  const isLong = value.length > maxShownChars
  useEffect(() => {
    if (hasFocus && !isLong) field.current?.focus()
  }, [hasFocus, isLong])
  // A very long text is diagnosed without being put into the field.
  const onPaste = (event: React.ClipboardEvent): void => {
    const text = event.clipboardData.getData('text/plain')
    if (text.length <= maxShownChars) return
    event.preventDefault()
    onRead(value === '' ? text : `${value}\n${text}`)
  }
  return (
    <>
      {isLong ? (
        <div className={styles['long']}>
          {messages.longText(value.length.toLocaleString(getLanguageId()))}
          <Button variant="link" onClick={() => setTypedDiagnosisText('')}>
            {messages.remove()}
          </Button>
        </div>
      ) : (
        <textarea
          ref={field}
          className={styles['field']}
          aria-label={label}
          aria-describedby={describedBy}
          placeholder={placeholder}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          rows={rows}
          value={value}
          onPaste={onPaste}
          onChange={({ target, nativeEvent }) => {
            // The input type is `insertFromPaste` or `insertFromDrop`, for example.
            const isPasted =
              'inputType' in nativeEvent && String(nativeEvent.inputType).startsWith('insertFrom')
            if (isPasted) onRead(target.value)
            else setTypedDiagnosisText(target.value)
          }}
        />
      )}
      <div className={styles['below']}>
        {value.trim() !== '' && !isDiagnosing && !inputError && (
          <Button onClick={() => onRead(value)}>{messages.find()}</Button>
        )}
        <FileButton />
        <output>
          {isDiagnosing && <span className={styles['reading']}>{messages.reading()}</span>}
          {inputError && <VerdictLine tone="error">{messages.problems[inputError]()}</VerdictLine>}
        </output>
      </div>
    </>
  )
}

function FileButton(): React.JSX.Element {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={messages.chooseFile()}
        onChange={({ target }) => {
          const [file] = target.files ?? []
          if (file) void diagnoseFile(file)
          // Clear the input, so that choosing the same file again fires another event.
          target.value = ''
        }}
      />
      <Button variant="link" onClick={() => input.current?.click()}>
        {messages.chooseFile()}
      </Button>
    </>
  )
}
