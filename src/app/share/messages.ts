import { t } from '../../i18n/index.ts'

/** The texts of the dialog that the Share button opens. */
export const messages = {
  defaultTitle: () => t`Share`,
  copiedTitle: () => t`Link copied`,
  statusWithInvalidInput: (status: string) => t`${status}. Some of your input is not in the link.`,
  copyFailedTitle: () => t`The browser did not allow copying`,
  tooLargeTitle: () => t`Too large for a link`,
  close: () => t`Close`,
  recipientsGetCopy: () => t`Anyone who opens the link gets their own copy.`,
  reviewFirstTitle: () => t`Check before you copy`,
  secretsRemoved: (settingCount: number) =>
    settingCount === 1
      ? t`The secret in 1 setting was removed from the link.`
      : t`The secrets in ${settingCount} settings were removed from the link.`,
  lookForOtherPasswords: () => t`Anyone with the link can read the rest. Look for other passwords.`,
  lookForPasswords: () => t`Anyone with the link can read this text. Look for passwords.`,
  reviewListLabel: () => t`Text in the link`,
  secretReplacedBecause: (reason: string) => t`Replaced: ${reason}`,
  linkLabel: () => t`Link`,
  addressBarLeavesOut: (names: string) => t`Send this link, not the address bar, which leaves out: ${names}.`,
  noteAsSentLabel: () => t`In the link:`,
  editorTextIsInvalid: () =>
    t`The text in the values editor is not valid yet. The link contains the last valid values.`,
  addNoteLabel: () => t`Add a note`,
  includeComments: (count: number) =>
    count === 1
      ? t`Include 1 comment from the values file`
      : t`Include ${count} comments from the values file`,
  copyLink: () => t`Copy link`,
  copyWithNote: () => t`Copy with note`,
  sendFileInstead: () => t`Download the values file and send that instead.`,
}
