import { t } from '../../../i18n/index.ts'
import { base64 } from '../../../core/text/go/encodings.ts'
import { joinPath, type Repository } from '../read-folder.ts'
import {
  flagIn,
  itemsIn,
  mapIn,
  mapScalars,
  mergeTraced,
  setInMap,
  stringIn,
  textIn,
  type Traced,
  tracedMap,
  type TracedMap,
  tracedObject,
  type TracedText,
  tracedTextsIn,
  traceJson,
} from '../traced.ts'
import { addToMetadata, type Build, BuildError, type Resource, resourceOf, sameAs } from './resource.ts'
import { ResourceList } from './resource-list.ts'

/** Where a kustomization is: its folder, and the file for messages. */
export interface KustomizationPlace {
  readonly repository: Repository
  readonly folder: string
  readonly file: string
}

/** The text of a file that a kustomization names. Null if the repository does not have it, which is reported. */
export function textOfFile(site: KustomizationPlace, { value: name, at }: TracedText): TracedText | null {
  const path = joinPath(site.folder, name)
  const text = site.repository.files.get(path)
  const place = { file: path, line: 1 }
  if (text !== undefined)
    return { kind: 'scalar', value: text, at: place, lines: (line) => ({ file: path, line }) }
  site.repository.report({
    file: at.file,
    reason: site.repository.whyUnread(path) ?? t`${name} is not in this repository.`,
    line: at.line,
    mayBeCorrect: site.repository.isOutOfReach(path),
  })
  return null
}

/** Adds the ConfigMaps and Secrets that a kustomization generates. */
export function generateObjects(site: KustomizationPlace, kustomization: TracedMap, build: Build): Build {
  const common = mapIn(kustomization, ['generatorOptions'])
  const generators = Object.entries({ configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }).flatMap(
    ([field, kind]) => itemsIn(kustomization, [field]).map((generator) => ({ generator, kind })),
  )
  if (generators.length === 0) return build
  const list = new ResourceList(site.repository, build.resources)
  for (const { generator, kind } of generators) {
    const own = mapIn(generator, ['options'])
    const options = common && own ? mergeTraced(common, own) : (own ?? common ?? tracedMap(generator.at))
    // A generator cannot turn hashes on again.
    const isHashed = ![common, own].some((one) => one && flagIn(one, ['disableNameSuffixHash']))
    const generated = resourceOf(generateObject(site, generator, { kind, options }), isHashed)
    const [[slot, old] = []] = list.select(sameAs(generated.object))
    const combined = combine(old, generated, generator, build)
    if (slot === undefined) list.add(combined)
    else list.set(slot, combined)
  }
  return { ...build, resources: list.resources }
}

function generateObject(
  site: KustomizationPlace,
  generator: Traced,
  { kind, options }: { readonly kind: string; readonly options: TracedMap },
): TracedMap {
  const { at } = generator
  const name = textIn(generator, ['name'])
  const namespace = textIn(generator, ['namespace'])
  const data = tracedMap(at, dataOf(site, generator))
  const object = tracedObject(at, {
    apiVersion: traceJson('v1', at),
    kind: traceJson(kind, at),
    metadata: tracedObject(at, { name, namespace }),
    data: kind === 'Secret' ? encoded(data) : data,
  })
  return addToMetadata(object, options)
}

/** Flux does not replace variables in encoded text. The places stay those of the text. */
const encoded = (data: TracedMap): TracedMap =>
  mapScalars(data, (scalar) => ({ ...scalar, value: base64(String(scalar.value)) }))

function dataOf(site: KustomizationPlace, generator: Traced): readonly (readonly [string, Traced])[] {
  const single = textIn(generator, ['env'])
  return [
    ...[...tracedTextsIn(generator, ['envs']), ...(single ? [single] : [])].flatMap((name) => {
      const file = textOfFile(site, name)
      return file ? variablesIn(file) : []
    }),
    ...tracedTextsIn(generator, ['files']).flatMap((entry) => {
      const [, key, path = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(entry.value) ?? []
      const file = textOfFile(site, { ...entry, value: path })
      return file ? [[key ?? path.replace(/^.*\//, ''), file] as const] : []
    }),
    ...tracedTextsIn(generator, ['literals']).map((literal) => {
      const [, key = '', value = ''] = /^([^=]*)=(.*)$/s.exec(literal.value) ?? []
      const unquoted = /^(["'])(.*)\1$/s.exec(value)?.[2] ?? value
      return [key, { ...literal, value: unquoted }] as const
    }),
  ]
}

/** The lines `KEY=value` of an env file. */
const variablesIn = ({ value, at }: TracedText): readonly (readonly [string, Traced])[] =>
  value.split(/\r?\n/).flatMap((line, index) => {
    const [, key, text = ''] = /^\s*([^=#\s][^=]*)(?:=(.*))?$/.exec(line) ?? []
    return key === undefined ? [] : [[key, traceJson(text, { ...at, line: index + 1 })] as const]
  })

/** The generated object, or its combination with the one that it changes. */
function combine(
  old: Resource | undefined,
  generated: Resource,
  generator: Traced,
  { isPartial }: Build,
): Resource {
  const behavior = textIn(generator, ['behavior'])?.value ?? 'create'
  const name = stringIn(generator, ['name'])
  if (!old) {
    if (behavior === 'create' || isPartial) return generated
    throw new BuildError(`there is no ${name} to ${behavior}`)
  }
  if (behavior === 'create') throw new BuildError(`${name} already exists; its generator needs a behavior`)
  const fields = ['data', 'stringData', 'binaryData']
  const object = fields.reduce(
    (result, field) => {
      const [before, after] = [mapIn(old.object, [field]), mapIn(generated.object, [field])]
      const data =
        behavior === 'merge' && before && after
          ? mergeTraced(before, after)
          : (after ?? (behavior === 'merge' ? before : null))
      return setInMap(result, [field], data ?? undefined)
    },
    addToMetadata(old.object, mapIn(generated.object, ['metadata']) ?? tracedMap(generator.at)),
  )
  return { ...old, object, isHashed: old.isHashed && generated.isHashed }
}
