import { resolveScalar } from '../../../core/text/go/resolve-scalar.ts'
import { parseTracedFile } from '../read-traced.ts'
import {
  isTracedTrue,
  getTracedValue,
  getTracedItems,
  getTracedMap,
  getTracedString,
  type TracedValue,
  createTracedMap,
  getStringList,
  type TracedScalar,
} from '../traced.ts'
import { changeField, getField, splitFieldPath } from './field-path.ts'
import { type KustomizationPlace, readKustomizationFile } from './generators.ts'
import {
  type Build,
  BuildError,
  updateResource,
  returnIfWithinSizeLimit,
  parseKustomizeSelector,
} from './resource.ts'
import { ResourceList } from './resource-list.ts'

/**
 * Applies the `replacements` of a kustomization in order. Each copies a field of one object to fields of
 * others.
 */
export function replaceFields(site: KustomizationPlace, kustomization: TracedValue, build: Build): Build {
  const replacements = getTracedItems(kustomization, ['replacements']).flatMap((item) =>
    readReplacements(site, item),
  )
  if (replacements.length === 0) return build
  const list = new ResourceList(site.repository, build.resources)
  for (const replacement of replacements) {
    const value = findSourceValue(list, replacement, build)
    if (value)
      for (const target of getTracedItems(replacement, ['targets'])) replaceInTarget(list, target, value)
  }
  return { ...build, resources: list.resources }
}

/** Returns an inline replacement, or those in the file that it names. */
function readReplacements(site: KustomizationPlace, item: TracedValue): readonly TracedValue[] {
  const path = getTracedString(item, ['path'])
  const file = path && readKustomizationFile(site, path)
  if (!file) return path ? [] : [item]
  const result = parseTracedFile(file.value, file.location.file)
  if (!result.ok) throw new BuildError(`${path.value}: ${result.message}`)
  return result.documents.flatMap((document) => (document.kind === 'list' ? document.items : [document]))
}

function replaceInTarget(list: ResourceList, target: TracedValue, value: TracedValue): void {
  const selectedResources = list.select(
    parseKustomizeSelector(
      getTracedValue(target, ['select']) ?? createTracedMap(target.location),
      'replacement',
    ),
  )
  const rejectSelectors = getTracedItems(target, ['reject']).map((rejection) =>
    parseKustomizeSelector(rejection, 'replacement'),
  )
  const fields = getStringList(target, ['fieldPaths'])
  const paths = (fields.length > 0 ? fields : ['metadata.name']).map(splitFieldPath)
  const change = {
    change: (oldValue: TracedValue | undefined) => computeNewValue(oldValue, value, target),
    // With `create`, missing fields are added, and count as written on the target's line (`at`).
    newFieldLocation: isTracedTrue(target, ['options', 'create']) ? target.location : null,
  }
  for (const [slot, resource] of selectedResources) {
    if (rejectSelectors.some(({ matches }) => matches(resource))) continue
    const object = paths.reduce<TracedValue>(
      (result, path) => returnIfWithinSizeLimit(changeField(result, path, change)),
      resource.object,
    )
    if (object.kind === 'map') list.set(slot, updateResource(resource, object))
  }
}

/** Returns the value to copy, or null if it may be in an object that we could not evaluate. */
function findSourceValue(
  list: ResourceList,
  replacement: TracedValue,
  { hasUnknownObjects }: Build,
): TracedValue | null {
  const literalValue = getTracedValue(replacement, ['sourceValue'])
  if (literalValue) return literalValue
  const source = getTracedMap(replacement, ['source'])
  if (!source) throw new BuildError('a replacement has no source')
  const matches = list.select(parseKustomizeSelector(source, 'source')).map(([, resource]) => resource)
  const [onlyMatch] = matches
  if (!onlyMatch || matches.length > 1) {
    if (hasUnknownObjects) return null
    throw new BuildError(`the source of a replacement fits ${matches.length} objects instead of one`)
  }
  const path = splitFieldPath(getTracedString(source, ['fieldPath'])?.value ?? 'metadata.name')
  const value = getField(onlyMatch.object, path)
  if (!value) throw new BuildError(`the source of a replacement has no ${path.join('.')}`)
  const delimiter = getTracedString(source, ['options', 'delimiter'])?.value
  if (delimiter === undefined || value.kind !== 'scalar') return value
  const partIndex = Number(getTracedString(source, ['options', 'index'])?.value ?? 0)
  const part = String(value.value).split(delimiter)[partIndex]
  if (part === undefined) throw new BuildError(`the source of a replacement has fewer parts`)
  return { ...value, value: part }
}

/** An existing scalar keeps its type. A new one gets the type that YAML gives to its text. */
function computeNewValue(
  oldValue: TracedValue | undefined,
  value: TracedValue,
  target: TracedValue,
): TracedValue {
  if (value.kind !== 'scalar' || (oldValue && oldValue.kind !== 'scalar')) return value
  const text = String(value.value ?? '')
  const delimiter = getTracedString(target, ['options', 'delimiter'])?.value
  const newText =
    delimiter === undefined ? text : replacePart(String(oldValue?.value ?? ''), text, delimiter, target)
  if (!oldValue || oldValue.value === null) return { ...value, value: parseScalarText(newText) }
  if (typeof oldValue.value === 'string') return { ...value, value: newText }
  const typedValue = parseScalarText(newText)
  if (typeof typedValue === typeof oldValue.value) return { ...value, value: typedValue }
  throw new BuildError(`a replacement puts ${JSON.stringify(newText)} in the place of ${oldValue.value}`)
}

/**
 * Replaces one of the parts between delimiters. A negative index prepends, and one beyond the end appends.
 */
function replacePart(oldValue: string, part: string, delimiter: string, target: TracedValue): string {
  const parts = oldValue.split(delimiter)
  const index = Number(getTracedString(target, ['options', 'index'])?.value ?? 0)
  if (index < 0) return [part, ...parts].join(delimiter)
  return (index < parts.length ? parts.with(index, part) : [...parts, part]).join(delimiter)
}

/** Gives a text its YAML type. Unlike Helm, Kustomize keeps words such as `yes` as text. */
function parseScalarText(text: string): TracedScalar['value'] {
  const resolved = /^(?:y|n|yes|no|on|off)$/i.test(text) ? null : resolveScalar(text)
  return resolved && 'value' in resolved ? resolved.value : text
}
