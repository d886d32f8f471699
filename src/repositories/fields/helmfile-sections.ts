import { applyHelmfileInheritance } from '../../import/release-maps/helmfile.ts'
import type { Json, Path } from '../../core/text/json.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import { toNormalizedPath } from '../trace/repository.ts'
import {
  getTracedValue,
  getTracedMap,
  getTracedMapItems,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getStringOrEmpty,
  getPlainStringList,
  type TracedMap,
  type TracedValue,
  createTracedMap,
  traceJson,
} from '../trace/traced.ts'
import { createStateValueAppender, type HelmfileReader } from './helmfile-state-values.ts'
import type { InstallerObject } from './installer-object.ts'
import { helmfileFieldRoles } from './tables/helmfile.ts'

// Collects the sections of a Helmfile that affect one release, so that they can be compared field by field
// before and after a change. Each section becomes an `InstallerObject`: reports show its `kind` and `name`,
// its `pairingKey` finds its counterpart after the change, and its `fieldRoles` say what a change of each
// field means.

/** For a section without a name of its own, such as `helmDefaults`, reports just say "Helmfile". */
const unnamedSection = { kind: 'Helmfile', name: '' }

/**
 * Returns the release, followed by the other sections that apply to it: defaults, top-level fields,
 * repository and environments. The sections come from the Helmfile and from the files that it lists under
 * `bases`.
 * @param releaseDocument the YAML document that has the release at `releasePath`
 * @param readFile returns all YAML documents of a file
 */
export function collectHelmfileSections(
  releaseDocument: TracedMap,
  releasePath: Path,
  readFile: HelmfileReader,
): readonly InstallerObject[] {
  const writtenRelease = getTracedMap(releaseDocument, releasePath)
  if (!writtenRelease) return []

  const helmfilePath = releaseDocument.location.file
  const readRelativeFile: HelmfileReader = (filePath) =>
    readFile(toNormalizedPath(helmfilePath, '..', filePath))
  // Later documents win in the merge. `releaseDocument` must win, so it is added once more after all
  // documents of its file.
  const ownDocuments = [...readFile(toNormalizedPath(helmfilePath)), releaseDocument]
  const basePaths = new Set(ownDocuments.flatMap((document) => getPlainStringList(document, ['bases'])))
  const baseDocuments = [...basePaths].flatMap(readRelativeFile)
  const allDocuments = [...baseDocuments, ...ownDocuments]
  const mergedHelmfile = allDocuments.reduce(mergeTraced)

  const release = inheritTemplates(writtenRelease, mergedHelmfile)
  const repository = findRepository(release, allDocuments)
  // "State values" are the variables of a Helmfile, as in `{{ .Values.shop.enabled }}`. A state value is
  // appended to the text of each field that uses it. A change of the value then shows as a change of the
  // field.
  const appendStateValues = createStateValueAppender(mergedHelmfile, readRelativeFile)
  const withStateValues = (section: InstallerObject): InstallerObject => ({
    ...section,
    content: appendStateValues(section.content),
  })

  const sections = [
    withStateValues(createReleaseSection(repository ? dropRepositoryName(release) : release)),
    withStateValues(createDefaultsSection(mergedHelmfile, release)),
    createTopLevelSection(mergedHelmfile),
  ]
  if (repository) sections.push(withStateValues(createRepositorySection(repository)))
  return [...sections, ...createEnvironmentSections(mergedHelmfile).map(withStateValues)]
}

/**
 * Returns the release with the fields that it inherits from the `templates` section of the Helmfile.
 * Unchanged fields keep their source location. Inherited fields get the location of the release.
 */
function inheritTemplates(release: TracedMap, helmfile: TracedMap): TracedMap {
  if (!helmfile.entries.has('templates')) return release
  const inheritedRelease = applyHelmfileInheritance(toPlainJson(release), {
    templates: readTopLevelFieldAsJson(helmfile, 'templates'),
    defaultInherit: readTopLevelFieldAsJson(helmfile, 'defaultInherit'),
    // `applyHelmfileInheritance` ignores `defaultInherit` unless `releases` is a list. An empty list is
    // enough.
    releases: [],
  })
  const fields = new Map<string, TracedValue>()
  for (const [key, value] of Object.entries(inheritedRelease)) {
    const writtenValue = release.entries.get(key)
    const isAsWritten = writtenValue !== undefined && isSameJson(toPlainJson(writtenValue), value)
    fields.set(key, isAsWritten ? writtenValue : traceJson(value, release.location))
  }
  return createTracedMap(release.location, fields)
}

/** Returns a top-level field as JSON, or an empty list if it is missing. */
function readTopLevelFieldAsJson(helmfile: TracedMap, key: string): Json {
  const field = helmfile.entries.get(key)
  return field ? toPlainJson(field) : []
}

/** Finds the repository `loft` for the chart `loft/vcluster`. The last one of that name wins. */
function findRepository(release: TracedMap, documents: readonly TracedMap[]): TracedMap | undefined {
  const [repositoryName] = getStringOrEmpty(release, ['chart']).split('/')
  return documents
    .flatMap((document) => getTracedMapItems(document, ['repositories']))
    .findLast((repository) => getStringOrEmpty(repository, ['name']) === repositoryName)
}

/**
 * Shortens the chart `loft/vcluster` to `vcluster`, so that renaming a repository does not count as a change.
 * The URL of the repository is still compared, in the repository section.
 */
function dropRepositoryName(release: TracedMap): TracedMap {
  const [, ...chartSegments] = getStringOrEmpty(release, ['chart']).split('/')
  const { location } = getTracedValue(release, ['chart']) ?? release
  return setInTracedMap(release, ['chart'], traceJson(chartSegments.join('/'), location))
}

function createReleaseSection(release: TracedMap): InstallerObject {
  const name = getStringOrEmpty(release, ['name'])
  return {
    kind: 'release',
    name,
    pairingKey: 'release',
    fieldRoles: helmfileFieldRoles.release,
    content: release,
  }
}

/** Creates the section for the `helmDefaults` that the release does not override. */
function createDefaultsSection(helmfile: TracedMap, release: TracedMap): InstallerObject {
  const allDefaults = getTracedMap(helmfile, ['helmDefaults'])?.entries ?? []
  const usedDefaults = [...allDefaults].filter(([key]) => !release.entries.has(key))
  return {
    ...unnamedSection,
    // The defaults are compared together with the release, so that moving a field between the two is no
    // change.
    pairingKey: 'release',
    fieldRoles: helmfileFieldRoles.helmDefaults,
    content: createTracedMap(helmfile.location, usedDefaults),
    contentPath: ['helmDefaults'],
  }
}

function createTopLevelSection(helmfile: TracedMap): InstallerObject {
  return { ...unnamedSection, pairingKey: 'file', fieldRoles: helmfileFieldRoles.topLevel, content: helmfile }
}

function createRepositorySection(repository: TracedMap): InstallerObject {
  const name = getStringOrEmpty(repository, ['name'])
  return {
    kind: 'repository',
    name,
    pairingKey: 'repository',
    fieldRoles: helmfileFieldRoles.repository,
    content: repository,
  }
}

function createEnvironmentSections(helmfile: TracedMap): readonly InstallerObject[] {
  const sections: InstallerObject[] = []
  for (const [name, content] of getTracedMap(helmfile, ['environments'])?.entries ?? []) {
    if (content.kind !== 'map') continue
    sections.push({
      kind: 'environment',
      name,
      pairingKey: `environment ${name}`,
      fieldRoles: helmfileFieldRoles.environment,
      content,
    })
  }
  return sections
}
