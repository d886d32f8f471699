import type { JsonObject } from '../../../text/json.ts'
import { escapeMarkdownText } from '../../../text/markdown.ts'
import { secretPlaceholder } from '../../../text/values/placeholders.ts'
import { minSecretCharacters, SecretRedactor } from '../by-origin/secret-redactor.ts'
import { templateActionPattern } from '../read-structure.ts'
import { redact } from '../redact.ts'
import { hideInText } from './in-text.ts'
import { hideUnknownText, mapScalars } from './in-values.ts'
import { isPlainPart, isPlainValue } from './plain-values.ts'

/** Matches a word in quotes, and a number that is too long to be a count. */
const likelyValuePattern = /(?<=["'])[^"'\\\s]+(?=\\?["'])|(?<![\w.:-])\d{4,}(?![\w-]|\.\d)/g

/** A namespace has at most 63 characters. */
const maxWordsInName = 32

/** Hides the copies that messages and manifests have of the unknown text in some values. */
export class UnknownTextQuotes {
  readonly #parts = new Set<string>()
  /** These could also be words of our own, so they are hidden only where they look like a value. */
  readonly #ambiguousParts = new Set<string>()
  readonly #partsOfNames = new Set<string>()
  readonly #redactor = new SecretRedactor(this.#partsOfNames)

  constructor(allValues: readonly JsonObject[], names: readonly string[] = []) {
    for (const values of allValues) this.addValues(values)
    for (const name of names) this.keepNameReadable(name)
  }

  /** Values often repeat words of a release name, a namespace or a path, which the reader needs. */
  keepNameReadable(name: string): void {
    for (const segment of name.split(/[/\\]/)) {
      const words = [...segment.matchAll(/[a-z\d]+/gi)]
      for (const [position, first] of words.entries()) {
        for (const last of words.slice(position, position + maxWordsInName))
          this.#partsOfNames.add(segment.slice(first.index, last.index + last[0].length))
      }
    }
  }

  addValues(values: JsonObject): void {
    // Detection is slow, and most values have no text that needs it.
    if (hideUnknownText(values).unknownTexts.length === 0) return
    for (const { parts } of hideUnknownText(redact(values).values).unknownTexts) {
      for (const part of parts) this.#add(part)
    }
  }

  /** Not for commands, which the reader runs as they are. */
  hideInMessage = (message: string): string => {
    if (this.#parts.size === 0) return message
    return this.#redactor
      .redact(message)
      .replaceAll(likelyValuePattern, (word) => (this.#isAmbiguous(word) ? secretPlaceholder : word))
  }

  /** The chart's own text stays, because it has no part of the values. */
  hideInObject(object: JsonObject): JsonObject {
    if (this.#parts.size === 0) return object
    const overrule = (_name: string, text: string): true | undefined => !this.#isAmbiguous(text) || undefined
    return mapScalars(object, (text, name) =>
      this.#redactor.redact(hideInText(name, text, { hiddenParts: [], overrule })),
    )
  }

  #isAmbiguous(text: string): boolean {
    return this.#ambiguousParts.has(text) && !this.#partsOfNames.has(text)
  }

  #add(part: string): void {
    if (this.#parts.has(part)) return
    this.#parts.add(part)
    if (part.length < minSecretCharacters || /^[A-Z]?[a-z]+$|^\d+$/.test(part)) {
      this.#ambiguousParts.add(part)
      return
    }
    // A copy has other text in place of a template's actions and of detected secrets, or is a single word.
    const pieces = part
      .split(templateActionPattern)
      .flatMap((piece) => piece.split(secretPlaceholder))
      .filter((piece) => piece === part || !isPlainValue('', piece))
    const unusualWords = part.split(/[^a-z\d]+/i).filter((word) => !isPlainPart(word) && !/^\d+$/.test(word))
    for (const text of [...pieces, ...unusualWords].filter(({ length }) => length >= minSecretCharacters)) {
      const jsonForm = JSON.stringify(text).slice(1, -1)
      for (const form of new Set([text, jsonForm, escapeMarkdownText(text), escapeMarkdownText(jsonForm)]))
        if (form.length >= minSecretCharacters) this.#redactor.addSecret(form)
    }
  }
}
