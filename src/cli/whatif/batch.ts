import {
  parseFailureScenario,
  predictFailureOutcome,
  judgeApiSurvival,
} from '../../core/cluster/failures/index.ts'
import { uncheckedObjectSchema } from '../../core/text/requests/fields.ts'
import { answerJsonLines, type BatchLineError } from '../batch-lines.ts'

/**
 * Answers each line of `whatif --batch`: what still works after the event, and whether the API survives the
 * failure of any one node or zone.
 */
export function answerWhatifBatch(lines: readonly string[]): Promise<string> {
  return answerJsonLines(lines, {
    // Any JSON object passes here, because `parseFailureScenario` checks the fields.
    requestSchema: uncheckedObjectSchema,
    answerRequest: answerScenario,
    toErrorJson,
  })
}

function answerScenario(request: Parameters<typeof parseFailureScenario>[0]): object {
  const scenario = parseFailureScenario(request)
  if (!scenario.ok) return { error: { kind: 'schema', message: scenario.message } }
  const { installation, failure } = scenario
  const outcome = predictFailureOutcome(installation, failure)
  const apiSurvival = {
    node: judgeApiSurvival('node', installation),
    zone: judgeApiSurvival('zone', installation),
  }
  return { ...outcome, outlives: apiSurvival }
}

/**
 * Other commands report a line that cannot be parsed with the kind `yaml`, as they do for invalid values.
 * This command reads no YAML, and reports every invalid line as `schema`.
 */
function toErrorJson({ kind, message }: BatchLineError): object {
  return { kind: kind === 'yaml' ? 'schema' : kind, message }
}
