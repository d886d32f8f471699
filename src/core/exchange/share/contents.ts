import {
  type PossibleSecret,
  separatePossibleSecrets,
} from '../../cluster/secrets/safe-values/possible-secrets.ts'
import { type Config, defaultConfig } from '../../config.ts'
import { decodeLink, redactConfig } from './index.ts'

// Finds the text in a shared link that a person wrote, because it may contain a secret that was not detected.

/** The text in a shared link that a person wrote. */
export interface HumanWrittenLinkText {
  /** The values that the user typed, as opposed to switches, numbers, names and the like. */
  readonly freeText: readonly PossibleSecret[]
  /** The sender's message to the recipient; empty if there is none. */
  readonly note: string
}

/** Decodes a link, given as the part of its URL after `#`, to find the text that its recipient can read. */
export function findHumanWrittenText(fragment: string, senderConfig: Config): HumanWrittenLinkText {
  const offeredMinors = [senderConfig.chart]
  const baseConfig = defaultConfig
  const decodedLink = decodeLink(fragment, baseConfig, offeredMinors)
  if (!decodedLink.ok) {
    // The recipient could still unpack the link by hand, so report the text of the config that went into it.
    const { config: configWithoutSecrets } = redactConfig(senderConfig)
    return { freeText: listFreeText(configWithoutSecrets), note: '' }
  }
  // The text of the sender's starting point was not written by a person. With `start` in the config, that
  // text is recognised and left out.
  const configWithStartingPoint = { ...decodedLink.config, start: senderConfig.start }
  return { freeText: listFreeText(configWithStartingPoint), note: decodedLink.senderNote ?? '' }
}

function listFreeText(config: Config): readonly PossibleSecret[] {
  return separatePossibleSecrets(config).possibleSecrets
}
