import { t } from '../i18n/index.ts'
import type { Json, JsonObject, Path } from '../core/text/json.ts'
import type { SourceDocument } from '../core/text/values/documents.ts'
import type { Locator } from '../core/text/values/locate.ts'
import { hasExternalPlaceholder } from '../core/text/values/placeholders.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import type { TextOrigin } from './embedded-text.ts'
import type { SetOption } from './helm-set.ts'
import {
  type ImportKind,
  type ImportNote,
  type InstalledBy,
  createMissingValuesNote,
  createNotIncludedNote,
  type ReleaseDefinition,
  type ReleaseNameAndNamespace,
} from './result.ts'
import type { GitChartRevision } from '../core/config.ts'

// Defines what every reader of an input format (Flux, Argo CD, Terraform, shell commands and so on) returns,
// with helpers to fill it in.

/** A Helm release as a reader finds it in a text: of any chart, and with values in any format. */
export interface FoundRelease {
  /** Tells a release apart from a failed import, which has `ok: false`. */
  readonly ok: true
  readonly kind: ImportKind
  readonly title: string
  readonly values: JsonObject
  /** The values include all defaults of the chart instead of only overrides. */
  readonly includesChartDefaults?: true
  /**
   * The YAML of the values, with its comments, if the text has it. It lacks what `values` has merged in from
   * other sources.
   */
  readonly valuesText: string | null
  /** Where the values are in the imported text. Null if they are not written there as YAML. */
  readonly valuesOrigin: TextOrigin | null
  /** Finds the values outside `valuesOrigin`: in another language than YAML, or in a ConfigMap. */
  readonly locateNonYamlValue?: Locator
  /**
   * Whether the whole text is a values file for Helm, and not part of a script or a template of another tool.
   */
  readonly isValuesFile?: boolean
  /** The chart as the text names it, such as `vcluster` and `0.30.1`. */
  readonly chart: {
    readonly name: string | null
    readonly version: string | null
    /** Tells the user where the version comes from, such as "the version in the command". */
    readonly versionSource: string
    /** The address of the repository, if it is known. */
    readonly repository?: string | null
    readonly gitChart?: GitChartRevision | undefined
  }
  readonly release: ReleaseNameAndNamespace
  readonly installer?: InstalledBy
  /**
   * Whether the imported command has options that the wizard's own command would drop, such as another
   * context or repository.
   */
  readonly hasUnreproducibleOptions?: boolean
  /** The YAML object or Terraform block that installs the release. */
  readonly definition?: ReleaseDefinition
  /** The placeholders of Crossplane's patches for the name, namespace, chart, or values as a whole. */
  readonly releasePatches?: string
  /** The Helm revision. If the text has several revisions of a release, the latest one is used. */
  readonly revision?: number
  readonly notes: readonly ImportNote[]
  /** The document of the text that contains the release. */
  readonly document: SourceDocument
  /** Other objects, such as ConfigMaps, from which values were taken. */
  readonly valuesSourceObjects?: readonly JsonObject[]
  /** Other documents of the text that are unrelated to the release, such as `HelmRepository loft`. */
  readonly unusedDocuments?: readonly string[]
  /**
   * The values files and `--set` options, unmerged. It is only set for installers that can refer to other
   * files.
   */
  readonly unmergedInputs?: ReleaseInputs
}

/** The first and last line of a command or block, from 0. */
export interface LineSpan {
  readonly firstLine: number
  readonly lastLine: number
}

/**
 * One source of values: either values from the text, or a file that is not in the text, with a note that says
 * so.
 */
export type ValuesOrFile =
  | { readonly values: JsonObject }
  | { readonly file: string; readonly missingFileNote: ImportNote }

/**
 * What a command or a block passes to Helm, in the order of merging, and the lines on which it is written.
 */
export interface ReleaseInputs extends LineSpan {
  readonly tool: InstalledBy['tool']
  /** The release name as a command spells it, with any placeholders. */
  readonly rawReleaseName?: string | null
  readonly layers: readonly ValuesOrFile[]
  readonly setOptions: readonly SetOption[]
  /**
   * Only for a Terraform block: the state of its `for_each` or `count` loop.
   */
  readonly loopState?: TerraformLoopState
  /** The current item of that loop. */
  readonly loopItem?: Json
  /** The Terraform expressions that we could not evaluate. */
  readonly unevaluatedExpressions?: readonly string[]
}

export type TerraformLoopState =
  /** The block has no loop. */
  | 'none'
  /** The loop has more items than we read. */
  | 'too-long'
  /** This is one iteration of the loop. */
  | 'item'
  /** The loop has no items. */
  | 'empty'
  /** Only Terraform can evaluate the loop. */
  | 'unknown'

/** Matches a hint such as `<your name>`. */
const angleBracketHintPattern = /<.{1,60}>/
const maxShownSourceLength = 120

const isLiteralName = (text: string | null): text is string =>
  text !== null && !hasExternalPlaceholder(text) && !angleBracketHintPattern.test(text)

/**
 * Returns the name and namespace of a release, as far as known. Placeholders (`{{name}}`, `<name>`) count as
 * unknown.
 */
export function keepLiteralNameAndNamespace(
  name: string | null,
  namespace: string | null,
): ReleaseNameAndNamespace {
  return { ...(isLiteralName(name) && { name }), ...(isLiteralName(namespace) && { namespace }) }
}

/** Returns the non-empty string at a path, or null if there is none. */
export function readNonEmptyText(value: Json, path: Path): string | null {
  const field = getAtPath(value, path)
  return typeof field === 'string' && field !== '' ? field : null
}

/**
 * Returns the version at a path, or null if there is none. YAML reads an unquoted `0.30` as the number 0.3,
 * which is turned back into `0.30`.
 */
export function readVersionText(value: Json, path: Path): string | null {
  const version = getAtPath(value, path)
  const isMinorReadAsNumber = typeof version === 'number' && version > 0 && version < 1
  return isMinorReadAsNumber ? version.toFixed(2) : readNonEmptyText(value, path)
}

/** Creates a note that an upgrade starts from the values of the previous revision. */
export const buildReusedValuesNote = (path: Path = []): ImportNote =>
  createMissingValuesNote(
    t`The release also keeps values of its previous revision, which are not in this file.`,
    path,
  )

/** Creates a note that a program changes the rendered manifests. */
export const buildPostRendererNote = (path: Path = []): ImportNote =>
  createNotIncludedNote(t`Changes by the post-renderer are not part of the values.`, path)

/** Creates a note that values are only referenced, so that any setting may be missing. */
export const buildValuesElsewhereNote = (source: string, path: Path = []): ImportNote =>
  createMissingValuesNote(
    t`The values in ${source.slice(0, maxShownSourceLength)} are not in this file.`,
    path,
  )
