import { type Path, type RejectedValues, type RenderValuesResult, renderValues } from '../core/index.ts'
import {
  chartField,
  type FieldValue,
  fieldWithDefault,
  flagField,
  objectField,
  optionalField,
  stringField,
} from '../core/text/requests/fields.ts'
import type { Rendered } from './api.d.ts'
import { nativeCodec, renderDefaults } from './command.ts'
import { answerEach, type LineProblem } from './lines.ts'
import { describeUnknownChart, findVersion } from './built-in-charts.ts'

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
  chart: chartField,
  /** Overrides `.Chart.Version`. */
  chartVersion: optionalField(stringField),
  kubeVersion: fieldWithDefault(stringField, renderDefaults.kubeVersion),
  values: fieldWithDefault(stringField, ''),
  release: fieldWithDefault(
    objectField({
      name: fieldWithDefault(stringField, renderDefaults.name),
      namespace: fieldWithDefault(stringField, renderDefaults.namespace),
      isUpgrade: fieldWithDefault(flagField, false),
    }),
    {},
  ),
}

const renderRequest = objectField(renderRequestFields)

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
}: FieldValue<typeof renderRequest>): Promise<RenderAnswer> {
  const version = await findVersion(chart)
  if (!version) return { error: { kind: 'schema', message: describeUnknownChart(chart), path: ['chart'] } }
  return toRenderAnswer(
    renderValues(version, {
      ...rest,
      ...(chartVersion !== null && { chartVersion }),
      text: values,
      codec: nativeCodec,
    }),
  )
}
