import type { ConfigField, Finding, Path, Severity } from '../../core/index.ts'
import { type FixContext, type FixJson, toFixJson } from './fix-json.ts'

// Converts findings to the form in which `lint` prints them as JSON, and keeps that output at a reasonable
// size.

interface FindingJson {
  readonly rule: string
  readonly severity: Severity
  /**
   * The most relevant path in the values; empty if the finding is about the whole file, the release or the
   * host cluster.
   */
  readonly path: Path
  /** The subject of the finding, if it is not about values. */
  readonly field?: ConfigField
  readonly message: string
  readonly fix: FixJson | null
}

/**
 * The total size of the fixed files in one result is limited, because each fix carries a whole values file,
 * and a long generated file can repeat a mistake thousands of times.
 */
const maxFixedFileCharacters = 16 * 1024 * 1024

/**
 * Converts the findings in their order. Once `maxFixedFileCharacters` is reached, the remaining fixes come
 * without a values file.
 */
export function toFindingsJson(findings: readonly Finding[], fixContext: FixContext): readonly FindingJson[] {
  let remainingCharacters = maxFixedFileCharacters
  return findings.map(({ rule, severity, paths, configField, message, fix }) => {
    const shouldIncludeValues = remainingCharacters > 0
    const fixJson = fix ? toFixJson(fix, fixContext, { shouldIncludeValues }) : null
    const fixedFileText = fixJson?.values ?? ''
    remainingCharacters -= fixedFileText.length
    return {
      rule,
      severity,
      path: paths[0] ?? [],
      ...(configField && { field: configField }),
      message,
      fix: fixJson,
    }
  })
}
