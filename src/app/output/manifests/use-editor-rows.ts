import { useMemo } from 'react'
import { create } from 'zustand'
import type { FindingAtLine, ManifestExplanation } from './explain-lines.ts'
import { listRowsWithFolds, listRowsWithoutFolds, type ManifestEditorRow } from './fold-lines.ts'
import type { DisplayedManifest } from './manifest-objects.ts'

// Chooses the rows that the editor shows for the manifests, and remembers which folded lines the user has
// unfolded.

interface EditorRowsInput {
  readonly objects: readonly DisplayedManifest[]
  /** Says where each line comes from. Just after an edit, it still describes the objects before that edit. */
  readonly lastExplanation: ManifestExplanation | null
  /** Whether lines that come only from the chart are folded. */
  readonly shouldFold: boolean
  /** The numbers of lines that must not be folded at the moment. */
  readonly temporarilyUnfoldedLines: readonly number[]
  /** A line with a finding is never folded. */
  readonly findings: readonly FindingAtLine[]
}

interface EditorRows {
  readonly rows: readonly ManifestEditorRow[]
  /** Keeps these lines visible until the objects change. */
  readonly unfoldLines: (lineNumbers: readonly number[]) => void
}

/** The lines that the user has unfolded. Their numbers are valid only for these objects. */
interface UnfoldedLines {
  readonly objects: readonly DisplayedManifest[]
  readonly lineNumbers: ReadonlySet<number>
}

const useUnfoldedLines = create<UnfoldedLines>()(() => ({ objects: [], lineNumbers: new Set() }))

/**
 * Returns the rows of the editor, and a function that unfolds lines. Folding needs to know where each line
 * comes from, so after an edit, folded rows show the old text until `lastExplanation` is updated.
 */
export function useEditorRows({
  objects,
  lastExplanation,
  shouldFold,
  temporarilyUnfoldedLines,
  findings,
}: EditorRowsInput): EditorRows {
  const unfoldedLines = useUnfoldedLines()
  const rowsWithoutFolds = useMemo(() => listRowsWithoutFolds(objects), [objects])
  const rows = useMemo(() => {
    if (!shouldFold || !lastExplanation) return rowsWithoutFolds
    // Folded rows show the objects of `lastExplanation`, so the unfolded line numbers must belong to those.
    const visibleLineNumbers = new Set([
      ...readValidLineNumbers(unfoldedLines, lastExplanation.objects),
      ...temporarilyUnfoldedLines,
      ...findings.map(({ line }) => line),
    ])
    return listRowsWithFolds(lastExplanation, visibleLineNumbers)
  }, [shouldFold, lastExplanation, rowsWithoutFolds, unfoldedLines, temporarilyUnfoldedLines, findings])

  function unfoldLines(lineNumbers: readonly number[]): void {
    const earlierLineNumbers = readValidLineNumbers(unfoldedLines, objects)
    useUnfoldedLines.setState({ objects, lineNumbers: new Set([...earlierLineNumbers, ...lineNumbers]) })
  }
  return { rows, unfoldLines }
}

/** Returns no lines if they were unfolded in other objects. */
function readValidLineNumbers(
  unfoldedLines: UnfoldedLines,
  objects: readonly DisplayedManifest[],
): Iterable<number> {
  return unfoldedLines.objects === objects ? unfoldedLines.lineNumbers : []
}
