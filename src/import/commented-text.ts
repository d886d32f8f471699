import type { ImportedRelease } from './result.ts'

/** Returns the YAML that has the comments on the values. Unlike `valuesFileText`, it may lack some values. */
export const getCommentedText = ({ valuesFileText, downloadedValuesText }: ImportedRelease): string =>
  valuesFileText ?? downloadedValuesText ?? ''
