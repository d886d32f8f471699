import {
  type ClientCapabilities,
  type CodeAction,
  CodeActionKind,
  type Range,
  type TextEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import type { Fix } from '../../core/index.ts'
import { findChangedRange } from './changed-range.ts'
import { applyFixToText, type DocumentFinding } from './check-text.ts'
import { toDiagnostic, toEditorRange } from './diagnostics.ts'

// For the language server: offers the fixes of our findings as quick fixes in the editor.

const byteOrderMark = '\uFEFF'

/**
 * Lists the fixes of all findings that touch the selected lines. Safe fixes apply at once. The other fixes
 * need the user's confirmation, so they are offered only in editors that can ask for it.
 */
export async function listEditorQuickFixes(
  document: TextDocument,
  findings: readonly DocumentFinding[],
  selection: Range,
  editorCapabilities: ClientCapabilities,
): Promise<CodeAction[]> {
  const canEditorAskToConfirm =
    editorCapabilities.workspace?.workspaceEdit?.changeAnnotationSupport !== undefined
  const pendingActions: Promise<CodeAction | null>[] = []
  for (const documentFinding of findings) {
    if (!doLinesOverlap(toEditorRange(documentFinding.span), selection)) continue
    const { fix: mainFix, alternatives = [] } = documentFinding.finding
    const fixes = mainFix ? [mainFix, ...alternatives] : alternatives
    for (const fix of fixes) {
      if (fix.kind === 'safe' || canEditorAskToConfirm)
        pendingActions.push(createCodeAction(document, documentFinding, fix))
    }
  }
  const actions = await Promise.all(pendingActions)
  return actions.filter((action) => action !== null)
}

function doLinesOverlap(a: Range, b: Range): boolean {
  return a.start.line <= b.end.line && a.end.line >= b.start.line
}

/** Returns null if the fix cannot be applied to the text. */
async function createCodeAction(
  document: TextDocument,
  documentFinding: DocumentFinding,
  fix: Fix,
): Promise<CodeAction | null> {
  const fixedText = await applyFixToText(documentFinding, fix)
  if (fixedText === null) return null
  const textEdit = createTextEdit(document, fixedText)
  const isSafe = fix.kind === 'safe'
  return {
    title: fix.title,
    kind: CodeActionKind.QuickFix,
    diagnostics: [toDiagnostic(documentFinding)],
    isPreferred: isSafe,
    edit: isSafe
      ? { changes: { [document.uri]: [textEdit] } }
      : createEditToConfirm(document, textEdit, fix.title),
  }
}

function createTextEdit(document: TextDocument, fixedText: string): TextEdit {
  const oldText = document.getText()
  // Our import drops the byte order mark of a file, but a fix must not remove it.
  const isMarkLost = oldText.startsWith(byteOrderMark) && !fixedText.startsWith(byteOrderMark)
  const newText = isMarkLost ? byteOrderMark + fixedText : fixedText
  const change = findChangedRange(oldText, newText)
  return {
    range: { start: document.positionAt(change.start), end: document.positionAt(change.end) },
    newText: change.text,
  }
}

/** The annotation makes the editor ask the user before it applies the edit. */
function createEditToConfirm(
  { uri, version }: TextDocument,
  textEdit: TextEdit,
  label: string,
): WorkspaceEdit {
  const annotationId = 'decide'
  return {
    changeAnnotations: { [annotationId]: { label, needsConfirmation: true } },
    documentChanges: [{ textDocument: { uri, version }, edits: [{ ...textEdit, annotationId }] }],
  }
}
