import { create } from 'zustand'
import { t } from '../../../i18n/index.ts'
import { readLocalStorage, writeLocalStorage } from '../state/storage.ts'
import styles from './ReaderMode.module.css'

// The editor exposes its lines only if it knows of a screen reader. A page cannot detect one, so its user
// says so once.

const storageKey = 'vcluster-wizard.screen-reader'

export const useReaderMode = create<boolean>()(() => readLocalStorage(storageKey) === 'on')

function setReaderMode(isOn: boolean): void {
  writeLocalStorage(storageKey, isOn ? 'on' : 'off')
  useReaderMode.setState(isOn)
}

/** Put it before an editor, inside the element that positions that editor. */
export function ReaderModeButton(): React.JSX.Element {
  const isOn = useReaderMode()
  return (
    <button
      type="button"
      className={styles['toggle']}
      aria-pressed={isOn}
      onClick={() => setReaderMode(!isOn)}
    >
      {t`Screen reader mode`}
    </button>
  )
}
