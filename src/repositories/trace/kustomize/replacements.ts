import { resolveScalarLikeGo } from '../../../core/text/go/resolve-scalar.ts'
import { parseTracedFile } from '../read-traced.ts'
import {
  isTracedTrue,
  getTracedValue,
  getTracedItems,
  getTracedMap,
  getTracedString,
  type TracedValue,
  createTracedMap,
  getPlainStringList,
  type TracedScalar,
} from '../traced.ts'
import { changeAtFieldPath, getAtFieldPath, splitFieldPath } from './field-path.ts'
import { type KustomizationContext, readFileNamedByKustomization } from './generators.ts'
import {
  type Build,
  BuildError,
  updateResource,
  enforceObjectSizeLimit,
  parseKustomizeSelector,
} from './resource.ts'
import { ResourceList } from './resource-list.ts'

// Applies the `replacements` of a kustomization. Each replacement copies a field of one object, its source,
// to fields of other objects, its targets.

/** The field that a source or target means if it names none. */
const defaultFieldPath = 'metadata.name'

/** Selects one part of a text that is split at a delimiter. */
interface PartSelection {
  readonly delimiter: string
  readonly index: number
}

/** Returns the build after all replacements, which are applied in order. */
export function replaceFields(
  context: KustomizationContext,
  kustomization: TracedValue,
  build: Build,
): Build {
  const entries = getTracedItems(kustomization, ['replacements'])
  const replacements = entries.flatMap((entry) => readReplacements(context, entry))
  if (replacements.length === 0) return build
  const resourceList = new ResourceList(context.repository, build.resources)
  for (const replacement of replacements) {
    const sourceValue = findSourceValue(resourceList, replacement, build)
    if (!sourceValue) continue
    for (const target of getTracedItems(replacement, ['targets'])) {
      copyToTarget(resourceList, target, sourceValue)
    }
  }
  return { ...build, resources: resourceList.resources }
}

/**
 * Returns the replacements in the file that an entry names. An entry without a `path` is itself a
 * replacement.
 */
function readReplacements(context: KustomizationContext, entry: TracedValue): readonly TracedValue[] {
  const filePath = getTracedString(entry, ['path'])
  if (!filePath) return [entry]
  const fileContent = readFileNamedByKustomization(context, filePath)
  if (!fileContent) return []
  const result = parseTracedFile(fileContent.value, fileContent.location.file)
  if (!result.ok) throw new BuildError(`${filePath.value}: ${result.message}`)
  return result.documents.flatMap((document) => (document.kind === 'list' ? document.items : [document]))
}

/** Returns the value to copy, or null if it may be in an object that we could not evaluate. */
function findSourceValue(
  resourceList: ResourceList,
  replacement: TracedValue,
  { hasUnknownObjects }: Build,
): TracedValue | null {
  const literalValue = getTracedValue(replacement, ['sourceValue'])
  if (literalValue) return literalValue
  const source = getTracedMap(replacement, ['source'])
  if (!source) throw new BuildError('a replacement has no source')

  // Unlike the selectors of a target, the selector of a source takes names literally, and not as regular
  // expressions.
  const matches = resourceList.select(parseKustomizeSelector(source, /* place */ 'source'))
  const onlyMatch = matches.length === 1 ? matches[0] : undefined
  if (onlyMatch) return readSourceField(onlyMatch.resource.object, source)
  if (hasUnknownObjects) return null
  throw new BuildError(`the source of a replacement fits ${matches.length} objects instead of one`)
}

/**
 * Reads the field that a source names. With the delimiter `:` and the index 1, the field `nginx:1.27` gives
 * `1.27`.
 */
function readSourceField(object: TracedValue, source: TracedValue): TracedValue {
  const path = splitFieldPath(getTracedString(source, ['fieldPath'])?.value ?? defaultFieldPath)
  const field = getAtFieldPath(object, path)
  if (!field) throw new BuildError(`the source of a replacement has no ${path.join('.')}`)
  const partSelection = readPartSelection(source)
  if (!partSelection || field.kind !== 'scalar') return field
  const part = String(field.value).split(partSelection.delimiter)[partSelection.index]
  if (part === undefined) throw new BuildError(`the source of a replacement has fewer parts`)
  return { ...field, value: part }
}

/** Returns null if the source or target means its whole field. */
function readPartSelection(sourceOrTarget: TracedValue): PartSelection | null {
  const delimiter = getTracedString(sourceOrTarget, ['options', 'delimiter'])?.value
  if (delimiter === undefined) return null
  return { delimiter, index: Number(getTracedString(sourceOrTarget, ['options', 'index'])?.value ?? 0) }
}

/**
 * Parses the `select` of a target, or an item of its `reject`. The names in it may be regular expressions.
 */
const parseTargetSelector = (selector: TracedValue) =>
  parseKustomizeSelector(selector, /* place */ 'replacement')

/** Writes the value to the target's fields, in each object that the target selects and does not reject. */
function copyToTarget(resourceList: ResourceList, target: TracedValue, sourceValue: TracedValue): void {
  // Without `select`, an empty selector is used, which matches every object.
  const selector = getTracedValue(target, ['select']) ?? createTracedMap(target.location)
  const matches = resourceList.select(parseTargetSelector(selector))
  const rejectSelectors = getTracedItems(target, ['reject']).map(parseTargetSelector)
  const declaredFieldPaths = getPlainStringList(target, ['fieldPaths'])
  const paths = (declaredFieldPaths.length > 0 ? declaredFieldPaths : [defaultFieldPath]).map(splitFieldPath)
  const mayCreateFields = isTracedTrue(target, ['options', 'create'])
  const fieldUpdate = {
    change: (oldField: TracedValue | undefined) => computeNewField(oldField, sourceValue, target),
    // Every traced field needs a file and line, so a created field gets those of the target. Without a
    // location, `changeAtFieldPath` creates no fields.
    newFieldLocation: mayCreateFields ? target.location : null,
  }
  for (const { position, resource } of matches) {
    const isRejected = rejectSelectors.some((rejectSelector) => rejectSelector.matches(resource))
    if (isRejected) continue
    let object: TracedValue = resource.object
    for (const path of paths) object = enforceObjectSizeLimit(changeAtFieldPath(object, path, fieldUpdate))
    if (object.kind === 'map') resourceList.set(position, updateResource(resource, object))
  }
}

/**
 * Returns what a field of a target contains after the replacement. `oldField` is undefined if the field is
 * created.
 */
function computeNewField(
  oldField: TracedValue | undefined,
  sourceValue: TracedValue,
  target: TracedValue,
): TracedValue {
  // If either side is a map or list, the source is copied as it is.
  if (sourceValue.kind !== 'scalar') return sourceValue
  if (oldField && oldField.kind !== 'scalar') return sourceValue

  const oldScalar = oldField?.value ?? null
  const sourceText = String(sourceValue.value ?? '')
  const partSelection = readPartSelection(target)
  const newText = partSelection ? replacePart(String(oldScalar ?? ''), sourceText, partSelection) : sourceText
  return { ...sourceValue, value: convertToOldType(newText, oldScalar) }
}

/**
 * Replaces one part of a text. A negative index prepends the new part, and an index beyond the end appends
 * it.
 */
function replacePart(text: string, newPart: string, { delimiter, index }: PartSelection): string {
  const parts = text.split(delimiter)
  if (index < 0) return [newPart, ...parts].join(delimiter)
  if (index < parts.length) return parts.with(index, newPart).join(delimiter)
  return [...parts, newPart].join(delimiter)
}

/**
 * Gives a text the type of the value that it replaces, and throws if it does not fit. A field that was
 * missing or null gets the type that YAML gives to the text.
 */
function convertToOldType(newText: string, oldScalar: TracedScalar['value']): TracedScalar['value'] {
  if (typeof oldScalar === 'string') return newText
  const newScalar = parseScalarText(newText)
  if (oldScalar === null || typeof newScalar === typeof oldScalar) return newScalar
  throw new BuildError(`a replacement puts ${JSON.stringify(newText)} in the place of ${oldScalar}`)
}

/** Matches the words that Helm reads as booleans and Kustomize as text, such as `yes`. */
const booleanWordPattern = /^(?:y|n|yes|no|on|off)$/i

/**
 * Converts a text to a boolean or number if YAML reads it as one. Anything else stays text, even a date or
 * `null`.
 */
function parseScalarText(text: string): TracedScalar['value'] {
  if (booleanWordPattern.test(text)) return text
  const scalar = resolveScalarLikeGo(text)
  const isBooleanOrNumber = scalar.type === 'boolean' || scalar.type === 'int' || scalar.type === 'float'
  return isBooleanOrNumber ? scalar.value : text
}
