import { expect, test } from 'vitest'
import { formatNews } from './news-text.ts'

const charts = [{ version: '0.99.1', id: '0.99.1@f00', file: 'a.tgz', verified: '2027-01-01' }]
const formatRefusal = (version: string, text: string): string =>
  formatNews({ charts, problems: [{ version, state: 'rejected', reason: text }], postponed: [] }, [
    { version: '0.99.1', output: text },
  ])

test('the pull request begins with a task, unless a later patch release works', () => {
  expect(formatRefusal('0.99.2', 'no')).toMatch(/^\*\*What you must do\*\*\s+- 0.99.2 was rejected/)
  expect(formatRefusal('0.99.0', 'no')).toMatch(/^\*\*You do not need.*## 0.99.0 was rejected/s)
})

test('text from a chart stays short, and inside the code blocks of the pull request', () => {
  const text = formatRefusal('0.99.2', '```\n## @evil\r## @evil\n'.repeat(9999))
  expect(text).not.toMatch(/^(?! {4}).*evil/m)
  expect(text.length).toBeLessThan(4000)
})
