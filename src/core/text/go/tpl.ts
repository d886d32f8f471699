import type { JsonObject } from '../json.ts'
import { buildCapabilitiesObject, buildHelmReleaseObject } from './template/built-in.ts'
import { defineGoFunction } from './template/function.ts'
import { TemplateRun, removeMissingValuePlaceholders } from './template/template-set.ts'
import {
  deepCopyGoValue,
  GoObject,
  createUnsupportedError,
  type GoMap,
  type GoValue,
} from './template/value.ts'
import { WorkBudget } from './template/work-budget.ts'

// Some values of a chart are themselves Go templates, which the chart renders with Helm's function `tpl`.
// This file ports that function. The "dot" is the data that a template reads, as in `.Release.Name`.

/** Helm's built-in objects for templates in values. */
export interface TplContext {
  readonly values: JsonObject
  readonly release: { readonly name: string; readonly namespace: string; readonly isUpgrade: boolean }
  readonly chart: { readonly name: string; readonly version: string }
  readonly kubeVersion: { readonly version: string }
  /**
   * Output of the chart's own named templates for `include "name" $`; undefined if there is none of that
   * name.
   */
  includeTemplate?(name: string): string | undefined
  /**
   * Receives the copy of the values that `tpl` is about to render with. The template may change that copy, as
   * in `{{ set .Values "a" 1 }}`. Templates that run later must read the same copy to see such changes.
   */
  replaceValues?(values: JsonObject): void
}

/** Values files are small, so these limits are lower than those for whole charts. */
const limits = { steps: 1_000_000, outputCharacters: 1024 ** 2, stringCharacters: 1024 ** 2 }

/**
 * Helm's `tpl`: renders a string from the values as a template.
 * @throws HelmError if Helm would fail, or if the template uses an unsupported feature, which the message
 *   names
 */
export function tpl(text: string, context: TplContext): string {
  // Most strings have no action, and need no interpreter. Helm removes `<no value>` even from those.
  if (!text.includes('{{')) return removeMissingValuePlaceholders(text)
  const mutableValues = deepCopyGoValue(context.values) as GoMap
  context.replaceValues?.(mutableValues as JsonObject)
  const dot = buildDot(mutableValues, context)
  // We do not have the source of the chart's named templates, only their output for `include "name" $`. So an
  // include works only if it passes the whole dot.
  const includeChartTemplate = (name: string, data: GoValue): string => {
    const output = data === dot ? context.includeTemplate?.(name) : undefined
    if (output === undefined) throw createUnsupportedError(`include of "${name}"`)
    return output
  }
  const run = TemplateRun.startWithoutTemplates(new WorkBudget(limits), {
    renderUnknownTemplate: includeChartTemplate,
  })
  return run.renderString(text, dot)
}

/** Builds the map of Helm's built-in objects. */
function buildDot(values: GoMap, { release, chart, kubeVersion }: TplContext): GoMap {
  const { name, version } = chart
  return {
    Values: values,
    Release: buildHelmReleaseObject(release),
    Chart: createPartialObject('.Chart', { Name: name, Version: version, AppVersion: version, IsRoot: true }),
    Capabilities: buildCapabilitiesObject(kubeVersion.version),
    Files: createPartialObject('.Files', {}),
    Subcharts: {},
    Template: createPartialObject('.Template', { BasePath: `${name}/templates` }),
  }
}

/**
 * Creates one of Helm's objects of which we know only some fields. Printing it or reading another field
 * throws an error, which is better than wrong output.
 */
function createPartialObject(objectName: string, knownFields: GoMap): GoObject {
  // A template reads `.Name` from an object's methods if it can, and from its `data` otherwise. So the known
  // fields become methods, and any access to `data` throws.
  const methods = Object.fromEntries(
    Object.entries(knownFields).map(([name, value]) => [name, defineGoFunction([], () => value)]),
  )
  const rejectUnknownUse = (): never => {
    const knownFieldNames = Object.keys(knownFields).join(', ')
    // If no field is known, a template may mention the object, but not read from it.
    throw createUnsupportedError(`use of ${objectName} beyond ${knownFieldNames || 'its name'}`)
  }
  const partialObject = new GoObject({ type: objectName, data: null, methods })
  return Object.defineProperty(partialObject, 'data', { get: rejectUnknownUse })
}
