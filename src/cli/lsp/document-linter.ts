import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Connection, Diagnostic } from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { defaultConfig } from '../../core/index.ts'
import type { Io } from '../command.ts'
import { isMeantAsValues } from '../lint/find-targets.ts'
import { isTeamFile } from '../input/team-file.ts'
import { lintDocument, type DocumentLintResult, type DocumentFinding } from './check-text.ts'
import { toDiagnostic, toLintFailureDiagnostic, checkTeamText } from './diagnostics.ts'
import { isKubernetesObject } from './values-block.ts'

// For the language server: lints the open documents, sends the diagnostics to the editor, and remembers the
// results for completion, hover and quick fixes.

interface VersionedResult extends DocumentLintResult {
  /** The version of the document that was linted. The editor increases it with each edit. */
  readonly documentVersion: number
}

/** A document that contains values of vCluster. */
export interface EditorValuesDocument {
  readonly text: string
  readonly chartMinor: string
}

export class DocumentLinter {
  readonly #io: Io
  readonly #connection: Connection
  readonly #resultsByUri = new Map<string, VersionedResult>()
  /** Runs for one document may overlap. Only the result of the latest one is used. */
  readonly #latestRunIdsByUri = new Map<string, symbol>()

  constructor(io: Io, connection: Connection) {
    this.#io = io
    this.#connection = connection
  }

  async lint(document: TextDocument): Promise<void> {
    const { uri, version } = document
    const filePath = toRelativeFilePath(uri)
    const runId = Symbol(uri)
    this.#latestRunIdsByUri.set(uri, runId)
    const { findings, valuesInfo, diagnostics } = await computeDiagnostics(
      this.#io,
      filePath,
      document.getText(),
    )
    if (this.#latestRunIdsByUri.get(uri) !== runId) return

    // A document is often unreadable while somebody types. It then keeps its last known chart version.
    const lastValuesInfo = this.#resultsByUri.get(uri)?.valuesInfo ?? null
    this.#resultsByUri.set(uri, {
      documentVersion: version,
      findings,
      valuesInfo: valuesInfo ?? lastValuesInfo,
    })
    await this.#connection.sendDiagnostics({ uri, version, diagnostics })
  }

  /** Discards the results for a document that was closed, and clears its diagnostics in the editor. */
  forget(uri: string): void {
    this.#resultsByUri.delete(uri)
    this.#latestRunIdsByUri.delete(uri)
    void this.#connection.sendDiagnostics({ uri, diagnostics: [] })
  }

  /** Returns no findings if the document has been edited since it was linted. */
  listCurrentFindings(document: TextDocument): readonly DocumentFinding[] {
    const result = this.#resultsByUri.get(document.uri)
    return result?.documentVersion === document.version ? result.findings : []
  }

  /**
   * Returns null unless the document is a file about vCluster, because the keys of other files mean something
   * else.
   */
  async findValuesDocument(document: TextDocument): Promise<EditorValuesDocument | null> {
    const text = document.getText()
    const filePath = toRelativeFilePath(document.uri)
    if (filePath === null) return null
    // `valuesInfo` exists once linting has found values of vCluster in the document.
    const valuesInfo = this.#resultsByUri.get(document.uri)?.valuesInfo
    if (valuesInfo) {
      // Values can be located in a plain values file, and in an object such as a HelmRelease.
      const canLocateValues = valuesInfo.isPlainValuesFile || isKubernetesObject(text)
      return canLocateValues ? { text, chartMinor: valuesInfo.chartMinor } : null
    }
    const isValuesFile = await isMeantAsValues(this.#io, { name: filePath, text })
    return isValuesFile ? { text, chartMinor: defaultConfig.chart } : null
  }
}

/**
 * Returns the path relative to the current folder, as on the command line; null if the URI is not that of a
 * file.
 */
export function toRelativeFilePath(uri: string): string | null {
  return uri.startsWith('file:') ? relative(process.cwd(), fileURLToPath(uri)) : null
}

/** If linting fails, for example because of the team's file, the reason is the only diagnostic. */
async function computeDiagnostics(
  io: Io,
  filePath: string | null,
  text: string,
): Promise<DocumentLintResult & { readonly diagnostics: Diagnostic[] }> {
  const emptyResult: DocumentLintResult = { findings: [], valuesInfo: null }
  if (filePath === null) return { ...emptyResult, diagnostics: [] }
  try {
    if (isTeamFile(filePath)) return { ...emptyResult, diagnostics: checkTeamText(text) }
    const result = await lintDocument(io, filePath, text)
    return { ...result, diagnostics: result.findings.map(toDiagnostic) }
  } catch (error) {
    return { ...emptyResult, diagnostics: [toLintFailureDiagnostic(error)] }
  }
}
