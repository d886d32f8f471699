import { useEffect } from 'react'
import { create } from 'zustand'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import type { DeliveryKind } from '../../wizard/delivery/request.ts'
import { actionMessages as messages } from './messages.ts'

// The Copy and Download buttons above the output tabs. The visible tab registers its text with
// `useCopyableText`.

type TextGetter = (() => string) | null

const store = create<{ readonly text: TextGetter; readonly onSave?: (() => void) | undefined }>()(() => ({
  text: null,
}))

/**
 * Registers the text of a pane with the Copy and Download buttons, which are rendered before any pane is
 * loaded.
 * @param text returns the text; null disables both buttons
 * @param onSave replaces the default download
 */
export function useCopyableText(text: TextGetter, onSave?: () => void): void {
  useEffect(() => {
    store.setState({ text, onSave })
    return () => store.setState({ text: null })
  }, [text, onSave])
}

interface FileActionsProps {
  /** Follows the words "Copy" and "Download" for screen readers. */
  readonly name: string
  readonly parcel: DeliveryKind
}

/**
 * The Copy and Download buttons for the visible tab. A download asks first if the file has secrets or errors.
 */
export function FileActions({ name, parcel }: FileActionsProps): React.JSX.Element {
  const { text, onSave } = store()
  const save = (): void =>
    void import('../export/save.ts').then((module) => module.downloadParcel(parcel), reportLoadFailure)
  return (
    <>
      <CopyButton getText={() => text?.() ?? ''} contentName={name} variant="plain" disabled={!text} />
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
