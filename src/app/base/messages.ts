import { t } from '../../i18n/index.ts'

/** The running configuration next to the current one. */
export const runningMessages = {
  was: (words: string) => t`was ${words}`,
  changed: (count: number) => (count === 1 ? t`1 change` : t`${count} changes`),
}

/** Results of applying a starting point or a special requirement. */
export const startMessages = {
  inPlace: (title: string) => t`Applied ${title}`,
  inPlaceFor: (title: string, platform: string) => t`Applied ${title} for ${platform}`,
  optionOn: (title: string) => t`Applied: ${title}`,
  optionOff: (title: string) => t`Removed: ${title}`,
}

/** Preview of a fix. */
export const fixMessages = {
  lead: () => t`Review the changes before you apply them. You can undo them later.`,
  changes: () => t`Changes to the values file`,
  cancel: () => t`Cancel`,
  apply: () => t`Apply`,
}
