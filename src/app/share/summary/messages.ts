import { t } from '../../../i18n/index.ts'

/** The texts of the summary that is shown when the user opens a share link. */
export const messages = {
  sharedLinkTitle: (name: string) => t`Shared with you: ${name}`,
  addressBarUrlTitle: (name: string) => t`Opened from a URL: ${name}`,
  draftChangeCount: (count: number) =>
    count === 1 ? t`1 change to your draft` : t`${count} changes to your draft`,
  showDrafts: () => t`Show your drafts`,
  senderNoteLabel: () => t`Note from the sender`,
  commentsHeading: () => t`Comments in the values file`,

  runningSideTitle: () => t`Running now`,
  draftSideTitle: () => t`Your draft`,
  linkSideTitle: () => t`This link`,
  sameAsRunning: () => t`It changes nothing in the running cluster.`,
  sameAsDraft: () => t`It is the same as your draft.`,
  showEffects: () => t`Show the effects`,

  secretsKept: () =>
    t`Your secrets were not in the link, nor any change to them. "Use this version" keeps yours.`,
  secretsDropped: (paths: string) =>
    t`These secrets are not kept, because their address or a setting beside them has changed: ${paths}.`,
  keepDraftButton: () => t`Keep mine`,
  useLinkVersionButton: () => t`Use this version`,
  firstEditCreatesCopy: () => t`You can change anything here. Your first change creates your own copy.`,
  copyWasCreated: () => t`This is your copy now. Your other work is in the drafts.`,
}
