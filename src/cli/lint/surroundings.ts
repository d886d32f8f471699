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

/** What lies around the values of a release, and decides whether a fix is safe. */
export const surroundingsOf = (
  release: ImportedRelease,
  { files, folder = files, isPartial }: FilesAround,
): Required<Pick<DeriveEnvironment, 'unseen' | 'objectsBeside'>> => ({
  unseen: isPartial ? [[]] : unseenSettings(release, files),
  objectsBeside: objectsIn(folder),
})

/** Parses only the files that mention a kind, and only once for all virtual clusters of the folder. */
const objectsIn = onceFor((files: Texts) =>
  memoize((kind: string): readonly JsonObject[] =>
    files
      .filter(({ text }) => text.includes(kind))
      .flatMap(({ text }) => objectsOf(withoutTemplates(text)))
      .filter((object) => object['kind'] === kind),
  ),
)

/** Makes the template of a wrapper chart readable: `release: {{ .Release.Name }}` gets a placeholder, and `{{- if … }}` is dropped. */
const withoutTemplates = (text: string): string =>
  text.replaceAll(/^[ \t]*\{\{.*$/gm, '').replaceAll(/\{\{[^{}]*\}\}/g, () => '${TEMPLATE}')
