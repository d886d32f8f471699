import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from 'vite'
import { symptomChoiceGroups } from '../../../src/diagnosis/choices.ts'
import { defects } from '../../../src/core/chart/facts/defects.ts'
import { proFeatures } from '../../../src/core/chart/facts/pro-features.ts'
import { symptoms } from '../../../src/diagnosis/symptoms/index.ts'
import { rules } from '../../../src/core/checks/rules/index.ts'
import { buildMessageKey, type Translations } from '../../../src/i18n/index.ts'
import { distros, intents, licences, platforms } from '../../../src/wizard/form/conditions.ts'
import { syncedKindsTableTitles } from '../../../src/wizard/steps/workloads/synced-kinds.ts'
import { helpTables } from '../../../src/wizard/help/index.ts'
import { wizardStepOutlines } from '../../../src/wizard/steps/index.ts'
import { listStepFields, valueEditingSteps } from '../../../src/wizard/steps/field-index.ts'
import { allPresets, allPresetOptions } from '../../../src/wizard/steps/start/presets.ts'
import { backingStores } from '../../../src/wizard/steps/backing-store/stores.ts'
import { isNode, type Node } from '../../build/syntax-tree.ts'

/** A text and its location in the source code. */
export interface Place {
  readonly text: string
  readonly file: string
  readonly line: number
}

interface Scan {
  /** Templates with the tag `t`, in the form that translation files use as keys. */
  readonly messages: readonly Place[]
  /**
   * Messages outside any function. They are evaluated when the module loads, before the language is known.
   */
  readonly tooEarly: readonly Place[]
  /**
   * Text that would stay untranslated: JSX text, and prose in the string literals of a `.tsx` file, without
   * the tag `t`.
   */
  readonly bare: readonly Place[]
}

const isSource = (file: string): boolean =>
  /\.tsx?$/.test(file) && !/\.(test|arbitrary|fixture|d)\.tsx?$/.test(file)

/** All TypeScript files below a folder, except tests, benchmarks, arbitraries, fixtures and declarations. */
export const sourcesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(isSource)
    .map((file) => join(folder, file))
    .toSorted()

/** Reads the messages of one file. */
export function scan(file: string): Scan {
  const source = readFileSync(file, 'utf8')
  const { program } = parseSync(file, source)
  const found = { messages: [] as Place[], tooEarly: [] as Place[], bare: [] as Place[] }
  const isComponent = file.endsWith('.tsx')
  const place = (text: string, { start }: Node): Place => ({
    text,
    file,
    line: source.slice(0, start).split('\n').length,
  })
  const visit = (node: Node, inFunction: boolean): void => {
    const message = taggedMessage(node)
    if (message !== null) {
      found.messages.push(place(message, node))
      if (!inFunction) found.tooEarly.push(place(message, node))
    } else if (isComponent) {
      const words = bareWords(node)
      if (words !== null) found.bare.push(place(words, node))
    }
    const within = inFunction || /Function/.test(node.type) || node.type === 'MethodDefinition'
    for (const child of childrenOf(node, message !== null)) visit(child, within)
  }
  visit(program as unknown as Node, false)
  return found
}

function taggedMessage(node: Node): string | null {
  if (node.type !== 'TaggedTemplateExpression') return null
  const { tag, quasi } = node as unknown as { tag: Node; quasi: { quasis: { value: { cooked: string } }[] } }
  if (tag['name'] !== 't') return null
  return buildMessageKey(quasi.quasis.map(({ value }) => value.cooked))
}

/** JSX attributes whose values are identifiers, and not text for readers. */
const technical =
  /^(className|id|key|type|role|href|htmlFor|name|icon|variant|size|tone|look|autoComplete|inputMode|rel|target|d|viewBox|fill|stroke|transform|lang|dir|data-.*|aria-(live|current|haspopup|controls|labelledby|describedby|autocomplete|orientation|sort|relevant))$/

function childrenOf(node: Node, isMessage: boolean): readonly Node[] {
  if (/^(Import|TS)/.test(node.type) && !/^TS(As|Satisfies|NonNull)/.test(node.type)) return []
  if (node.type === 'JSXAttribute' && technical.test(String((node['name'] as Node)['name']))) return []
  // Computed keys, such as `styles['name']`, and the messages of exceptions are not text for readers.
  if (node.type === 'MemberExpression' && node['computed'] === true) return [node['object']].filter(isNode)
  if (isUntranslatedError(node)) return []
  const parts = isMessage ? [(node['quasi'] as Node)['expressions']] : Object.values(node)
  return parts.flat().filter(isNode)
}

/** Words that a reader would see: prose, or a word that starts with a capital letter. */
function bareWords(node: Node): string | null {
  if (node.type === 'JSXText') return hasWords(String(node['value'])) ? String(node['value']).trim() : null
  if (node.type === 'Literal' && typeof node['value'] === 'string')
    return looksLikeProse(node['value']) ? node['value'] : null
  if (node.type === 'TemplateElement') {
    const { cooked } = node['value'] as { cooked: string }
    return looksLikeProse(cooked) ? cooked : null
  }
  return null
}

const hasWords = (text: string): boolean => /\p{L}{2}/u.test(text)
const keyNames = /^(Arrow(Up|Down|Left|Right)?|Home|End|Tab|Enter|Escape)$/
/** Selectors, fonts, units, patterns, an example in YAML, and names that messages are looked up by. */
const technicalText =
  /^(Secret|StatefulSet|ClusterRole|Control plane|Backspace|[MG]i|Inter|JetBrains Mono)$|^\^|monospace|:\n|^[#\w[\] :-]*(\(?input|textarea)\b/
const looksLikeProse = (text: string): boolean =>
  !keyNames.test(text) && !technicalText.test(text) && /\p{L}{2,}[,.:;]? \p{L}|^\p{Lu}\p{Ll}+/u.test(text)

/**
 * The `names` of a field map each option to its label, so the options themselves are keys under which texts
 * are found.
 */
const optionsWithNames = [
  ...new Set(
    valueEditingSteps
      .flatMap(listStepFields)
      .flatMap((field) =>
        'optionLabels' in field && field.optionLabels ? Object.keys(field.optionLabels) : [],
      ),
  ),
]

/**
 * Data tables whose texts are translated where they are shown. `keys` are the properties that contain such
 * texts.
 */
const sources: readonly { file: string; data: unknown; keys: readonly string[] }[] = [
  { file: 'src/core/checks/rules', data: rules, keys: ['title', 'why'] },
  {
    file: 'src/diagnosis/symptoms',
    data: symptoms,
    keys: ['meaning', 'title', 'outputIfConfirmed', 'warningText', 'text'],
  },
  { file: 'src/diagnosis/choices.ts', data: symptomChoiceGroups, keys: ['title'] },
  { file: 'src/core/chart/facts/defects.ts', data: defects, keys: ['title', 'workaround'] },
  { file: 'src/core/chart/facts', data: proFeatures, keys: ['name', 'freeAlternative'] },
  { file: 'src/wizard/help', data: helpTables, keys: ['title', 'help'] },
  {
    file: 'src/wizard/steps',
    data: [wizardStepOutlines, valueEditingSteps],
    keys: ['title', 'help', 'needs', 'hostRequirementText', 'unit', 'note', 'rowTitle', ...optionsWithNames],
  },
  { file: 'src/wizard/steps/start', data: [allPresets, allPresetOptions], keys: ['title', 'summary'] },
  { file: 'src/wizard/steps/workloads', data: syncedKindsTableTitles, keys: ['title', 'rowTitle'] },
  {
    file: 'src/wizard/steps/backing-store',
    data: backingStores,
    keys: ['title', 'description', 'survivesNodeFailure', 'needs', 'help'],
  },
  { file: 'src/wizard/form', data: distros, keys: ['title', 'description'] },
  { file: 'src/wizard/form', data: intents, keys: ['title', 'description'] },
  { file: 'src/wizard/form', data: platforms, keys: ['title'] },
  { file: 'src/wizard/form', data: licences, keys: ['title', 'description'] },
]

/** All fixed texts of the tables, each once per table. */
export function dataTexts(): readonly Place[] {
  return sources.flatMap(({ file, data, keys }) =>
    [...new Set(textsIn(data, keys))].map((text) => ({ text, file, line: 0 })),
  )
}

function* textsIn(data: unknown, keys: readonly string[]): Generator<string> {
  if (typeof data !== 'object' || data === null) return
  for (const [key, value] of Object.entries(data)) {
    if (keys.includes(key) && typeof value === 'string') {
      if (value !== '') yield value
    } else if (keys.includes(key) && Array.isArray(value))
      yield* value.filter((item) => typeof item === 'string')
    else if (key !== 'examples') yield* textsIn(value, keys)
  }
}

/**
 * Finds faulty translations: the message does not exist, another file translates it differently, or
 * placeholders such as `{0}` differ.
 */
export function misfits(
  files: ReadonlyMap<string, Translations>,
  messages: ReadonlySet<string>,
): readonly Place[] {
  const seen = new Map<string, string>()
  const found: Place[] = []
  for (const [file, translations] of files)
    for (const [message, translation] of Object.entries(translations)) {
      const complain = (why: string): void => void found.push({ file, line: 0, text: `${why}: ${message}` })
      if (!messages.has(message)) complain('no such message')
      if (typeof translation !== 'string' || translation === '') continue
      if ((seen.get(message) ?? translation) !== translation) complain('translated differently elsewhere')
      seen.set(message, translation)
      if (valuesOf(message) !== valuesOf(translation)) complain('other values')
    }
  return found
}

const valuesOf = (text: string): string => [...new Set(text.match(/\{\d+\}/g))].toSorted().join()

/** An error with a plain text is for developers. One that users see has a message in `t`. */
const isUntranslatedError = (node: Node): boolean =>
  node.type === 'NewExpression' &&
  String((node['callee'] as Node)['name']).endsWith('Error') &&
  !JSON.stringify(node['arguments']).includes('"TaggedTemplateExpression"')
