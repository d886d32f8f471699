// Translates messages. Code writes them in English with the template tag `t`, and the English text is the key
// of each translation.
//
// There is no i18n library, because messages are created in a pure core that also runs in plain Node and in
// workers. Lingui's macros need a build step, Paraglide puts all languages into every bundle, and i18next
// would add 20 KiB to the first load. Plurals and numbers come from functions and `Intl`.
//
// Data tables (steps, help, starting points, rules) stay in English and are translated when they are shown,
// so that keys, anchors and links never depend on the language.

/** A language of the page, as `lang` and `Intl` name it. */
export type LanguageId = 'en' | 'de'

/** A value that is inserted into a message: a name, a path or a number. */
export type MessageArgument = string | number

/**
 * A message in another language. It is a text with `{0}`, `{1}` for the values, or a function if the wording
 * depends on them.
 */
export type Translation = string | ((...values: readonly MessageArgument[]) => string)

/** Translations by the English message, in which `{0}`, `{1}` stand for its values. */
export type Translations = Readonly<Record<string, Translation>>

interface Language {
  readonly id: LanguageId
  readonly translations: Translations
}

/** Messages are written in English, so English needs no translations. */
let language: Language = { id: 'en', translations: {} }

/**
 * Sets the language of all messages made from now on. Called once, before the first of them, and by tests.
 */
export function setLanguage(newLanguage: Language): void {
  language = newLanguage
}

/** Adds translations for messages that only a part of the page needs. */
export function addTranslations(extraTranslations: Translations): void {
  language = { ...language, translations: { ...language.translations, ...extraTranslations } }
}

/** Returns the language of messages, for `Intl`. */
export const getLanguageId = (): LanguageId => language.id

/** Returns the translation of an English message, or undefined if there is none. */
const findTranslation = (message: string): Translations[string] | undefined =>
  Object.hasOwn(language.translations, message) ? language.translations[message] : undefined

/**
 * Translates a message into the page's language: t`Use ${3} members`. Without a translation, it returns the
 * English text. Call it only inside functions, because modules are evaluated before the language is known.
 */
export function t(literalParts: TemplateStringsArray, ...values: readonly MessageArgument[]): string {
  const translation = findTranslation(buildMessageKey(literalParts))
  if (typeof translation === 'function') return translation(...values)
  if (translation !== undefined && translation !== '') return fillPlaceholders(translation, values)
  return joinParts(literalParts, (index) => values[index] ?? '')
}

/** Builds the key under which a message is translated: `Use {0} members`. */
export const buildMessageKey = (literalParts: readonly string[]): string =>
  joinParts(literalParts, (index) => `{${index}}`)

/**
 * Joins the literal parts of a template, with `getInsert(0)` after the first, `getInsert(1)` after the
 * second, and so on.
 */
function joinParts(parts: readonly string[], getInsert: (index: number) => MessageArgument): string {
  const lastIndex = parts.length - 1
  return parts.map((part, index) => (index === lastIndex ? part : `${part}${getInsert(index)}`)).join('')
}

/**
 * Formats a number as `2.5`, or `2,5` in German. `t` does this to the numbers that it inserts into a
 * translated text, so pass versions and values that the user must type as strings.
 */
export const formatLocalNumber = (value: number): string =>
  language.id === 'de' ? String(value).replace('.', ',') : String(value)

/** Replaces `{0}`, `{1}` and so on with the values. */
function fillPlaceholders(text: string, values: readonly MessageArgument[]): string {
  return text.replaceAll(/\{(\d+)\}/g, (_, index: string) => {
    const value = values[Number(index)] ?? ''
    return typeof value === 'number' ? formatLocalNumber(value) : value
  })
}

/**
 * Translates a fixed text from a table of data, such as a step's title, a rule's reason or a setting's help.
 */
export function translate(text: string): string {
  // `t` expects the literal parts of a template: an array that also has the property `raw`.
  const templateParts = Object.assign([text], { raw: [text] })
  return t(templateParts)
}

/** Returns the English plural ending for a count: nothing for 1, and otherwise `s`. */
export const pluralSuffix = (count: number): string => (count === 1 ? '' : 's')

/** British English has no comma before "and": "a, b and c". */
export const formatLocalList = (items: readonly string[]): string =>
  new Intl.ListFormat(language.id === 'en' ? 'en-GB' : language.id).format(items)
