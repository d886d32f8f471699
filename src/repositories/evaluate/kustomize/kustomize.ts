import { t } from '../../../i18n/index.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import type { Unevaluated } from '../found-cluster.ts'
import { joinPath, objectsInFile, type Repository } from '../read-folder.ts'
import {
  itemsIn,
  setInMap,
  textIn,
  type Traced,
  type TracedMap,
  type TracedText,
  tracedTextsIn,
} from '../traced.ts'
import { mergeConfigurations, noConfiguration, readConfiguration } from './configuration.ts'
import { generateObjects, type KustomizationPlace } from './generators.ts'
import { generateCharts } from './helm-charts.ts'
import { requireKnownFields } from './known-fields.ts'
import { applyPatches } from './patches.ts'
import { finishObjects } from './references.ts'
import { replaceFields } from './replacements.ts'
import { type Build, BuildError, chartKind, groupVersionKind, identityOf, resourceOf } from './resource.ts'
import { transformObjects } from './transformers.ts'

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** The kustomization file of a folder; null if it has none. */
export const kustomizationIn = ({ files }: Repository, folder: string): string | null =>
  fileNames.map((name) => joinPath(folder, name)).find((path) => files.has(path)) ?? null

/** A kustomization, and the folders that lead to it, to find cycles. */
interface Place extends KustomizationPlace {
  readonly above: readonly string[]
}

/**
 * Builds the objects of a kustomization in the order of Kustomize. Source: kubernetes-sigs/kustomize, api/internal/target.
 * @throws BuildError if Kustomize rejects it
 */
export const buildKustomization = (
  site: KustomizationPlace,
  kustomization: TracedMap,
): readonly TracedMap[] =>
  finishObjects(accumulate({ ...site, above: [site.folder] }, kustomization, nothing))

const nothing: Build = { resources: [], configuration: noConfiguration, isPartial: false }

/** More objects in one build are not evaluated. Folders that include each other several times could multiply them. */
const maxObjects = 20_000

/** Folders that include each other more deeply would overflow the stack. */
const deepest = 100

function accumulate(place: Place, kustomization: TracedMap, start: Build): Build {
  reportOthers(place, kustomization)
  const texts = (field: string): readonly TracedText[] => tracedTextsIn(kustomization, [field])
  const parts = [...texts('resources'), ...texts('bases')].map((entry) => buildEntry(place, entry))
  const configuration = texts('configurations')
    .flatMap((name) => place.repository.documents(joinPath(place.folder, name.value)))
    .map(readConfiguration)
    .concat(parts.map((part) => part.configuration))
    .reduce(mergeConfigurations, start.configuration)
  const gathered: Build = {
    resources: [start, ...parts].flatMap(({ resources }) => resources),
    configuration,
    isPartial:
      [start, ...parts].some(({ isPartial }) => isPartial) ||
      itemsIn(kustomization, ['generators']).length > 0,
  }
  place.repository.spend(10 + gathered.resources.length)
  requireUnique(gathered)
  const generated = generateCharts(place, kustomization, generateObjects(place, kustomization, gathered))
  const whole = texts('components').reduce((build, entry) => addComponent(place, entry, build), generated)
  const patches = (field: string): readonly Traced[] => itemsIn(kustomization, [field])
  const patched = applyPatches(place, [...patches('patchesStrategicMerge'), ...patches('patches')], whole)
  const named = {
    ...patched,
    resources: transformObjects(patched.resources, kustomization, patched.configuration),
  }
  if (kustomization.entries.has('namespace')) requireUnique(named)
  return replaceFields(place, kustomization, applyPatches(place, patches('patchesJson6902'), named))
}

/** Two objects with the same name are a mistake that Kustomize rejects. */
function requireUnique({ resources }: Build): void {
  if (resources.length > maxObjects) throw new BuildError(`it has more than ${maxObjects} objects`)
  const known = new Set<string>()
  for (const resource of resources) {
    const { group, kind } = groupVersionKind(resource.object)
    if (kind === chartKind) continue
    const { name, namespace } = identityOf(resource.object)
    const key = `${group}/${kind} ${namespace}/${name}`
    if (known.has(key)) throw new BuildError(`${kind} ${name} is there twice`)
    known.add(key)
  }
}

/** The results of folders, which many overlays share. */
const buildsOf = onceFor(() => new Map<string, readonly [Build, readonly Unevaluated[]]>())

/** The objects of a file or folder in `resources`. */
function buildEntry(place: Place, entry: TracedText): Build {
  const { repository } = place
  const path = joinPath(place.folder, entry.value)
  if (repository.files.has(path))
    return {
      ...nothing,
      resources: objectsInFile(repository, path, 'kustomize').map((object) => resourceOf(object)),
      isPartial: !repository.isReadable(path),
    }
  if (repository.entries(path).length === 0) return elsewhere(place, entry, path)
  const known = buildsOf(repository)
  const result = known.get(path) ?? repository.collect(() => accumulateFolder(place, path, null))
  known.set(path, result)
  const [build, problems] = result
  for (const problem of problems) repository.report(problem)
  return build
}

/** @param outer what a component changes; null for a folder in `resources` */
function accumulateFolder(place: Place, folder: string, outer: Build | null): Build {
  const start = outer ?? nothing
  const file = kustomizationIn(place.repository, folder)
  if (file === null) throw new BuildError(`${folder} has no kustomization.yaml`)
  if (place.above.includes(folder)) throw new BuildError(`${folder} includes itself`)
  if (place.above.length > deepest) throw new BuildError(`its folders are more than ${deepest} levels deep`)
  const [kustomization] = place.repository.documents(file)
  if (kustomization?.kind !== 'map') return { ...start, isPartial: true }
  requireKnownFields(kustomization)
  const isComponent = textIn(kustomization, ['kind'])?.value === 'Component'
  if (isComponent && !outer) throw new BuildError(`${folder} is a Component, but is listed as a resource`)
  if (!isComponent && outer)
    throw new BuildError(`${folder} is listed under components, but is not a Component`)
  return accumulate(
    { repository: place.repository, folder, file, above: [...place.above, folder] },
    kustomization,
    start,
  )
}

function addComponent(place: Place, entry: TracedText, build: Build): Build {
  const path = joinPath(place.folder, entry.value)
  if (place.repository.entries(path).length > 0) return accumulateFolder(place, path, build)
  return { ...build, isPartial: elsewhere(place, entry, path).isPartial }
}

/** An address, or a path outside of the given folder. A path that should exist is a mistake. */
function elsewhere({ repository, file }: Place, { value, at }: TracedText, path: string): Build {
  const unread = repository.whyUnread(path)
  if (
    unread === null &&
    !path.startsWith('..') &&
    !/^[\w+-]+:\/\/|^[\w.-]+@|^[\w-]+\.[\w.-]+[/:]|\?ref=/.test(value)
  )
    throw new BuildError(`${value} does not exist`)
  const reason = unread ?? t`${value} is not in this repository.`
  repository.report({ file, line: at.line, reason, mayBeCorrect: !unread || repository.isOutOfReach(path) })
  return { ...nothing, isPartial: true }
}

/** What Kustomize can do with programs, and what cannot be determined without them. */
const others: Readonly<Record<string, () => string>> = {
  generators: () =>
    t`Generators are programs, which are not run. The objects that they generate are unknown.`,
  transformers: () => t`Transformers are not evaluated. They may change virtual clusters.`,
  helmChartInflationGenerator: () => t`helmChartInflationGenerator is not evaluated. Use helmCharts instead.`,
  vars: () => t`Variables (vars) are not evaluated. Use replacements instead.`,
}

function reportOthers({ repository, file }: Place, kustomization: TracedMap): void {
  for (const [field, reason] of Object.entries(others)) {
    const [first] = itemsIn(kustomization, [field])
    if (first) repository.report({ file, line: first.at.line, reason: reason(), mayBeCorrect: true })
  }
}

/** A kustomization with the fields that Flux or Argo CD adds to it: lists are appended, and other fields replaced. */
export const withAdditions = (kustomization: TracedMap, additions: TracedMap): TracedMap =>
  [...additions.entries].reduce<TracedMap>((result, [field, value]) => {
    const items = itemsIn(result, [field])
    const added: Traced = value.kind === 'list' ? { ...value, items: [...items, ...value.items] } : value
    return setInMap(result, [field], added)
  }, kustomization)
