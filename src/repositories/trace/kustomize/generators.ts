import { t } from '../../../i18n/index.ts'
import { encodeBase64 } from '../../../core/text/go/encodings.ts'
import { toNormalizedPath, type Repository } from '../repository.ts'
import {
  isTracedTrue,
  getTracedItems,
  getTracedMap,
  mapScalarsAndKeys,
  mergeTraced,
  setInTracedMap,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  createTracedMap,
  type TracedMap,
  createTracedMapFromFields,
  type TracedString,
  getTracedStringList,
  traceJson,
} from '../traced.ts'
import {
  addLabelsAndAnnotations,
  type Build,
  BuildError,
  type Resource,
  createResource,
  createIdentitySelector,
} from './resource.ts'
import { ResourceList } from './resource-list.ts'

// Evaluates the `configMapGenerator` and `secretGenerator` of a kustomization.yaml, and reads the files that
// a kustomization names. A "traced" value knows the file and line that set it.

/** The kustomization that is being built. */
export interface KustomizationContext {
  readonly repository: Repository
  readonly folder: string
  /** The path of its kustomization.yaml, for messages. */
  readonly file: string
}

/** An item of `configMapGenerator` or `secretGenerator`. */
interface ObjectGenerator {
  readonly settings: TracedValue
  readonly kind: string
}

const kindByGeneratorField = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }

/** Matches an item of `files`: `KEY=PATH`, or only a path. */
const fileEntryPattern = /^(?:(?<key>[^=]*)=)?(?<filePath>.*)$/s
/** Matches an item of `literals`: `KEY=VALUE`. */
const literalPattern = /^(?<key>[^=]*)=(?<text>.*)$/s
const quotedTextPattern = /^(?<quote>["'])(?<textInQuotes>.*)\k<quote>$/s
/** Matches `KEY=value` or only `KEY` in an env file, but no comment. */
const envLinePattern = /^\s*(?<key>[^=#\s][^=]*)(?:=(?<text>.*))?$/
/** Matches the `config/` in `config/values.yaml`. */
const folderPrefixPattern = /^.*\//

/**
 * Adds the ConfigMaps and Secrets that a kustomization generates to the objects that have been built so far.
 */
export function addGeneratedObjects(
  context: KustomizationContext,
  kustomization: TracedMap,
  build: Build,
): Build {
  const generators = listGenerators(kustomization)
  if (generators.length === 0) return build
  const commonOptions = getTracedMap(kustomization, ['generatorOptions'])
  const resourceList = new ResourceList(context.repository, build.resources)
  for (const generator of generators) {
    const newResource = runGenerator(context, generator, commonOptions)
    const [sameObjectMatch] = resourceList.select(createIdentitySelector(newResource.object))
    if (sameObjectMatch) {
      const { position, resource: existingResource } = sameObjectMatch
      resourceList.set(position, combineWithExisting(existingResource, newResource, generator))
    } else {
      // `merge` and `replace` need an existing object. But if some objects could not be evaluated, the needed
      // one may be among them.
      if (!build.hasUnknownObjects) requireCreateBehavior(generator)
      resourceList.add(newResource)
    }
  }
  return { ...build, resources: resourceList.resources }
}

function listGenerators(kustomization: TracedMap): readonly ObjectGenerator[] {
  return Object.entries(kindByGeneratorField).flatMap(([field, kind]) =>
    getTracedItems(kustomization, [field]).map((settings) => ({ settings, kind })),
  )
}

function runGenerator(
  context: KustomizationContext,
  generator: ObjectGenerator,
  commonOptions: TracedMap | null,
): Resource {
  const generatorOptions = getTracedMap(generator.settings, ['options'])
  const optionMaps = [commonOptions, generatorOptions].filter((options) => options !== null)
  const mergedOptions =
    optionMaps.length > 0 ? optionMaps.reduce(mergeTraced) : createTracedMap(generator.settings.location)
  // If `generatorOptions` disables the hash suffix of the name, a single generator cannot turn it on again.
  const needsHashSuffix = !optionMaps.some((options) => isTracedTrue(options, ['disableNameSuffixHash']))
  const object = addLabelsAndAnnotations(createConfigMapOrSecret(context, generator), mergedOptions)
  return createResource(object, needsHashSuffix)
}

function createConfigMapOrSecret(
  context: KustomizationContext,
  { settings, kind }: ObjectGenerator,
): TracedMap {
  const { location } = settings
  const name = getTracedString(settings, ['name'])
  const namespace = getTracedString(settings, ['namespace'])
  const data = createTracedMap(location, [
    ...readEnvFiles(context, settings),
    ...readDataFiles(context, settings),
    ...readLiterals(settings),
  ])
  return createTracedMapFromFields(location, {
    apiVersion: traceJson('v1', location),
    kind: traceJson(kind, location),
    metadata: createTracedMapFromFields(location, { name, namespace }),
    data: kind === 'Secret' ? encodeValuesAsBase64(data) : data,
  })
}

/**
 * The values keep their locations. The encoding matters later, because it hides `${variables}` from Flux's
 * substitution.
 */
function encodeValuesAsBase64(data: TracedMap): TracedMap {
  return mapScalarsAndKeys(data, (scalar) => ({ ...scalar, value: encodeBase64(String(scalar.value)) }))
}

/** Reads the `KEY=value` lines of the files in `envs` and `env`. */
function readEnvFiles(
  context: KustomizationContext,
  settings: TracedValue,
): ReadonlyMap<string, TracedValue> {
  const fileNames = [...getTracedStringList(settings, ['envs']), getTracedString(settings, ['env'])]
  const valuesByKey = new Map<string, TracedValue>()
  for (const fileName of fileNames.filter((name) => name !== null)) {
    const content = readFileNamedByKustomization(context, fileName)
    if (!content) continue
    for (const [lineIndex, lineText] of content.value.split(/\r?\n/).entries()) {
      const { key, text = '' } = envLinePattern.exec(lineText)?.groups ?? {}
      if (key !== undefined)
        valuesByKey.set(key, traceJson(text, { ...content.location, line: lineIndex + 1 }))
    }
  }
  return valuesByKey
}

/**
 * Reads the files in `files`. Each becomes one value, whose key is the file's name unless the item sets
 * another.
 */
function readDataFiles(
  context: KustomizationContext,
  settings: TracedValue,
): ReadonlyMap<string, TracedValue> {
  const valuesByKey = new Map<string, TracedValue>()
  for (const item of getTracedStringList(settings, ['files'])) {
    const { key, filePath = '' } = fileEntryPattern.exec(item.value)?.groups ?? {}
    const content = readFileNamedByKustomization(context, { ...item, value: filePath })
    if (content) valuesByKey.set(key ?? filePath.replace(folderPrefixPattern, ''), content)
  }
  return valuesByKey
}

/** Reads the items of `literals`, and removes the quotes around their values. */
function readLiterals(settings: TracedValue): ReadonlyMap<string, TracedValue> {
  const valuesByKey = new Map<string, TracedValue>()
  for (const literal of getTracedStringList(settings, ['literals'])) {
    const { key = '', text = '' } = literalPattern.exec(literal.value)?.groups ?? {}
    const { textInQuotes } = quotedTextPattern.exec(text)?.groups ?? {}
    valuesByKey.set(key, { ...literal, value: textInQuotes ?? text })
  }
  return valuesByKey
}

/**
 * Returns `create`, `merge` or `replace`, which says how a generator treats an existing object of the same
 * name.
 */
function readBehavior({ settings }: ObjectGenerator): string {
  return getTracedString(settings, ['behavior'])?.value ?? 'create'
}

/** Throws if the generator wants to merge or replace an object. It is called when no such object exists. */
function requireCreateBehavior(generator: ObjectGenerator): void {
  const behavior = readBehavior(generator)
  const name = getStringOrEmpty(generator.settings, ['name'])
  if (behavior !== 'create') throw new BuildError(`there is no ${name} to ${behavior}`)
}

/** Merges or replaces the data of an existing object. Labels and annotations are always merged. */
function combineWithExisting(
  existingResource: Resource,
  newResource: Resource,
  generator: ObjectGenerator,
): Resource {
  const behavior = readBehavior(generator)
  const name = getStringOrEmpty(generator.settings, ['name'])
  if (behavior === 'create') throw new BuildError(`${name} already exists; its generator needs a behavior`)
  const newMetadata =
    getTracedMap(newResource.object, ['metadata']) ?? createTracedMap(generator.settings.location)
  let object = addLabelsAndAnnotations(existingResource.object, newMetadata)
  for (const field of ['data', 'stringData', 'binaryData']) {
    const dataToKeep = behavior === 'merge' ? getTracedMap(existingResource.object, [field]) : null
    const newData = getTracedMap(newResource.object, [field])
    const data = dataToKeep && newData ? mergeTraced(dataToKeep, newData) : (newData ?? dataToKeep)
    // Setting a field to undefined removes it.
    object = setInTracedMap(object, [field], data ?? undefined)
  }
  const needsHashSuffix = existingResource.needsHashSuffix && newResource.needsHashSuffix
  return { ...existingResource, object, needsHashSuffix }
}

/**
 * Returns the text of a file whose path is relative to a kustomization. If the repository does not have it,
 * reports that and returns null.
 */
export function readFileNamedByKustomization(
  { repository, folder }: KustomizationContext,
  relativePath: TracedString,
): TracedString | null {
  const file = toNormalizedPath(folder, relativePath.value)
  const text = repository.files.get(file)
  if (text === undefined) {
    repository.reportGap({
      file: relativePath.location.file,
      reason: repository.explainSkippedFile(file) ?? t`${relativePath.value} is not in this repository.`,
      line: relativePath.location.line,
      isOurLimitation: repository.isOutsideOrTooLarge(file),
    })
    return null
  }
  // The text is the whole file, so each of its lines is the same line of that file.
  return { kind: 'scalar', value: text, location: { file, line: 1 }, locateLine: (line) => ({ file, line }) }
}
