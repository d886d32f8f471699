import { t } from '../../../i18n/index.ts'
import type { MissingKey } from '../../../core/text/go/template/evaluate.ts'
import { WorkBudget, define, type Functions, variadic } from '../../../core/text/go/template/function.ts'
import { Run, type RunContext } from '../../../core/text/go/template/template-set.ts'
import { deepCopy, GoInt, type GoValue, goError } from '../../../core/text/go/template/value.ts'
import { TemplateError } from '../../../core/text/go/template-error.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import { lineIndexAt, positions } from '../../../core/text/values/positions.ts'
import { plainJson, type TracedMap, type TracedScalar } from '../traced.ts'
import { Markers, withoutMarkers } from './markers.ts'
import { NotEvaluated } from './not-evaluated.ts'
import { MarkedValues, TracingEvaluator } from './tracing-evaluator.ts'

/** Argo CD's names for Kubernetes objects. */
export const normalizeName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^-a-z0-9.]/g, '-')
    .slice(0, 253)
    .replace(/^[-.]+|[-.]+$/g, '')

function slugify(args: readonly GoValue[]): string {
  const name = args.at(-1)
  const [size] = args
  if (typeof name !== 'string') throw goError('slugify needs a string')
  const slug = name
    .slice(0, 1000)
    .toLowerCase()
    .replace(/[^a-z0-9_-]+/g, '-')
    .replace(/-{2,}/g, '-')
    .replace(/^[-_]+|[-_]+$/g, '')
  const most = size instanceof GoInt ? Number(size.value) : 50
  if (slug.length <= most) return slug
  const cut = slug.slice(0, most)
  const end = args[1] === true && slug.charAt(most) !== '-' ? cut.lastIndexOf('-') : -1
  return end > 0 ? cut.slice(0, end) : cut
}

/** Functions that ApplicationSets have besides those of Sprig. */
const functions: Functions = {
  normalize: define(['string'], ([name]) => normalizeName(name)),
  slugify: variadic([], 'any', (_, args) => slugify(args)),
}

/** Fills parameters into a string. */
export type FillText = (scalar: TracedScalar, parameters: TracedMap) => TracedScalar

/** Enough for thousands of Applications. */
const limits = { steps: 20_000_000, written: 64 * 1024 ** 2, text: 1024 ** 2 }

/** Strings as Go templates. A text that contains several values has the place of each. */
export function fillGoTemplates(missingKey: MissingKey): FillText {
  const context = { functions, missingKey }
  const plain = Run.start(new Map(), new WorkBudget(limits), context)
  const dataOf = onceFor((parameters: TracedMap) => deepCopy(plainJson(parameters)))
  return (scalar, parameters) => {
    const text = String(scalar.value)
    const value = fillText(plain, text, dataOf(parameters), scalar)
    const hasValues = text.includes('\n') || /\bto\w*(?:Yaml|Json)\b/.test(text)
    return {
      ...scalar,
      value,
      lines: hasValues ? linesOfOutput(scalar, parameters, value, context) : undefined,
    }
  }
}

function fillText(run: Run, text: string, data: GoValue, { at }: TracedScalar): string {
  try {
    return run.renderPlain(text, data)
  } catch (error) {
    if (error instanceof TemplateError) throw new NotEvaluated(t`The template fails: ${error.message}`, at)
    throw error
  }
}

/** The places of an output, found by another run that marks each value; undefined if its output differs. */
function linesOfOutput(
  { value: template, at, lines }: TracedScalar,
  parameters: TracedMap,
  expected: string,
  context: RunContext,
): TracedScalar['lines'] {
  const text = String(template)
  const { lineStarts } = positions(text)
  const markers = new Markers()
  const values = new MarkedValues(markers)
  const markerAt = (offset: number): string =>
    markers.of(lines?.(lineIndexAt(lineStarts, offset) + 1) ?? at, 'template')
  const traced = Run.start(new Map(), new WorkBudget(limits), {
    ...context,
    evaluator: (environment, data) => new TracingEvaluator(environment, data, values, markerAt),
  })
  try {
    const output = traced.renderPlain(text, values.of(parameters))
    return withoutMarkers(output) === expected ? markers.placesIn(output, at) : undefined
  } catch (error) {
    if (error instanceof TemplateError) return undefined
    throw error
  }
}
