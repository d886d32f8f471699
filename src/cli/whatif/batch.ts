import {
  parseFailureScenario,
  predictFailureOutcome,
  judgeApiSurvival,
} from '../../core/cluster/failures/index.ts'
import { uncheckedObjectSchema } from '../../core/text/requests/fields.ts'
import { answerEach } from '../lines.ts'

/**
 * Answers each line of `whatif --batch`: what still works after the event, and whether the API survives the
 * failure of any one node or zone.
 */
export const whatifLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, {
    type: uncheckedObjectSchema,
    answer: (line) => {
      const described = parseFailureScenario(line)
      if (!described.ok) return { error: { kind: 'schema', message: described.message } }
      const { installation, failure } = described
      return {
        ...predictFailureOutcome(installation, failure),
        outlives: {
          node: judgeApiSurvival('node', installation),
          zone: judgeApiSurvival('zone', installation),
        },
      }
    },
    // A line that is not JSON has the kind `yaml`. This command reports it as `schema`.
    formatProblem: ({ kind, message }) => ({ kind: kind === 'yaml' ? 'schema' : kind, message }),
  })
