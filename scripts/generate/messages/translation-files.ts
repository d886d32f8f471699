import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Translations } from '../../../src/i18n/index.ts'
import type { Place } from './scan-messages.ts'

/** The JSON files of a language, in the order in which the page loads them. */
const parts = ['page', 'rest', 'diagnose'] as const
type Part = (typeof parts)[number]
type Texts = Readonly<Record<string, string>>

/** The content of a language's folder, such as `src/i18n/de`. */
export type TranslationFiles = Readonly<Record<Part, Texts>> & { readonly functions: Translations }

const eachPart = (make: (part: Part) => Texts): Record<Part, Texts> => ({
  page: make('page'),
  rest: make('rest'),
  diagnose: make('diagnose'),
})

/** Reads a language's folder. A missing file counts as empty. */
export async function readTranslations(folder: string): Promise<TranslationFiles> {
  const module = resolve(folder, 'functions.ts')
  const tables = existsSync(module) ? ((await import(pathToFileURL(module).href)) as object) : {}
  return {
    ...eachPart((part) => {
      const file = join(folder, `${part}.json`)
      return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Texts) : {}
    }),
    functions: Object.assign({}, ...Object.values(tables)) as Translations,
  }
}

/** Writes the JSON files of a language. */
export function writeTranslations(folder: string, files: TranslationFiles): void {
  mkdirSync(folder, { recursive: true })
  for (const part of parts)
    writeFileSync(join(folder, `${part}.json`), `${JSON.stringify(files[part], null, 2)}\n`)
}

/** The tables of a language, by the path of their file. */
export const translationsByFile = (
  folder: string,
  files: TranslationFiles,
): ReadonlyMap<string, Translations> =>
  new Map([
    ...parts.map((part): [string, Translations] => [`${folder}/${part}.json`, files[part]]),
    [`${folder}/functions.ts`, files.functions],
  ])

/** Only the messages of these sources may be translated in `diagnose.json`. */
const isDiagnosis = ({ file }: Place): boolean => /app.troubleshoot|src.diagnosis/.test(file)

/** The parts that are loaded when a message is shown. */
const partsFor = (place: Place): readonly Part[] => (isDiagnosis(place) ? parts : ['page', 'rest'])

const partOf = (files: TranslationFiles, text: string, among: readonly Part[]): Part | undefined =>
  among.find((part) => Object.hasOwn(files[part], text))

/** Messages whose translation is missing, empty, or not loaded when they are shown. */
export const untranslated = (files: TranslationFiles, messages: readonly Place[]): readonly Place[] =>
  messages.filter((place) => {
    if (Object.hasOwn(files.functions, place.text)) return false
    const part = partOf(files, place.text, partsFor(place))
    return part === undefined || files[part][place.text] === ''
  })

/**
 * The part for a new key: the German one's, or the most frequent one of its neighbours in the source, or that
 * of its folder.
 */
function choosePart(place: Place, messages: readonly Place[], german: TranslationFiles): Part {
  const allowed = partsFor(place)
  const index = messages.indexOf(place)
  const neighbours = messages
    .slice(Math.max(0, index - 10), index + 11)
    .filter(({ file }) => file === place.file)
    .flatMap(({ text }) => partOf(german, text, allowed) ?? [])
  const count = (part: Part): number => neighbours.filter((neighbour) => neighbour === part).length
  const [mostFrequent] = neighbours.toSorted((a, b) => count(b) - count(a))
  const partOutsideDiagnosis = /^src.(?:core|import|operate|repositories)/.test(place.file) ? 'rest' : 'page'
  const ofFolder = isDiagnosis(place) ? 'diagnose' : partOutsideDiagnosis
  return partOf(german, place.text, allowed) ?? mostFrequent ?? ofFolder
}

/**
 * Adds missing keys with an empty text, removes unused keys, and sorts. A translation in `diagnose.json` that
 * another source now needs moves to an earlier part. Functions stay as they are.
 */
export function syncTranslations(
  files: TranslationFiles,
  messages: readonly Place[],
  german: TranslationFiles = files,
): TranslationFiles {
  const next: Record<Part, Record<string, string>> = eachPart((part) => ({ ...files[part] }))
  for (const place of messages) {
    const { text } = place
    if (Object.hasOwn(files.functions, text) || partOf({ ...files, ...next }, text, partsFor(place))) continue
    const translation = Object.hasOwn(next.diagnose, text) ? next.diagnose[text] : ''
    delete next.diagnose[text]
    next[choosePart(place, messages, german)][text] = translation ?? ''
  }
  const used = new Set(messages.map(({ text }) => text))
  const sorted = eachPart((part) =>
    Object.fromEntries(
      Object.entries(next[part])
        .filter(([text]) => used.has(text) && !Object.hasOwn(files.functions, text))
        .toSorted(([a], [b]) => (a < b ? -1 : 1)),
    ),
  )
  return { ...files, ...sorted }
}
