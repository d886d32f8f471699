import { isObject, type Json } from '../../../text/json.ts'
import { isUnreadValuePlaceholder } from '../names.ts'
import { knownEnumValues } from '../safe-values/safe-values.ts'

// A value from a Kubernetes Secret is secret because of where it comes from, whatever its key is called. The
// import records such values. This file decides which of their texts no report and no other file may get.

export interface WithValuesFromSecrets {
  readonly valuesFromSecrets?: readonly Json[] | undefined
}

/** Reports and commands need these values, which tell nothing. */
const publicValuePatterns = [
  // A count, port, quantity or duration.
  /^\d{0,4}(?:\.\d{1,3})?(?:[mskhMGT%]|[KMGT]i)?$/,
  /^v?\d{1,2}\.\d{1,3}\.\d{1,3}(?:-\d)?$/,
  /^(?:ghcr\.io|docker\.io|registry\.k8s\.io|loft-sh\/(?:vcluster(?:-pro|-oss)?|kubernetes))$/,
  /^(?:cluster\.local|kubernetes\.io\/hostname|topology\.kubernetes\.io\/zone)$/,
]

const variableNamePattern = /^[A-Z][A-Z_]*$/

/** Lists the texts that a release has taken from Secrets. Keys are not secret. */
export function listPrivateTexts({ valuesFromSecrets = [] }: WithValuesFromSecrets): readonly string[] {
  return [...new Set(valuesFromSecrets.flatMap((values) => listTexts(values)))]
}

/** Lists the texts in `value` that the release has taken from Secrets. */
export function findPrivateTexts(value: Json | undefined, release: WithValuesFromSecrets): readonly string[] {
  const privateTexts = new Set(listPrivateTexts(release))
  return listTexts(value ?? null).filter((text) => privateTexts.has(text))
}

/** Lists the texts from Secrets that a file lacks, and would get if `value` were written into it. */
export function findPrivateTextsNewToFile(
  value: Json,
  release: WithValuesFromSecrets,
  fileText: string,
): readonly string[] {
  // In a file, a text of several lines is indented.
  const isInFile = (text: string): boolean => text.split('\n').every((line) => fileText.includes(line))
  return findPrivateTexts(value, release).filter((text) => !isInFile(text))
}

function listTexts(value: Json, key = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item: Json) => listTexts(item))
  if (isObject(value)) return Object.entries(value).flatMap(([name, child]) => listTexts(child, name))
  if (typeof value !== 'string' && typeof value !== 'number') return []
  const text = String(value).trim()
  const isPublic =
    knownEnumValues.has(text) ||
    isUnreadValuePlaceholder(text) ||
    (key === 'name' && variableNamePattern.test(text)) ||
    publicValuePatterns.some((pattern) => pattern.test(text))
  return isPublic ? [] : [text]
}
