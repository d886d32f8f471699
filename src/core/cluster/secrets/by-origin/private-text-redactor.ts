import { isObject, type Json } from '../../../text/json.ts'
import { secretPlaceholder } from '../../../text/values/placeholders.ts'
import { redactText } from '../redact.ts'
import { listPrivateTexts, type WithValuesFromSecrets } from './private-texts.ts'
import { minSecretCharacters, SecretRedactor } from './secret-redactor.ts'

/** Such a text may also be a word of our own sentences and commands, like `default`. */
const ordinaryWordPattern = /^[A-Z]?[a-z-]{0,11}$/

/** Matches a value in a sentence: `"a"`, `value: a` and `From a to b:`. The JSON of a command stays. */
const valueInSentencePattern =
  /(?<=(?:^|[^:,] )\\?")[\w.-]+(?=\\?"(?!:))|(?<=(?:value:|added:|removed:|From) )[\w.-]*\w|(?<= to )[\w.-]+(?=:)/g

/** Matches a line with an old and a new value: `a -> b`, or a row of a table. */
const changeRowPattern = /^\||-\\?>(?: |$)/
/** Matches a value in such a line, which may also be an item of a list or a map. */
const valueInRowPattern = /(?<=^|[:,|>] )[\w.-]+?(?=$|[,;)}\\]|\.(?: |$)| [|(-])/g

const flagNamePattern = /^--?[\w.-]+=/

/** Hides the texts that releases have taken from Secrets. */
export class PrivateTextRedactor {
  readonly #texts = new Set<string>()
  /** These could appear by chance, so they are hidden only where a report prints a value. */
  readonly #ambiguousTexts = new Set<string>()
  readonly #redactor = new SecretRedactor()
  readonly #listForms: (text: string) => readonly string[]

  /** @param listForms lists the ways in which a report may write a text */
  constructor(listForms: (text: string) => readonly string[]) {
    this.#listForms = listForms
  }

  /** @param readableNames names that printed commands need, even if a Secret has them too */
  addRelease(release: WithValuesFromSecrets, readableNames: ReadonlySet<string>): void {
    for (const text of listPrivateTexts(release)) {
      if (this.#texts.has(text)) continue
      this.#texts.add(text)
      for (const part of listQuotableParts(text)) {
        const isAmbiguous =
          part.length < minSecretCharacters || ordinaryWordPattern.test(part) || readableNames.has(part)
        if (isAmbiguous) this.#ambiguousTexts.add(part)
        else for (const form of new Set(this.#listForms(part))) this.#redactor.addSecret(form)
      }
    }
  }

  isEmpty(): boolean {
    return this.#texts.size === 0
  }

  redactText(text: string): string {
    if (this.isEmpty()) return text
    return this.#redactor
      .redact(text)
      .split('\n')
      .map((line) => (changeRowPattern.test(line) ? this.#hideAmbiguousTexts(line, valueInRowPattern) : line))
      .map((line) => this.#hideAmbiguousTexts(line, valueInSentencePattern))
      .join('\n')
  }

  /** In Helm values, nothing appears by chance, so this also hides ordinary words and numbers. */
  redactValues(value: Json): Json {
    if (this.isEmpty()) return value
    if (Array.isArray(value)) return value.map((item: Json) => this.redactValues(item))
    if (isObject(value))
      return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, this.redactValues(child)]))
    const isScalar = typeof value === 'string' || typeof value === 'number'
    if (isScalar && this.#texts.has(String(value).trim())) return secretPlaceholder
    return typeof value === 'string' ? this.#hideAmbiguousTexts(value, valueInRowPattern) : value
  }

  #hideAmbiguousTexts(text: string, valuePattern: RegExp): string {
    return text.replaceAll(valuePattern, (word) =>
      this.#ambiguousTexts.has(word) ? secretPlaceholder : word,
    )
  }
}

/** A message may quote a text on one line, without its password, or only a flag's value or a single word. */
function listQuotableParts(text: string): ReadonlySet<string> {
  const flagValues = listPrivateTexts({ valuesFromSecrets: [text.replace(flagNamePattern, '')] })
  const unusualWords = (text.match(/[a-z\d]{8,}/gi) ?? []).filter(
    (word) => /\d/.test(word) && !/^v\d(?:alpha|beta)\d$/.test(word),
  )
  return new Set([text, text.replaceAll(/\s+/g, ' '), redactText(text), ...flagValues, ...unusualWords])
}
