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

// Evaluates the `configMapGenerator` and `secretGenerator` of a kustomization. Values are "traced": the `at`
// of each is its file and line. A `Build` holds the objects so far, and `isPartial` if some are unknown.

/** The location of a kustomization: its folder, and the file for messages. */
export interface KustomizationPlace {
  readonly repository: Repository
  readonly folder: string
  readonly file: string
}

/**
 * Reads a file that a kustomization names. If the repository does not have it, reports that and returns null.
 */
export function readKustomizationFile(
  site: KustomizationPlace,
  { value: name, location }: TracedString,
): TracedString | null {
  const path = toNormalizedPath(site.folder, name)
  const text = site.repository.files.get(path)
  const place = { file: path, line: 1 }
  if (text !== undefined)
    return { kind: 'scalar', value: text, location: place, locateLine: (line) => ({ file: path, line }) }
  site.repository.reportGap({
    file: location.file,
    reason: site.repository.explainSkippedFile(path) ?? t`${name} is not in this repository.`,
    line: location.line,
    isOurLimitation: site.repository.isOutsideOrTooLarge(path),
  })
  return null
}

/** Adds the ConfigMaps and Secrets that a kustomization generates. */
export function generateObjects(site: KustomizationPlace, kustomization: TracedMap, build: Build): Build {
  const commonOptions = getTracedMap(kustomization, ['generatorOptions'])
  const generators = Object.entries({ configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }).flatMap(
    ([field, kind]) => getTracedItems(kustomization, [field]).map((generator) => ({ generator, kind })),
  )
  if (generators.length === 0) return build
  const list = new ResourceList(site.repository, build.resources)
  for (const { generator, kind } of generators) {
    const generatorOptions = getTracedMap(generator, ['options'])
    const options =
      commonOptions && generatorOptions
        ? mergeTraced(commonOptions, generatorOptions)
        : (generatorOptions ?? commonOptions ?? createTracedMap(generator.location))
    // Once the hash suffix is disabled for all, a generator cannot turn it on again.
    const isHashed = ![commonOptions, generatorOptions].some(
      (optionMap) => optionMap && isTracedTrue(optionMap, ['disableNameSuffixHash']),
    )
    const newResource = createResource(generateObject(site, generator, { kind, options }), isHashed)
    const [match] = list.select(createIdentitySelector(newResource.object))
    if (match) {
      const [slot, existingResource] = match
      list.set(slot, applyBehavior(existingResource, newResource, generator, build))
    } else {
      list.add(applyBehavior(undefined, newResource, generator, build))
    }
  }
  return { ...build, resources: list.resources }
}

function generateObject(
  site: KustomizationPlace,
  generator: TracedValue,
  { kind, options }: { readonly kind: string; readonly options: TracedMap },
): TracedMap {
  const { location } = generator
  const name = getTracedString(generator, ['name'])
  const namespace = getTracedString(generator, ['namespace'])
  const data = createTracedMap(location, collectData(site, generator))
  const object = createTracedMapFromFields(location, {
    apiVersion: traceJson('v1', location),
    kind: traceJson(kind, location),
    metadata: createTracedMapFromFields(location, { name, namespace }),
    data: kind === 'Secret' ? encodeValues(data) : data,
  })
  return addLabelsAndAnnotations(object, options)
}

/**
 * Encodes the data of a Secret, in which Flux then does not replace variables. The values keep their lines.
 */
const encodeValues = (data: TracedMap): TracedMap =>
  mapScalarsAndKeys(data, (scalar) => ({ ...scalar, value: encodeBase64(String(scalar.value)) }))

function collectData(
  site: KustomizationPlace,
  generator: TracedValue,
): readonly (readonly [string, TracedValue])[] {
  const singleEnvFile = getTracedString(generator, ['env'])
  return [
    ...[...getTracedStringList(generator, ['envs']), ...(singleEnvFile ? [singleEnvFile] : [])].flatMap(
      (name) => {
        const file = readKustomizationFile(site, name)
        return file ? parseEnvFile(file) : []
      },
    ),
    ...getTracedStringList(generator, ['files']).flatMap((entry) => {
      // An entry is `KEY=PATH`, or only a path, whose file name is then the key.
      const [, key, path = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(entry.value) ?? []
      const file = readKustomizationFile(site, { ...entry, value: path })
      return file ? [[key ?? path.replace(/^.*\//, ''), file] as const] : []
    }),
    ...getTracedStringList(generator, ['literals']).map((literal) => {
      // A literal is `KEY=VALUE`, and the value may be in quotes.
      const [, key = '', value = ''] = /^([^=]*)=(.*)$/s.exec(literal.value) ?? []
      const unquoted = /^(["'])(.*)\1$/s.exec(value)?.[2] ?? value
      return [key, { ...literal, value: unquoted }] as const
    }),
  ]
}

/** Parses the `KEY=value` lines of an env file. */
const parseEnvFile = ({ value, location }: TracedString): readonly (readonly [string, TracedValue])[] =>
  value.split(/\r?\n/).flatMap((line, index) => {
    const [, key, text = ''] = /^\s*([^=#\s][^=]*)(?:=(.*))?$/.exec(line) ?? []
    return key === undefined ? [] : [[key, traceJson(text, { ...location, line: index + 1 })] as const]
  })

/**
 * Combines a generated object with an existing one of the same name, according to `behavior`: create, merge
 * or replace.
 */
function applyBehavior(
  existingResource: Resource | undefined,
  newResource: Resource,
  generator: TracedValue,
  { hasUnknownObjects }: Build,
): Resource {
  const behavior = getTracedString(generator, ['behavior'])?.value ?? 'create'
  const name = getStringOrEmpty(generator, ['name'])
  if (!existingResource) {
    if (behavior === 'create' || hasUnknownObjects) return newResource
    throw new BuildError(`there is no ${name} to ${behavior}`)
  }
  if (behavior === 'create') throw new BuildError(`${name} already exists; its generator needs a behavior`)
  const newMetadata = getTracedMap(newResource.object, ['metadata']) ?? createTracedMap(generator.location)
  let object = addLabelsAndAnnotations(existingResource.object, newMetadata)
  for (const field of ['data', 'stringData', 'binaryData']) {
    const oldData = getTracedMap(existingResource.object, [field])
    const newData = getTracedMap(newResource.object, [field])
    const mergedData = oldData && newData ? mergeTraced(oldData, newData) : (newData ?? oldData)
    const data = behavior === 'merge' ? mergedData : newData
    object = setInTracedMap(object, [field], data ?? undefined)
  }
  return {
    ...existingResource,
    object,
    needsHashSuffix: existingResource.needsHashSuffix && newResource.needsHashSuffix,
  }
}
