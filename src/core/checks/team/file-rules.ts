/** The rules about the text of files and about several files, which only the command line reports. */
export const fileRuleIds = {
  unreadable: 'values-unreadable',
  ignored: 'value-key-twice',
  unchecked: 'file-not-checked',
  neighbour: 'namespace-occupied',
} as const
