import type { TextSpan } from '../core/index.ts'
import type { Completion, Hover } from '../core/checks/language/index.ts'
import type { Editor } from './create-editor.ts'
import { interceptPaste, type PasteHandler } from './intercept-paste.ts'
import { monaco } from './monaco.ts'
import { formatHoverMarkdown } from './text.ts'

// Connects our completions, hover texts and quick fixes to a Monaco editor.

interface CancellationToken {
  readonly isCancellationRequested: boolean
  readonly onCancellationRequested: (listener: () => void) => unknown
}

/** Converts Monaco's cancellation token to an abort signal. */
function toAbortSignal(token: CancellationToken): AbortSignal {
  const controller = new AbortController()
  if (token.isCancellationRequested) controller.abort()
  token.onCancellationRequested(() => controller.abort())
  return controller.signal
}

/** Converts a span to a Monaco range. In both, lines and columns count from 1. */
const toRange = ({ startLine, startColumn, endLine, endColumn }: TextSpan): monaco.Range =>
  new monaco.Range(startLine, startColumn, endLine, endColumn)

const { CompletionItemInsertTextRule, CompletionItemKind, CompletionItemTag } = monaco.languages

const monacoKindByCompletionKind = {
  key: CompletionItemKind.Property,
  value: CompletionItemKind.Value,
  item: CompletionItemKind.Property,
}

/**
 * Opens the list of suggestions again. With `auto`, Monaco does not show "No suggestions" if the list is
 * empty.
 */
const suggestAgainCommand = {
  id: 'editor.action.triggerSuggest',
  title: 'Suggest',
  arguments: [{ auto: true }],
}

/** Monaco sorts suggestions by a text, so their numbers need leading zeros. */
const sortTextDigitCount = 4

/** Matches the end of `key: ` or `- `, where a value starts. */
const valueStartPattern = /[:-] $/

/**
 * Converts a completion for Monaco. `index` preserves the order; `typedText` is the text in its range, which
 * may start with a quote.
 */
function toCompletionItem(
  completion: Completion,
  index: number,
  typedText: string,
): monaco.languages.CompletionItem {
  const { label, detail, documentation, needsPlatform, deprecated: isDeprecated } = completion
  const openingQuote = /^['"]/.exec(typedText)?.[0] ?? ''
  const descriptionParts = detail ? [detail] : []
  // "Platform" marks a setting that needs vCluster Platform.
  if (needsPlatform) descriptionParts.push('Platform')
  const item: monaco.languages.CompletionItem = {
    label: { label, description: descriptionParts.join(' · ') },
    kind: monacoKindByCompletionKind[completion.kind],
    // Monaco filters the suggestions by the typed text, which includes the opening quote.
    filterText: `${openingQuote}${label}`,
    sortText: String(index).padStart(sortTextDigitCount, '0'),
    insertText: completion.insert,
    // The inserted text is already indented.
    insertTextRules: CompletionItemInsertTextRule.KeepWhitespace,
    range: toRange(completion.range),
  }
  if (documentation) item.documentation = documentation
  if (isDeprecated) item.tags = [CompletionItemTag.Deprecated]
  if (completion.shouldSuggestAgain) item.command = suggestAgainCommand
  return item
}

interface SpanEdit {
  readonly range: TextSpan
  readonly text: string
}

/** Applies edits to the text as one undo step. */
type ApplyEdits = (edits: readonly SpanEdit[]) => void

/** A fix for a problem, offered at its line. */
export interface QuickFix {
  readonly title: string
  /** Whether it is the recommended fix. */
  readonly isPreferred: boolean
  /** Applies the fix in the text or elsewhere. */
  readonly run: (applyEdits: ApplyEdits) => void
}

/**
 * Language support for a text. Offsets refer to the text as the editor holds it, with LF line endings and
 * without a byte order mark. Lines start at 1. After `signal` aborts, no answer is needed. If there is no
 * answer, methods return an empty list or null and never reject.
 */
export interface LanguageService {
  readonly complete: (text: string, offset: number, signal: AbortSignal) => Promise<readonly Completion[]>
  readonly hover: (text: string, offset: number, signal: AbortSignal) => Promise<Hover | null>
  /** A link at the end of each hover; null for none. */
  readonly hoverAction: (hover: Hover) => { readonly title: string; readonly run: () => void } | null
  readonly paste: PasteHandler
  readonly fixes: (
    text: string,
    lines: { readonly first: number; readonly last: number },
    signal: AbortSignal,
  ) => Promise<readonly QuickFix[]>
}

type Model = monaco.editor.ITextModel

// Warms up `localeCompare`: its first call creates a collator, which would delay the first suggestions.
void 'a'.localeCompare('b')

const monacoLanguageId = 'yaml'
const fixCommandId = 'wizard.runFix'

// The argument of this command is the function that applies the fix. Monaco passes it without a type.
monaco.editor.registerCommand(fixCommandId, (_, run: unknown) => {
  if (typeof run === 'function') run()
})

/**
 * The action of the hover's link. A Markdown link cannot carry a function, and one variable is enough, as
 * only one hover is open at a time.
 */
let runHoverAction: (() => void) | undefined
const hoverCommandId = 'wizard.hoverAction'
monaco.editor.registerCommand(hoverCommandId, () => runHoverAction?.())

/**
 * Registers language support for one editor, and returns a function to unregister it. Monaco calls the
 * providers for every YAML editor, so each provider ignores all models but that of this editor.
 */
export function registerLanguage(editor: Editor, service: LanguageService): () => void {
  const editorModel = editor.getModel()
  const { languages } = monaco
  const disposables = [
    interceptPaste(editor, service.paste),
    languages.registerCompletionItemProvider(
      monacoLanguageId,
      createCompletionProvider(editorModel, service),
    ),
    languages.registerHoverProvider(monacoLanguageId, createHoverProvider(editorModel, service)),
    languages.registerCodeActionProvider(
      monacoLanguageId,
      createFixProvider(editorModel, service, (edits) => applyEditsToEditor(editor, edits)),
      { providedCodeActionKinds: ['quickfix'] },
    ),
  ]
  return () => {
    for (const disposable of disposables) disposable.dispose()
  }
}

const createCompletionProvider = (
  editorModel: Model | null,
  service: LanguageService,
): monaco.languages.CompletionItemProvider => ({
  // A space starts a new value if it follows a colon or dash.
  triggerCharacters: [' '],
  provideCompletionItems: async (model, position, { triggerCharacter }, token) => {
    const textBeforeCursor = model.getLineContent(position.lineNumber).slice(0, position.column - 1)
    const isOrdinarySpace = triggerCharacter === ' ' && !valueStartPattern.test(textBeforeCursor)
    if (model !== editorModel || isOrdinarySpace) return { suggestions: [] }
    const completions = await service.complete(
      model.getValue(),
      model.getOffsetAt(position),
      toAbortSignal(token),
    )
    const suggestions = completions.map((completion, index) =>
      toCompletionItem(completion, index, model.getValueInRange(toRange(completion.range))),
    )
    return { suggestions }
  },
})

const createHoverProvider = (
  editorModel: Model | null,
  service: LanguageService,
): monaco.languages.HoverProvider => ({
  provideHover: async (model, position, token) => {
    if (model !== editorModel) return null
    const hover = await service.hover(model.getValue(), model.getOffsetAt(position), toAbortSignal(token))
    if (!hover) return null
    const action = service.hoverAction(hover)
    runHoverAction = action?.run
    const contents: monaco.IMarkdownString[] = [{ value: formatHoverMarkdown(hover) }]
    if (action) {
      contents.push({
        value: `[${action.title}](command:${hoverCommandId})`,
        isTrusted: { enabledCommands: [hoverCommandId] },
      })
    }
    return { range: toRange(hover.range), contents }
  },
})

const createFixProvider = (
  editorModel: Model | null,
  service: LanguageService,
  applyEdits: ApplyEdits,
): monaco.languages.CodeActionProvider => ({
  provideCodeActions: async (model, range, _, token) => {
    if (model !== editorModel) return null
    const lines = { first: range.startLineNumber, last: range.endLineNumber }
    const quickFixes = await service.fixes(model.getValue(), lines, toAbortSignal(token))
    return { actions: quickFixes.map((fix) => toCodeAction(fix, applyEdits)), dispose: () => undefined }
  },
})

const toCodeAction = (
  { title, isPreferred, run }: QuickFix,
  applyEdits: ApplyEdits,
): monaco.languages.CodeAction => ({
  title,
  isPreferred,
  kind: 'quickfix',
  command: { id: fixCommandId, title, arguments: [() => run(applyEdits)] },
})

function applyEditsToEditor(editor: Editor, edits: readonly SpanEdit[]): void {
  editor.executeEdits(
    'fix',
    edits.map(({ range, text }) => ({ range: toRange(range), text })),
  )
}
