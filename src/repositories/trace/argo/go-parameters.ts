import { t } from '../../../i18n/index.ts'
import type { MissingKeyMode } from '../../../core/text/go/template/fields-and-arguments.ts'
import {
  defineGoFunction,
  type GoFunctionTable,
  defineGoFunctionWithRestArgs,
} from '../../../core/text/go/template/function.ts'
import { TemplateRun, type RunContext } from '../../../core/text/go/template/template-set.ts'
import { deepCopyGoValue, GoInt, type GoValue, createGoError } from '../../../core/text/go/template/value.ts'
import { HelmError } from '../../../core/text/go/helm-error.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import { findLineIndex, indexTextPositions } from '../../../core/text/values/positions.ts'
import { type LineLocator, toPlainJson, type TracedMap, type TracedScalar } from '../traced.ts'
import { MarkedValueFactory } from './marked-values.ts'
import { MarkerRegistry, removeMarkerCharacters } from './markers.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { TracingEvaluator } from './tracing-evaluator.ts'
import { WorkBudget } from '../../../core/text/go/template/work-budget.ts'

// Renders the strings of an Argo CD ApplicationSet that has `goTemplate: true`, with the template functions
// that Argo CD adds to Go's.

/** Renders one string of an ApplicationSet with the parameters from a generator. */
export type TemplateStringRenderer = (template: TracedScalar, parameters: TracedMap) => TracedScalar

const maxNameLength = 253
const maxSlugInputLength = 1000
const defaultSlugLength = 50

/** These limits are enough for thousands of Applications. */
const renderLimits = { steps: 20_000_000, outputCharacters: 64 * 1024 ** 2, stringCharacters: 1024 ** 2 }

/** Matches a function that prints a whole structure, such as `toYaml` or `toPrettyJson`. */
const serializerCallPattern = /\bto\w*(?:Yaml|Json)\b/

/** The functions that ApplicationSets have besides those of the Sprig library. */
const applicationSetFunctions: GoFunctionTable = {
  normalize: defineGoFunction(['string'], ([name]) => normalizeArgoName(name)),
  // `slugify` has no fixed parameters, and takes any number of arguments of any type.
  slugify: defineGoFunctionWithRestArgs([], 'any', (_, args) => slugify(args)),
}

/**
 * Returns a function that renders a string as a Go template. If the output may be YAML with several values,
 * the result also gets a function `locateLine`, which finds the line in the user's files from which a value
 * comes.
 */
export function createGoTemplateRenderer(missingKey: MissingKeyMode): TemplateStringRenderer {
  const context = { functions: applicationSetFunctions, missingKey }
  const sharedRun = startTemplateRun(context)
  const toTemplateData = memoizePerObject((parameters: TracedMap) => deepCopyGoValue(toPlainJson(parameters)))
  return (template, parameters) => {
    const output = renderOrThrow(sharedRun, template, toTemplateData(parameters))
    const locateLine = mayRenderSeveralValues(String(template.value))
      ? createOutputLocator(template, parameters, output, context)
      : undefined
    return { ...template, value: output, locateLine }
  }
}

function startTemplateRun(context: RunContext): TemplateRun {
  return TemplateRun.startWithoutTemplates(new WorkBudget(renderLimits), context)
}

function renderOrThrow(run: TemplateRun, template: TracedScalar, data: GoValue): string {
  try {
    // Go prints the placeholder `<no value>` for a missing value. Unlike Helm, Argo CD keeps it.
    return run.renderKeepingPlaceholders(String(template.value), data)
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    throw new NotEvaluatedError(t`The template fails: ${error.message}`, template.location)
  }
}

function mayRenderSeveralValues(templateText: string): boolean {
  return templateText.includes('\n') || serializerCallPattern.test(templateText)
}

/**
 * Returns a function that maps a position in the output to the line of the user's files that determines it.
 * For that, the template runs again, with an invisible marker character on each parameter and on each line of
 * the template. Returns undefined if that run fails or gives another output.
 */
function createOutputLocator(
  template: TracedScalar,
  parameters: TracedMap,
  expectedOutput: string,
  context: RunContext,
): LineLocator | undefined {
  const markerRegistry = new MarkerRegistry()
  const valueFactory = new MarkedValueFactory(markerRegistry)
  const getMarkerAtOffset = createTemplateMarkerLookup(template, markerRegistry)
  const markedRun = startTemplateRun({
    ...context,
    createEvaluator: (environment, data) =>
      new TracingEvaluator(environment, data, valueFactory, getMarkerAtOffset),
  })
  try {
    const markedOutput = markedRun.renderKeepingPlaceholders(
      String(template.value),
      valueFactory.toMarkedData(parameters),
    )
    if (removeMarkerCharacters(markedOutput) !== expectedOutput) return undefined
    return markerRegistry.createLocator(markedOutput, template.location)
  } catch (error) {
    if (error instanceof HelmError) return undefined
    throw error
  }
}

/** Returns a function that gives the marker for the line on which an offset of the template is written. */
function createTemplateMarkerLookup(
  template: TracedScalar,
  markerRegistry: MarkerRegistry,
): (offset: number) => string {
  const { lineStarts } = indexTextPositions(String(template.value))
  return (offset) => {
    const lineNumber = findLineIndex(lineStarts, offset) + 1
    const location = template.locateLine?.(lineNumber) ?? template.location
    return markerRegistry.getTemplateLineMarker(location)
  }
}

/** Turns a text into a valid Kubernetes name, like Argo CD's `normalize`: `_Team A` becomes `team-a`. */
export function normalizeArgoName(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^-a-z0-9.]/g, '-')
    .slice(0, maxNameLength)
    .replace(/^[-.]+|[-.]+$/g, '')
}

/**
 * Implements Argo CD's `slugify [MAX_LENGTH [CUT_AT_DASH]] NAME`. For example,
 * `slugify 10 true "Fix/Login Page"` is `fix-login`.
 */
function slugify(args: readonly GoValue[]): string {
  const name = args.at(-1)
  if (typeof name !== 'string') throw createGoError('slugify needs a string')
  const [maxLengthArgument, cutAtDashArgument] = args.slice(0, -1)
  const maxLength = maxLengthArgument instanceof GoInt ? Number(maxLengthArgument.value) : defaultSlugLength
  const slug = toSlug(name)
  if (slug.length <= maxLength) return slug

  const truncatedSlug = slug.slice(0, maxLength)
  const isCutInsideWord = slug.charAt(maxLength) !== '-'
  const lastDashOffset = truncatedSlug.lastIndexOf('-')
  const shouldDropPartialWord = cutAtDashArgument === true && isCutInsideWord && lastDashOffset > 0
  return shouldDropPartialWord ? truncatedSlug.slice(0, lastDashOffset) : truncatedSlug
}

/** Turns `Fix/Login Page!` into `fix-login-page`. */
function toSlug(name: string): string {
  return name
    .slice(0, maxSlugInputLength)
    .toLowerCase()
    .replace(/[^a-z0-9_-]+/g, '-')
    .replace(/-{2,}/g, '-')
    .replace(/^[-_]+|[-_]+$/g, '')
}
