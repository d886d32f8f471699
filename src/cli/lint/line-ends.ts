import type { Finding } from '../../core/index.ts'
import type { NamedFile } from '../../repositories/index.ts'
import { fileRules, getRuleFields } from '../explain/documented-rules.ts'

const rule = fileRules.damagedLineEnds

/** The patch is empty because the text was repaired when it was read, and only has to be saved. */
export const lineEndFix = { kind: 'safe', title: 'Repair the line ends', patch: {} } as const

export const describeLineEndRepair = (fileName: string): string =>
  `fixed ${rule.id}: ${lineEndFix.title} (${fileName})\n`

export function listLineEndFindings(files: readonly NamedFile[]): readonly Finding[] {
  // A file can be listed twice, as the source of values and of an object.
  const damagedTextsByName = new Map(files.map(({ name, damagedText }) => [name, damagedText]))
  return [...damagedTextsByName].flatMap(([file, damagedText]) => {
    if (damagedText === undefined) return []
    const line = damagedText.slice(0, damagedText.indexOf('\r\r\n')).split('\n').length
    return {
      ...getRuleFields(rule),
      severity: rule.severity,
      paths: [],
      message:
        'Lines end in CR CR LF. Helm 4.2 drops the extra CR, but a plain YAML parser reads blank lines.',
      filePosition: { line, column: 1, file },
      fix: lineEndFix,
    }
  })
}
