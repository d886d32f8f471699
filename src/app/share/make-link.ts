import {
  findSettingComments,
  defaultConfig,
  type EncodedLink,
  encodeLink,
  type HumanWrittenLinkText,
  findHumanWrittenText,
  type Path,
  type Config,
} from '../../core/index.ts'
import { getWizardState, type WizardState } from '../base/state/store.ts'

// Creates the share link for the current configuration. "Free text" means values and comments in the link
// that could contain a password, and that the user must therefore see first.

interface LinkSource {
  readonly config: Config
  readonly view: Pick<WizardState['view'], 'acceptedFindings' | 'valuesYaml'>
}

/** What the sender chooses in the Share dialog. */
interface LinkOptions {
  readonly note: string
  /** Whether the link carries the values file as it is written, with its comments. */
  readonly shouldIncludeComments: boolean
}

export const defaultShareLinkOptions: LinkOptions = { note: '', shouldIncludeComments: true }

/** A link, with everything that the sender should review before sharing it. */
export interface LinkPreview extends EncodedLink, HumanWrittenLinkText {}

/** Builds the link, and reads it back to find out what the user must review. */
export function previewLink(source: LinkSource, options = defaultShareLinkOptions): LinkPreview {
  const link = buildLink(source, options)
  const { note, freeText } = findHumanWrittenText(link.fragment, source.config)

  // The link has a placeholder in place of each detected secret, and `replacedSecrets` lists these places.
  // The places in the sender's note need no entry, because `note` already shows its placeholders.
  const secretsOutsideNote = link.replacedSecrets.filter(({ path }) => !isSenderNote(path))

  // If the user wrote no comments, all comments come from the wizard, and cannot contain a password.
  const areAllCommentsFromWizard = countUserComments(source.config) === 0
  const textToReview = areAllCommentsFromWizard ? freeText.filter(({ path }) => !isComment(path)) : freeText

  return { ...link, replacedSecrets: secretsOutsideNote, note, freeText: textToReview }
}

/** The sender's note is not in the values, so it is reported under the made-up path `note`. */
function isSenderNote(path: Path): boolean {
  return path.length === 1 && path[0] === 'note'
}

/** The comments of the values file are reported under the made-up path `comments`. */
function isComment(path: Path): boolean {
  return path[0] === 'comments'
}

/**
 * Builds the link to the configuration, without detected secrets and without what was read from the host
 * cluster. For a running cluster, it also has the running values.
 */
function buildLink(source: LinkSource, options: LinkOptions): EncodedLink {
  const config = { ...addAcceptedFindingsToConfig(source), text: source.view.valuesYaml }
  const noStepOrTab = {}
  return encodeLink(config, defaultConfig, noStepOrTab, {
    note: options.note,
    withComments: options.shouldIncludeComments,
  })
}

/**
 * A comment in the values file can accept a finding, but a link may leave out the comments. So the rule of
 * each such finding is added to `mutes`, which lists the rules whose findings the page hides, each with a
 * reason.
 */
function addAcceptedFindingsToConfig({ config, view }: LinkSource): Config {
  // A finding that the team accepts has no line in the values file.
  const acceptedInFile = view.acceptedFindings.filter(({ line }) => line !== null)
  if (acceptedInFile.length === 0) return config
  const reasonsByRule = Object.fromEntries(
    acceptedInFile.map(({ finding, reason }) => [finding.rule, reason]),
  )
  return { ...config, mutes: { ...reasonsByRule, ...config.mutes } }
}

/** Counts the comments that the user wrote, as opposed to those of the starting point. */
export function countUserComments({ text: valuesText, start: startingPoint }: Config): number {
  return findSettingComments(valuesText, startingPoint.text).length
}

export const buildLinkUrl = (fragment: string): string => `${location.origin}${location.pathname}#${fragment}`

/**
 * Returns the URL of the link, if it may be copied without review.
 * @throws Error if it is too large for a link, or contains free text
 */
export function buildShareUrlWithoutReview(): string {
  const { fragment, limitErrorMessage, freeText } = previewLink(getWizardState())
  if (limitErrorMessage !== null) throw new Error(limitErrorMessage)
  if (freeText.length > 0) throw new Error('The link contains free text')
  return buildLinkUrl(fragment)
}
