import type { ReleaseOwner, InstallerId } from '../../core/index.ts'
import type { ImportNote, InstalledBy, ReleaseDefinition } from '../../import/result.ts'
import type { ObjectFieldReader } from '../../import/objects/object-fields.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import {
  type FileLine,
  walkTracedLeaves,
  type TracedValue,
  type TracedMap,
  type TracedString,
} from './traced.ts'
import type { GitChartRevision } from '../../core/config.ts'
import { describeGitRevision } from '../../import/git-chart.ts'

// Defines the results of evaluating a repository. A "traced" value is one that carries the file and line
// where it is set.
//
// With Flux or Argo CD, a virtual cluster has a chain of "owners", the nearest first. For example, a
// HelmRelease installs the virtual cluster, and a Kustomization applies that HelmRelease.

/** Values that the repository refers to, but that we cannot read. */
export interface UnreadableValuesSource {
  /** For example `Secret audit, key values.yaml`. */
  readonly name: string
  /** The encrypted text of the values; null if the repository does not contain them. */
  readonly encryptedText: string | null
}

/** An owner in short form: its kind, name and file, and a reader for its fields. */
export interface GitOpsOwner extends ReleaseOwner {
  readonly file: string
  readonly fields: ObjectFieldReader
}

/** An owner in full, as traced values. This form tells on which line each field of the owner is set. */
export interface TracedObjectWithSources {
  /** The whole owner, as Flux or Argo CD applies it. */
  readonly object: TracedMap
  /** The Flux sources that the owner refers to, such as a GitRepository. */
  readonly sources: readonly TracedMap[]
  /**
   * The Kustomizations or Applications that apply this owner. There are several if Kustomizations overlap.
   */
  readonly appliedBy?: readonly TracedMap[] | undefined
}

/** Where the installation of an object starts, and to which host cluster it leads. */
export interface InstallationRoute {
  /** The first file of the entry point, which nothing else in the repository applies. */
  readonly entryFile: string
  /** Whether Flux applies the entry point itself, which then stands for a whole host cluster. */
  readonly isFluxRoot: boolean
  readonly hostClusterId: string
}

/** Tests for paths that start at the folder of a chart. */
export interface ReadChecks {
  readonly mayRead: (path: string) => boolean
  /** False only if `mayRead` rejects every path below the folder. */
  readonly mayReadBelow: (folder: string) => boolean
}

/** What determines the objects that a wrapper chart installs beside vCluster. */
export interface WrapperInputs {
  /** Its templates without comments. */
  readonly textsByFile: ReadonlyMap<string, string>
  /** The wrapper and its own subcharts. The checks accept the further files in `folder` that matter. */
  readonly chartFolders: readonly (ReadChecks & { readonly folder: string })[]
  /** The values that the templates may read, by dotted path. */
  readonly valuesByPath: ReadonlyMap<string, Json | undefined>
}

/** The Terraform block or Helmfile entry of a release. */
interface InstallingBlock {
  readonly definition: ReleaseDefinition
  readonly file: string
  /**
   * The call of the Terraform module that contains the block; null if there is no call. Its `line` is counted
   * from 0.
   */
  readonly call: { readonly file: string; readonly line: number; readonly inputs: JsonObject } | null
}

/** A virtual cluster that a repository installs, as it results from evaluating all files together. */
export interface TracedCluster {
  readonly tool: InstallerId
  /** Name of the Helm release. */
  readonly name: TracedString
  readonly namespace: TracedString | null
  /** The exact chart version; null if there is only a range, or none. */
  readonly version: TracedString | null
  /** A range such as `0.34.x`, from which the installer chooses the version. */
  readonly versionRange: TracedString | null
  /**
   * Set if the version is known only from the header comment of a file that was downloaded from the wizard.
   */
  readonly isVersionFromHeader?: true
  /**
   * Set if a script or module computes the chart version from an expression. It is the line of that
   * expression.
   */
  readonly computedVersionLocation?: FileLine
  /** Set if the chart comes from vCluster's Git repository. */
  readonly gitChart?: GitChartRevision | undefined
  /** The values that the repository sets, merged, without chart defaults. */
  readonly values: TracedMap
  /** The values files that a command or module names, in order, including those without values. */
  readonly commandValuesFiles?: readonly string[]
  /** The values files that Argo CD, Flux or Kustomize read. No command names these files. */
  readonly gitOpsValuesFiles?: readonly string[]
  /**
   * Set if vCluster is a dependency of a chart in the repository. Its values are then below `key`, such as
   * `vcluster`. `valuesFile` is the values.yaml of that chart, which need not exist.
   */
  readonly wrapperChart?:
    | {
        readonly key: Path
        readonly valuesFile: string
        readonly readOwnInputs: () => WrapperInputs
        /** Nothing is passed to Helm below `key`. */
        readonly usesOnlyOwnValues: boolean
      }
    | undefined
  /** Set if `file` is a further values file of the wrapper chart, which no installer names. */
  readonly isEnvironmentFile?: true
  /**
   * True if a script or Helmfile passes more than values files to Helm. A Helm command that the wizard prints
   * would then not do the same.
   */
  readonly hasUnknownInputs?: boolean
  /** The sources of values that we cannot read, such as an encrypted Secret. */
  readonly unreadableValues: readonly UnreadableValuesSource[]
  /** Notes about values that a script or module sets, but that could not be determined. */
  readonly importNotes?: readonly ImportNote[]
  /**
   * Whether some values come from a Secret. Any of these values may be secret, whatever its key is called.
   */
  readonly hasValuesFromSecret?: boolean | undefined
  /** The content of those Secrets: parsed values files, and single values. */
  readonly valuesFromSecrets?: readonly Json[] | undefined
  /**
   * The file with the object that installs the cluster: a HelmRelease, an Application, or a
   * kustomization.yaml.
   */
  readonly file: string
  /**
   * Tells apart virtual clusters of the same name when two versions of a repository are compared. The field
   * `file` is not enough for that, because two overlays can share one HelmRelease. So the key is the path of
   * the outermost file that leads to the cluster, such as `clusters/eu/sync.yaml`. The ID of the host cluster
   * may follow the path.
   */
  readonly comparisonKey?: string
  /** Set if Terraform or Helmfile installs the cluster. */
  readonly installingBlock?: InstallingBlock | undefined
  /** Facts about the installer that printed commands need, such as the name of the HelmRelease. */
  readonly installerObject?: Omit<InstalledBy, 'tool'> | undefined

  // The remaining fields are only for Flux and Argo CD.

  /** The chain of owners, in short form. */
  readonly gitOpsOwners?: readonly GitOpsOwner[]
  /** The same chain, in full. */
  readonly tracedOwners?: readonly TracedObjectWithSources[]
  readonly route?: InstallationRoute
  /**
   * The `postRenderers` of a HelmRelease, if it has any. They change the rendered objects, and are not
   * evaluated.
   */
  readonly postRenderers?: TracedValue | undefined
  /** The host cluster of an Application, by address or name. */
  readonly hostCluster?: string | undefined
}

/** The virtual clusters and other objects that a release or an Application installs. */
export interface InstalledContent {
  readonly clusters: readonly TracedCluster[]
  readonly objects: readonly TracedMap[]
  /** Renders the Namespaces and claims of charts whose objects are not in `objects`. */
  readonly renderFoundations?: () => readonly TracedMap[]
}

export const nothingInstalled: InstalledContent = { clusters: [], objects: [] }

/** A part of the repository that could not be evaluated. */
export interface RepositoryGap {
  readonly file: string
  readonly reason: string
  /** The first line is 1. */
  readonly line?: number
  /** The files that the unevaluated part uses. A change to one of them has an unknown effect. */
  readonly usedFiles?: readonly string[]
  /** Set if the part seems to install vCluster. If it is unset, the part may still concern vCluster. */
  readonly isAboutVcluster?: true
  /**
   * True if nothing is known to be broken or missing. The part merely needs something that is not in the
   * folder, or a program that we do not run.
   */
  readonly isOurLimitation?: boolean
  /**
   * For a folder that we did not find: the URL of the Git repository in which the folder should be. For
   * example, an Application may refer to the folder `apps` of another repository.
   */
  readonly expectedRepositoryUrl?: string | undefined
}

/** Matches an exact version, such as `0.34.1`, `=0.34.1` or `v0.35.0-rc.1`. */
const exactVersionPattern = /^(?:= *)?v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/

/**
 * Puts a version into the field `version` if it is exact, and else into `versionRange`. Helm accepts `0.34`
 * and `v0.34.x` as ranges.
 */
export function toVersionOrRangeFields(
  version: TracedString | null,
): Pick<TracedCluster, 'version' | 'versionRange'> {
  const isExact = version !== null && exactVersionPattern.test(version.value)
  return { version: isExact ? version : null, versionRange: isExact ? null : version }
}

/** Returns the version of the chart at a revision of vCluster's Git repository. */
export function toGitChartFields(
  revision: TracedString | null,
): Pick<TracedCluster, 'version' | 'versionRange' | 'gitChart'> {
  const { version: tag, gitChart } = describeGitRevision(revision?.value)
  const version = revision && tag ? { ...revision, value: tag } : null
  return { version, versionRange: null, gitChart }
}

/**
 * Lists the traced values that define a virtual cluster: its name, namespace and version, and each leaf of
 * its values.
 */
export const listClusterLeaves = ({
  name,
  namespace,
  version,
  versionRange,
  values,
}: TracedCluster): TracedValue[] => [
  ...[name, namespace, version, versionRange].filter((text) => text !== null),
  ...[...walkTracedLeaves(values)].map(([, leaf]) => leaf),
]

/**
 * Lists the paths of the files that contribute to a virtual cluster: its own file, those that set one of its
 * values, and those that its command names. The list has one of the `gitOpsValuesFiles` only if a value of
 * the cluster comes from that file. A path may repeat.
 */
export const listClusterFilePaths = (cluster: TracedCluster): readonly string[] => [
  cluster.file,
  ...listClusterLeaves(cluster).map(({ location }) => location.file),
  ...(cluster.commandValuesFiles ?? []),
]
