import { GoRegex } from '../../../core/text/go/regex/regex.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import {
  getStringOrEmpty,
  getTracedMapItems,
  getTracedString,
  setInTracedMap,
  type TracedMap,
  type TracedString,
  type TracedValue,
} from '../traced.ts'
import type { KustomizationContext } from './generators.ts'
import { type Build, BuildError } from './resource.ts'

// Applies the `images` of a kustomization. Kustomize looks for containers at any depth of any object, and so
// also in the values of a HelmRelease. Source: kubernetes-sigs/kustomize, api/filters/imagetag.

type ImageUpdate = (image: TracedString) => TracedString

export function replaceImages(
  { repository }: KustomizationContext,
  kustomization: TracedMap,
  build: Build,
): Build {
  const entries = ['images', 'imageTags'].flatMap((field) => getTracedMapItems(kustomization, [field]))
  if (entries.length === 0) return build
  const update: ImageUpdate = (image) => {
    repository.chargeWorkBudget(entries.length)
    return entries.reduce(applyEntry, image)
  }
  const resources = build.resources.map((resource) => {
    const object = updateImagesInMap(resource.object, update)
    return object === resource.object ? resource : { ...resource, object }
  })
  return { ...build, resources }
}

/** An entry of a Flux Kustomization replaces the entry for the same image in the kustomization.yaml. */
export function mergeImageEntries(
  existing: readonly TracedValue[],
  added: readonly TracedValue[],
): readonly TracedValue[] {
  return [
    ...new Map([...existing, ...added].map((entry) => [getStringOrEmpty(entry, ['name']), entry])).values(),
  ]
}

function updateImagesInMap(map: TracedMap, update: ImageUpdate): TracedMap {
  const entries = [...map.entries].map(
    ([key, child]) => [key, updateImagesInField(key, child, update)] as const,
  )
  return entries.every(([key, child]) => child === map.entries.get(key))
    ? map
    : { ...map, entries: new Map(entries) }
}

function updateImagesInField(key: string, value: TracedValue, update: ImageUpdate): TracedValue {
  if (value.kind === 'scalar') return value
  if (value.kind === 'map') return updateImagesInMap(value, update)
  const hasContainers = key === 'containers' || key === 'initContainers'
  const items = value.items.map((item) => {
    const image = hasContainers ? getTracedString(item, ['image']) : null
    if (!image || item.kind !== 'map') return updateImagesInField('', item, update)
    const newImage = update(image)
    return newImage === image ? item : setInTracedMap(item, ['image'], newImage)
  })
  return items.every((item, index) => item === value.items[index]) ? value : { ...value, items }
}

/** Kustomize reads the name of an entry as a regular expression. */
const compileName = memoizePerObject((entry: TracedMap): GoRegex => {
  const name = getStringOrEmpty(entry, ['name'])
  try {
    return new GoRegex(`^${name}(:[\\w.{}-]*)?(@sha256:[\\w.{}-]*)?$`)
  } catch {
    throw new BuildError(`${name} is not a valid image name`)
  }
})

function applyEntry(image: TracedString, entry: TracedMap): TracedString {
  if (!compileName(entry).matches(image.value)) return image
  const read = (field: string): string => getStringOrEmpty(entry, [field])
  const [nameAndTag = '', oldDigest = ''] = image.value.split('@')
  // A colon before a slash starts the port of the registry.
  const [oldName = '', oldTag = ''] = nameAndTag.split(/:(?=[^/:]*$)/)
  let [tag, digest] = [oldTag, oldDigest]
  if (read('newTag') || read('digest')) [tag, digest] = [read('newTag'), read('digest')]
  else if (read('tagSuffix')) [tag, digest] = [oldTag + read('tagSuffix'), '']
  const value = `${read('newName') || oldName}${tag && `:${tag}`}${digest && `@${digest}`}`
  return { kind: 'scalar', value, location: entry.location }
}
