import {
  defineMappingTag,
  defineScalarTag,
  defineSequenceTag,
  FAILSAFE_SCHEMA,
  type LoadOptions,
  type MappingTagOptions,
  mergeTag,
  NOT_RESOLVED,
} from 'js-yaml'
import { setOwnProperty } from '../json.ts'
import { decodeBase64 } from './encodings.ts'
import { type ResolvedScalar, resolveScalarLikeGo } from './resolve-scalar.ts'

// Defines the js-yaml schema that builds the same values as Helm, which reads YAML with go-yaml v2 and
// converts it to JSON. A schema consists of "tags", each of which builds one type of value. In a tag, a
// callback that adds a value returns an error message, or an empty string if all is well.

const standardTagPrefix = 'tag:yaml.org,2002:'
const noError = ''

/**
 * js-yaml calls a tag's `identify` to pick the values that it writes with the tag. This schema only reads.
 */
const identifyNothing = (): boolean => false

/**
 * js-yaml options that read YAML like Helm: YAML 1.1 words, Go's numbers, the last of duplicate keys, and
 * merge keys.
 */
export const helmYamlOptions: LoadOptions = {
  schema: FAILSAFE_SCHEMA.withTags(
    defineMapTag(`${standardTagPrefix}map`, { matchByTagPrefix: false }),
    defineListTag(`${standardTagPrefix}seq`, { matchByTagPrefix: false }),
    mergeTag,
    defineStandardScalarTag('null', 'null'),
    defineStandardScalarTag('bool', 'boolean'),
    defineStandardScalarTag('int', 'int'),
    defineStandardScalarTag('float', 'float'),
    defineBinaryTag(),
    ...defineFallbackTags('!'),
    ...defineFallbackTags('tag:'),
  ),
  // With this option, the last of duplicate keys wins instead of causing an error.
  json: true,
  maxAliases: 1000,
}

/** Returns why a value cannot be converted to JSON. The result is empty if it can. */
export function explainNonJsonValue(value: unknown): string {
  const isInfiniteOrNan = typeof value === 'number' && !Number.isFinite(value)
  return isInfiniteOrNan ? 'infinity and not-a-number have no JSON form' : noError
}

/**
 * A map while js-yaml adds its entries.
 *
 * js-yaml does not say when a merge (`<<`) starts or ends. But it calls `has` before each merged key, and
 * never before an ordinary key. For `{<<: [{a: 1}, {a: 2}], b: 3}`, the calls are:
 * 1. `has('a')`: a merge starts. The answer is false, because this merge has not added `a`.
 * 2. `addPair('a', 1)`: the key was announced by `has`, so it belongs to the merge.
 * 3. `has('a')`: the answer is now true, so js-yaml skips `a: 2`.
 * 4. `addPair('b', 3)`: the key was not announced, so the merge has ended.
 */
interface MapBuilder {
  readonly map: Record<string, unknown>
  /** The keys that the current merge has added so far. It is null outside of a merge. */
  keysOfCurrentMerge: Set<string> | null
  /** The key of the last call of `has`. It is null after `addPair`. */
  announcedKey: string | null
}

/**
 * Returns js-yaml's options for maps that behave as in go-yaml 2.4 with its conversion to JSON. Keys become
 * strings, and null, lists and maps are not valid keys.
 *
 * Each entry overwrites an earlier entry with the same key, even if it comes from a merge:
 * `{a: 1, <<: {a: 2}}` gives `{a: 2}`. The only exception is within one merge, where the first map wins.
 * @param explainInvalidKey returns the error message for a key that is not valid
 * @param validateValue checks each value, and returns an error message or an empty string
 */
export function createJsonMapOptions(
  explainInvalidKey: (key: unknown) => string,
  validateValue: (value: unknown) => string,
): MappingTagOptions<MapBuilder, Record<string, unknown>> {
  return {
    create: () => ({ map: {}, keysOfCurrentMerge: null, announcedKey: null }),
    has: (builder, rawKey) => {
      const key = stringifyKey(rawKey)
      builder.announcedKey = key
      builder.keysOfCurrentMerge ??= new Set()
      return key !== null && builder.keysOfCurrentMerge.has(key)
    },
    addPair: (builder, rawKey, value) => {
      const key = stringifyKey(rawKey)
      if (key === null) return explainInvalidKey(rawKey)
      setOwnProperty(builder.map, key, value)

      const belongsToMerge = key === builder.announcedKey
      builder.announcedKey = null
      if (belongsToMerge) builder.keysOfCurrentMerge?.add(key)
      else builder.keysOfCurrentMerge = null
      return validateValue(value)
    },
    keys: (map) => Object.keys(map),
    get: (map, rawKey) => map[stringifyKey(rawKey) ?? ''],
    finalize: (builder) => builder.map,
    identify: identifyNothing,
  }
}

/** Returns null for a key that JSON cannot have. */
function stringifyKey(key: unknown): string | null {
  if (typeof key === 'string') return key
  return typeof key === 'number' || typeof key === 'boolean' ? String(key) : null
}

function defineMapTag(tag: string, { matchByTagPrefix }: { matchByTagPrefix: boolean }) {
  const mapOptions = createJsonMapOptions(() => 'keys have to be plain values', explainNonJsonValue)
  return defineMappingTag(tag, { ...mapOptions, matchByTagPrefix })
}

function defineListTag(tag: string, { matchByTagPrefix }: { matchByTagPrefix: boolean }) {
  return defineSequenceTag<unknown[]>(tag, {
    matchByTagPrefix,
    create: () => [],
    addItem: (items, item) => {
      items.push(item)
      return explainNonJsonValue(item)
    },
    identify: identifyNothing,
  })
}

/** Defines a tag such as `!!int`, which also applies to each unquoted scalar that Go reads as that type. */
function defineStandardScalarTag(tagName: string, scalarType: ResolvedScalar['type']) {
  return defineScalarTag<unknown>(standardTagPrefix + tagName, {
    implicit: true,
    resolve: (source, isTagExplicit) => {
      const scalar = resolveScalarLikeGo(source)
      const isIntTaggedAsFloat = isTagExplicit && scalarType === 'float' && scalar.type === 'int'
      if (scalar.type !== scalarType && !isIntTaggedAsFloat) return NOT_RESOLVED
      // A scalar of the type `null` has no `value` property.
      return 'value' in scalar ? scalar.value : null
    },
    identify: identifyNothing,
  })
}

function defineBinaryTag() {
  return defineScalarTag<string>(`${standardTagPrefix}binary`, {
    resolve: (source) => decodeBase64(source.replaceAll(/\s/g, '')) ?? NOT_RESOLVED,
    identify: identifyNothing,
  })
}

/** Go ignores unknown tags. So any tag with the prefix yields an ordinary string, list or map. */
function defineFallbackTags(tagPrefix: string) {
  return [
    defineScalarTag<string>(tagPrefix, {
      matchByTagPrefix: true,
      resolve: (source) => source,
      identify: identifyNothing,
    }),
    defineListTag(tagPrefix, { matchByTagPrefix: true }),
    defineMapTag(tagPrefix, { matchByTagPrefix: true }),
  ]
}
