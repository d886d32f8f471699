import {
  findSettingComments,
  defaultConfig,
  type EncodedLink,
  encodeLink,
  type LinkContents,
  findLinkContents,
} from '../../core/index.ts'
import { getWizardState, type WizardState } from '../base/state/store.ts'
import type { Config } from '../../core/config.ts'

// Creates the share link for the current configuration. "Free text" means values and comments in the link
// that could contain a password, and that the user must therefore see first.

interface LinkSource {
  readonly config: Config
  readonly view: Pick<WizardState['view'], 'acceptedFindings' | 'valuesYaml'>
}

/** The sender's options for the link. */
interface LinkChoices {
  readonly note: string
  /** Includes the values file as it is written. */
  readonly hasComments: boolean
}

export const defaultLinkChoices: LinkChoices = { note: '', hasComments: true }

/** Counts the comments that the user wrote, as opposed to those of the starting point. */
export const countUserComments = ({ text, start }: Config): number =>
  findSettingComments(text, start.text).length

/**
 * A link may be created without comments. Findings that comments accept are therefore also stored as muted
 * rules, with their reasons.
 */
function addAcceptedAsMutes({ config, view }: LinkSource): Config {
  // A finding that the team accepts has no line in the values file.
  const acceptedInFile = view.acceptedFindings.filter(({ line }) => line !== null)
  if (acceptedInFile.length === 0) return config
  const mutes = Object.fromEntries(acceptedInFile.map(({ finding, reason }) => [finding.rule, reason]))
  return { ...config, mutes: { ...mutes, ...config.mutes } }
}

/**
 * Creates the link to the configuration, without detected secrets and without what was read from the host
 * cluster. For a running cluster, it also has the running values.
 */
function makeLink(state: LinkSource, { note, hasComments } = defaultLinkChoices): EncodedLink {
  const config = { ...addAcceptedAsMutes(state), text: state.view.valuesYaml }
  // The link names no step or tab to open.
  const place = {}
  return encodeLink(config, defaultConfig, place, { note, withComments: hasComments })
}

export const buildLinkUrl = (fragment: string): string => `${location.origin}${location.pathname}#${fragment}`

/**
 * A link and what a reader finds in it. `omitted` lists the secrets that were left out, except those in the
 * note.
 */
export interface LinkPreview extends EncodedLink, LinkContents {}

export function previewLink(state: LinkSource, choices = defaultLinkChoices): LinkPreview {
  const link = makeLink(state, choices)
  const omitted = link.replacedSecrets.filter(({ path }) => path.length > 1 || path[0] !== 'note')
  const { note, freeText } = findLinkContents(link.fragment, state.config)
  // The values file also has comments from the wizard, such as what to fill in. They need no review unless
  // the user wrote some too.
  const hasOwnComments = countUserComments(state.config) > 0
  return {
    ...link,
    replacedSecrets: omitted,
    note,
    freeText: freeText.filter(({ path }) => hasOwnComments || path[0] !== 'comments'),
  }
}

/**
 * Returns the URL of the link, if it may be copied without review.
 * @throws Error if it is too large for a link, or contains free text
 */
export function buildOneClickLink(): string {
  const { fragment, limitErrorMessage, freeText } = previewLink(getWizardState())
  if (limitErrorMessage !== null) throw new Error(limitErrorMessage)
  if (freeText.length > 0) throw new Error('The link contains free text')
  return buildLinkUrl(fragment)
}
