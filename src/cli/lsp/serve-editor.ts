import { Readable, Writable } from 'node:stream'
import {
  CodeActionKind,
  type ClientCapabilities,
  type CompletionItem,
  type Connection,
  createConnection,
  DidChangeWatchedFilesNotification,
  type Hover,
  InsertTextFormat,
  InsertTextMode,
  type Position,
  type ServerCapabilities,
  TextDocuments,
  TextDocumentSyncKind,
} from 'vscode-languageserver/node'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { version } from '../../../package.json'
import type { Io } from '../command.ts'
import { teamFileName } from '../options/common.ts'
import { isTeamFile } from '../input/team-file.ts'
import { listCompletionsInDocument, describeHoveredSetting } from './completion-and-hover.ts'
import { toEditorRange } from './diagnostics.ts'
import { DocumentLinter, toRelativeFilePath, type EditorValuesDocument } from './document-linter.ts'
import { listEditorQuickFixes } from './quick-fixes.ts'
import { splitNumberedLines } from '../../core/index.ts'

// The language server. It lints each open file after every change, and offers completion, hover and quick
// fixes.

/** The state of the connection to one editor. */
interface EditorSession {
  readonly connection: Connection
  readonly documents: TextDocuments<TextDocument>
  readonly linter: DocumentLinter
  /** It is empty until the editor has sent its first request. */
  editorCapabilities: ClientCapabilities
}

const serverCapabilities: ServerCapabilities = {
  textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
  completionProvider: { triggerCharacters: [' ', ':', '\n'] },
  hoverProvider: true,
  codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix] },
}

const leadingSpacesPattern = /^ */
const sortTextDigits = 4

/**
 * Serves one editor. The promise never settles: the connection ends the process when the editor asks for it.
 */
export function serveEditor(io: Io): Promise<never> {
  const connection = createConnection(Readable.from(io.stdin), createOutputStream(io))
  const documents = new TextDocuments(TextDocument)
  const linter = new DocumentLinter(io, connection)
  const session: EditorSession = { connection, documents, linter, editorCapabilities: {} }
  registerStartupHandlers(session)
  registerLintHandlers(session)
  registerRequestHandlers(session)
  documents.listen(connection)
  connection.listen()
  return new Promise(() => {})
}

function createOutputStream(io: Io): Writable {
  return new Writable({
    write(chunk: Uint8Array, _encoding, onDone) {
      const onWritten = (): void => onDone()
      void io.out(chunk).then(onWritten, onDone)
    },
  })
}

function registerStartupHandlers(session: EditorSession): void {
  const { connection } = session
  connection.onInitialize(({ capabilities }) => {
    session.editorCapabilities = capabilities
    return { serverInfo: { name: 'vcluster-wizard', version }, capabilities: serverCapabilities }
  })
  connection.onInitialized(() => {
    const canWatchFiles = session.editorCapabilities.workspace?.didChangeWatchedFiles?.dynamicRegistration
    if (!canWatchFiles) return
    const watchers = [{ globPattern: `**/${teamFileName}` }]
    // The editor may decline to watch the team's file, which does no harm. We also read that file again when
    // the user saves it, and whenever a document is linted.
    connection.client.register(DidChangeWatchedFilesNotification.type, { watchers }).catch(() => {})
  })
}

/** Lints a document when it changes, and all documents when the file with the team's rules does. */
function registerLintHandlers({ connection, documents, linter }: EditorSession): void {
  const lintAllDocuments = (): void => {
    for (const document of documents.all()) void linter.lint(document)
  }
  connection.onDidChangeWatchedFiles(lintAllDocuments)
  documents.onDidSave(({ document }) => {
    if (isTeamFile(toRelativeFilePath(document.uri) ?? '')) lintAllDocuments()
  })
  documents.onDidChangeContent(({ document }) => void linter.lint(document))
  documents.onDidClose(({ document }) => linter.forget(document.uri))
}

function registerRequestHandlers(session: EditorSession): void {
  const { connection, documents, linter } = session
  connection.onHover(async ({ textDocument, position }) => {
    const document = documents.get(textDocument.uri)
    const valuesDocument = document && (await linter.findValuesDocument(document))
    return valuesDocument ? createHover(valuesDocument, position) : null
  })
  connection.onCompletion(async ({ textDocument, position }) => {
    const document = documents.get(textDocument.uri)
    const valuesDocument = document && (await linter.findValuesDocument(document))
    return valuesDocument ? listCompletionItems(valuesDocument, position, session.editorCapabilities) : []
  })
  connection.onCodeAction(async ({ textDocument, range }) => {
    const document = documents.get(textDocument.uri)
    if (!document) return []
    return listEditorQuickFixes(
      document,
      linter.listCurrentFindings(document),
      range,
      session.editorCapabilities,
    )
  })
}

async function createHover(
  { text, chartMinor }: EditorValuesDocument,
  position: Position,
): Promise<Hover | null> {
  const hover = await describeHoveredSetting(text, position, chartMinor)
  if (!hover) return null
  return { range: toEditorRange(hover.range), contents: { kind: 'plaintext', value: hover.lines.join('\n') } }
}

async function listCompletionItems(
  { text, chartMinor }: EditorValuesDocument,
  position: Position,
  editorCapabilities: ClientCapabilities,
): Promise<CompletionItem[]> {
  const completions = await listCompletionsInDocument(text, position, chartMinor)
  // Our completions are fully indented. What the editor will add by itself must be removed from them first.
  const indentationToRemove = isIndentationForced(editorCapabilities)
    ? getIndentation(text, position.line)
    : ''
  return completions.map(({ label, insert, range, detail, documentation, deprecated }, index) => ({
    label,
    detail,
    documentation,
    // Editors sort by this text, so it keeps the order of the schema.
    sortText: String(index).padStart(sortTextDigits, '0'),
    insertTextFormat: InsertTextFormat.PlainText,
    insertTextMode: InsertTextMode.asIs,
    textEdit: { range: toEditorRange(range), newText: insert.replaceAll(`\n${indentationToRemove}`, '\n') },
    ...(deprecated && { deprecated }),
  }))
}

/**
 * Whether the editor adds the indentation of the current line to each line of a completion, and cannot be
 * told not to.
 */
function isIndentationForced({ textDocument }: ClientCapabilities): boolean {
  const completion = textDocument?.completion
  const isIndentedByDefault = completion?.insertTextMode === InsertTextMode.adjustIndentation
  const supportedModes = completion?.completionItem?.insertTextModeSupport?.valueSet
  return isIndentedByDefault && !supportedModes?.includes(InsertTextMode.asIs)
}

function getIndentation(text: string, lineIndex: number): string {
  const line = splitNumberedLines(text)[lineIndex] ?? ''
  return leadingSpacesPattern.exec(line)?.[0] ?? ''
}
