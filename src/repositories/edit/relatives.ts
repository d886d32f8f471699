import { replaceName } from '../../core/cluster/assumptions/fleet.ts'
import {
  applyEdit,
  equals,
  get,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  type Release,
  toEdit,
} from '../../core/index.ts'
import { clusterFiles } from '../evaluate/found-cluster.ts'
import { type FileLine, getTraced } from '../evaluate/traced.ts'
import type { OpenedCluster } from '../upgrades/open-clusters.ts'

const pathsOf = ({ found }: OpenedCluster): readonly string[] =>
  found ? [...clusterFiles(found), ...(found.chain ?? []).slice(0, 1).map(({ file }) => file)] : []

/** `cluster`, followed by its relatives: the other installed virtual clusters of the same tool that share a file with it. */
export function relativesOf(
  clusters: readonly OpenedCluster[],
  cluster: OpenedCluster,
): readonly OpenedCluster[] {
  const own = new Set(pathsOf(cluster))
  const isRelated = (other: OpenedCluster): boolean =>
    other !== cluster &&
    other.isInstalled !== false &&
    other.found?.tool === cluster.found?.tool &&
    pathsOf(other).some((path) => own.has(path))
  return [cluster, ...clusters.filter(isRelated)]
}

/** Adapts a value from the release `from` to the release `to`: `release: red` in a selector becomes `release: blue`. */
function renamed(value: Json | undefined, from: Release, to: Release): Json | undefined {
  // A name such as "prod" may also be the name of a storage class, so a value that is only that name is left alone.
  if (value === undefined || value === from.name) return value
  const rename = (text: string): string =>
    text
      .split(from.namespace)
      .map((part) => replaceName(part, from.name, to.name))
      .join(to.namespace)
  const inText = (key: string, text: string): string => {
    if (text === from.name) return key === 'release' ? to.name : text
    return text.includes(`.${from.namespace}`) ? rename(text) : text
  }
  return JSON.parse(JSON.stringify(value), (key, inner: Json) =>
    typeof inner === 'string' ? inText(key, inner) : inner,
  ) as Json
}

/** A virtual cluster that takes part in a change. */
export interface Relative {
  readonly cluster: OpenedCluster
  readonly release: Release
}

const lineOf = ({ found }: OpenedCluster, path: Path): FileLine | undefined =>
  getTraced(found?.values, path)?.at

/**
 * The values of a relative (the last parameter) after the `changes` that the user has made for the first virtual cluster. As with an edit
 * of the shared file, a setting that the relative overrides for itself stays.
 */
export function followChanges(
  changes: readonly PathChange[],
  [first, ...others]: readonly Relative[],
  { cluster, release }: Relative,
): JsonObject {
  const { values } = cluster.input
  if (!first) return values
  const hasOwn = ({ path, before }: PathChange): boolean => {
    const [value, at] = [get(values, path), lineOf(cluster, path)]
    if (!at || equals(value, renamed(before, first.release, release)) || equals(value, before)) return false
    return (
      Array.isArray(value) ||
      ![first, ...others].some(
        (other) =>
          other.cluster !== cluster &&
          other.cluster.found &&
          clusterFiles(other.cluster.found).includes(at.file),
      )
    )
  }
  return changes
    .filter((change) => !hasOwn(change))
    .map(({ path, after }) => toEdit({ path, after: renamed(after, first.release, release) }))
    .reduce(applyEdit, values)
}
