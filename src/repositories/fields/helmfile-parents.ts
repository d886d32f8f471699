import { getFolderPath } from '../../core/text/basics.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { toNormalizedPath } from '../trace/repository.ts'
import {
  createTracedMap,
  createTracedMapFromFields,
  getPlainStringList,
  getStringOrEmpty,
  getTracedItems,
  mergeTraced,
  type TracedMap,
  type TracedValue,
} from '../trace/traced.ts'
import { createStateValueAppender, type HelmfileReader } from './helmfile-state-values.ts'
import type { InstallerObject } from './installer-object.ts'
import { helmfileFieldRoles } from './tables/helmfile.ts'

// A "parent" includes another Helmfile under `helmfiles`, and can pass it state values and selectors. Any
// template of the nested file may read those values, so they belong to the installer of its releases.

export interface HelmfileFolder {
  readonly filesByPath: ReadonlyMap<string, { readonly text: string }>
  readonly readFile: HelmfileReader
}

/** One item of `helmfiles`. */
interface Inclusion {
  readonly parentPath: string
  readonly includes: (filePath: string) => boolean
  /** The item without its path. Null if it has nothing else. */
  readonly passedFields: TracedMap | null
}

/** Returns a section for each item of `helmfiles` that leads to a Helmfile, also through other parents. */
export function collectParentSections(
  helmfilePath: string,
  folder: HelmfileFolder,
): readonly InstallerObject[] {
  const sections: InstallerObject[] = []
  const unusedInclusions = new Set(listInclusions(folder))
  const nestedPaths = new Set([helmfilePath])
  // The loop also visits the paths that it adds.
  for (const nestedPath of nestedPaths) {
    for (const inclusion of unusedInclusions) {
      const { parentPath, includes, passedFields } = inclusion
      if (parentPath === nestedPath || !includes(nestedPath)) continue
      unusedInclusions.delete(inclusion)
      nestedPaths.add(parentPath)
      if (!passedFields) continue
      sections.push({
        kind: 'Helmfile',
        name: '',
        // With the key of the file's own top level, an added or removed item counts as a changed field.
        pairingKey: 'file',
        fieldRoles: helmfileFieldRoles.parent,
        content: createTracedMapFromFields(passedFields.location, { helmfiles: passedFields }),
      })
    }
  }
  return sections
}

const listInclusions = memoizePerObject((folder: HelmfileFolder): readonly Inclusion[] =>
  [...folder.filesByPath]
    .filter(([filePath, { text }]) => /\.(?:ya?ml|gotmpl)$/.test(filePath) && /\bhelmfiles["']?:/.test(text))
    .flatMap(([filePath]) => listInclusionsOfParent(filePath, folder)),
)

function listInclusionsOfParent(
  parentPath: string,
  { filesByPath, readFile }: HelmfileFolder,
): readonly Inclusion[] {
  const documents = readFile(parentPath)
  if (documents.length === 0) return []
  const readRelativeFile: HelmfileReader = (path) => readFile(toNormalizedPath(parentPath, '..', path))
  const bases = documents
    .flatMap((document) => getPlainStringList(document, ['bases']))
    .flatMap(readRelativeFile)
  const appendStateValues = createStateValueAppender(
    [...bases, ...documents].reduce(mergeTraced),
    readRelativeFile,
  )

  const readPassedFields = (item: TracedValue): TracedMap | null => {
    if (item.kind !== 'map' || item.entries.size < 2) return null
    const fields = new Map([...item.entries].filter(([key]) => key !== 'path'))
    const fileContents = getPlainStringList(item, ['values'])
      .flatMap((path) => [...filesByPath.keys()].filter(createPathMatcher(parentPath, path)).toSorted())
      .flatMap(readFile)
    const values = fields.get('values')
    if (values?.kind === 'list')
      fields.set('values', { ...values, items: [...values.items, ...fileContents] })
    return appendStateValues(createTracedMap(item.location, fields))
  }
  return documents
    .flatMap((document) => getTracedItems(document, ['helmfiles']))
    .map((item) => ({
      parentPath,
      includes: createPathMatcher(parentPath, getStringOrEmpty(item, item.kind === 'map' ? ['path'] : [])),
      passedFields: readPassedFields(item),
    }))
}

/** Matches a file, or the files of a folder. The span of all wildcards and templates stands for any text. */
function createPathMatcher(parentPath: string, writtenPath: string): (filePath: string) => boolean {
  const [start = '', ...laterParts] = toNormalizedPath(parentPath, '..', writtenPath).split(/[*?[\]{}]/)
  const end = laterParts.at(-1)
  const matches = (path: string) =>
    end === undefined ? path === start : path.startsWith(start) && path.endsWith(end)
  return (filePath) => matches(filePath) || matches(getFolderPath(filePath))
}
