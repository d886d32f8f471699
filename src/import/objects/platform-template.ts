import { t } from '../../i18n/index.ts'
import { compareVersions, parseVersion } from '../../core/text/go/semver.ts'
import { satisfiesVersionRange } from '../../core/text/go/semver-range.ts'
import { type Json, type JsonObject, asList, type Path } from '../../core/text/json.ts'
import { isSameJson, getAtPath } from '../../core/text/values/tree.ts'
import { getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { readNonEmptyText } from '../found-release.ts'
import { type ImportNote, createMissingValuesNote, createNotIncludedNote } from '../result.ts'
import { listUnevaluatedTagNotes } from '../notes/template-notes.ts'
import { readTemplatedValues } from '../templates.ts'

// Reads a VirtualClusterTemplate of vCluster Platform for a VirtualClusterInstance ("instance") that refers
// to it: selects one of the template's versions, and fills the instance's parameters into the values.
//
// Each item of the template's `spec.versions` has the fields `template` and `parameters`. A template without
// versions has these two fields directly in `spec`.
//
// Sources: loft-sh/api, apis/storage/v1, TemplateRef; loft-sh/vcluster, pkg/platform,
// ResolveVirtualClusterTemplate.

/** What an instance gets from its template. */
interface TemplateContent {
  readonly values: JsonObject
  /** The field with the chart and the text of the values; null if it is unknown. */
  readonly helmRelease: Json
  readonly notes: readonly ImportNote[]
  /** The template, if its `helmRelease` was found. */
  readonly usedObjects: readonly JsonObject[]
}

const templateRefPath: Path = ['spec', 'templateRef']
const versionListPath: Path = ['spec', 'versions']
const unversionedTemplatePath: Path = ['spec', 'template']

/** Matches `{{ .Values.size }}` and `{{ .Values.size | quote }}`. */
const parameterTagPattern = /\{\{ *\.Values\.(?<name>[\w.]+) *(?<quoteFilter>\| *quote *)?\}\}/g
const maxParameterLength = 500

/**
 * Reads the template that an instance names. If its values cannot be read, they are empty and a note says
 * why.
 */
export function readReferencedTemplate(
  instance: JsonObject,
  allObjects: readonly JsonObject[],
): TemplateContent {
  const name = readNonEmptyText(instance, [...templateRefPath, 'name']) ?? ''
  const template = allObjects.find((object) => isTemplateWithName(object, name))
  if (!template) return createUnknownContent(describeMissingTemplate(name))

  const versionRange = readNonEmptyText(instance, [...templateRefPath, 'version'])
  const versionPath = selectVersionPath(template, versionRange)
  if (!versionPath) {
    return createUnknownContent(
      t`The template ${JSON.stringify(name)} has no version ${versionRange ?? ''}, so the values are unknown.`,
    )
  }

  const helmRelease = getAtPath(template, [...versionPath, 'template', 'helmRelease'])
  if (helmRelease === undefined) return createUnknownContent(describeMissingTemplate(name))

  const parameterValues = resolveParameters(instance, getAtPath(template, [...versionPath, 'parameters']))
  const valuesText = fillParameters(readNonEmptyText(helmRelease, ['values']) ?? '', parameterValues)
  const parsed = readTemplatedValues(valuesText)
  if (!parsed.ok) {
    const templateTitle = `VirtualClusterTemplate ${name}`
    const message = t`The values in ${templateTitle} cannot be read: ${getYamlErrorReason(parsed)}`
    return { ...createUnknownContent(message), helmRelease, usedObjects: [template] }
  }
  // The text of the values can contain conditions and loops in the syntax of Go templates.
  const notes = listUnevaluatedTagNotes({ text: parsed.text, valuesPath: [] })
  return { values: parsed.values, helmRelease, notes, usedObjects: [template] }
}

function isTemplateWithName(object: JsonObject, name: string): boolean {
  return (
    object['kind'] === 'VirtualClusterTemplate' && readNonEmptyText(object, ['metadata', 'name']) === name
  )
}

function describeMissingTemplate(name: string): string {
  return t`The values are in the template ${JSON.stringify(name)}, not in this file.`
}

function createUnknownContent(message: string): TemplateContent {
  return {
    values: {},
    helmRelease: null,
    notes: [createMissingValuesNote(message, templateRefPath)],
    usedObjects: [],
  }
}

/**
 * Returns the path of the map whose `template` and `parameters` apply, or null if no version is in the range.
 * The fields directly in `spec` only apply if there are no versions and none is requested.
 */
function selectVersionPath(template: JsonObject, versionRange: string | null): Path | null {
  const versionIndex = findNewestVersionIndex(template, versionRange)
  if (versionIndex !== null) return getVersionPath(versionIndex)
  return versionRange === null ? ['spec'] : null
}

export function getVersionPath(versionIndex: number): Path {
  return [...versionListPath, String(versionIndex)]
}

/**
 * Returns the index of the newest item of `spec.versions` that is in the range, or null if there is none.
 * @param versionRange a range such as `1.0.x`; null allows all versions
 */
export function findNewestVersionIndex(template: JsonObject, versionRange: string | null): number | null {
  const versions = asList(getAtPath(template, versionListPath)).map((item, index) => ({
    index,
    version: parseVersion(readNonEmptyText(item, ['version']) ?? '0.0.0'),
  }))
  const [newestVersion] = versions
    .filter(({ version }) => versionRange === null || satisfiesVersionRange(versionRange, version))
    .toSorted((a, b) => compareVersions(b.version, a.version))
  return newestVersion?.index ?? null
}

/**
 * Returns notes about the versions of a template that the import ignores.
 * @param selectedIndex the item of `spec.versions` that is read; null if none is
 */
export function listUnreadVersionNotes(
  template: JsonObject,
  selectedIndex: number | null,
): readonly ImportNote[] {
  const notes: ImportNote[] = []
  const unreadVersions = asList(getAtPath(template, versionListPath))
    .filter((_, index) => index !== selectedIndex)
    .map((item) => readNonEmptyText(item, ['version']))
    .filter((version) => version !== null)
  if (unreadVersions.length > 0) {
    const message = t`This template has other versions, which are not read: ${unreadVersions.join(', ')}.`
    notes.push(createNotIncludedNote(message, versionListPath))
  }
  if (selectedIndex !== null && hasDifferentUnversionedRelease(template, selectedIndex)) {
    const message = t`Instances use the newest entry of "versions" by default, so this part is not read.`
    notes.push(createNotIncludedNote(message, unversionedTemplatePath))
  }
  return notes
}

function hasDifferentUnversionedRelease(template: JsonObject, selectedIndex: number): boolean {
  const unversionedRelease = getAtPath(template, [...unversionedTemplatePath, 'helmRelease'])
  const selectedRelease = getAtPath(template, [...getVersionPath(selectedIndex), 'template', 'helmRelease'])
  return unversionedRelease !== undefined && !isSameJson(selectedRelease, unversionedRelease)
}

/**
 * Returns the value of each parameter that a template declares: the instance's value, else the default, else
 * null.
 */
function resolveParameters(instance: JsonObject, declarations: Json | undefined): JsonObject {
  const instanceParameters = readTemplatedValues(readNonEmptyText(instance, ['spec', 'parameters']) ?? '')
  const entries = asList(declarations).map((declaration): [string, Json] => {
    const name = readNonEmptyText(declaration, ['variable']) ?? ''
    const instanceValue = instanceParameters.ok
      ? getAtPath(instanceParameters.values, name.split('.'))
      : undefined
    return [name, instanceValue ?? getAtPath(declaration, ['defaultValue']) ?? null]
  })
  return Object.fromEntries(entries)
}

/**
 * Replaces the tags of parameters with their values. A tag stays if its value is missing, a map, a list or
 * very long.
 */
function fillParameters(valuesText: string, parameterValues: JsonObject): string {
  return valuesText.replaceAll(parameterTagPattern, (tag, name: string, quoteFilter?: string) => {
    const value = getAtPath(parameterValues, [name]) ?? null
    if (value === null || typeof value === 'object') return tag
    const valueText = String(value)
    if (valueText.length > maxParameterLength) return tag
    return quoteFilter === undefined ? valueText : JSON.stringify(valueText)
  })
}
