import { type ImportedRelease, objectsOf } from '../../core/exchange/import/index.ts'
import { type DeriveEnvironment, type JsonObject, onceFor, unseenSettings } from '../../core/index.ts'
import { memoize } from '../../repositories/index.ts'
import type { CommandInput } from '../command.ts'

type Texts = readonly Pick<CommandInput, 'name' | 'text'>[]

export interface FilesAround {
  /** The files with the values. */
  readonly files: Texts
  /** All files of the folder in which they were found. */
  readonly folder?: Texts | undefined
  /** Files that are not evaluated may add values. */
  readonly isPartial?: boolean | undefined
}

/**
 * The context that decides whether a fix is safe: the settings that values we cannot read may set (`unseen`), and the Kubernetes objects in
 * the same folder (`objectsBeside`).
 */
export const surroundingsOf = (
  release: ImportedRelease,
  { files, folder = files, isPartial }: FilesAround,
): Required<Pick<DeriveEnvironment, 'unseen' | 'objectsBeside'>> => ({
  unseen: isPartial ? [[]] : unseenSettings(release, files),
  objectsBeside: objectsIn(folder),
})

/**
 * Returns a lookup of the objects in `files` by kind. It parses only the files that mention that kind, and caches the result for all
 * virtual clusters of the folder.
 */
const objectsIn = onceFor((files: Texts) =>
  memoize((kind: string): readonly JsonObject[] =>
    files
      .filter(({ text }) => text.includes(kind))
      .flatMap(({ text }) => objectsOf(withoutTemplates(text)))
      .filter((object) => object['kind'] === kind),
  ),
)

/** Makes a wrapper chart's template parse as YAML: `release: {{ .Release.Name }}` gets a placeholder, and `{{- if … }}` is dropped. */
const withoutTemplates = (text: string): string =>
  text.replaceAll(/^[ \t]*\{\{.*$/gm, '').replaceAll(/\{\{[^{}]*\}\}/g, () => '${TEMPLATE}')
