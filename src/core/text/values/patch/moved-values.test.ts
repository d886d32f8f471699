import { expect, test } from 'vitest'
import type { JsonObject } from '../../json.ts'
import { patchValuesText } from './patch-text.ts'

const sleep = { auto: { afterInactivity: '3h' } }

test.each<readonly [name: string, before: string, want: JsonObject, after: string]>([
  [
    'a renamed section keeps its place and its comments',
    'a: 1\n\n# Sleep at night\nsleepMode:\n  enabled: true\n  autoSleep:\n    # After work\n    afterInactivity: 3h # or 2\n\nb: 2\n',
    { a: 1, b: 2, sleep },
    'a: 1\n\n# Sleep at night\nsleep:\n  auto:\n    # After work\n    afterInactivity: 3h # or 2\n\nb: 2\n',
  ],
  [
    'a section that leaves its parent takes its comments along',
    'experimental:\n  # Sleep\n  # at night\n  sleepMode:\n    autoSleep:\n      # After work\n      afterInactivity: 3h # or 2\n  # Stays\n  c: 1\n',
    { experimental: { c: 1 }, sleep },
    'experimental:\n  # Stays\n  c: 1\n# Sleep\n# at night\nsleep:\n  auto:\n    # After work\n    afterInactivity: 3h # or 2\n',
  ],
  [
    'a key moves into a section that exists',
    'a:\r\n  b: 1\r\n# Why\r\nreplicas: 3\r\nc: 1\r\n',
    { a: { b: 1, replicas: 3 }, c: 1 },
    'a:\r\n  b: 1\r\n  # Why\r\n  replicas: 3\r\nc: 1\r\n',
  ],
  [
    'the first lines of the file stay',
    '# Our cluster\nreplicas: 3\na:\n  b: 1\n',
    { a: { b: 1, replicas: 3 } },
    '# Our cluster\na:\n  b: 1\n  replicas: 3\n',
  ],
  [
    'one switch off and another on is not a move',
    'a: 1\n# For the shop\ningress:\n  enabled: true\nb: 1\n',
    { a: 1, b: 1, metrics: { enabled: true, port: 1 } },
    'a: 1\n# For the shop\nb: 1\nmetrics:\n  enabled: true\n  port: 1\n',
  ],
  [
    'a comment stays if its key moves between braces',
    'a: {b: 1}\n# Why\nreplicas: 3\n',
    { a: { b: 1, replicas: 3 } },
    'a: {b: 1, replicas: 3}\n# Why\n',
  ],
])('%s', (_, before, want, after) => expect(patchValuesText(before, want)).toBe(after))
