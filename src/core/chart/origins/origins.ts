import type { Json, JsonObject, Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { isSameJson, formatPath, getAtPath, isPathPrefix } from '../../text/values/tree.ts'
import { dumpManifests } from '../../text/values/write-yaml.ts'
import { readValues } from '../../text/values/yaml.ts'
import type { Manifest } from '../render/chart.ts'
import type { SettingTrace } from './trace.ts'

// Shows which settings produce each field of the rendered manifests (its "origins"). It works on traces, each
// of which records that one `setting` affects the field at one `path`. That path begins with the index of the
// manifest: `['3', 'spec', 'replicas']`.

/**
 * The most settings to show for one field. An image depends on 4 settings and an override; more would be a
 * list of guesses. Joint causes are all shown, because changing only some of them would leave the field.
 */
const maxSettings = 6

const sourceOrder: readonly SettingTrace['source'][] = ['yours', 'default', 'unset']
const toPathKey = (path: Path): string => JSON.stringify(path)

/**
 * Sorts the traces of one manifest field: the user's settings before defaults, then those that decide the
 * value first. A list or section is left out if a setting inside it has already been chosen.
 */
function rankTraces(traces: readonly SettingTrace[]): readonly SettingTrace[] {
  const sortedTraces = traces.toSorted(
    (a, b) =>
      sourceOrder.indexOf(a.source) - sourceOrder.indexOf(b.source) ||
      Number(b.role === 'value') - Number(a.role === 'value'),
  )
  const chosenTraces: SettingTrace[] = []
  for (const trace of sortedTraces)
    if (
      (chosenTraces.length < maxSettings || trace.isOneOfSeveralCauses) &&
      !chosenTraces.some(({ settingPath }) => isPathPrefix(trace.settingPath, settingPath))
    )
      chosenTraces.push(trace)
  return chosenTraces
}

/**
 * Returns a lookup from a manifest path to the settings that produce it. A path without traces inherits those
 * of the nearest enclosing block. The result is empty if the chart hard-codes the field.
 */
export function createOriginFinder(traces: readonly SettingTrace[]): (path: Path) => readonly SettingTrace[] {
  const byPath = groupItems(
    traces.filter(({ role }) => role === 'value' || role === 'presence'),
    ({ manifestPath }) => toPathKey(manifestPath),
  )
  const findOrigins = (path: Path): readonly SettingTrace[] => {
    const pathTraces = byPath.get(toPathKey(path))
    if (pathTraces) return rankTraces(pathTraces)
    return path.length > 1 ? findOrigins(path.slice(0, -1)) : []
  }
  return findOrigins
}

/** Matches the line that starts a block scalar in a list: `- |` or `- |-`. */
const listBlockScalarStart = /^(?: *- )+\|[-+\d]*$/

/** Returns a lookup from a path to the 1-based line of `text` on which it begins. */
function createLineFinder(text: string): (path: Path) => number {
  const locate = createYamlLocator(text)
  const lines = text.split('\n')
  return (path) => {
    const line = locate(path)?.startLine ?? 0
    const [previousLine = '', currentLine = ''] = [lines[line - 2], lines[line - 1]]
    // For a block scalar in a list (`- |`), the locator gives the first line of the content, not the line
    // with the dash. A string may end with `- |` too, but the field after it is indented less.
    const isContent = currentLine === '' || currentLine.search(/\S/) > previousLine.indexOf('-')
    return isContent && listBlockScalarStart.test(previousLine) ? line - 1 : line
  }
}

/**
 * Returns the path of each line of a YAML document, which is empty before the first key. Lines of a
 * multi-line string are numbered like list items.
 */
export function listYamlLinePaths(text: string): readonly Path[] {
  const findLine = createLineFinder(text)
  const pathsByStartLine = new Map<number, Path>()
  const visit = (node: Json, path: Path): void => {
    if (path.length > 0) pathsByStartLine.set(findLine(path), path)
    if (typeof node === 'object' && node !== null)
      for (const [key, child] of Object.entries(node as JsonObject)) visit(child, [...path, key])
  }
  const document = readValues(text)
  visit(document.ok ? document.values : {}, [])
  const lines = text.split('\n').slice(0, -1) // The text ends with a line break.
  let fieldStartLine = 0
  return lines.map((_, index) => {
    const line = index + 1
    if (pathsByStartLine.has(line)) fieldStartLine = line
    const path = pathsByStartLine.get(fieldStartLine) ?? []
    const continuesField = fieldStartLine > 0 && fieldStartLine < line
    return continuesField ? [...path, String(index - fieldStartLine)] : path
  })
}

/**
 * A field or block of a manifest, and the settings that produce it. The longest matching `path` applies, so a
 * block that the chart copies from the values needs only one entry.
 */
export interface FieldOrigin {
  readonly path: Path
  readonly settings: readonly Path[]
  /**
   * `value`: the settings decide the content. `presence`: they only decide that it exists, and the chart
   * writes the content.
   */
  readonly role: 'value' | 'presence'
  /** Whether the first setting differs from the chart's default. */
  readonly isYours: boolean
}

export interface ExplainedManifest extends Manifest {
  readonly origins?: readonly FieldOrigin[]
}

/** Adds the origins of its fields to each manifest, for `render --explain`. */
export function attachOrigins(
  manifests: readonly Manifest[],
  traces: readonly SettingTrace[],
): readonly ExplainedManifest[] {
  const byManifest = groupItems(traces, ({ manifestPath }) => manifestPath[0] ?? '')
  return manifests.map((manifest, index) => {
    // The JSON output addresses fields, so a trace of one line in a multi-line string is attributed to the
    // whole string.
    const manifestTraces = (byManifest.get(String(index)) ?? [])
      .filter(({ role }) => role === 'value' || role === 'presence')
      .map((trace) =>
        typeof getAtPath(manifest.object, trace.manifestPath.slice(1, -1)) === 'string'
          ? { ...trace, manifestPath: trace.manifestPath.slice(0, -1) }
          : trace,
      )
    const findOrigins = createOriginFinder(manifestTraces)
    const uniquePaths = [
      ...new Map(manifestTraces.map(({ manifestPath }) => [toPathKey(manifestPath), manifestPath])).values(),
    ]
    const origins = uniquePaths.flatMap((path): readonly FieldOrigin[] => {
      const fieldTraces = findOrigins(path)
      const settings = fieldTraces.map(({ settingPath }) => settingPath)
      // A field needs no entry of its own if the entry of its block already implies the same settings.
      const inheritedSettings = findOrigins(path.slice(0, -1)).map((parentTrace) => [
        ...parentTrace.settingPath,
        ...path.slice(parentTrace.manifestPath.length),
      ])
      if (isSameJson(settings, inheritedSettings)) return []
      return [
        {
          path: path.slice(1),
          settings,
          role: fieldTraces[0]?.role === 'value' ? 'value' : 'presence',
          isYours: fieldTraces[0]?.source === 'yours',
        },
      ]
    })
    return { ...manifest, origins }
  })
}

function formatOriginComment({ settings, role, isYours }: FieldOrigin): string {
  const [first = '', ...others] = settings.map(formatPath)
  const names = [`${first} (${isYours ? 'yours' : 'default'})`, ...others].join(', ')
  // A key may contain a line break that JSON does not escape, such as U+2028, which would end the YAML
  // comment.
  return `${role === 'value' ? 'from' : 'because of'} ${names}`.replaceAll(/[^ -~\p{L}]/gu, '?')
}

/**
 * Writes the manifests as YAML, with each origin as a comment on the field's first line. A whole object's
 * origin is shown at `kind`.
 */
export const formatYamlWithOrigins = (manifests: readonly ExplainedManifest[]): string =>
  manifests
    .map((manifest) => {
      const text = dumpManifests([manifest])
      const findLine = createLineFinder(text)
      const byLine = groupItems(manifest.origins ?? [], ({ path }) =>
        String(findLine(path.length > 0 ? path : ['kind'])),
      )
      return text
        .split('\n')
        .map((line, index) => {
          const comments = byLine.get(String(index + 1))?.map(formatOriginComment)
          return comments ? `${line} # ${comments.join('; ')}` : line
        })
        .join('\n')
    })
    .join('')
