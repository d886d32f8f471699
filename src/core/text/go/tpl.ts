import type { JsonObject } from '../json.ts'
import { buildCapabilitiesObject, buildHelmReleaseObject } from './template/built-in.ts'
import { defineGoFunction } from './template/function.ts'
import { TemplateRun, removeNoValueMarkers } from './template/template-set.ts'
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
   * Receives values changed by the template, for example with `set`, so that templates that run later see
   * them.
   */
  replaceValues?(values: JsonObject): void
}

/**
 * Limits the steps, the characters of the whole output, and those of one string. Values files are small;
 * whole charts have higher limits.
 */
const limits = { steps: 1_000_000, outputCharacters: 1024 ** 2, stringCharacters: 1024 ** 2 }

/**
 * Helm's `tpl`: renders a string from the values as a template. Most strings have no action, and need no
 * interpreter.
 * @throws TemplateError if Helm would fail, or if the template uses an unsupported feature, which the message
 *   names
 */
export function tpl(text: string, context: TplContext): string {
  if (!text.includes('{{')) return removeNoValueMarkers(text)
  const values = deepCopyGoValue(context.values) as GoMap
  context.replaceValues?.(values as JsonObject)
  const dot = buildRootValue(values, context)
  const includeNamed = (name: string, data: GoValue): string => {
    const output = data === dot ? context.includeTemplate?.(name) : undefined
    // The chart may have this template, but its text is not available here.
    if (output === undefined) throw createUnsupportedError(`include of "${name}"`)
    return output
  }
  // The map of named templates is empty, because `includeNamed` supplies their output.
  return TemplateRun.start(new Map(), new WorkBudget(limits), { named: includeNamed }).renderString(text, dot)
}

/** Helm's built-in objects as the template's dot. */
function buildRootValue(values: GoMap, { release, chart, kubeVersion }: TplContext): GoMap {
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
 * throws an error.
 */
function createPartialObject(type: string, fields: GoMap): GoObject {
  const methods = Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, defineGoFunction([], () => value)]),
  )
  const reject = (): never => {
    throw createUnsupportedError(`use of ${type} beyond ${Object.keys(fields).join(', ') || 'its name'}`)
  }
  return Object.defineProperty(new GoObject({ type, data: null, methods }), 'data', { get: reject })
}
