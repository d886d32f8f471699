import { apply, type Fix } from '../../core/index.ts'
import type { Io } from '../command.ts'
import type { CheckedFile } from '../lint/check.ts'
import { isProminent, locateFindings, type LocatedFinding } from '../lint/locate.ts'
import { runLint } from '../operations/lint.ts'

// Runs `lint` on a text that is open in an editor, and applies fixes to it.

/** A finding at its place in the text, and the configuration that it belongs to. */
export interface TextFinding extends LocatedFinding {
  readonly from: CheckedFile
}

/** What completion and hover need to know about a text. */
export interface TextLanguage {
  readonly chart: string
  /** Whether the whole text is values. */
  readonly isValues: boolean
}

/**
 * Returns the findings of `lint` for an open text, without those about values in other files. `language` is
 * null unless the text is readable and about vCluster.
 * @throws UsageError if the rules of the team cannot be read
 */
export async function checkText(
  io: Io,
  file: string,
  text: string,
): Promise<{ readonly findings: readonly TextFinding[]; readonly language: TextLanguage | null }> {
  const { configurations: checked } = await runLint(
    { paths: [{ name: file, text }], skipOtherFiles: true },
    { readFile: (path) => io.readFile(path), ...(io.folder !== undefined && { folder: io.folder }) },
  )
  const findings = checked.flatMap((checkedFile) => {
    const { name, verdict, find = () => null } = checkedFile
    const prominent = verdict.findings.filter((finding) => isProminent(finding, verdict.checks, find))
    return locateFindings(name, prominent, find)
      .filter((located) => located.file === file)
      .map((located) => ({ ...located, from: checkedFile }))
  })
  // `opened` is the loaded release. The first one that can be read decides the language.
  const [language = null] = checked.flatMap(({ opened: { importResult }, chart }) =>
    importResult.ok ? [{ chart: chart.catalog.minor, isValues: importResult.isValuesFile }] : [],
  )
  return { findings, language }
}

/**
 * Returns the whole text after a fix. Returns null if the fix changes no value, or if the values cannot be
 * replaced where they are.
 */
export async function applyFixToText({ from }: TextFinding, fix: Fix): Promise<string | null> {
  const { opened, verdict } = from
  const { config } = verdict
  const { importResult } = opened
  if (!config || !importResult.ok) return null
  const { overrides } = apply(config, fix.patch)
  // `damage` is text that Helm cannot read. Rewriting repairs it, even if no value changes.
  if (overrides === config.overrides && importResult.syntaxDefects.length === 0) return null
  const replaced = await opened.rewriteValuesInFile(importResult, overrides)
  return replaced?.isExact ? opened.restoreWholeFile(replaced.text) : null
}
