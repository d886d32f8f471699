import { useEffect, useEffectEvent } from 'react'

interface CopiedText {
  readonly text: string
  readonly getCopyOfAll?: (() => string) | undefined
}

/** Selections differ in their line ends, and one made with the mouse lacks the last. */
const removeWhitespace = (text: string): string => text.replaceAll(/\s/g, '')

/** Replaces what is copied if the selection has the whole text. */
export function useCopyOfAll({ text, getCopyOfAll }: CopiedText, readSelection: () => string): void {
  const handleCopy = useEffectEvent((event: ClipboardEvent): void => {
    if (!getCopyOfAll || !removeWhitespace(readSelection()).includes(removeWhitespace(text))) return
    event.clipboardData?.setData('text/plain', getCopyOfAll())
    event.preventDefault()
    // Monaco would write the text as shown.
    event.stopPropagation()
  })
  useEffect(() => {
    const listener = (event: ClipboardEvent): void => handleCopy(event)
    document.addEventListener('copy', listener, { capture: true })
    return () => document.removeEventListener('copy', listener, { capture: true })
  }, [])
}
