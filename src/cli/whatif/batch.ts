import {
  parseFailureScenario,
  predictFailureOutcome,
  judgeApiSurvival,
} from '../../core/cluster/failures/index.ts'
import { uncheckedObjectSchema } from '../../core/text/requests/fields.ts'
import { answerEach, type LineProblem } from '../lines.ts'

/**
 * Answers each line of `whatif --batch`: what still works after the event, and whether the API survives the
 * failure of any one node or zone.
 */
export function whatifLines(lines: readonly string[]): Promise<string> {
  return answerEach(lines, {
    // Any JSON object passes here, because `parseFailureScenario` checks the fields.
    type: uncheckedObjectSchema,
    answer: answerScenario,
    formatProblem: toErrorJson,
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
function toErrorJson({ kind, message }: LineProblem): object {
  return { kind: kind === 'yaml' ? 'schema' : kind, message }
}
