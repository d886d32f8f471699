import type { GitChartRevision, InstallerDetails } from '../core/config.ts'
import type { Json, JsonObject, Path } from '../core/text/json.ts'
import type { PasteProblem } from '../core/text/paste/paste-repair.ts'
import { describeUnknownEncoding } from '../core/text/values/decode-file.ts'
import type { SourceDocument } from '../core/text/values/documents.ts'
import type { LocatedSpan } from '../core/text/values/locate.ts'
import { indexTextPositions } from '../core/text/values/positions.ts'
import type { ScalarSpellingFinder } from '../core/text/values/scalar-spelling.ts'
import { createYamlError } from '../core/text/values/yaml.ts'
import type { InstallerId } from '../core/tool-names.ts'
import type { TextOrigin } from './embedded-text.ts'
import type { HclBody } from './terraform/hcl.ts'
import type { LegacyDistro } from '../core/chart/legacy/row.ts'

// The types that the import takes and returns, and the constructors of its failures and notes. The import
// reads the values of a virtual cluster from a text, such as a values file, a HelmRelease or a shell script.

/** A field is absent if the imported text does not state it. */
export interface ReleaseNameAndNamespace {
  readonly name?: string
  readonly namespace?: string
}

/**
 * The tool that installs the chart, with the name and namespace of its HelmRelease or Application. Three
 * fields are shared with `InstallerDetails`:
 * - `owners`: the objects that create the Application, such as an ApplicationSet.
 * - `isRendered`: Kustomize renders the chart, so Helm has no release.
 * - `timeoutMinutes`: how long the tool waits for an upgrade, unless that is shorter than we recommend.
 */
export interface InstalledBy
  extends ReleaseNameAndNamespace, Pick<InstallerDetails, 'owners' | 'isRendered' | 'timeoutMinutes'> {
  readonly tool: InstallerId
  /** Where Flux keeps the Helm release, if the HelmRelease says so. */
  readonly storageNamespace?: string | undefined
  /**
   * The tool may change the release without being asked. Argo CD does so with automated sync. Flux and
   * Terraform do so if they roll back a failed upgrade.
   */
  readonly isAutomatic?: true | undefined
  /** The `helm_release` block in Terraform has `prevent_destroy`. */
  readonly isProtected?: true | undefined
  /** Flux adds the digest of an OCIRepository to the chart version. */
  readonly tracksDigest?: boolean | undefined
}

/** The block of Terraform that installs a release. */
export interface TerraformDefinition {
  readonly format: 'hcl'
  readonly type: 'helm_release' | 'module'
  readonly label: string
  /** The arguments of the release. If the block is a loop, such as `for_each`, they are those of one item. */
  readonly body: HclBody
  /** The text of the whole file. */
  readonly text: string
  /** The line on which the block starts, counted from 0. */
  readonly line: number
}

/** The Kubernetes object that installs a release, such as a HelmRelease. */
interface YamlDefinition {
  readonly format: 'yaml'
  readonly source: SourceDocument
  /** The path of the object in its document. */
  readonly objectPath: Path
}

/** The object or block that installs a release, with all of its fields. */
export type ReleaseDefinition = {
  /** The name of its file, if several files were imported. */
  readonly file?: string
} & (TerraformDefinition | YamlDefinition)

/** The kind of text or object that contains the values. */
export type ImportKind =
  | 'values' // A values file.
  | 'legacy-values' // A values file for a chart before 0.20.
  | 'helm-output' // The output of a command such as `helm get values`.
  | 'helm-release' // A release as Helm itself stores it. This is not Flux's HelmRelease.
  | 'helm-chart' // The release of another tool, such as Helmfile or the HelmChart of k3s.
  | 'cluster-api' // An object of Cluster API, such as a VCluster.
  | 'terraform' // A block in a Terraform file.
  | 'command' // A shell command, such as `helm install`.
  | 'flux' // A HelmRelease of Flux.
  | 'argo-cd' // An Application of Argo CD.
  | 'platform' // An object of vCluster Platform.
  | 'config-secret' // The Secret in which the chart stores the configuration of vCluster.
  | 'config-text' // Only the `config.yaml` of that Secret, in base64.

/**
 * What an import note says about a part of the text:
 * - `unknown`: the target version has no such setting; the value is kept.
 * - `not-included`: the text only refers to these values.
 * - `converted`: the setting was moved to its current path.
 * - `not-converted`: the setting was dropped, because there is no equivalent.
 * - `changed`: the import may give the text another meaning than the user expects. For example, the text asks
 *   for an unsupported chart version, so the import uses another version.
 */
export type ImportNoteKind = 'unknown' | 'not-included' | 'converted' | 'not-converted' | 'changed'

/** Tells the user about something that the import changed, left out, or may have misread. */
export interface ImportNote {
  readonly kind: ImportNoteKind
  /**
   * The path that the note is about; empty for the text as a whole. For the kinds `not-included`, `converted`
   * and `not-converted`, it is a path in the original text. For the other kinds, it is a path in the imported
   * values.
   */
  readonly path: Path
  readonly message: string
  /** A whole set of values is missing, such as a referenced ConfigMap. Any setting could be in that set. */
  readonly mayHideAnySetting?: boolean
  /** The chart version may be another one. Even reports without the other notes show this one. */
  readonly isAboutVersion?: true
  /**
   * The note is about a single key from before 0.20, in values that otherwise have the current format. The
   * message names the current path of the key.
   */
  readonly isAboutLegacyKey?: boolean
  /** The note is about a null in a wrapper chart, which Helm 4.2 ignores. `lint` reports it as a finding. */
  readonly isAboutIgnoredNull?: boolean
  /** The line of the original text, from 1, if the note is about the text and not its values. */
  readonly line?: number
  /** The file that the note is about, if several files were imported. */
  readonly file?: string
}

/** Creates a note that the import may have changed the meaning of the text. */
export const createCautionNote = (message: string, path: Path = []): ImportNote => ({
  kind: 'changed',
  path,
  message,
})

/** Creates a note about a part of the text that is not in the values. */
export const createNotIncludedNote = (message: string, path: Path = []): ImportNote => ({
  kind: 'not-included',
  path,
  message,
})

/** Creates a note about a whole set of values that is missing, such as a referenced ConfigMap. */
export const createMissingValuesNote = (message: string, path: Path = []): ImportNote => ({
  ...createNotIncludedNote(message, path),
  mayHideAnySetting: true,
})

/**
 * Finds where a value, or else its nearest ancestor, is written. The result has a `file` name if several
 * files were imported.
 */
export type ValueLocator = (path: Path) => (LocatedSpan & { readonly file?: string }) | null

/** The chart version that an imported text asks for. */
interface ChartVersionInText {
  readonly minor: string
  /** Tells the user where the version comes from, such as "the version in the command". */
  readonly versionSource: string
  /** The version is from the comment at the top of a downloaded values file. */
  readonly isFromHeader?: true
}

/** The wrapper chart to which a values file belongs. */
export interface EnclosingChart {
  /** All of vCluster's values come from the chart's own values.yaml. */
  readonly usesOnlyOwnValues?: boolean | undefined
  readonly folder: string
  /** The key above vCluster's values: the name or alias of the dependency. */
  readonly key: string
  /** The chart's values.yaml and vCluster's part of it, if the file is a further one on top of it. */
  readonly base?: { readonly name: string; readonly text: string; readonly values: JsonObject } | undefined
}

/** A virtual cluster that was read from one text, or from several merged files. */
export interface ImportedRelease {
  readonly ok: true
  readonly kind: ImportKind
  /** A description of the source: `Flux HelmRelease team-a`. */
  readonly title: string
  /** Overrides in the current format. */
  readonly values: JsonObject
  readonly locateValue: ValueLocator
  /** Looks up how an unquoted value is spelled in the text. */
  readonly findSpelling: ScalarSpellingFinder
  readonly release: ReleaseNameAndNamespace
  /** Null if the text does not show which tool installs the release. */
  readonly installer: InstalledBy | null
  /**
   * True if the installer has further inputs that we could not read, as a Helmfile may have. A Helm command
   * that we print would lack those inputs.
   */
  readonly hasUnknownInputs?: true | undefined
  /** The object or block that installs the release, if the text has one. */
  readonly definition?: ReleaseDefinition | undefined
  /**
   * The key above vCluster's values, such as `vcluster`, if they belong to a wrapper chart that has vCluster
   * as a dependency.
   */
  readonly wrapperKey?: string | undefined
  readonly enclosingChart?: EnclosingChart | undefined
  /** Set if the chart comes from vCluster's Git repository. */
  readonly gitChart?: GitChartRevision | undefined
  /** The exact chart version in the text, `0.35.3`; null if there is none, or only a range. */
  readonly exactChartVersion: string | null
  /** A version that has no single minor: a range such as `*`, or a placeholder. */
  readonly openChartVersion?: string | undefined
  /** The installer names no version, and takes the newest chart of its repository. */
  readonly installsNewestChart?: true | undefined
  /** Changes with each patch of Crossplane that is not for single settings, and with the base below it. */
  readonly releasePatches?: string | undefined
  /** The minor version of a range that is not supported: `0.19` for `0.19.*`. */
  readonly unsupportedMinor?: string
  /** The version in the text or its header, if it is newer than the built-in charts and has no package. */
  readonly missingChartVersion?: string | undefined
  /** Set if the text names a chart before 0.20. */
  readonly hasLegacyChart?: true
  /** Null if the text names no chart version, or one that is not supported. */
  readonly declaredChart: ChartVersionInText | null
  /**
   * The minor version for which the values were converted and the notes were written. It is the version that
   * the caller has requested, or else the one in the text, or else one that fits the values.
   */
  readonly targetMinor: string
  /** Chart minor versions that accept every key of the values, newest first. */
  readonly compatibleMinors: readonly string[]
  /** The distribution from which values before 0.20 were converted. */
  readonly convertedFromDistro: LegacyDistro | null
  /**
   * A values file that yields `values`: the original with its comments, and with any defects repaired. Null
   * if the values come in another form.
   */
  readonly valuesFileText: string | null
  /**
   * Of values that were merged from a repository, the part that the wizard wrote, with its comments. Other
   * files may add to it, or override it.
   */
  readonly downloadedValuesText?: string | undefined
  /**
   * The whole content of the imported file, if it is a HelmRelease, an Application or a Terraform file.
   * Otherwise null. The content is kept so that changed values can be written back into it.
   */
  readonly file: string | null
  /**
   * The position of the values in the text. Null if they are not written there as YAML, or were converted.
   */
  readonly valuesOrigin: TextOrigin | null
  /** Whether the imported text as a whole is a values file, so that Helm can be given it as it is. */
  readonly isValuesFile: boolean
  /** If the text had the defaults too: the release, such as `0.36.1`, whose defaults were removed. */
  readonly versionOfDefaults?: string | undefined
  /** The defects that keep Helm from reading a values file. They are repaired in `valuesFileText`. */
  readonly syntaxDefects: readonly (PasteProblem & Pick<ImportNote, 'file'>)[]
  readonly notes: readonly ImportNote[]
  /** The objects of other files, such as ConfigMaps, from which some of the values were taken. */
  readonly usedObjects: readonly JsonObject[]
  /** Whether some of the values come from a Secret. */
  readonly hasValuesFromSecret: boolean
  /** The content of those Secrets: parsed values files, and single values. */
  readonly valuesFromSecrets?: readonly Json[] | undefined
}

/**
 * Why nothing was imported:
 * - `unreadable`: the text cannot be parsed.
 * - `unrecognised`: the text has no format that the import knows.
 * - `ambiguous`: the values are from before 0.20, and fit more than one distribution.
 * - `several`: the text installs more than one virtual cluster.
 *
 * In the last two cases, the caller can retry with one of `options`.
 */
export type ImportFailure = {
  readonly ok: false
  readonly message: string
  /** From 1. */
  readonly line: number
  readonly column: number
  /** The file that failed, if several files were imported. */
  readonly file?: string
} & (
  | { readonly reason: 'unreadable' | 'unrecognised' }
  | { readonly reason: 'ambiguous'; readonly options: readonly LegacyDistro[] }
  | { readonly reason: 'several'; readonly options: readonly string[] }
)

/**
 * Creates a failed result. `line` and `column` count from 1. If the reason is `unreadable`, they are also
 * added to the message.
 */
export function createImportFailure(
  reason: 'unreadable' | 'unrecognised',
  message: string,
  line = 1,
  column = 1,
): ImportFailure {
  const fullMessage = reason === 'unreadable' ? createYamlError(message, line, column).message : message
  return { ok: false, reason, message: fullMessage, line, column }
}

/** Points to the first lost character in the text of a file whose encoding is `unknown`. */
export function createEncodingFailure(text: string): ImportFailure {
  // UTF-16 without a mark may have lost only its zeros.
  const offset = Math.max(0, text.indexOf('\ufffd'))
  const { startLine, startColumn } = indexTextPositions(text).toSpan(offset, offset)
  return createImportFailure('unreadable', describeUnknownEncoding(), startLine, startColumn)
}

export type ImportResult = ImportedRelease | ImportFailure

export interface ImportOptions {
  /** The ID of the chart to use instead of a guess, if neither `chart` nor the text names one. */
  readonly fallbackChart?: string | null
  /** The chart minor version to import for (`0.36`). */
  readonly chart?: string | undefined
  /** The release that printed values with their defaults, or those that may have, if the text names none. */
  readonly printedBy?: string | ReleaseRange | undefined
  /** The distribution of a values file before 0.20, if its keys do not identify it. */
  readonly distro?: LegacyDistro | undefined
  /** The release to import, if the text installs several: one of the failure's `options`. */
  readonly release?: string | undefined
  /** Whether to return an empty text as a values file without settings. */
  readonly acceptsEmpty?: boolean
  /** Whether a field that Crossplane patches keeps its base value, and does not become a placeholder. */
  readonly keepsPatchedBase?: boolean
  /**
   * Whether to read a values file as Helm would. The format from before 0.20 is then not converted, and a
   * file without any known setting is accepted.
   */
  readonly shouldReadLikeHelm?: boolean
  /**
   * Whether the values are known to be for vCluster, so that they are accepted even if none of their keys is
   * a vCluster setting.
   */
  readonly isKnownToBeVcluster?: boolean
  /** The version of vCluster in the `Chart.yaml` beside a values file. */
  readonly dependencyVersion?: string | undefined
  readonly enclosingChart?: EnclosingChart | undefined
  /** The file path of the text, if it is imported with other files. */
  readonly path?: string | undefined
  /** Objects of other files, from which the text may take values. */
  readonly objectsFromOtherFiles?: readonly JsonObject[]
}

/** Each end may be a minor version. If both are given, they are likelier than the releases between them. */
export interface ReleaseRange {
  readonly earliest?: string | undefined
  readonly latest?: string | undefined
}
