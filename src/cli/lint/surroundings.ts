import { type ImportedRelease, parseKubernetesObjects } from '../../core/exchange/import/index.ts'
import {
  type DeriveOptions,
  type JsonObject,
  memoizePerObject,
  listUnreadableSettings,
} from '../../core/index.ts'
import { memoize } from '../../repositories/index.ts'
import type { NamedText } from '../read-input.ts'

// A fix is safe only if it overrides no value that we cannot read, and duplicates no object that the user
// already has. This module collects both for the rules.

type NamedTexts = readonly Pick<NamedText, 'name' | 'text'>[]

export interface SurroundingFiles {
  /** The files with the values. */
  readonly files: NamedTexts
  /** All files of the folder in which they were found. */
  readonly folder?: NamedTexts | undefined
  /** Files that are not evaluated may add values. */
  readonly isPartial?: boolean | undefined
}

/**
 * Returns the paths that unreadable values may set (`unseen`), and a lookup of the Kubernetes objects in the
 * same folder (`objectsBeside`).
 */
export const describeSurroundings = (
  release: ImportedRelease,
  { files, folder = files, isPartial }: SurroundingFiles,
): Required<Pick<DeriveOptions, 'unreadablePaths' | 'findObjectsInFolder'>> => ({
  // The empty path stands for all settings.
  unreadablePaths: isPartial ? [[]] : listUnreadableSettings(release, files),
  findObjectsInFolder: createObjectLookup(folder),
})

/**
 * Returns a lookup of the objects in `files` by kind. It parses only the files that mention that kind, and
 * caches the result for all virtual clusters of the folder.
 */
const createObjectLookup = memoizePerObject((files: NamedTexts) =>
  memoize((kind: string): readonly JsonObject[] =>
    files
      .filter(({ text }) => text.includes(kind))
      .flatMap(({ text }) => parseKubernetesObjects(stripTemplateActions(text)))
      .filter((object) => object['kind'] === kind),
  ),
)

/**
 * Makes a wrapper chart's template parse as YAML: `release: {{ .Release.Name }}` gets a placeholder, and
 * `{{- if … }}` is dropped.
 */
const stripTemplateActions = (text: string): string =>
  text.replaceAll(/^[ \t]*\{\{.*$/gm, '').replaceAll(/\{\{[^{}]*\}\}/g, () => '${TEMPLATE}')
