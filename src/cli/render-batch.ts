import { type Path, type RejectedValues, type RenderValuesResult, renderValues } from '../core/index.ts'
import {
  chartVersionSchema,
  type SchemaOutput,
  withDefaultValue,
  booleanSchema,
  createObjectSchema,
  withDefaultNull,
  stringSchema,
} from '../core/text/requests/fields.ts'
import type { Rendered } from './api.d.ts'
import { nodeJsEncodings, helmTemplateDefaults } from './command.ts'
import { answerEach, type LineProblem } from './lines.ts'
import { describeUnknownChart, loadBuiltInChart } from './built-in-charts.ts'

// The JSON that `render` prints, and `render --batch`, which answers each line of JSON with the objects that
// Helm would create.

/**
 * Why a request has no result. `yaml`: the text cannot be parsed. `schema`: a key or type is not allowed.
 * `template`: the chart fails.
 */
export interface AnswerError {
  readonly kind: 'yaml' | 'schema' | 'template'
  readonly message: string
  readonly path?: Path
}

/** The rendered objects, or an error. */
type RenderAnswer = Omit<Rendered, 'ok'> | { readonly error: AnswerError }

const errorKinds: Readonly<Record<RejectedValues['kind'], AnswerError['kind']>> = {
  values: 'yaml',
  schema: 'schema',
  fail: 'template',
  render: 'template',
  manifest: 'template',
}

/** Converts the result of rendering to the JSON that the command prints. */
export function toRenderAnswer(result: RenderValuesResult): RenderAnswer {
  if (result.ok) return { docs: result.manifests, config: result.config, configHash: result.configHash }
  const { kind, message, path } = result
  return { error: { kind: errorKinds[kind], message, ...(path && { path }) } }
}

/** The fields of a line of `render --batch`. */
export const renderRequestFields = {
  chart: chartVersionSchema,
  /** Overrides `.Chart.Version`. */
  chartVersion: withDefaultNull(stringSchema),
  kubeVersion: withDefaultValue(stringSchema, helmTemplateDefaults.kubeVersion),
  values: withDefaultValue(stringSchema, ''),
  release: withDefaultValue(
    createObjectSchema({
      name: withDefaultValue(stringSchema, helmTemplateDefaults.name),
      namespace: withDefaultValue(stringSchema, helmTemplateDefaults.namespace),
      isUpgrade: withDefaultValue(booleanSchema, false),
    }),
    {},
  ),
}

const renderRequest = createObjectSchema(renderRequestFields)

/**
 * Converts the problem of an invalid line to the error in its answer. Answers have no kind for an internal
 * error (`fault`), so it is reported as `template`.
 */
export const toAnswerError = ({ kind, ...problem }: LineProblem): AnswerError => ({
  kind: kind === 'fault' ? 'template' : kind,
  ...problem,
})

/** Renders each line of a batch. */
export const renderLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, { type: renderRequest, answer: answerRequest, formatProblem: toAnswerError })

async function answerRequest({
  chart,
  chartVersion,
  values,
  ...rest
}: SchemaOutput<typeof renderRequest>): Promise<RenderAnswer> {
  const version = await loadBuiltInChart(chart)
  if (!version) return { error: { kind: 'schema', message: describeUnknownChart(chart), path: ['chart'] } }
  return toRenderAnswer(
    renderValues(version, {
      ...rest,
      ...(chartVersion !== null && { chartVersion }),
      text: values,
      codec: nodeJsEncodings,
    }),
  )
}
