import type { Catalog } from '../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../core/chart/catalog/load-catalog.ts'
import { getVersionOfChart } from '../core/chart/releases/resolve-version.ts'
import { read, splitDottedPath } from '../core/text/values/tree.ts'

// What a bare minor version stands for, so that the next patch release changes no test.

/** Returns the newest built-in release of a minor version, such as `0.24.2` for `0.24`. */
export const newestOf = getVersionOfChart

/** Replaces each `0.24.x` in an expected text by the newest release. */
export const withNewest = (text: string): string =>
  text.replaceAll(/(0\.\d+)\.x\b/g, (_, minor: string) => newestOf(minor))

export function listVersionsOf({ chartVersion, defaults }: Catalog) {
  const readTag = (path: string) => read.string(defaults, splitDottedPath(`controlPlane.${path}.image.tag`))
  return {
    release: chartVersion,
    kubernetes: readTag('distro.k8s'),
    etcd: readTag('backingStore.etcd.deploy.statefulSet'),
  }
}

/** The version and the default image tags of the newest built-in release. */
export async function loadNewestVersions(minor: string) {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no chart ${minor}`)
  return listVersionsOf(catalog)
}
