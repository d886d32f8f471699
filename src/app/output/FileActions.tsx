import { useEffect } from 'react'
import { create } from 'zustand'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import type { Parcel } from '../../wizard/delivery/request.ts'
import { actionMessages as messages } from './messages.ts'

type Text = (() => string) | null

const store = create<{ readonly text: Text; readonly onSave?: (() => void) | undefined }>()(() => ({
  text: null,
}))

/**
 * Offers the text of a pane to Copy and Download, which are on the page before any pane is loaded. Null if it has none.
 * @param onSave replaces the download of the parcel
 */
export function useOffer(text: Text, onSave?: () => void): void {
  useEffect(() => {
    store.setState({ text, onSave })
    return () => store.setState({ text: null })
  }, [text, onSave])
}

interface FileActionsProps {
  /** Follows the words "Copy" and "Download" for screen readers. */
  readonly name: string
  readonly parcel: Parcel
}

/** Copies or downloads the tab in sight. A download asks first if the file has secrets or errors. */
export function FileActions({ name, parcel }: FileActionsProps): React.JSX.Element {
  const { text, onSave } = store()
  const save = (): void =>
    void import('../export/save.ts').then((module) => module.save(parcel), reportLoadFailure)
  return (
    <>
      <CopyButton text={() => text?.() ?? ''} what={name} variant="plain" disabled={!text} />
      <Button
        size="small"
        aria-label={messages.downloadNamed(name)}
        disabled={!text}
        onClick={onSave ?? save}
      >
        {messages.download()}
      </Button>
    </>
  )
}
