import { applyPatch, type Fix, isChartPackageId } from '../../core/index.ts'
import { updateInstallerFile } from '../../import/write-back/rewrite.ts'
import type { Io } from '../command.ts'
import type { LintedRelease } from '../lint/check.ts'
import { isPrintedByDefault, locateFindings, type LocatedFinding } from '../lint/locate.ts'
import { runLint } from '../operations/lint.ts'
import { lineEndFix } from '../lint/line-ends.ts'

// For the language server: runs `lint` on a document that is open in an editor, and applies fixes to its
// text.

/** A finding with its position in the document, and the release that it belongs to. */
export interface DocumentFinding extends LocatedFinding {
  readonly release: LintedRelease
}

/** What completion and hover need to know about a document. */
export interface DocumentValuesInfo {
  /** The exact version, or the ID of a package. */
  readonly chartMinor: string
  /** False if the values are inside something else, such as a HelmRelease. */
  readonly isPlainValuesFile: boolean
}

export interface DocumentLintResult {
  readonly findings: readonly DocumentFinding[]
  /** Null unless the document is readable and about vCluster. */
  readonly valuesInfo: DocumentValuesInfo | null
}

/**
 * Lints the text that the editor has for a file, which may not be saved yet.
 * @throws UsageError if the rules of the team cannot be read
 */
export async function lintDocument(io: Io, filePath: string, text: string): Promise<DocumentLintResult> {
  const document = { name: filePath, text }
  // `lint` gets only the means to read files, such as the rules of the team, and none to print.
  const fileAccess = { readFile: (path: string) => io.readFile(path) }
  const lintIo = io.folder === undefined ? fileAccess : { ...fileAccess, folder: io.folder }
  // With `skipOtherFiles`, a document that is not about vCluster gives an empty result instead of an error.
  const lintResult = await runLint({ paths: [document], skipOtherFiles: true }, lintIo)
  const releases = lintResult.releases
  return {
    findings: releases.flatMap((release) => listFindingsInFile(release, filePath)),
    valuesInfo: findValuesInfo(releases),
  }
}

/** Lists the findings that `lint` would print by default, without those about values in other files. */
function listFindingsInFile(release: LintedRelease, filePath: string): readonly DocumentFinding[] {
  const { verdict } = release
  const locateValue = release.locateValue ?? (() => null)
  const printedFindings = verdict.findings.filter((finding) =>
    isPrintedByDefault(finding, verdict.manualHostChecks, locateValue),
  )
  return locateFindings(release.mainFileName, printedFindings, locateValue)
    .filter((locatedFinding) => locatedFinding.file === filePath)
    .map((locatedFinding): DocumentFinding => ({ ...locatedFinding, release }))
}

/** A document may have several releases. The first one that can be read decides. */
function findValuesInfo(releases: readonly LintedRelease[]): DocumentValuesInfo | null {
  for (const release of releases) {
    const { importResult } = release.loadedRelease
    const { minor, chartVersion } = release.chart.catalog
    if (importResult.ok)
      return {
        chartMinor: isChartPackageId(minor) ? minor : chartVersion,
        isPlainValuesFile: importResult.isValuesFile,
      }
  }
  return null
}

/**
 * Returns the whole text of the document after a fix. Returns null if the fix changes nothing, or if the
 * values cannot be replaced where they are.
 */
export async function applyFixToText(documentFinding: DocumentFinding, fix: Fix): Promise<string | null> {
  const { config } = documentFinding.release.verdict
  const loadedRelease = documentFinding.release.loadedRelease
  const { importResult } = loadedRelease
  const isDocumentReadable = config !== null && importResult.ok
  if (!isDocumentReadable) return null

  const [inputFile] = loadedRelease.inputFiles
  if (inputFile && fix === lineEndFix) return loadedRelease.replaceInWholeFile(inputFile.text)

  const { text } = fix.patch
  if (text !== undefined) {
    if (importResult.isValuesFile) return loadedRelease.replaceInWholeFile(text)
    const fileText = inputFile?.text ?? ''
    const file = await updateInstallerFile(fileText, {
      release: config.release.name,
      values: text,
      version: null,
    })
    return file && file.text !== fileText ? loadedRelease.replaceInWholeFile(file.text) : null
  }

  const fixedValues = applyPatch(config, fix.patch).overrides
  // Rewriting the file also repairs text that Helm cannot read, even if no value changes.
  const hasChanges = fixedValues !== config.overrides || importResult.syntaxDefects.length > 0
  if (!hasChanges) return null

  const rewrittenDocument = await loadedRelease.rewriteValuesInFile(importResult, fixedValues)
  // If the values cannot be replaced in place, the result has only the values, without the HelmRelease or
  // other text around them.
  const canReplaceDocument = rewrittenDocument !== null && rewrittenDocument.isWholeFile
  if (!canReplaceDocument) return null
  // If the document has the values of a wrapper chart, only its vCluster section was rewritten. That section
  // is put back into the document here.
  return loadedRelease.replaceInWholeFile(rewrittenDocument.text)
}
