import { t } from '../../../i18n/index.ts'

/**
 * The limits of an input text. They are far above real files, and keep the time for reading bounded.
 * docs/limits.md lists them.
 */
export const inputLimits = {
  /** Real files have a few thousand lines. */
  textCharacters: 1024 * 1024,
  documents: 10_000,
  /** Releases of virtual clusters in one file, for the table of upgrades. */
  releases: 200,
  /** Lines of a text whose indentation is restored. */
  flatLines: 5000,
  depth: 100,
  aliases: 1000,
  mergedKeys: 10_000,
  /** Maps, lists and scalars, after aliases are expanded. */
  expandedValues: 200_000,
} as const

/** Messages that explain why a text that exceeds a limit is not read. */
export const limitMessages = {
  textCharacters: (text: string): string =>
    t`the text is longer than 1 MiB: it has ${text.length} characters, and the limit is ${inputLimits.textCharacters}.`,
  documents: (count: number): string =>
    t`the text contains ${count} documents, and the limit is ${inputLimits.documents}.`,
  depth: (): string => t`the values are nested more than ${inputLimits.depth} levels deep.`,
  aliases: (): string => t`the text has more than ${inputLimits.aliases} aliases.`,
  mergedKeys: (): string => t`merges (<<) add more than ${inputLimits.mergedKeys} keys.`,
  expandedValues: (): string =>
    t`the text has more than ${inputLimits.expandedValues} values, including those that aliases repeat.`,
} as const
