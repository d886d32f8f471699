import { type Path } from '../../text/json.ts'
import { type PathTreeNode, findDataAtPath, buildPathTree } from '../../text/values/pattern-tree.ts'

// Loads the settings of all chart versions. The lifetime of a setting is the range of minor versions that
// have it.

/**
 * Settings that vCluster Platform reads but no schema lists, each with its first and last minor version.
 * Source: loft-sh/vcluster config/config.go@v0.26.0 and config/warnings.go.
 */
const undocumentedSettings: Readonly<Record<string, readonly string[]>> = {
  'external.platform.autoDelete': ['0.20', '0.31'],
  'external.platform.autoSleep': ['0.20', '0.31'],
  'external.platform.autoSnapshot': ['0.20', '0.31'],
}

// Its lifetime ends within a minor version, so the tree lacks it.
export { settingRemovedInPatch } from '../facts/patch-settings.ts'

/** The minor versions that have a setting. `last` is null if the newest one still has it. */
export interface Lifetime {
  readonly first: string
  readonly last: string | null
}

/**
 * Loads every setting and section of all chart versions with its lifetime. In the paths, `[]` stands for a
 * list item and `*` for a key that the user chooses.
 */
export async function loadSettingLifetimes(): Promise<ReturnType<typeof parseSettingLifetimes>> {
  return parseSettingLifetimes((await import('./lifetimes.json')).default)
}

export function parseSettingLifetimes(
  storedSettings: Readonly<Record<string, readonly string[]>>,
): readonly (readonly [path: string, lifetime: Lifetime])[] {
  const minorsByPath: Readonly<Record<string, readonly string[]>> = {
    ...undocumentedSettings,
    ...storedSettings,
  }
  const lifetimes: (readonly [string, Lifetime])[] = []
  for (const [path, [first, last = null]] of Object.entries(minorsByPath)) {
    if (first !== undefined) lifetimes.push([path, { first, last }])
  }
  return lifetimes
}

/** A node in the tree of the settings of all chart versions. Its data is the lifetime of its setting. */
export type KnownSettingsTree = PathTreeNode<Lifetime>

let cachedTree: Promise<KnownSettingsTree> | undefined

/** Loads the settings of all chart versions as a tree, once. */
export const loadKnownSettingsTree = (): Promise<KnownSettingsTree> =>
  (cachedTree ??= loadSettingLifetimes().then(buildPathTree))

/** Loads a lookup of when a setting was added and removed; it returns null for a path that never existed. */
export async function loadLifetimeLookup(): Promise<(path: Path) => Lifetime | null> {
  const tree = await loadKnownSettingsTree()
  return (path) => findDataAtPath(tree, path)
}
