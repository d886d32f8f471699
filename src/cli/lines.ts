import {
  areValuesWithinLimits,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  parseJson,
} from '../core/index.ts'
import { type RequestSchema, parseWithSchema } from '../core/text/requests/fields.ts'
import { toLogSafeJson } from './safe-text.ts'
import { KnownSecrets } from './secrets/known-secrets.ts'

// The part of `--batch` that all commands share: it parses and validates each line, and turns any problem
// into an answer with an error.

/**
 * `yaml`: the line is not JSON. `schema`: a field is missing or has the wrong type. `fault`: internal error.
 */
export interface LineProblem {
  readonly kind: 'yaml' | 'schema' | 'fault'
  readonly message: string
  /** The field, if one is wrong. */
  readonly path?: Path
}

/** How a command answers its lines. */
interface LineJob<Request> {
  readonly type: RequestSchema<Request>
  readonly answer: (request: Request) => object | Promise<object>
  /** The error in the answer; by default without the path. */
  readonly formatProblem?: (problem: LineProblem) => object
}

/** Answers each line with one line of JSON, in order. An invalid line only affects its own answer. */
export async function answerEach<Request>(lines: readonly string[], job: LineJob<Request>): Promise<string> {
  let output = ''
  for (const line of lines) output += `${toLogSafeJson(redactError(await answerLine(line, job), line))}\n`
  return output
}

/** Hides the secrets of a line in its error, because an error may quote the line. */
function redactError(answer: object, text: string): object {
  if (!('error' in answer)) return answer
  const line = parseLine(text)
  // The error for a line that is not a JSON object is a fixed sentence.
  if (!('fields' in line)) return answer
  // Values that are too large or too deeply nested are searched as text.
  const secrets = new KnownSecrets().add(areValuesWithinLimits(line.fields) ? line.fields : text)
  return { ...answer, error: secrets.hideInJson(answer.error as Json) }
}

async function answerLine<Request>(
  text: string,
  { type, answer, formatProblem = ({ kind, message }) => ({ kind, message }) }: LineJob<Request>,
): Promise<object> {
  const line = parseLine(text)
  if (!('fields' in line)) return { id: null, error: formatProblem(line) }
  const id = line.fields['id'] ?? null
  const parsed = parseWithSchema(type, line.fields)
  if (!parsed.ok)
    return { id, error: formatProblem({ kind: 'schema', message: parsed.message, path: parsed.path }) }
  try {
    return { id, ...(await answer(parsed.request)) }
  } catch (error) {
    const message = `Internal error in vcluster-wizard: ${String(error)}`
    return { id, error: formatProblem({ kind: 'fault', message }) }
  }
}

function parseLine(text: string): { readonly fields: JsonObject } | LineProblem {
  const fields = parseJson(text)
  if (fields === undefined) return { kind: 'yaml', message: 'The line is not valid JSON.' }
  return isObject(fields) ? { fields } : { kind: 'schema', message: 'The line is not a JSON object.' }
}
