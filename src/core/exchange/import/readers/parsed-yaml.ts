import type { Lifetimes } from '../../../chart/catalog/lifetimes.ts'
import { isObject, type JsonObject, oneOrMore } from '../../../text/json.ts'
import type { SourceDocument } from '../../../text/values/documents.ts'
import { type FoundRelease, textAt } from '../found-release.ts'
import { releasesInObjects } from '../object-releases.ts'
import { type ParsedDocument, readDocuments } from '../read-documents.ts'
import { chooseRelease } from '../releases.ts'
import type { ImportFailure, ImportOptions } from '../result.ts'
import { plainValues } from '../values-file.ts'
import { keepLast } from '../../../text/keep-last.ts'

/** The parsed documents of a text, and the releases in them. */
export interface ParsedYaml extends ReturnType<typeof readDocuments> {
  /** Whether all documents are readable and none is a Kubernetes object. */
  readonly isFile: boolean
  /** The releases in Kubernetes objects, and the failures of those without readable values. */
  readonly described: readonly (FoundRelease | ImportFailure)[]
  /** The vCluster release among these and the plain values; null if there are no candidates. */
  readonly chosen: FoundRelease | ImportFailure | null
  /** `chosen` if it is plain values, otherwise null. */
  readonly plain: FoundRelease | null
}

const readOnce = keepLast((documents: readonly SourceDocument[], around: readonly JsonObject[]) => {
  const read = readDocuments(documents)
  return { ...read, described: releasesInObjects(read.objects, around) }
})

export function parseYamlReleases(
  text: string,
  documents: readonly SourceDocument[],
  tree: Lifetimes,
  options: ImportOptions,
): ParsedYaml {
  const read = readOnce(documents, options.around ?? [])
  const { objects, maps, failure, described } = read
  // Helm merges all documents of a values file, also those without a known setting.
  const isFile = objects.length === 0 && failure === null
  const values = plainValues(text, { documents, maps, isFile }, tree)
  const candidates = [
    ...withoutTemplates(
      described.filter((one) => one.ok),
      options,
    ),
    ...(values ? [values] : []),
  ]
  const chosen = candidates.length > 0 ? chooseRelease(candidates, tree, options) : null
  return { ...read, isFile, chosen, plain: chosen === values ? values : null }
}

/** A template of vCluster Platform is part of the instances that use it, unless the user asks for it. */
function withoutTemplates(
  releases: readonly FoundRelease[],
  { release }: ImportOptions,
): readonly FoundRelease[] {
  const used = releases.flatMap((one) => one.used ?? [])
  const titles = new Set(
    used.map((one) => `${textAt(one, ['kind']) ?? ''} ${textAt(one, ['metadata', 'name']) ?? ''}`),
  )
  return releases.filter(({ kind, title }) => kind !== 'platform' || title === release || !titles.has(title))
}

/** Whether a text is meant as YAML. A sentence with a colon is a map as well, and a list of sentences is one of texts. */
export const looksLikeYaml = (parsed: readonly ParsedDocument[]): boolean =>
  parsed.some(({ value }) =>
    oneOrMore(value).some((one) => isObject(one) && Object.keys(one).some((key) => !key.includes(' '))),
  )
