import { t } from '../../i18n/index.ts'
import type { Path } from '../text/json.ts'
import { memoizeRecent } from '../text/memoize-recent.ts'
import { mergeRepeatedKeys, type RepairedKeys } from '../text/merge/merge-repeated-keys.ts'
import { describeRepeatedKey, locateRepeatedKeys } from '../text/merge/repeated-keys.ts'
import { parseValuesDocumentCached } from '../text/values/read-document.ts'
import { readValues } from '../text/values/yaml.ts'
import type { Finding, Fix } from './engine/rule.ts'
import { fileRuleIds } from './team/file-rules.ts'
import { findSourceLine, findYamlNode } from '../text/values/syntax/nodes.ts'

export { describeRepeatedKey }

// The faults of a values text that the rules cannot see, because they get only the parsed values.

const docs = ['https://helm.sh/docs/chart_template_guide/values_files/']

export const getUnreadableRuleFields = () =>
  ({
    severity: 'error',
    title: t`Helm cannot read this file`,
    why: t`Helm expects YAML 1.1 with a map of settings ("key: value"), and stops at the first error.`,
    docs,
  }) as const

export const getRepeatedKeyRuleFields = () =>
  ({
    severity: 'warning',
    title: t`Key appears twice`,
    why: t`Helm uses the last of two equal keys and ignores the other one with everything below it.`,
    docs,
  }) as const

const mergeRepeatedKeysCached = memoizeRecent(mergeRepeatedKeys)

/** The fix needs confirmation, because the settings that Helm has ignored so far take effect. */
export function buildMergeFix(valuesText: string): Fix | null {
  const repaired = mergeRepeatedKeysCached(valuesText)
  if (!repaired) return null
  const { text } = repaired
  const overrides = parseValuesDocumentCached(text)?.values
  return overrides ? { kind: 'confirm', title: nameMergeFix(repaired), patch: { text, overrides } } : null
}

function nameMergeFix({ hasMergedKeys, replacedPaths: { length } }: RepairedKeys): string {
  if (!hasMergedKeys) return t`Add the missing dash`
  if (length === 0) return t`Merge the repeated keys`
  return length === 1
    ? t`Merge the repeated keys, replacing 1 value`
    : t`Merge the repeated keys, replacing ${length} values`
}

export function listTextFindings(text: string): readonly Finding[] {
  const document = parseValuesDocumentCached(text)
  if (!document) return listSyntaxFindings(text)
  return locateRepeatedKeys(document.source, document.root).map((key) => {
    const fix = buildMergeFix(text)
    return {
      ...getRepeatedKeyRuleFields(),
      rule: fileRuleIds.valueKeyTwice,
      paths: [key.path],
      message: describeRepeatedKey(key),
      filePosition: { line: key.line, column: 1 },
      ...(fix && { fix }),
    }
  })
}

function listSyntaxFindings(text: string): readonly Finding[] {
  const result = readValues(text)
  if (result.ok) return []
  const { message, line, column } = result
  return [
    {
      ...getUnreadableRuleFields(),
      rule: fileRuleIds.valuesUnreadable,
      paths: [],
      message,
      filePosition: { line, column },
    },
  ]
}

export const isTextFinding = ({ rule }: Finding): boolean =>
  rule === fileRuleIds.valueKeyTwice || rule === fileRuleIds.valuesUnreadable

/**
 * Finds the errors that are only a key being typed, and returns their paths. YAML reads `toHost:` as null,
 * and `ingr` on the next line or after a dash as its value.
 */
export function findUnfinishedPaths(text: string, findings: readonly Finding[]): readonly Path[] {
  const errorPaths = findings.flatMap(({ severity, paths }) =>
    severity === 'error' ? paths.slice(0, 1) : [],
  )
  const document = errorPaths.length > 0 ? parseValuesDocumentCached(text) : null
  return errorPaths.filter((path) => {
    const node = document?.root && findYamlNode(document.root, path)
    if (!node || node.kind !== 'scalar') return node?.kind === 'empty'
    const { start, end } = findSourceLine(document.source, node.start)
    return /^\s*(?:- +)?[a-z][\w./-]*$/i.test(document.source.slice(start, end))
  })
}
