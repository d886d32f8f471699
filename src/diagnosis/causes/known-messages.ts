import { t } from '../../i18n/index.ts'

// Recognises error messages that vCluster itself writes, by comparing a line with the messages in vCluster's
// source code.

/**
 * The piece of vCluster that writes a message. `start-check` is the check of the settings before the control
 * plane starts.
 */
type MessageOrigin = 'start-check' | 'cli' | 'syncer' | 'control-plane'

/** An error message in vCluster's source code. */
export interface KnownMessage {
  readonly origin: MessageOrigin
  /**
   * Narrows the origin down: the command of the CLI, the resources that the syncer syncs, or a feature of the
   * control plane.
   */
  readonly originDetail: string | undefined
  /** The dotted path of the setting for the synced resources. */
  readonly settingPath: string | undefined
  /** The text, in which `{}` stands for anything that varies: `cannot find namespace {} in {}`. */
  readonly template: string
}

/** The format of `vcluster-messages.json`, in which messages of the same origin are stored together. */
export interface MessageGroup {
  readonly from: MessageOrigin
  readonly about?: string
  readonly setting?: string
  /** The template of each message. */
  readonly parts: readonly string[]
}

interface MessageMatch {
  readonly message: KnownMessage
  /** The longest piece of the template between two `{}`. */
  readonly longestFixedText: string
}

/**
 * A template needs one fixed text of this length, because shorter ones also occur in messages of other
 * programs.
 */
const minFixedTextLength = 14

/**
 * Loads the error messages of all minor versions. Source: the tags of loft-sh/vcluster, read by
 * scripts/generate/vcluster-messages.ts.
 * @checked 2026-12-23
 */
export async function loadMessages(): Promise<readonly KnownMessage[]> {
  const { default: groups } = await import('../../core/chart/facts/vcluster-messages.json')
  return (groups as readonly MessageGroup[]).flatMap((group) =>
    group.parts.map((template): KnownMessage => ({
      origin: group.from,
      originDetail: group.about,
      settingPath: group.setting,
      template,
    })),
  )
}

/**
 * Finds one of vCluster's messages in an error text; null if there is none. Of several, it returns the one
 * that is closest to the cause of the error.
 */
export function findVclusterMessage(text: string, messages: readonly KnownMessage[]): KnownMessage | null {
  const matches: MessageMatch[] = []
  for (const message of messages) {
    const fixedTexts = message.template.split('{}').map((piece) => piece.trim())
    const longestFixedText = findLongestText(fixedTexts)
    if (longestFixedText.length < minFixedTextLength || !text.includes(longestFixedText)) continue
    if (containsAllInOrder(text, fixedTexts)) matches.push({ message, longestFixedText })
  }
  const [bestMatch] = matches.toSorted((first, second) => compareMatches(first, second, text))
  return bestMatch?.message ?? null
}

/** Names the piece of vCluster that wrote a message, for the user. */
export function describeOrigin(message: KnownMessage): string {
  const detail = message.originDetail
  switch (message.origin) {
    case 'start-check':
      return t`vCluster, which checks its settings at the start`
    case 'cli':
      return detail === undefined ? t`vCluster CLI` : `vcluster ${detail}`
    case 'syncer':
      return detail === undefined ? t`vCluster, which syncs objects` : t`vCluster, which syncs ${detail}`
    case 'control-plane':
      return detail === undefined ? t`vCluster control plane` : t`vCluster control plane, ${detail}`
  }
}

function findLongestText(texts: readonly string[]): string {
  return texts.reduce((longestText, text) => (text.length > longestText.length ? text : longestText))
}

function containsAllInOrder(text: string, fixedTexts: readonly string[]): boolean {
  let searchStart = 0
  for (const fixedText of fixedTexts) {
    const index = text.indexOf(fixedText, searchStart)
    if (index < 0) return false
    searchStart = index + fixedText.length
  }
  return true
}

/** Sorts the messages of the start check first, then those that come later in the text, then longer ones. */
function compareMatches(first: MessageMatch, second: MessageMatch, text: string): number {
  const isFirstFromStartCheck = first.message.origin === 'start-check'
  const isSecondFromStartCheck = second.message.origin === 'start-check'
  if (isFirstFromStartCheck !== isSecondFromStartCheck) return isFirstFromStartCheck ? -1 : 1
  // Go wraps errors as "outer: inner", so the last message in the text is the closest to the fault.
  const indexDifference = text.lastIndexOf(second.longestFixedText) - text.lastIndexOf(first.longestFixedText)
  if (indexDifference !== 0) return indexDifference
  return second.longestFixedText.length - first.longestFixedText.length
}
