import { createYamlLocator } from '../../core/text/values/locate.ts'
import type { LineSpan, ReleaseInputs } from '../found-release.ts'
import type { ObjectInDocument } from '../objects/read-documents.ts'

// Records what a release in a Helmfile passes to Helm, before anything is merged.
//
// Such a release can name values files, which the import cannot read. A caller that has those files can use
// the record to repeat the merge with them.

/** The fields of a Helmfile release that give it values. */
interface HelmfileValues {
  /**
   * The items of the field `values`, such as `[base.yaml, { sync: … }]`. Each item is a file or a map, and
   * overrides the items before it. Null if the values are not written as one such list.
   */
  readonly valuesListItems: ReleaseInputs['layers'] | null
  /** The entries of fields such as `set`, which act like the option `--set` of Helm. */
  readonly setOptions: ReleaseInputs['setOptions'] | undefined
}

/**
 * Returns the unmerged values of a release, and the lines on which the release is written.
 * @param release one item of the Helmfile's list `releases`, with its place in the document
 */
export function describeHelmfileInputs(
  release: ObjectInDocument,
  { valuesListItems, setOptions }: HelmfileValues,
): ReleaseInputs {
  const { firstLine, lastLine } = findKeyLineSpan(release)
  return {
    firstLine,
    lastLine,
    // Helmfile only calls Helm, so the installer is Helm.
    tool: 'helm',
    layers: valuesListItems ?? [],
    setOptions: setOptions ?? [],
  }
}

/**
 * Returns the lines of the first and the last key of an object. The lines count from 0, from the start of the
 * file. The file can have other YAML documents before the one with the object.
 */
function findKeyLineSpan({ object, path, document }: ObjectInDocument): LineSpan {
  const locateKey = createYamlLocator(document.text)
  const lineIndexes = Object.keys(object).map((key) => {
    // This number counts from 1, from the start of the document.
    const lineNumberInDocument = locateKey([...path, key])?.startLine ?? 1
    return document.linesBefore + lineNumberInDocument - 1
  })
  const sortedIndexes = lineIndexes.toSorted((a, b) => a - b)
  return { firstLine: sortedIndexes[0] ?? 0, lastLine: sortedIndexes.at(-1) ?? 0 }
}
