import { type ImportedRelease, parseKubernetesObjects } from '../../import/index.ts'
import {
  type DeriveOptions,
  type JsonObject,
  memoizePerObject,
  type Path,
  listUnreadableSettings,
} from '../../core/index.ts'
import { memoize } from '../../repositories/index.ts'
import type { NamedText } from '../command.ts'

// A fix is safe only if it overrides no value that we cannot read, and duplicates no object that the user
// already has. This module collects both for the rules.

type NamedTexts = readonly Pick<NamedText, 'name' | 'text'>[]

export interface ValuesAndFolderFiles {
  /** The files with the values. */
  readonly files: NamedTexts
  /** All files of the folder in which they were found. */
  readonly folderFiles?: NamedTexts | undefined
  /** It is true if the installer may merge in values from files that we do not evaluate. */
  readonly mayHaveUnreadValues?: boolean | undefined
}

/** Matches a line that starts with an action of a Go template, such as `{{- if .Values.enabled }}`. */
const actionLinePattern = /^[ \t]*\{\{.*$/gm
/** Matches an action within a line, such as `{{ .Release.Name }}`. */
const inlineActionPattern = /\{\{[^{}]*\}\}/g

/**
 * Returns the paths that unreadable values may set, and a lookup of the Kubernetes objects in the same
 * folder.
 */
export function collectFixSafetyContext(
  release: ImportedRelease,
  inputs: ValuesAndFolderFiles,
): Required<Pick<DeriveOptions, 'unreadablePaths' | 'findObjectsInFolder'>> {
  const pathOfAllSettings: Path = []
  return {
    unreadablePaths: inputs.mayHaveUnreadValues
      ? [pathOfAllSettings]
      : listUnreadableSettings(release, inputs.files),
    findObjectsInFolder: createObjectLookup(inputs.folderFiles ?? inputs.files),
  }
}

/**
 * Returns a function that finds the objects of one kind in `files`. All virtual clusters of a folder get the
 * same function, which caches its result for each kind.
 */
const createObjectLookup = memoizePerObject((files: NamedTexts) =>
  memoize((kind: string) => findObjectsOfKind(files, kind)),
)

/** Parses only the files that mention the kind. */
function findObjectsOfKind(files: NamedTexts, kind: string): readonly JsonObject[] {
  return files
    .filter(({ text }) => text.includes(kind))
    .flatMap(({ text }) => parseKubernetesObjects(stripTemplateActions(text)))
    .filter((object) => object['kind'] === kind)
}

/**
 * Makes a wrapper chart's template parse as YAML. A line such as `{{- if … }}` is dropped, and
 * `release: {{ .Release.Name }}` becomes the literal text `release: ${TEMPLATE}`.
 */
function stripTemplateActions(text: string): string {
  return text.replaceAll(actionLinePattern, '').replaceAll(inlineActionPattern, '${TEMPLATE}')
}
