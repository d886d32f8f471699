import { templateFunctions, unsupportedFunctionNames } from './template/functions/index.ts'

/**
 * The sorted names of the Go template functions that a template within a value (Helm's `tpl`) can call here.
 */
export const supportedFunctions: readonly string[] = [...templateFunctions.keys()]
  .filter((name) => !unsupportedFunctionNames.includes(name))
  .toSorted()
