import { useSyncExternalStore } from 'react'
import { create } from 'zustand'
import { readSessionStorage, writeSessionStorage } from '../base/state/storage.ts'

const storageKey = 'vcluster-wizard.picture'

/** `folded` or `open`; null until the user chooses. */
const useChoice = create<string | null>()(() => readSessionStorage(storageKey))

/** The style sheets use the same height until this code has loaded. */
const queryShortWindow = (): MediaQueryList => window.matchMedia('(max-height: 719px)')

function subscribeToHeight(listener: () => void): () => void {
  const query = queryShortWindow()
  query.addEventListener('change', listener)
  return () => query.removeEventListener('change', listener)
}

/** Undefined in the prerendered page, which does not know the window. */
export function useIsPictureFolded(): boolean | undefined {
  const choice = useChoice()
  const isWindowShort = useSyncExternalStore(
    subscribeToHeight,
    () => queryShortWindow().matches,
    () => undefined,
  )
  return choice === null ? isWindowShort : choice === 'folded'
}

export function setPictureFolded(isFolded: boolean): void {
  const choice = isFolded ? 'folded' : 'open'
  writeSessionStorage(storageKey, choice)
  useChoice.setState(choice)
}
