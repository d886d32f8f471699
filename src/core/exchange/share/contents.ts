import { type FreeText, splitOffFreeText } from '../../cluster/secrets/by-place.ts'
import { type Config, defaultConfig } from '../../config.ts'
import { decodeLink, redactConfig } from './index.ts'

/** The text in a shared link that a person wrote. It may therefore contain a secret that was not detected. */
export interface LinkContents {
  readonly freeText: readonly FreeText[]
  readonly note: string
}

/**
 * Finds the text that the recipient of a link can read, by decoding the link. `config` is the configuration
 * that the link was made from. Text that comes from its starting point does not count as written by a person.
 */
export function findLinkContents(fragment: string, config: Config): LinkContents {
  const decoded = decodeLink(fragment, defaultConfig, [config.chart])
  // A link that the wizard rejects can still be unpacked by hand.
  if (!decoded.ok) return { freeText: splitOffFreeText(redactConfig(config).config).freeText, note: '' }
  return {
    freeText: splitOffFreeText({ ...decoded.config, start: config.start }).freeText,
    note: decoded.senderNote ?? '',
  }
}
