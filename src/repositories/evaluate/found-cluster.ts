import type { ReleaseOwner } from '../../core/config.ts'
import type { ImportNote, InstalledBy } from '../../core/exchange/import/result.ts'
import type { ObjectFields } from '../../core/exchange/import/object-fields.ts'
import type { ToolId } from '../../core/index.ts'
import { leavesOf, type Traced, type TracedMap, type TracedText } from './traced.ts'

/** Values that the repository only refers to: `Secret audit, key values.yaml`. */
export interface MissingValues {
  readonly name: string
  /** Their encrypted text; null if the repository does not have them. */
  readonly sealed: string | null
}

/** An object that installs a release or another such object. */
export interface OwnerLink extends ReleaseOwner {
  readonly file: string
  readonly fields: ObjectFields
}

/** A virtual cluster that a repository installs, as its tool evaluates all files together. */
export interface FoundCluster {
  readonly tool: ToolId
  /** Name of the Helm release. */
  readonly name: TracedText
  readonly namespace: TracedText | null
  /** The exact chart version; null if there is only a range, or none. */
  readonly version: TracedText | null
  /** `0.34.x`, if the tool chooses the version. */
  readonly versionRange: TracedText | null
  /** The script or module that gets the version from an expression. */
  readonly computedVersionIn?: string
  /** The team's settings, merged, without chart defaults. */
  readonly values: TracedMap
  /** The values files that a command or module names, in order, including those without values. */
  readonly valuesFiles?: readonly string[]
  /** The script or Helmfile that installs it, if that sets more than `valuesFiles` have. */
  readonly script?: string | undefined
  readonly missing: readonly MissingValues[]
  /** What a script or module leaves open about the values. */
  readonly notes?: readonly ImportNote[]
  /** Whether some values come from a Secret. They can be secret under any name. */
  readonly hasSecret?: boolean | undefined
  /** The file with the object that installs it: a HelmRelease, an Application, or a kustomization.yaml. */
  readonly file: string
  /** Tells clusters of the same name apart in two versions of a repository: the file where their installation starts, and the host cluster. */
  readonly origin?: string
  /** The name and namespace of the HelmRelease or Application, for commands. */
  readonly installer?: Omit<InstalledBy, 'tool'> | undefined
  /** The objects of Flux and Argo CD that lead to it, the nearest first. */
  readonly chain?: readonly OwnerLink[]
  /** Its Namespace, if one of the objects in the repository applies it. */
  readonly namespaceObject?: { readonly fields: ObjectFields; readonly owner: OwnerLink } | undefined
  /** The `postRenderers` of a HelmRelease, if it has any. They change the rendered objects, and are not evaluated. */
  readonly postRenderers?: Traced | undefined
  /** The host cluster of an Application, by address or name. */
  readonly destination?: string | undefined
}

/** What a release or an Application installs. */
export interface InstalledContent {
  readonly clusters: readonly FoundCluster[]
  readonly objects: readonly TracedMap[]
}

export const nothingInstalled: InstalledContent = { clusters: [], objects: [] }

/** A part of the repository that is not evaluated, and what that leaves out. */
export interface Unevaluated {
  readonly file: string
  readonly reason: string
  /** From 1. */
  readonly line?: number
  /** The files that belong to it: a change to one of them has an unknown effect. Set by `evaluateRepository`. */
  readonly files?: readonly string[]
  /** It is known to concern vCluster. Otherwise, `relevantGaps` decides that. */
  readonly isAboutVcluster?: true
  /** Nothing is known to be broken or missing: the part needs something that is not in the folder, or that we do not run. */
  readonly mayBeCorrect?: boolean
  /** The address of the Git repository in which a folder was expected. If it is this repository, the folder is missing. */
  readonly expectedIn?: string | undefined
}

/** Splits a version into an exact one and a range. Helm accepts `0.34` and `v0.34.x` as ranges. */
export function versionFields(version: TracedText | null): Pick<FoundCluster, 'version' | 'versionRange'> {
  const isExact = version !== null && /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/.test(version.value)
  return { version: isExact ? version : null, versionRange: isExact ? null : version }
}

/** The texts and values that determine a virtual cluster. */
export const clusterLeaves = ({ name, namespace, version, versionRange, values }: FoundCluster): Traced[] => [
  ...[name, namespace, version, versionRange].filter((text) => text !== null),
  ...[...leavesOf(values)].map(([, leaf]) => leaf),
]

/** The files that determine something about a virtual cluster. */
export const clusterFiles = (cluster: FoundCluster): readonly string[] => [
  cluster.file,
  ...clusterLeaves(cluster).map(({ at }) => at.file),
  ...(cluster.valuesFiles ?? []),
]
