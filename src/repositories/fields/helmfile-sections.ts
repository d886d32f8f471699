import { applyHelmfileInheritance } from '../../core/exchange/import/helmfile.ts'
import type { Path } from '../../core/text/json.ts'
import { isPlaceholder } from '../../core/text/values/placeholders.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { memoize } from '../evaluate/memoize.ts'
import { toNormalizedPath } from '../evaluate/repository.ts'
import {
  getTracedValue,
  walkTracedLeaves,
  getTracedMap,
  mapScalarsAndKeys,
  getTracedMaps,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getStringOrEmpty,
  getStringList,
  type TracedMap,
  createTracedMap,
  traceJson,
} from '../evaluate/traced.ts'
import { type InstallerObject, serialiseValue } from './installer-object.ts'
import { helmfileTables } from './tables/helmfile.ts'

// Collects the sections of a Helmfile that affect one release, so that two versions of them can be compared
// field by field. Values are "traced": the `at` of each is its file and line.

/** Reads the maps in the file at a path. Returns none if there is no such file. */
type DocumentReader = (path: string) => readonly TracedMap[]

/**
 * Returns the release, followed by the sections of the file and its bases that apply to it: defaults,
 * top-level fields, repository and environments.
 * @param root the document that has the release at the path `at`
 */
export function describeHelmfile(
  root: TracedMap,
  at: Path,
  readDocuments: DocumentReader,
): readonly InstallerObject[] {
  const releaseEntry = getTracedMap(root, at)
  if (!releaseEntry) return []

  // Merge the file with its bases.
  const readRelative = (path: string): readonly TracedMap[] =>
    readDocuments(toNormalizedPath(root.location.file, '..', path))
  const documents = [...readDocuments(toNormalizedPath(root.location.file)), root]
  const bases = [...new Set(documents.flatMap((document) => getStringList(document, ['bases'])))].flatMap(
    readRelative,
  )
  const mergedFile = [...bases, ...documents].reduce(mergeTraced)
  const appendStateValues = createStateAdder(mergedFile, readRelative)

  // Find the sections that apply to the release. A chart is written as `REPOSITORY/NAME`.
  const release = inheritTemplates(releaseEntry, mergedFile)
  const [repositoryName, ...chart] = getStringOrEmpty(release, ['chart']).split('/')
  const repository = [...bases, ...documents]
    .flatMap((document) => getTracedMaps(document, ['repositories']))
    .findLast((item) => getStringOrEmpty(item, ['name']) === repositoryName)
  // The name of a repository does not matter if its address is compared.
  const chartName = traceJson(
    chart.join('/'),
    getTracedValue(release, ['chart'])?.location ?? release.location,
  )
  const defaults = [...(getTracedMap(mergedFile, ['helmDefaults'])?.entries ?? [])].filter(
    ([key]) => !release.entries.has(key),
  )
  const environments = [...(getTracedMap(mergedFile, ['environments'])?.entries ?? [])]
  const describeSection = (
    kind: keyof typeof helmfileTables,
    name: string,
    content: TracedMap,
  ): InstallerObject => ({
    kind,
    name,
    pairingKey: kind,
    fieldRoles: helmfileTables[kind],
    content: kind === 'file' ? content : appendStateValues(content),
  })
  // Reports name the file itself for sections that have no name of their own.
  const file = { kind: 'Helmfile', name: '' }
  return [
    describeSection(
      'release',
      getStringOrEmpty(release, ['name']),
      repository ? setInTracedMap(release, ['chart'], chartName) : release,
    ),
    // A field may move between the release and the defaults, so they share a key.
    {
      ...describeSection('defaults', '', createTracedMap(mergedFile.location, defaults)),
      ...file,
      pairingKey: 'release',
      contentPath: ['helmDefaults'],
    },
    { ...describeSection('file', '', mergedFile), ...file },
    ...(repository
      ? [describeSection('repository', getStringOrEmpty(repository, ['name']), repository)]
      : []),
    ...environments.flatMap(([name, content]) =>
      content.kind === 'map'
        ? [{ ...describeSection('environment', name, content), pairingKey: `environment ${name}` }]
        : [],
    ),
  ]
}

/** Adds the fields of its templates to a release. Those that it sets itself keep their lines. */
function inheritTemplates(release: TracedMap, file: TracedMap): TracedMap {
  if (!file.entries.has('templates')) return release
  const sections = ['templates', 'defaultInherit'].map(
    (key) => [key, toPlainJson(getTracedValue(file, [key]) ?? traceJson([], file.location))] as const,
  )
  const fields = applyHelmfileInheritance(toPlainJson(release), {
    ...Object.fromEntries(sections),
    releases: [],
  })
  const entries = Object.entries(fields).map(([key, value]) => {
    const writtenValue = release.entries.get(key)
    return [
      key,
      writtenValue && isSameJson(toPlainJson(writtenValue), value)
        ? writtenValue
        : traceJson(value, release.location),
    ] as const
  })
  return createTracedMap(release.location, entries)
}

/**
 * Templates and `condition` read the state values of an environment. The returned function appends those
 * values to such fields, so that `installed: {{ .Values.shop.enabled }}` changes when `shop.enabled` does.
 */
function createStateAdder(file: TracedMap, readRelative: DocumentReader): (section: TracedMap) => TracedMap {
  const environments = [...(getTracedMap(file, ['environments'])?.entries.values() ?? [])]
  const stateValueMaps = [file, ...environments]
    .flatMap((section) => ['values', 'secrets'].map((key) => getTracedValue(section, [key])))
    .flatMap((list) => (list?.kind === 'list' ? list.items : []))
    .flatMap((item) => (item.kind === 'map' ? [item] : readRelative(getStringOrEmpty(item, []))))
  const leavesByFirstKey = groupItems(
    stateValueMaps.flatMap((layer) => [...walkTracedLeaves(layer)]),
    ([path]) => path.split(/[.[]/, 1)[0] ?? '',
  )
  const listValues = memoize((expression) => {
    // The path is that of a condition such as `shop.enabled`, or of a single `{{ .Values.shop.enabled }}`.
    const [, path = ''] =
      /^([\w.-]+)$/.exec(expression) ??
      /^[^{]*\{\{[- ]*\.Values\.([\w.]+)[- ]*\}\}[^{]*$/.exec(expression) ??
      []
    // Of any other template, we only know that it may use the values whose first key it contains.
    return [...new Set(expression.match(/[\w-]+/g))]
      .flatMap((word) => leavesByFirstKey.get(word) ?? [])
      .filter(([leafPath]) => leafPath.startsWith(path))
      .map(([leafPath, value]) => `\n${leafPath}=${serialiseValue(value)}`)
      .join('')
  })
  return (section) => {
    const condition = getTracedValue(section, ['condition'])
    return mapScalarsAndKeys(section, (scalar) =>
      scalar === condition || isPlaceholder(scalar.value)
        ? { ...scalar, value: `${scalar.value}${listValues(String(scalar.value))}` }
        : scalar,
    )
  }
}
