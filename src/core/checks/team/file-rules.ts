/**
 * The IDs of the rules that only the command line reports, because they are about the text of a file or about
 * several files.
 */
export const fileRuleIds = {
  valuesUnreadable: 'values-unreadable',
  valueKeyTwice: 'value-key-twice',
  fileNotChecked: 'file-not-checked',
  namespaceOccupied: 'namespace-occupied',
} as const
