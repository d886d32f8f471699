import { useMemo, useSyncExternalStore } from 'react'
import { type Path, parseValuesPath } from '../../core/index.ts'
import { readCurrentRoute, subscribeToNavigation } from '../base/routing/route.ts'

// Reads the selected setting from an address such as `#settings/sync.toHost`.

export type SettingSelection =
  | { readonly kind: 'none' }
  | { readonly kind: 'path'; readonly path: Path }
  /** The address has a text that cannot be parsed as a path. */
  | { readonly kind: 'invalid'; readonly text: string }

/** Matches an address without its `#`, such as `settings/sync.toHost`. */
const settingAddressPattern = /^settings\/(?<encodedPath>.+)$/

/** Returns the same object as long as the address does not change. */
export function useSettingSelection(): SettingSelection {
  const encodedPath = useSyncExternalStore(subscribeToNavigation, readEncodedPath)
  return useMemo(() => parseSelection(encodedPath), [encodedPath])
}

function readEncodedPath(): string {
  return settingAddressPattern.exec(readCurrentRoute())?.groups?.['encodedPath'] ?? ''
}

function parseSelection(encodedPath: string): SettingSelection {
  if (encodedPath === '') return { kind: 'none' }
  const pathText = decodeOrNull(encodedPath)
  if (pathText === null) return { kind: 'invalid', text: encodedPath }
  const path = parseValuesPath(pathText)
  return path ? { kind: 'path', path } : { kind: 'invalid', text: pathText }
}

function decodeOrNull(encodedText: string): string | null {
  try {
    return decodeURIComponent(encodedText)
  } catch {
    // The address was cut off inside an encoded character.
    return null
  }
}
