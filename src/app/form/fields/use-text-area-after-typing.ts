import { useLayoutEffect, useState } from 'react'
import { deferDuringClick } from '../../base/loading/defer-during-click.ts'
import type { TextAreaKind } from './control-kind.ts'

// A form control is replaced by a text area if the value is too complex for it. This hook delays that change,
// and the change back, while the user is typing.

/**
 * Returns the text area to show now, or null for the usual control. It follows `neededTextArea` as soon as
 * that does not disturb the user.
 */
export function useTextAreaAfterTyping(
  neededTextArea: TextAreaKind | null,
  controlId: string,
): TextAreaKind | null {
  const [shownTextArea, setShownTextArea] = useState(neededTextArea)
  useLayoutEffect(() => {
    if (shownTextArea === neededTextArea) return undefined
    let isCancelled = false
    const changeUnlessTyping = (): void => {
      if (!isCancelled && !shouldDelayChange(neededTextArea, controlId)) setShownTextArea(neededTextArea)
    }
    // A change during a click could move the clicked element away, so wait until the click has ended. The
    // timeout lets the next element get the focus first.
    const handleFocusOut = (): void => deferDuringClick(() => setTimeout(changeUnlessTyping, 0))
    changeUnlessTyping()
    document.addEventListener('focusout', handleFocusOut)
    return () => {
      isCancelled = true
      document.removeEventListener('focusout', handleFocusOut)
    }
  }, [shownTextArea, neededTextArea, controlId])
  return shownTextArea
}

function shouldDelayChange(neededTextArea: TextAreaKind | null, controlId: string): boolean {
  // A text area must not be replaced under the cursor.
  const isReturningToUsualControl = neededTextArea === null
  if (isReturningToUsualControl) return isFocusInField(controlId)
  // In the editor for the values file, a value may look complex only because it is half typed.
  return isFocusInValuesEditor()
}

function isFocusInField(controlId: string): boolean {
  const fieldElement = document.getElementById(controlId)?.closest('[data-path]')
  return fieldElement?.contains(document.activeElement) ?? false
}

function isFocusInValuesEditor(): boolean {
  return Boolean(document.activeElement?.closest('[data-values-editor]'))
}
