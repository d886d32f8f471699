import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import type { SourceDocument } from '../../core/text/values/documents.ts'
import type { FoundRelease } from '../found-release.ts'
import type { ImportFailure, ImportOptions } from '../result.ts'
import type { ParsedYaml } from './parsed-yaml.ts'

// Defines the interface of the readers, each of which recognises one format in a text that the user imports.

export type ReaderResult = FoundRelease | ImportFailure

/**
 * A reader handles one import format. It returns the release, or a failure that is final. If it returns null,
 * the next reader in `recognise.ts` is tried.
 */
export type ImportReader = (input: ReaderInput) => ReaderResult | null

/** The input of all readers. `getDocuments` and `getParsedYaml` do their work on the first call only. */
export interface ReaderInput {
  /** The whole text, without a byte order mark. */
  readonly wholeText: string
  /** Usually the whole text. For the output of `helm install --dry-run`, it is only the manifests. */
  readonly text: string
  /** All settings of the chart, with the versions that have each. */
  readonly knownSettings: KnownSettingsTree
  readonly options: ImportOptions
  /** The YAML documents of `text`, not parsed. */
  readonly getDocuments: () => readonly SourceDocument[]
  readonly getParsedYaml: () => ParsedYaml
  /** Runs the readers on files that are embedded in the text, which the caller has joined into one text. */
  readonly importInlineFiles: (joinedFiles: string) => ReaderResult
}

/**
 * Converts the line ends of old editors, which write only a carriage return. YAML parsers do this themselves.
 */
export const normalizeLineEndings = (text: string): string =>
  text.includes('\n') ? text : text.replaceAll('\r', '\n')
