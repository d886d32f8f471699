import { t } from '../../../i18n/index.ts'
import type { MissingKey } from '../../../core/text/go/template/evaluate.ts'
import {
  defineGoFunction,
  type GoFunctionTable,
  defineGoFunctionWithRestArgs,
} from '../../../core/text/go/template/function.ts'
import { TemplateRun, type RunContext } from '../../../core/text/go/template/template-set.ts'
import { deepCopyGoValue, GoInt, type GoValue, createGoError } from '../../../core/text/go/template/value.ts'
import { HelmError } from '../../../core/text/go/helm-error.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import { findLineIndex, indexTextPositions } from '../../../core/text/values/positions.ts'
import { toPlainJson, type TracedMap, type TracedScalar } from '../traced.ts'
import { Markers, stripMarkers } from './markers.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { MarkedValues, TracingEvaluator } from './tracing-evaluator.ts'
import { WorkBudget } from '../../../core/text/go/template/work-budget.ts'

// Fills parameters into the strings of an ApplicationSet that has `goTemplate: true`. Values are "traced":
// `at` is the file and line of a string, and `lines` locates each of its lines.

const maxNameLength = 253
const maxSlugInputLength = 1000
const defaultSlugLength = 50

/** Turns a text into a valid Kubernetes name, like Argo CD's `normalize`. */
export const normalizeArgoName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^-a-z0-9.]/g, '-')
    .slice(0, maxNameLength)
    .replace(/^[-.]+|[-.]+$/g, '')

/** Implements Argo CD's `slugify [MAX_LENGTH [CUT_AT_DASH]] NAME`. */
function slugify(args: readonly GoValue[]): string {
  const name = args.at(-1)
  const [size, cutsAtDash] = args
  if (typeof name !== 'string') throw createGoError('slugify needs a string')
  const slug = name
    .slice(0, maxSlugInputLength)
    .toLowerCase()
    .replace(/[^a-z0-9_-]+/g, '-')
    .replace(/-{2,}/g, '-')
    .replace(/^[-_]+|[-_]+$/g, '')
  const maxLength = size instanceof GoInt ? Number(size.value) : defaultSlugLength
  if (slug.length <= maxLength) return slug
  const truncated = slug.slice(0, maxLength)
  const endsInsideWord = slug.charAt(maxLength) !== '-'
  const lastDash = truncated.lastIndexOf('-')
  return cutsAtDash === true && endsInsideWord && lastDash > 0 ? truncated.slice(0, lastDash) : truncated
}

/** Functions that ApplicationSets have besides those of Sprig. */
const applicationSetFunctions: GoFunctionTable = {
  normalize: defineGoFunction(['string'], ([name]) => normalizeArgoName(name)),
  slugify: defineGoFunctionWithRestArgs([], 'any', (_, args) => slugify(args)),
}

/** Fills parameters into a string. */
export type FillText = (scalar: TracedScalar, parameters: TracedMap) => TracedScalar

/** These limits are enough for thousands of Applications. */
const limits = { steps: 20_000_000, outputCharacters: 64 * 1024 ** 2, stringCharacters: 1024 ** 2 }

/**
 * Returns a function that renders a string as a Go template. If the output contains several values, each is
 * traced to its own line.
 */
export function createGoTemplateFiller(missingKey: MissingKey): FillText {
  const context = { functions: applicationSetFunctions, missingKey }
  const plainRun = TemplateRun.startWithoutTemplates(new WorkBudget(limits), context)
  const toTemplateData = memoizePerObject((parameters: TracedMap) => deepCopyGoValue(toPlainJson(parameters)))
  return (scalar, parameters) => {
    const text = String(scalar.value)
    const value = fillText(plainRun, text, toTemplateData(parameters), scalar)
    // The output may be YAML with several values if the template has several lines, or calls `toYaml` or
    // `toJson`.
    const hasValues = text.includes('\n') || /\bto\w*(?:Yaml|Json)\b/.test(text)
    return {
      ...scalar,
      value,
      locateLine: hasValues ? traceOutputLines(scalar, parameters, value, context) : undefined,
    }
  }
}

function fillText(run: TemplateRun, text: string, data: GoValue, { location }: TracedScalar): string {
  try {
    return run.renderPlain(text, data)
  } catch (error) {
    if (error instanceof HelmError)
      throw new NotEvaluatedError(t`The template fails: ${error.message}`, location)
    throw error
  }
}

/**
 * Finds the line that determines each part of an output. For that, the template runs again with an invisible
 * marker on each value. Returns undefined if that run gives another output.
 */
function traceOutputLines(
  { value: template, location, locateLine }: TracedScalar,
  parameters: TracedMap,
  expectedOutput: string,
  context: RunContext,
): TracedScalar['locateLine'] {
  const text = String(template)
  const { lineStarts } = indexTextPositions(text)
  const markers = new Markers()
  const values = new MarkedValues(markers)
  const getMarker = (offset: number): string =>
    markers.getMarker(locateLine?.(findLineIndex(lineStarts, offset) + 1) ?? location, 'template')
  const tracedRun = TemplateRun.startWithoutTemplates(new WorkBudget(limits), {
    ...context,
    evaluator: (environment, data) => new TracingEvaluator(environment, data, values, getMarker),
  })
  try {
    const output = tracedRun.renderPlain(text, values.mark(parameters))
    return stripMarkers(output) === expectedOutput ? markers.createLocator(output, location) : undefined
  } catch (error) {
    if (error instanceof HelmError) return undefined
    throw error
  }
}
