import { expect, test } from 'vitest'
import { unwrapComments, wrapComment } from './wrap-comment.ts'

test('leaves no single word on the last line, and reads like the wrapping of earlier files', () => {
  const lines = wrapComment('Disruption budgets that the chart has no setting for', 6)
  expect(lines).toEqual(['# Disruption budgets that the', '# chart has no setting for'])
  expect(unwrapComments(lines.join('\n'))).toBe(
    unwrapComments('# Disruption budgets that the chart has no setting\n      # for'),
  )
})
