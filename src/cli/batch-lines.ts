import {
  isWithinLinkSizeLimits,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  parseJson,
} from '../core/index.ts'
import { type RequestSchema, parseWithSchema } from '../core/text/requests/fields.ts'
import { toLogSafeJson } from './safe-text.ts'
import { KnownSecrets } from './secrets/known-secrets.ts'
import { UsageError } from './usage-error.ts'

// The part of `--batch` that all commands share. Each line of the input is a request in JSON, and gets one
// line of JSON as its answer: the result of the command, or an error.

/** Why a line has no result. The kinds are published in the answers, so they cannot be renamed. */
export interface BatchLineError {
  readonly kind:
    | 'yaml' // The line cannot be parsed. Values that are not valid YAML get the same kind.
    | 'schema' // A field is missing or has the wrong type.
    | 'fault' // The command has thrown an internal error.
  readonly message: string
  /** The path of the invalid field in the request, if there is one. */
  readonly path?: Path
}

/** How a command answers its requests. */
interface BatchHandler<Request> {
  readonly requestSchema: RequestSchema<Request>
  readonly answerRequest: (request: Request) => object | Promise<object>
  /**
   * Builds the field `error` of an answer. Without this function, that field has only the kind and the
   * message.
   */
  readonly toErrorJson?: (error: BatchLineError) => object
}

type ParsedLine =
  | { readonly ok: true; readonly fields: JsonObject }
  | { readonly ok: false; readonly error: BatchLineError }

/** Answers each line with one line of JSON, in order. An invalid line only affects its own answer. */
export async function answerJsonLines<Request>(
  lines: readonly string[],
  handler: BatchHandler<Request>,
): Promise<string> {
  let output = ''
  for (const line of lines) {
    const answer = await answerLine(line, handler)
    const redactedAnswer = redactErrorInAnswer(answer, line)
    output += `${toLogSafeJson(redactedAnswer)}\n`
  }
  return output
}

/** The answer repeats the `id` of the request, so that the caller can match the two. */
async function answerLine<Request>(line: string, handler: BatchHandler<Request>): Promise<object> {
  const toErrorField = handler.toErrorJson ?? pickKindAndMessage
  const parsedLine = parseLine(line)
  if (!parsedLine.ok) return { id: null, error: toErrorField(parsedLine.error) }

  const id = parsedLine.fields['id'] ?? null
  const validation = parseWithSchema(handler.requestSchema, parsedLine.fields)
  if (!validation.ok) {
    const { message, path } = validation
    return { id, error: toErrorField({ kind: 'schema', message, path }) }
  }
  try {
    const result = await handler.answerRequest(validation.request)
    return { id, ...result }
  } catch (error) {
    // For example, the package of the requested chart is damaged.
    if (error instanceof UsageError)
      return { id, error: toErrorField({ kind: 'schema', message: error.message }) }
    const message = `Internal error in vcluster-wizard: ${String(error)}`
    return { id, error: toErrorField({ kind: 'fault', message }) }
  }
}

function pickKindAndMessage({ kind, message }: BatchLineError): object {
  return { kind, message }
}

/** Hides the secrets of a line in the error of its answer, because an error may quote the line. */
function redactErrorInAnswer(answer: object, line: string): object {
  if (!('error' in answer)) return answer
  const parsedLine = parseLine(line)
  // The error for a line that is not a JSON object is a fixed sentence, and quotes nothing.
  if (!parsedLine.ok) return answer

  // A request that is too large or too deeply nested is searched for secrets as plain text. The limits are
  // the same as for the values in a shared link.
  const canSearchAsJson = isWithinLinkSizeLimits(parsedLine.fields)
  const secrets = new KnownSecrets().addInput(canSearchAsJson ? parsedLine.fields : line)
  return { ...answer, error: secrets.redactJson(answer.error as Json) }
}

function parseLine(line: string): ParsedLine {
  const json = parseJson(line)
  if (json === undefined)
    return { ok: false, error: { kind: 'yaml', message: 'The line is not valid JSON.' } }
  if (!isObject(json))
    return { ok: false, error: { kind: 'schema', message: 'The line is not a JSON object.' } }
  return { ok: true, fields: json }
}
