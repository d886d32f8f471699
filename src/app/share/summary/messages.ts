import { t } from '../../../i18n/index.ts'

/** The texts of the summary that is shown when the user opens a share link. */
export const messages = {
  shared: (name: string) => t`Shared with you: ${name}`,
  fromAddress: (name: string) => t`Opened from a URL: ${name}`,
  changes: (count: number) => (count === 1 ? t`1 change to your draft` : t`${count} changes to your draft`),
  showDrafts: () => t`Show your drafts`,
  fromSender: () => t`Note from the sender`,
  comments: () => t`Comments in the values file`,

  running: () => t`Running now`,
  yours: () => t`Your draft`,
  link: () => t`This link`,
  sameAsRunning: () => t`It changes nothing in the running cluster.`,
  sameAsYours: () => t`It is the same as your draft.`,
  showEffects: () => t`Show the effects`,

  secretsStay: () =>
    t`Your secrets were not in the link, nor any change to them. "Use this version" keeps yours.`,
  secretsGo: (paths: string) =>
    t`These secrets are not kept, because their address or a setting beside them has changed: ${paths}.`,
  keepMine: () => t`Keep mine`,
  take: () => t`Use this version`,
  editable: () => t`You can change anything here. Your first change creates your own copy.`,
  yourCopy: () => t`This is your copy now. Your other work is in the drafts.`,
}
