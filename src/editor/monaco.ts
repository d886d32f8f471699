/**
 * Monaco with only the features that a YAML editor needs. This is the only module that imports the library.
 * The deep import paths can change with any version of Monaco.
 */
import * as monaco from 'monaco-editor/editor'
// The `suggest` feature contains only the list, not the keys and commands that open it.
import 'monaco-editor/editor/contrib/suggest/browser/suggestController'
// Vite resolves this URL at build time, so the linter cannot find it.
// oxlint-disable-next-line import/default
import editorWorkerUrl from 'monaco-editor/editor/editor.worker?worker&url'
import 'monaco-editor/features/clipboard/register'
import 'monaco-editor/features/codeAction/register'
import 'monaco-editor/features/codicon/register'
import 'monaco-editor/features/comment/register'
import 'monaco-editor/features/contextmenu/register'
import 'monaco-editor/features/diffEditor/register'
import 'monaco-editor/features/find/register'
import 'monaco-editor/features/folding/register'
import 'monaco-editor/features/gotoError/register'
import 'monaco-editor/features/gotoLine/register'
import 'monaco-editor/features/hover/register'
import 'monaco-editor/features/lineSelection/register'
import 'monaco-editor/features/linesOperations/register'
import 'monaco-editor/features/multicursor/register'
import 'monaco-editor/features/readOnlyMessage/register'
import 'monaco-editor/features/suggest/register'
import 'monaco-editor/features/toggleTabFocusMode/register'
import 'monaco-editor/features/wordOperations/register'
import { conf, language } from 'monaco-editor/languages/definitions/yaml/yaml'
import { createWorkerStarter } from './worker-starter.ts'

/** Starts Monaco's own worker for diffs, word lists and links. */
const startEditorWorker = createWorkerStarter({
  policyName: 'wizard-worker',
  scriptUrl: editorWorkerUrl,
  workerName: 'editor',
})

globalThis.MonacoEnvironment = { getWorker: startEditorWorker }

// Monaco's own registration of YAML loads later, and would replace our rules for Enter.
monaco.languages.register({ id: 'yaml' })
monaco.languages.setMonarchTokensProvider('yaml', language)
const { Indent, None } = monaco.languages.IndentAction
const itemKeySource = String.raw`^ *- (?:"[^"]*"|'[^']*'|\w[\w./-]*):`
const blockStartSource = String.raw`(?: +[|>][-+\d]*)? *$`
monaco.languages.setLanguageConfiguration('yaml', {
  ...conf,
  onEnterRules: [
    // The keys of a list item align with its first key, and not with its dash.
    {
      beforeText: new RegExp(itemKeySource + blockStartSource),
      action: { indentAction: None, appendText: '    ' },
    },
    { beforeText: new RegExp(`${itemKeySource} `), action: { indentAction: Indent } },
    { beforeText: new RegExp(`:${blockStartSource}`), action: { indentAction: Indent } },
  ],
})

/**
 * The web font, followed by the CSS variable that lists the monospace fonts of the user's system. The page's
 * usual variable `--mono` is unsuitable, because it may change after Monaco has measured the font.
 */
export const editorFont = "'JetBrains Mono', var(--mono-installed)"

// Monaco measures characters only once, so it must measure again when the web font has loaded. If loading
// fails, there is nothing to do.
document.fonts.load("1em 'JetBrains Mono', monospace").then(monaco.editor.remeasureFonts, () => {})

/** The colours of each theme, as hex digits without `#`, which is how Monaco wants them for tokens. */
const palettes = {
  light: {
    yamlKey: '2456d6',
    background: 'ffffff',
    unchangedRegionBackground: 'f3f5f8',
    text: '1a2027',
    diffFiller: '5f6a77',
    // This shade keeps comments readable on highlighted lines.
    comment: '57626f',
    addedText: '1b6e3c',
    removedText: 'b3261e',
  },
  dark: {
    yamlKey: '8db0ff',
    background: '161a20',
    unchangedRegionBackground: '1f252e',
    text: 'e7ebf0',
    diffFiller: '8996a5',
    comment: '9aa6b4',
    addedText: '6fd198',
    removedText: 'ff8f85',
  },
}

/** Opacities, as the two hex digits that follow a colour. */
const opacities = { changedLine: '12', changedText: '18', diffFiller: '33' }

const transparentColour = '#00000000'

function defineTheme(name: 'light' | 'dark'): void {
  const palette = palettes[name]
  monaco.editor.defineTheme(`wizard-${name}`, {
    base: name === 'dark' ? 'vs-dark' : 'vs',
    inherit: true,
    rules: [
      { token: 'type', foreground: palette.yamlKey },
      { token: 'string', foreground: palette.text },
      // Overrides the colour that the base theme sets for these tokens.
      { token: 'string.yaml', foreground: palette.text },
      { token: 'number', foreground: palette.text },
      { token: 'keyword', foreground: palette.text },
      { token: 'comment', foreground: palette.comment },
    ],
    colors: {
      'editor.background': `#${palette.background}`,
      // Monaco marks the target of Ctrl+G in yellow, which means a warning here.
      'editor.rangeHighlightBackground': `#${palette.yamlKey}${opacities.changedText}`,
      'editorLineNumber.foreground': `#${palette.comment}`,
      'diffEditor.insertedLineBackground': `#${palette.addedText}${opacities.changedLine}`,
      'diffEditor.insertedTextBackground': `#${palette.addedText}${opacities.changedText}`,
      'diffEditor.removedLineBackground': `#${palette.removedText}${opacities.changedLine}`,
      'diffEditor.removedTextBackground': `#${palette.removedText}${opacities.changedText}`,
      'diffEditor.unchangedCodeBackground': transparentColour,
      'diffEditor.unchangedRegionBackground': `#${palette.unchangedRegionBackground}`,
      'diffEditor.unchangedRegionForeground': `#${palette.comment}`,
      'diffEditor.unchangedRegionShadow': transparentColour,
      'diffEditor.diagonalFill': `#${palette.diffFiller}${opacities.diffFiller}`,
    },
  })
}
defineTheme('light')
defineTheme('dark')

export { monaco }
