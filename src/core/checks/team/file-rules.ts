/** The IDs of the rules that are about a file's text, several files, or the limits of the check. */
export const fileRuleIds = {
  valuesUnreadable: 'values-unreadable',
  valueKeyTwice: 'value-key-twice',
  lineEndsDamaged: 'line-ends-damaged',
  wrapperNullIgnored: 'wrapper-null-ignored',
  fileNotChecked: 'file-not-checked',
  namespaceOccupied: 'namespace-occupied',
  storeShared: 'store-shared',
  valuesFormatRejected: 'values-format-rejected',
  chartNewerThanRules: 'chart-newer-than-rules',
  valueNotChecked: 'value-not-checked',
} as const
