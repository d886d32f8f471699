/** The IDs of the rules that are about the text of a file or about several files, and not about values. */
export const fileRuleIds = {
  valuesUnreadable: 'values-unreadable',
  valueKeyTwice: 'value-key-twice',
  fileNotChecked: 'file-not-checked',
  namespaceOccupied: 'namespace-occupied',
} as const
