import { create } from 'zustand'
import type { Path } from '../../../core/index.ts'
import { navigate } from './route.ts'
import { isNarrowScreen, openOutputTab } from '../state/output-view.ts'

// Lets any part of the page ask the output pane to scroll to a line or a setting, in the values file or in
// the manifests.

/** Each request is a new object, so that a request for the same target can be repeated. */
interface ScrollRequest {
  /** The path of a setting, or a line number that starts at 1. */
  readonly target: Path | number
}

const useScrollRequestStore = create<{ readonly request: ScrollRequest | null }>()(() => ({ request: null }))

/** The setting to scroll to when the Manifests tab opens; null for the default position. */
export const useRevealedSetting = create<{ readonly path: Path | null }>()(() => ({ path: null }))

/** Returns the last request to scroll in the values file; null before the first one. */
export const useValuesFileScrollRequest = (): ScrollRequest | null =>
  useScrollRequestStore((state) => state.request)

/** Scrolls to a setting or a line in the values file and, on narrow screens, switches to the output. */
export function revealInValuesFile(pathOrLine: Path | number): void {
  useScrollRequestStore.setState({ request: { target: pathOrLine } })
  openOutputTab('values')
  if (isNarrowScreen()) navigate('output')
}

export function revealInManifests(path: Path): void {
  useRevealedSetting.setState({ path })
  openOutputTab('manifests')
}
