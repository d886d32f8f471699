import type { ImportResult } from '../../exchange/import/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { type FoundCluster, leavesOf, plainJson } from '../../exchange/repository/index.ts'
import { groupBy } from '../../text/values/group-by.ts'
import { equals } from '../../text/values/tree.ts'
import type { NamedFile } from './identify.ts'
import { type Identity, type IdentityChange, identityChanges, releaseIdentityOf } from './identity.ts'
import { importFound } from './import-found.ts'
import { type Fault, faultsIn, clusterFiles, evaluateFiles, openSingleFiles } from './open-clusters.ts'

/** A virtual cluster in one of two versions of a repository. */
export interface ClusterState {
  readonly name: string
  readonly namespace: string | null
  readonly identity: Identity
  readonly file: NamedFile
  /** Whether this file alone determines its name, version and values. */
  readonly isOneFile: boolean
  /** An exact version or a range. */
  readonly version: string | null
  readonly values: JsonObject
  /** Encrypted texts that it uses, by name. */
  readonly sealed: ReadonlyMap<string, string>
  /** Reads it like a single file. */
  readonly open: () => Promise<ImportResult>
}

/** A virtual cluster that a change of the repository affects. One of both states is null if it is added or removed. */
export interface ClusterDifference {
  readonly before: ClusterState | null
  readonly after: ClusterState | null
  /** Encrypted texts that change. Nobody can tell what they change. */
  readonly missing: readonly string[]
  /** Of a removed one: how the virtual cluster that replaces it differs. */
  readonly identity: readonly IdentityChange[]
}

export interface RepositoryDifference {
  readonly clusters: readonly ClusterDifference[]
  /** The number of virtual clusters that stay as they are. */
  readonly unchanged: number
  /** What could not be evaluated after the change. */
  readonly faults: readonly Fault[]
}

/** The virtual clusters that differ between two versions of a repository, wherever the change is. */
export async function compareRepositories(
  before: readonly NamedFile[],
  after: readonly NamedFile[],
): Promise<RepositoryDifference> {
  const [old, current] = [await statesIn(before), await statesIn(after)]
  const left = new Set(current.states)
  const partners = new Map<PlacedState, PlacedState>()
  // All exact partners first: a removed cluster must not take that of its namesake on another host cluster.
  for (const keyOf of [placeOf, nameOf]) {
    const free = new Map([...groupBy([...left], keyOf)].map(([key, states]) => [key, states.toReversed()]))
    for (const state of old.states) {
      const partner = partners.has(state) ? undefined : free.get(keyOf(state))?.pop()
      if (!partner) continue
      partners.set(state, partner)
      left.delete(partner)
    }
  }
  // Of the rest, the only one on each side in the same object or file has been renamed.
  for (const keyOf of [objectOf, fileOf]) {
    const free = groupBy([...left], keyOf)
    for (const [key, [state, another]] of groupBy(
      old.states.filter((one) => !partners.has(one)),
      keyOf,
    )) {
      const [partner, rival] = free.get(key) ?? []
      if (!state || another || !partner || rival) continue
      if (identityChanges(state.identity, partner.identity).length === 0) continue
      partners.set(state, partner)
      left.delete(partner)
    }
  }
  const clusters = [
    ...old.states.flatMap((state) => differencesOf(state, partners.get(state) ?? null)),
    ...[...left].map(added),
  ]
  return {
    clusters,
    unchanged: old.states.length - clusters.filter((one) => one.before).length,
    faults: current.faults,
  }
}

/** A state, and its origin in the repository, which tells clusters of the same name on several host clusters apart. */
interface PlacedState extends ClusterState {
  readonly path: string
  /** The file with its object, from the root of the repository. */
  readonly ownFile: string
}

const nameOf = ({ name, namespace }: ClusterState): string => `${namespace ?? ''}/${name}`
const placeOf = (state: PlacedState): string => `${nameOf(state)} ${state.path}`

const fileOf = ({ path, ownFile }: PlacedState): string => `${path} ${ownFile}`
const objectOf = (state: PlacedState): string =>
  `${state.identity.objectNamespace ?? ''}/${state.identity.objectName ?? state.name} ${state.path}`

const added = (after: ClusterState): ClusterDifference => ({ before: null, after, missing: [], identity: [] })

/** A change of identity is a removal and a new installation. */
function differencesOf(before: ClusterState, after: ClusterState | null): readonly ClusterDifference[] {
  const identity = after ? identityChanges(before.identity, after.identity) : []
  const removed = { before, after: null, missing: [], identity }
  if (!after) return [removed]
  if (identity.length > 0) return [removed, added(after)]
  const missing = changedSeals(before, after)
  return missing.length > 0 || differs(before, after) ? [{ before, after, missing, identity }] : []
}

const differs = (one: ClusterState, other: ClusterState): boolean =>
  one.version !== other.version || !equals(one.values, other.values)

function changedSeals(before: ClusterState, after: ClusterState): readonly string[] {
  return [...after.sealed].flatMap(([name, text]) => {
    const old = before.sealed.get(name)
    return old === undefined || old === text ? [] : [name]
  })
}

async function statesIn(
  files: readonly NamedFile[],
): Promise<{ readonly states: readonly PlacedState[]; readonly faults: readonly Fault[] }> {
  const repository = evaluateFiles(files)
  const { clusters, fileAt, pathOf } = repository
  const singles = await openSingleFiles(files, repository)
  return {
    states: [
      ...clusters.map((found): PlacedState => ({
        name: found.name.value,
        namespace: found.namespace?.value ?? null,
        file: fileAt(found.file),
        path: found.origin ?? found.file,
        ownFile: found.file,
        identity: {
          tool: found.tool,
          name: found.name.value,
          namespace: found.namespace?.value,
          objectName: found.installer?.name,
          objectNamespace: found.installer?.namespace,
          storageNamespace: found.installer?.storageNamespace,
          destination: found.destination,
        },
        isOneFile: found.missing.length === 0 && new Set(clusterFiles(found)).size === 1,
        version: (found.version ?? found.versionRange)?.value ?? null,
        values: plainJson(found.values),
        sealed: sealsIn(found),
        open: () => importFound(found, fileAt),
      })),
      ...singles.flatMap((one) =>
        one.clusters.map(({ file, input, release }): PlacedState => ({
          name: input.release.name ?? input.installer?.name ?? release ?? pathOf(file),
          namespace: input.release.namespace ?? null,
          file,
          path: pathOf(file),
          ownFile: pathOf(file),
          identity: releaseIdentityOf(input, [file.text]),
          isOneFile: release === null && input.taken.length === 0,
          version: input.version ?? input.chart?.minor ?? null,
          values: input.values,
          sealed: new Map(),
          open: () => Promise.resolve(input),
        })),
      ),
    ],
    faults: [...faultsIn(repository), ...singles.flatMap((one) => one.faults)],
  }
}

function sealsIn({ values, missing }: FoundCluster): ReadonlyMap<string, string> {
  const sealed = new Map(
    missing.flatMap((one) => (one.sealed === null ? [] : [[one.name, one.sealed] as const])),
  )
  for (const [, leaf] of leavesOf(values))
    if (leaf.kind === 'scalar' && leaf.sealed)
      sealed.set(/\$\{([^}]*)\}/.exec(String(leaf.value))?.[1] ?? String(leaf.value), leaf.sealed)
  return sealed
}
