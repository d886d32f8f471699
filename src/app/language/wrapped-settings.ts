import { type ImportedRelease, importText } from '../../import/index.ts'
import { combineBlocks, listCodeBlocks } from '../../core/exchange/paste/combine-blocks.ts'
import {
  mergeWrappedSettings,
  type Paste,
  type WrappedSettings,
} from '../../core/exchange/paste/place-paste.ts'
import type { Catalog, Finding } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

// This file loads the whole import, so it is itself loaded only for a paste that may wrap settings.

/** The merge to offer, or the reason why there is none. */
export type MergeOffer = WrappedSettings | { readonly refusal: string }

interface OfferContext {
  readonly catalog: Catalog
  /** Returns the findings that the page would show for a values file. */
  readonly listFindings: (text: string) => readonly Finding[]
}

/** Each block is merged into all earlier ones. */
const maxCodeBlocks = 20

/** Prepares the merge of the values in a pasted text. Its sentence also says what was left out. */
export async function findWrappedSettings(paste: Paste, context: OfferContext): Promise<MergeOffer | null> {
  const { catalog } = context
  const imported = await importValues(paste.snippet, catalog)
  const whole = imported && mergeWrappedSettings(paste, imported, catalog)
  const wholeOffer = whole && addSentences(whole, listOmissions(imported))
  const blocksOffer = await offerCodeBlocks(paste, context)
  if (!blocksOffer) return wholeOffer
  // A command says which blocks it uses, and in which order.
  const isDecidedByText = wholeOffer !== null && imported?.kind !== 'values'
  return 'refusal' in blocksOffer && isDecidedByText ? wholeOffer : blocksOffer
}

/** Returns null unless several code blocks have values. */
async function offerCodeBlocks(paste: Paste, context: OfferContext): Promise<MergeOffer | null> {
  const { catalog } = context
  const texts = listCodeBlocks(paste.snippet)
  if (texts.length < 2) return null
  if (texts.length > maxCodeBlocks) {
    return {
      refusal: t`It has ${texts.length} code blocks, but at most ${maxCodeBlocks} can be merged. Undo, and paste fewer at a time.`,
    }
  }
  const imports = await Promise.all(texts.map((text) => importValues(text, catalog)))
  const blocks = imports
    .filter((block) => block !== null)
    .filter(({ values }) => Object.keys(values).length > 0)
  if (blocks.length < 2) return null

  const combined = combineBlocks(blocks, catalog)
  if (combined && 'conflictingSetting' in combined) {
    return {
      refusal: t`Its code blocks differ in ${combined.conflictingSetting}, so they may be alternatives. Undo, and paste the one that you want.`,
    }
  }
  const merged = combined && mergeWrappedSettings(paste, combined, catalog)
  if (!merged) return null
  const error = findAddedError(paste.text, merged.result.text, context)
  if (error) {
    return {
      refusal: t`Merging its code blocks would add the error “${error.title}”. Undo, and paste one block at a time.`,
    }
  }
  const otherCount = texts.length - blocks.length
  const others =
    otherCount === 1 ? t`1 other code block is left out.` : t`${otherCount} other code blocks are left out.`
  return addSentences(merged, [...(otherCount > 0 ? [others] : []), ...blocks.flatMap(listOmissions)])
}

async function importValues(text: string, catalog: Catalog): Promise<ImportedRelease | null> {
  const imported = await importText(text, { chart: catalog.minor })
  // A nested block such as `resources:` can be mistaken for the values of a chart before 0.20.
  return imported.ok && imported.kind !== 'legacy-values' ? imported : null
}

function findAddedError(oldText: string, text: string, { listFindings }: OfferContext): Finding | undefined {
  const oldErrors = new Set(listFindings(oldText).filter(isError).map(identify))
  return listFindings(text).find((finding) => isError(finding) && !oldErrors.has(identify(finding)))
}

const identify = ({ rule, paths }: Finding): string => JSON.stringify([rule, paths[0]])

const isError = ({ severity, isValueToFill }: Finding): boolean => severity === 'error' && !isValueToFill

function listOmissions({ notes }: ImportedRelease): readonly string[] {
  return notes
    .filter(({ kind }) => kind === 'not-included' || kind === 'not-converted')
    .map(({ message }) => message)
}

function addSentences(wrapped: WrappedSettings, sentences: readonly string[]): WrappedSettings {
  const sentence = [wrapped.result.sentence, ...new Set(sentences)].join(' ')
  return { ...wrapped, result: { ...wrapped.result, sentence } }
}
